/** Runs the worker's WebRTC connections, since only a page has `RTCPeerConnection`. This side is always the SDP offerer. */
import {
  DATA_CHANNEL,
  FLUSH_MS,
  GATHERING_MS,
  type WebRtcCommand,
  type WebRtcEvent,
  UNSENT_BYTES_MAX,
} from '../../../main/peer/network/webrtc/peer-connections.ts';
import { stunServersOf } from '../../../shared/webrtc/stun-servers.ts';
import { buildSetting } from './document.ts';

/** The STUN servers that the site's build has written into the page. Null: no WebRTC. */
export function stunServersOfPage(): readonly string[] | null {
  const setting = buildSetting('stun-servers');
  return setting === null || !('RTCPeerConnection' in window) ? null : stunServersOf(setting, []);
}

export class WebRtcRunner {
  readonly #iceServers: RTCIceServer[];
  readonly #emit: (event: WebRtcEvent) => void;
  readonly #open = new Map<number, { connection: RTCPeerConnection; channel: RTCDataChannel }>();

  constructor(stunServers: readonly string[], emit: (event: WebRtcEvent) => void) {
    this.#iceServers = stunServers.map((server) => ({ urls: `stun:${server}` }));
    this.#emit = emit;
  }

  execute(command: WebRtcCommand): void {
    this.#execute(command).catch(() => this.#close(command.id));
  }

  /** Call when the page is visible or online again. A broken connection is replaced with a new one, never restarted. */
  closeBroken(): void {
    for (const [id, { connection }] of this.#open)
      if (connection.connectionState === 'disconnected') this.#close(id);
  }

  async #execute(command: WebRtcCommand): Promise<void> {
    const { id } = command;
    const { channel, connection } = this.#open.get(id) ?? {};
    if (command.kind === 'offer') await this.#offer(id);
    else if (command.kind === 'accept')
      await connection?.setRemoteDescription({ type: 'answer', sdp: command.answer });
    else if (command.kind !== 'send') this.#close(id, command.kind === 'close' && command.flush);
    else if ((channel?.bufferedAmount ?? 0) > UNSENT_BYTES_MAX) this.#close(id);
    else if (channel?.readyState === 'open') channel.send(command.bytes as Uint8Array<ArrayBuffer>);
  }

  async #offer(id: number): Promise<void> {
    const connection = new RTCPeerConnection({ iceServers: this.#iceServers });
    const channel = connection.createDataChannel('peer', DATA_CHANNEL);
    this.#open.set(id, { connection, channel });
    channel.binaryType = 'arraybuffer';
    channel.addEventListener('open', () => this.#emit({ kind: 'opened', id }));
    channel.addEventListener('close', () => this.#close(id));
    channel.addEventListener('message', ({ data }: MessageEvent<ArrayBuffer | string>) => {
      if (typeof data === 'string') this.#close(id);
      else this.#emit({ kind: 'message', id, bytes: new Uint8Array(data) });
    });
    connection.addEventListener('connectionstatechange', () => {
      if (connection.connectionState === 'failed') this.#close(id);
    });
    await connection.setLocalDescription();
    await waitForIceGathering(connection);
    this.#emit({ kind: 'described', id, sdp: connection.localDescription?.sdp ?? '' });
  }

  #close(id: number, flush = false): void {
    const entry = this.#open.get(id);
    this.#open.delete(id);
    this.#emit({ kind: 'closed', id });
    entry?.channel.close();
    setTimeout(() => entry?.connection.close(), flush ? FLUSH_MS : 0);
  }
}

function waitForIceGathering(connection: RTCPeerConnection): Promise<void> {
  return new Promise((resolve) => {
    const check = (): void => {
      if (connection.iceGatheringState === 'complete') resolve();
    };
    connection.addEventListener('icegatheringstatechange', check);
    setTimeout(resolve, GATHERING_MS);
    check();
  });
}
