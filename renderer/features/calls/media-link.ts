/** One `RTCPeerConnection` of a call. Sound and picture have their slots from the start, so it is negotiated once, without trickle. */
import { withPrivateCandidates } from '../../../shared/calls/candidates.ts';
import { withoutStrayCodecLines } from '../../../shared/calls/codec-lines.ts';
import type { Link } from '../../../shared/calls/partner.ts';
import type { CallReport } from '../../../shared/ipc/calls.ts';
import { parseJson } from '../../../shared/util/parse-json.ts';
import type { CallServers } from '../../../shared/webrtc/call-servers.ts';

/** A server that doesn't answer would hold the gathering up. */
const GATHERING_MS = 1_500;
/** After the first candidate from the best kind of server, the other interfaces get this long. */
const STRAGGLERS_MS = 100;
/** A link without sound for this long is down. Browsers take several times as long to notice. */
const SILENCE_MS = 2_000;
/** The energy between two measurements from which a voice counts as speaking: half a second at 2 % of full scale. */
const SPEAKING_ENERGY = 0.5 * 0.02 ** 2;
/** The smoothed share of lost packets from which a line is bad. */
const BAD_LOSS = 0.1;
/** A screen's bit rate, for each partner. The browser sends less on a slower line, and then drops frames instead of pixels. */
const SCREEN_BITS_PER_SECOND = 4_000_000;

/** What a device tells its partners over the data channel. */
export interface SenderState {
  readonly isMuted: boolean;
  /** No sound is sent: the system has taken the microphone away, or there is none. */
  readonly isPaused: boolean;
  readonly hasMicrophone: boolean;
  readonly picture: 'camera' | 'screen' | null;
}

export interface Sending extends SenderState {
  readonly audio: MediaStreamTrack | null;
  readonly video: MediaStreamTrack | null;
}

export interface Receiving extends SenderState {
  readonly isSpeaking: boolean;
  readonly isLineBad: boolean;
  readonly video: MediaStreamTrack | null;
}

export interface MediaLinkOwner {
  readonly report: (report: CallReport) => void;
  readonly onChange: () => void;
  /** See `Players.play`. */
  readonly play: (track: MediaStreamTrack) => () => void;
}

export class MediaLink {
  receiving: Receiving = {
    isMuted: false,
    isPaused: false,
    hasMicrophone: true,
    picture: null,
    isSpeaking: false,
    isLineBad: false,
    video: null,
  };
  isUp = false;
  readonly #id: string;
  readonly #servers: CallServers;
  readonly #owner: MediaLinkOwner;
  readonly #connection: RTCPeerConnection;
  readonly #channel: RTCDataChannel;
  #stopPlaying: (() => void) | undefined;
  /** The last change of the picture's encoding. A sender takes one at a time. */
  #tuning: Promise<void> = Promise.resolve();
  #sending: Sending;
  #hasRemote = false;
  #heard = { at: 0, received: 0, lost: 0, loss: 0, energy: 0 };

  constructor(link: Link, servers: CallServers, sending: Sending, owner: MediaLinkOwner) {
    this.#id = link.id;
    this.#servers = servers;
    this.#sending = sending;
    this.#owner = owner;
    const connection = connectionWith(servers);
    this.#connection = connection;
    this.#channel = connection.createDataChannel('state', { negotiated: true, id: 0 });
    this.#channel.addEventListener('open', () => this.send(this.#sending));
    this.#channel.addEventListener('message', ({ data }) => this.#handleMessage(data));
    connection.addEventListener('connectionstatechange', () => {
      this.#heard.at = performance.now();
      this.#setUp(connection.connectionState === 'connected');
    });
    connection.addEventListener('track', ({ track }) => {
      if (track.kind === 'video') return this.#receive({ video: track });
      this.#stopPlaying?.();
      this.#stopPlaying = owner.play(track);
    });
    this.#describe(link).catch((error: unknown) => this.#fail(link.role, error));
  }

  /** Takes the answer to this link's offer. */
  update({ remote, role }: Link): void {
    if (role === 'offer' && remote !== null && !this.#hasRemote)
      this.#setRemote('answer', remote).catch((error: unknown) => this.#fail('accept', error));
  }

  send(sending: Sending): void {
    const { hasMicrophone, isMuted, isPaused, picture } = (this.#sending = sending);
    for (const { receiver, sender } of this.#connection.getTransceivers()) {
      const track = receiver.track.kind === 'audio' ? sending.audio : sending.video;
      if (sender.track !== track)
        sender.replaceTrack(track).catch((error: unknown) => this.#fail('send', error));
      if (track?.kind === 'video' && this.#channel.readyState === 'open')
        this.#tuning = this.#tuning
          .then(() => tune(sender, picture === 'screen'))
          .catch((error: unknown) => this.#fail('tune', error));
    }
    this.#tell({ hasMicrophone, isMuted, isPaused, picture });
  }

  sayGoodbye(): void {
    this.#tell({ isLeaving: true });
  }

  /** Call twice a second. */
  async measure(): Promise<void> {
    if (this.#connection.connectionState !== 'connected') return;
    const receiver = this.#connection.getReceivers().find(({ track }) => track.kind === 'audio');
    const stats: RTCInboundRtpStreamStats[] = [];
    (await receiver?.getStats().catch(() => null))?.forEach((one: RTCInboundRtpStreamStats) =>
      stats.push(one),
    );
    const inbound = stats.find(({ type }) => type === 'inbound-rtp');
    const { packetsLost: lost = 0, packetsReceived: received = 0 } = inbound ?? {};
    const energy = inbound?.totalAudioEnergy ?? 0;
    const [before, now] = [this.#heard, performance.now()];
    const [newlyLost, isHeard] = [Math.max(0, lost - before.lost), received > before.received];
    const share = isHeard ? newlyLost / (newlyLost + received - before.received) : 0;
    const loss = 0.75 * before.loss + 0.25 * share;
    const at = isHeard || this.receiving.isPaused ? now : before.at;
    this.#heard = { at, received, lost, loss, energy };
    this.#setUp(this.#connection.connectionState === 'connected' && now - at < SILENCE_MS);
    const isSpeaking = energy - before.energy > SPEAKING_ENERGY;
    const isLineBad = loss > BAD_LOSS;
    if (isSpeaking !== this.receiving.isSpeaking || isLineBad !== this.receiving.isLineBad)
      this.#receive({ isSpeaking, isLineBad });
  }

  close(): void {
    this.isUp = false;
    this.#connection.close();
    this.#stopPlaying?.();
    this.#stopPlaying = undefined;
  }

  async #describe({ remote, role }: Link): Promise<void> {
    const connection = this.#connection;
    if (role === 'answer') await this.#setRemote('offer', remote ?? '');
    else for (const kind of ['audio', 'video']) connection.addTransceiver(kind);
    for (const slot of connection.getTransceivers()) {
      slot.direction = 'sendrecv';
      // This halves the description, which every member stores.
      const codecs = RTCRtpReceiver.getCapabilities(slot.receiver.track.kind)?.codecs ?? [];
      if ('setCodecPreferences' in slot)
        slot.setCodecPreferences(codecs.filter(({ mimeType }) => /opus|VP8|rtx/.test(mimeType)));
    }
    this.send(this.#sending);
    const gathered = this.#whenGathered();
    await connection.setLocalDescription();
    await gathered;
    const sdp = this.#filter(connection.localDescription?.sdp ?? '');
    this.#owner.report({ kind: 'described', link: this.#id, sdp });
  }

  #whenGathered(): Promise<void> {
    const hasRelay = this.#servers.iceServers.some(({ credential }) => credential !== undefined);
    return new Promise((resolve) => {
      setTimeout(resolve, GATHERING_MS);
      this.#connection.addEventListener('icecandidate', ({ candidate }) => {
        if (candidate === null) resolve();
        else if (candidate.candidate.includes(hasRelay ? ' typ relay' : ' typ srflx'))
          setTimeout(resolve, STRAGGLERS_MS);
      });
    });
  }

  #setRemote(type: RTCSdpType, sdp: string): Promise<void> {
    this.#hasRemote = true;
    return this.#connection.setRemoteDescription({ type, sdp: this.#filter(sdp) });
  }

  #filter(sdp: string): string {
    return withoutStrayCodecLines(this.#servers.privateOnly ? withPrivateCandidates(sdp) : sdp);
  }

  /** Every step of a closed link fails. The error's message is left out, because it may quote an address. */
  #fail(step: string, error: unknown): void {
    if (this.#connection.signalingState === 'closed') return;
    this.#owner.report({ kind: 'error', link: this.#id, why: `${step}: ${(error as Error).name}` });
  }

  #setUp(isUp: boolean): void {
    if (isUp === this.isUp) return;
    this.isUp = isUp;
    this.#owner.report({ kind: isUp ? 'up' : 'down', link: this.#id });
    this.#owner.onChange();
  }

  #tell(message: SenderState | { readonly isLeaving: true }): void {
    if (this.#channel.readyState === 'open') this.#channel.send(JSON.stringify(message));
  }

  #handleMessage(data: unknown): void {
    const told = { ...(parseJson(String(data)) as Record<string, unknown> | null) };
    if (told['isLeaving'] === true) return this.#owner.report({ kind: 'goodbye', link: this.#id });
    const { hasMicrophone, isMuted, isPaused, picture } = told;
    this.#receive({
      hasMicrophone: hasMicrophone !== false,
      isMuted: isMuted === true,
      isPaused: isPaused === true,
      picture: picture === 'camera' || picture === 'screen' ? picture : null,
    });
  }

  #receive(change: Partial<Receiving>): void {
    this.receiving = { ...this.receiving, ...change };
    this.#owner.onChange();
  }
}

/** Some builds of WebKit throw at a TURN address with `?transport=tcp`. They get the other addresses. */
function connectionWith({ iceServers: servers }: CallServers): RTCPeerConnection {
  const open = (isKept: (url: string) => boolean): RTCPeerConnection => {
    const iceServers = servers.map((server) => ({ ...server, urls: server.urls.filter(isKept) }));
    return new RTCPeerConnection({ iceServers, bundlePolicy: 'max-bundle' });
  };
  try {
    return open(() => true);
  } catch {
    return open((url) => !url.includes('?'));
  }
}

/** A screen keeps its resolution on a slow line or processor, so that its text stays legible. */
async function tune(sender: RTCRtpSender, isScreen: boolean): Promise<void> {
  const parameters = sender.getParameters();
  parameters.degradationPreference = isScreen ? 'maintain-resolution' : 'balanced';
  for (const encoding of parameters.encodings) {
    if (isScreen) encoding.maxBitrate = SCREEN_BITS_PER_SECOND;
    else delete encoding.maxBitrate;
  }
  await sender.setParameters(parameters);
}
