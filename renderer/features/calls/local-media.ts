/** This device's microphone, camera and screen during a call. */
import type { Sending } from './media-link.ts';

const CAMERA = { width: 640, height: 360, frameRate: 15 } as const;
const SCREEN = { frameRate: 10 } as const;

/** What has happened to a device, until the user's next action. */
export type DeviceNotice =
  | 'microphone-changed'
  | 'microphone-gone'
  | 'was-paused'
  | 'camera-refused'
  | 'no-camera'
  | 'no-screen';

export class LocalMedia {
  notice: DeviceNotice | null = null;
  devices: readonly MediaDeviceInfo[] = [];
  readonly #onChange: () => void;
  readonly #chosen: Record<MediaDeviceKind, string> = {
    audioinput: '',
    audiooutput: '',
    videoinput: '',
  };
  readonly #stopped = new AbortController();
  #audio: MediaStreamTrack | null = null;
  #video: MediaStreamTrack | null = null;
  #picture: Sending['picture'] = null;
  #isMuted = false;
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
      speaker: this.#chosen.audiooutput,
      isMuted: this.#isMuted,
      isPaused: this.#audio?.muted ?? true,
    };
  }

  chosen(kind: MediaDeviceKind): string {
    return this.#chosen[kind];
  }

  /** Opens the microphone. Null if that has worked. */
  async start(): Promise<'refused' | 'no-microphone' | null> {
    const failure = await this.#openMicrophone();
    const { signal } = this.#stopped;
    navigator.mediaDevices.addEventListener('devicechange', () => void this.#onDevices(), {
      signal,
    });
    void this.#listDevices();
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
      const ofCamera = track === 'refused' ? 'camera-refused' : 'no-camera';
      return this.#change(picture === 'screen' ? 'no-screen' : ofCamera);
    }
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
    this.#change(null);
    if (kind === 'videoinput' && this.#picture === 'camera') await this.setPicture('camera');
    if (kind === 'audioinput' && (await this.#openMicrophone()) !== null)
      await this.#replaceMicrophone();
  }

  stop(): void {
    this.#stopped.abort();
    this.#requests.audio++;
    this.#requests.video++;
    for (const track of [this.#audio, this.#video]) track?.stop();
  }

  async #openMicrophone(): Promise<'refused' | 'no-microphone' | null> {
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
    track.enabled = !this.#isMuted;
    let wasHidden = false;
    track.addEventListener('ended', () => void this.#replaceMicrophone());
    track.addEventListener('mute', () => {
      wasHidden = document.hidden;
      this.#onChange();
    });
    track.addEventListener('unmute', () => this.#change(wasHidden ? 'was-paused' : this.notice));
    this.#onChange();
    return null;
  }

  /** Goes on with the default microphone. A muted user stays muted. */
  async #replaceMicrophone(): Promise<void> {
    this.#chosen.audioinput = '';
    this.#change(
      (await this.#openMicrophone()) === null ? 'microphone-changed' : 'microphone-gone',
    );
  }

  async #onDevices(): Promise<void> {
    await this.#listDevices();
    for (const kind of ['audiooutput', 'videoinput'] as const)
      if (!this.devices.some(({ deviceId }) => deviceId === this.#chosen[kind]))
        this.#chosen[kind] = '';
    if (this.notice === 'microphone-gone') await this.#replaceMicrophone();
    this.#onChange();
  }

  async #listDevices(): Promise<void> {
    this.devices = await navigator.mediaDevices.enumerateDevices().catch(() => []);
    this.#onChange();
  }

  #deviceOf(kind: MediaDeviceKind): MediaTrackConstraints {
    return this.#chosen[kind] === '' ? {} : { deviceId: { exact: this.#chosen[kind] } };
  }

  /** No other action makes a missing microphone come back. */
  #change(notice: DeviceNotice | null): void {
    const isStillGone = this.notice === 'microphone-gone' && this.#audio === null;
    this.notice = isStillGone ? this.notice : notice;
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
