/**
 * Entry point of the process that runs libdatachannel, which parses untrusted network input. It gets no key, and sees only Noise's
 * ciphertext. Its arguments are the STUN servers.
 */
import { type DataChannel, PeerConnection } from 'node-datachannel';
import {
  DATA_CHANNEL,
  FLUSH_MS,
  GATHERING_MS,
  type TurnServer,
  type WebRtcCommand,
  type WebRtcEvent,
  UNSENT_BYTES_MAX,
} from '../../peer/network/webrtc/peer-connections.ts';
import { pickRespondingStunServer } from './stun-choice.ts';
import { throwUnhandledRejections } from '../rejections.ts';

/** What Electron gives a utility process in place of Node's IPC channel. */
interface ParentPort {
  postMessage(event: WebRtcEvent): void;
  on(type: 'message', listener: (message: { readonly data: WebRtcCommand }) => void): void;
}

const { parentPort } = process as { readonly parentPort?: ParentPort };
const stunServers = process.argv.slice(2);
/** The open connections by id. An entry is empty while its STUN server is being chosen. */
const open = new Map<number, { connection?: PeerConnection; channel?: DataChannel }>();

function emit(event: WebRtcEvent): void {
  if (parentPort === undefined) process.send?.(event);
  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- the receiver is a process
  else parentPort.postMessage(event);
}

function close(id: number, flush = false): void {
  const ending = open.get(id);
  open.delete(id);
  emit({ kind: 'closed', id });
  ending?.channel?.close();
  setTimeout(() => ending?.connection?.close(), flush ? FLUSH_MS : 0);
}

/** Answers `offer`. With null it makes an offer, which only tests and probes do. */
async function create(id: number, offer: string | null, turn?: TurnServer): Promise<void> {
  const deadline = performance.now() + GATHERING_MS;
  open.set(id, {});
  // The STUN server is chosen for each connection, since servers fail and computers change networks.
  const chosen = await pickRespondingStunServer(stunServers, GATHERING_MS / 2);
  if (!open.has(id)) return;
  const turnServers = turn === undefined ? [] : [{ ...turn, relayType: 'TurnUdp' } as const];
  const iceServers = [...chosen.map((server) => `stun:${server}`), ...turnServers];
  // With automatic negotiation, creating the channel would turn the answer into an offer.
  const connection = new PeerConnection('', { iceServers, disableAutoNegotiation: true });
  open.set(id, { connection });
  const describe = (): void => {
    clearTimeout(timer);
    const sdp = open.has(id) ? connection.localDescription()?.sdp : undefined;
    if (sdp !== undefined) emit({ kind: 'described', id, sdp });
  };
  const timer = setTimeout(describe, deadline - performance.now());
  connection.onGatheringStateChange((state) => state === 'complete' && describe());
  connection.onStateChange((state) => ['failed', 'closed'].includes(state) && close(id));
  if (offer !== null) connection.setRemoteDescription(offer, 'offer');
  const channel = connection.createDataChannel('peer', DATA_CHANNEL);
  open.set(id, { connection, channel });
  watch(id, channel);
  connection.setLocalDescription(offer === null ? 'offer' : 'answer');
}

function watch(id: number, channel: DataChannel): void {
  let isAnnounced = false;
  // The addon queues each callback separately, so a message can arrive before `open`, and `closed` before the last message.
  const announce = (): void => {
    if (!isAnnounced) emit({ kind: 'opened', id });
    isAnnounced = true;
  };
  channel.onOpen(announce);
  channel.onMessage((message) => {
    announce();
    if (typeof message === 'string') close(id);
    else emit({ kind: 'message', id, bytes: new Uint8Array(message as ArrayBuffer) });
  });
  channel.onClosed(() => setImmediate(() => open.has(id) && close(id)));
}

function send(id: number, bytes: Uint8Array): void {
  const channel = open.get(id)?.channel;
  // If the channel is not open, skip the send but don't call `close`, which would drop received messages that are not delivered yet.
  if (channel?.isOpen() !== true) return;
  if (channel.bufferedAmount() > UNSENT_BYTES_MAX) close(id);
  else channel.sendMessageBinary(bytes);
}

function execute(command: WebRtcCommand): void {
  const { id } = command;
  try {
    if (command.kind === 'send') send(id, command.bytes);
    else if (command.kind === 'close') close(id, command.flush);
    else if (command.kind === 'accept')
      open.get(id)?.connection?.setRemoteDescription(command.answer, 'answer');
    else if (command.kind === 'answer') create(id, command.offer).catch(() => close(id));
    else create(id, null, command.turn).catch(() => close(id));
  } catch {
    // The addon throws on a malformed description, and on a channel that has just closed.
    close(id);
  }
}

throwUnhandledRejections();
parentPort?.on('message', ({ data }) => execute(data));
process.on('message', execute);
// An orderly exit would wait for the addon's threads.
process.on('disconnect', () => process.kill(process.pid, 'SIGKILL'));
