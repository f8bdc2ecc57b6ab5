/** This device's microphone, camera and screen during a call. */
import type { CallSession } from '../../../shared/ipc/calls.ts';
import type { Sending } from './media-link.ts';

const CAMERA = { width: 640, height: 360, frameRate: 15 } as const;
/** A larger screen is scaled down, because each partner takes an encoder of its own. */
const SCREEN = { width: { max: 2560 }, height: { max: 1600 }, frameRate: 10 } as const;

type MicrophoneFailure = 'refused' | 'no-microphone';

/** What has happened to a device, until the user's next action. */
export type DeviceNotice =
  | 'microphone-changed'
  | 'microphone-gone'
  | MicrophoneFailure
  | 'was-paused'
  | 'camera-refused'
  | 'no-camera'
  | 'no-screen';

export class LocalMedia {
  devices: readonly MediaDeviceInfo[] = [];
  readonly #onChange: () => void;
  readonly #chosen: Record<MediaDeviceKind, string> = {
    audioinput: '',
    audiooutput: '',
    videoinput: '',
  };
  /** The devices of the user's last call that have not been found yet. A browser lists them only after a permission. */
  readonly #remembered = new Map<MediaDeviceKind, CallSession['devices'][number]>();
  /** Why the user only listens. */
  #lacksMicrophone: MicrophoneFailure | 'microphone-gone' | null = null;
  readonly #stopped = new AbortController();
  #audio: MediaStreamTrack | null = null;
  #video: MediaStreamTrack | null = null;
  #picture: Sending['picture'] = null;
  #isMuted = false;
  #notice: DeviceNotice | null = null;
  /** These count the requests, of which only the newest counts: a permission prompt may stay open for long. */
  readonly #requests = { audio: 0, video: 0 };

  constructor(onChange: () => void) {
    this.#onChange = onChange;
  }

  get sending(): Sending {
    return {
      audio: this.#audio,
      video: this.#video,
      picture: this.#picture,
      hasMicrophone: this.#lacksMicrophone === null,
      isMuted: this.#isMuted,
      isPaused: this.#audio?.muted ?? true,
    };
  }

  get notices(): readonly DeviceNotice[] {
    return [this.#lacksMicrophone ?? [], this.#notice ?? []].flat();
  }

  chosen(kind: MediaDeviceKind): string {
    return this.#chosen[kind];
  }

  /** Opens the microphone. Null if that has worked; otherwise the user can still listen. */
  async start(remembered: CallSession['devices']): Promise<MicrophoneFailure | null> {
    for (const device of remembered) this.#remembered.set(device.kind, device);
    const { signal } = this.#stopped;
    await this.#listDevices();
    const failure = await this.tryMicrophones();
    navigator.mediaDevices.addEventListener('devicechange', () => void this.#onDevices(), {
      signal,
    });
    return failure;
  }

  /** Tries the chosen microphone, and then the default one. */
  async tryMicrophones(): Promise<MicrophoneFailure | null> {
    let failure = await this.#openMicrophone();
    if (failure === 'no-microphone' && this.#chosen.audioinput !== '') {
      this.#chosen.audioinput = '';
      failure = await this.#openMicrophone();
    }
    this.#lacksMicrophone = failure;
    await this.#listDevices();
    return failure;
  }

  /** The track stays open, because Safari plays nothing without it. */
  setMuted(isMuted: boolean): void {
    this.#isMuted = isMuted;
    if (this.#audio !== null) this.#audio.enabled = !isMuted;
    this.#change(null);
  }

  async setPicture(picture: Sending['picture']): Promise<void> {
    const request = ++this.#requests.video;
    this.#video?.stop();
    [this.#video, this.#picture] = [null, null];
    this.#change(null);
    if (picture === null) return;
    const { mediaDevices } = navigator;
    const track = await trackOf(
      picture === 'screen'
        ? mediaDevices.getDisplayMedia({ video: SCREEN })
        : mediaDevices.getUserMedia({ video: { ...CAMERA, ...this.#deviceOf('videoinput') } }),
    );
    if (request !== this.#requests.video) return discard(track);
    if (typeof track === 'string') {
      if (picture === 'camera' && track === 'missing' && this.#chosen.videoinput !== '')
        return this.choose('videoinput', '').then(() => this.setPicture(picture));
      const ofCamera = track === 'refused' ? 'camera-refused' : 'no-camera';
      return this.#change(picture === 'screen' ? 'no-screen' : ofCamera);
    }
    if (picture === 'screen') track.contentHint = 'text';
    [this.#video, this.#picture] = [track, picture];
    track.addEventListener('ended', () => {
      if (track !== this.#video) return;
      [this.#video, this.#picture] = [null, null];
      this.#change(picture === 'camera' ? 'no-camera' : null);
    });
    this.#change(null);
    await this.#listDevices();
  }

  async choose(kind: MediaDeviceKind, id: string): Promise<void> {
    this.#chosen[kind] = id;
    this.#remembered.delete(kind);
    this.#change(null);
    if (kind === 'videoinput' && this.#picture === 'camera') await this.setPicture('camera');
    if (kind === 'audioinput' && (await this.#openMicrophone()) !== null)
      await this.#replaceMicrophone();
  }

  /** Says that the screen is not shown, without touching the camera. */
  refuseScreen(): void {
    this.#change('no-screen');
  }

  stop(): void {
    this.#stopped.abort();
    this.#requests.audio++;
    this.#requests.video++;
    for (const track of [this.#audio, this.#video]) track?.stop();
  }

  async #openMicrophone(): Promise<MicrophoneFailure | null> {
    if (this.#stopped.signal.aborted) return null;
    const request = ++this.#requests.audio;
    // A phone opens one microphone at a time.
    this.#audio?.stop();
    this.#audio = null;
    this.#onChange();
    const audio = { echoCancellation: true, ...this.#deviceOf('audioinput') };
    const track = await trackOf(navigator.mediaDevices.getUserMedia({ audio }));
    if (request !== this.#requests.audio) return discard(track) ?? null;
    if (typeof track === 'string') return track === 'refused' ? track : 'no-microphone';
    this.#audio = track;
    this.#lacksMicrophone = null;
    track.enabled = !this.#isMuted;
    let wasHidden = false;
    track.addEventListener('ended', () => void this.#replaceMicrophone());
    track.addEventListener('mute', () => {
      wasHidden = document.hidden;
      this.#onChange();
    });
    track.addEventListener('unmute', () => this.#change(wasHidden ? 'was-paused' : this.#notice));
    this.#onChange();
    return null;
  }

  /** Goes on with the default microphone. A muted user stays muted. */
  async #replaceMicrophone(): Promise<void> {
    this.#chosen.audioinput = '';
    const isOpen = (await this.#openMicrophone()) === null;
    if (!isOpen) this.#lacksMicrophone ??= 'microphone-gone';
    this.#change(isOpen ? 'microphone-changed' : null);
  }

  async #onDevices(): Promise<void> {
    await this.#listDevices();
    for (const kind of ['audiooutput', 'videoinput'] as const)
      if (!this.devices.some(({ deviceId }) => deviceId === this.#chosen[kind]))
        this.#chosen[kind] = '';
    if (this.#lacksMicrophone !== null && this.#lacksMicrophone !== 'refused')
      await this.tryMicrophones();
    this.#onChange();
  }

  /** Also goes over to each remembered device that is listed for the first time. */
  async #listDevices(): Promise<void> {
    this.devices = await navigator.mediaDevices.enumerateDevices().catch(() => []);
    this.#onChange();
    for (const [kind, wanted] of this.#remembered) {
      const ofKind = this.devices.filter((device) => device.kind === kind);
      const found =
        ofKind.find(({ deviceId }) => deviceId === wanted.deviceId) ??
        ofKind.find(({ label }) => label === wanted.label);
      if (found === undefined) continue;
      this.#remembered.delete(kind);
      if (kind === 'audioinput' && this.#audio === null) this.#chosen[kind] = found.deviceId;
      else await this.choose(kind, found.deviceId);
    }
  }

  #deviceOf(kind: MediaDeviceKind): MediaTrackConstraints {
    return this.#chosen[kind] === '' ? {} : { deviceId: { exact: this.#chosen[kind] } };
  }

  #change(notice: DeviceNotice | null): void {
    this.#notice = notice;
    this.#onChange();
  }
}

type Opened = MediaStreamTrack | 'refused' | 'missing';

function trackOf(stream: Promise<MediaStream>): Promise<Opened> {
  return stream.then(
    (opened) => opened.getTracks()[0] ?? 'missing',
    ({ name }: DOMException) => (name === 'NotAllowedError' ? 'refused' : 'missing'),
  );
}

function discard(track: Opened): undefined {
  if (typeof track !== 'string') track.stop();
}
