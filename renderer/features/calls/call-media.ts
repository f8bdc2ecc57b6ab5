/** A call's media layer, in the app's call window and in the page. It keeps exactly the links that the call's machine lists. */
import type { CallPartner, CallReport, CallSession } from '../../../shared/ipc/calls.ts';
import type { LockstepBridge } from '../../../shared/ipc/requests.ts';
import type { CallServers } from '../../../shared/webrtc/call-servers.ts';
import { type DeviceNotice, LocalMedia } from './local-media.ts';
import { MediaLink, type Receiving, type Sending } from './media-link.ts';
import { Players } from './players.ts';

const MEASURE_MS = 500;

export type CallBridge = Pick<
  LockstepBridge,
  'getCallServers' | 'leaveCall' | 'listScreens' | 'pickScreen' | 'reportCall' | 'watchCall'
>;

/** All that the panel draws. */
export interface CallScreen extends Pick<CallSession, 'asksAsTerminal' | 'isCalling' | 'title'> {
  /** The microphone has not been opened yet. */
  readonly isStarting: boolean;
  readonly partners: readonly (CallPartner & { readonly receiving: Receiving | null })[];
  readonly sending: Sending;
  readonly notices: readonly DeviceNotice[];
  /** What the links can use beyond the local network. */
  readonly reach: 'local' | 'direct' | 'relay';
}

export class CallMedia {
  readonly local: LocalMedia = new LocalMedia(() => this.#onLocalChange());
  readonly #bridge: CallBridge;
  readonly #show: (screen: CallScreen) => void;
  readonly #links = new Map<string, MediaLink>();
  readonly #players = new Players();
  readonly #stopped = new AbortController();
  #session: CallSession | null = null;
  /** Null until the microphone is open too. */
  #servers: CallServers | null = null;
  #timer: ReturnType<typeof setInterval> | undefined;
  #wakeLock: Promise<WakeLockSentinel | null> | null = null;

  constructor(bridge: CallBridge, show: (screen: CallScreen) => void) {
    this.#bridge = bridge;
    this.#show = show;
  }

  /** Follows the call until it ends. It opens no device unless the user has started one. */
  async run(): Promise<void> {
    const fail = (): void => this.#report({ kind: 'failed', failure: 'crashed' });
    try {
      for (;;) {
        const after = this.#session?.version ?? null;
        const session = await this.#bridge.watchCall({ after });
        if (session === null || this.#stopped.signal.aborted) break;
        if (isPathless(session) && !isPathless(this.#session))
          this.#renewServers(session).catch(fail);
        this.#session = session;
        if (after === null) this.#start(session).catch(fail);
        this.#updateLinks();
      }
    } catch {
      fail();
    }
    this.stop();
  }

  /** The user's choice also holds for their next calls. `deviceId` is empty for the default device. */
  chooseDevice(kind: MediaDeviceKind, deviceId: string): void {
    const found = this.local.devices.find((one) => one.kind === kind && one.deviceId === deviceId);
    this.#report({ kind: 'chosen', device: { kind, deviceId, label: found?.label ?? '' } });
    void this.local.choose(kind, deviceId);
  }

  leave(): void {
    for (const link of this.#links.values()) link.sayGoodbye();
    void this.#bridge.leaveCall({});
  }

  stop(): void {
    this.#stopped.abort();
    clearInterval(this.#timer);
    this.local.stop();
    for (const link of this.#links.values()) link.close();
    this.#links.clear();
    void this.#wakeLock?.then((lock) => lock?.release());
  }

  async #start({ devices, group, isJoining }: CallSession): Promise<void> {
    // A page at `http://` has no `mediaDevices`.
    if (!('RTCPeerConnection' in window && 'mediaDevices' in navigator))
      return this.#report({ kind: 'failed', failure: 'unsupported' });
    const [failure, servers] = await Promise.all([
      this.local.start(devices),
      this.#bridge.getCallServers({ group }),
    ]);
    const { signal } = this.#stopped;
    if (signal.aborted) return;
    // A user who begins a call and then refuses the microphone is taken to have changed their mind.
    if (failure === 'refused' && !isJoining) return this.#report({ kind: 'failed', failure });
    this.#servers = servers;
    this.#report({ kind: 'ready' });
    this.#timer = setInterval(() => {
      for (const link of this.#links.values()) void link.measure();
    }, MEASURE_MS);
    addEventListener('pagehide', () => this.leave(), { signal });
    addEventListener('click', () => this.#players.retry(), { signal });
    document.addEventListener('visibilitychange', () => this.#keepAwake(), { signal });
    this.#keepAwake();
    this.#updateLinks();
  }

  /** The club's server may not have answered in time. The next attempt at a link then has its relay. */
  async #renewServers({ group }: CallSession): Promise<void> {
    this.#servers = await this.#bridge.getCallServers({ group });
    this.#draw();
  }

  /** A phone that locks takes the microphone away. The browser releases the lock whenever the page is hidden. */
  #keepAwake(): void {
    if (!document.hidden && 'wakeLock' in navigator)
      this.#wakeLock = navigator.wakeLock.request('screen').catch(() => null);
  }

  #updateLinks(): void {
    const wanted = this.#session?.partners.flatMap(({ links }) => links) ?? [];
    for (const [id, link] of this.#links) {
      if (wanted.some((other) => other.id === id)) continue;
      link.close();
      this.#links.delete(id);
    }
    const owner = {
      report: this.#report.bind(this),
      onChange: () => this.#draw(),
      play: (track: MediaStreamTrack) => this.#players.play(track),
    };
    for (const link of wanted) {
      if (this.#servers !== null && !this.#links.has(link.id))
        this.#links.set(link.id, new MediaLink(link, this.#servers, this.local.sending, owner));
      this.#links.get(link.id)?.update(link);
    }
    this.#draw();
  }

  #onLocalChange(): void {
    this.#players.setSpeaker(this.local.chosen('audiooutput'));
    for (const link of this.#links.values()) link.send(this.local.sending);
    this.#draw();
  }

  #report(report: CallReport): void {
    if (!this.#stopped.signal.aborted) this.#bridge.reportCall({ report }).catch(() => null);
  }

  #draw(): void {
    if (this.#session === null || this.#stopped.signal.aborted) return;
    const { asksAsTerminal, isCalling, partners, title } = this.#session;
    const { iceServers = [], privateOnly = false } = this.#servers ?? {};
    const hasRelay = iceServers.some(({ credential }) => credential !== undefined);
    const receivingOf = ({ links }: CallPartner): Receiving | null =>
      links.map(({ id }) => this.#links.get(id)).find((link) => link?.isUp)?.receiving ?? null;
    this.#show({
      title,
      asksAsTerminal,
      isCalling,
      isStarting: this.#servers === null,
      partners: partners.map((partner) => ({ ...partner, receiving: receivingOf(partner) })),
      sending: this.local.sending,
      notices: this.local.notices,
      reach: privateOnly ? 'local' : hasRelay ? 'relay' : 'direct',
    });
  }
}

function isPathless(session: CallSession | null): boolean {
  return session?.partners.some(({ state }) => state === 'no-path') === true;
}
