/** The media layer's parts against stand-ins for what browsers do differently. */
import { afterEach, expect, test, vi } from 'vitest';
import { LocalMedia } from './local-media.ts';
import { MediaLink } from './media-link.ts';
import { Players } from './players.ts';
import { playRingtone } from './ringtone.ts';
import { allowRingtoneAtFirstTap, allowWakeLock } from './tap-grants.ts';

afterEach(() => void vi.unstubAllGlobals());

/** Like a browser, it lists its devices only after a permission. */
function plugIn(devices) {
  const opened = [];
  const mediaDevices = Object.assign(new EventTarget(), {
    enumerateDevices: async () => (opened.length === 0 ? [] : devices),
    getUserMedia: async ({ audio }) => {
      if (devices.length === 0) throw new DOMException('', 'NotFoundError');
      opened.push(audio.deviceId?.exact ?? 'default');
      return { getTracks: () => [Object.assign(new EventTarget(), { muted: false, stop() {} })] };
    },
  });
  vi.stubGlobal('navigator', { mediaDevices });
  return { mediaDevices, opened };
}

const HEADSET = ['audioinput', 'audiooutput'].map((kind) => ({
  kind,
  deviceId: `new ${kind}`,
  label: 'Headset',
}));

test('a remembered headset is found by its label, and a missing camera is left at the default', async () => {
  const { opened } = plugIn(HEADSET);
  const local = new LocalMedia(() => undefined);
  const kinds = ['audioinput', 'audiooutput', 'videoinput'];
  await local.start(kinds.map((kind) => ({ kind, deviceId: 'old', label: 'Headset' })));
  const chosen = ['audiooutput', 'videoinput'].map((kind) => local.chosen(kind));
  expect([opened.at(-1), ...chosen]).toEqual(['new audioinput', 'new audiooutput', '']);
});

test('a listener can talk once a microphone is plugged in', async () => {
  const devices = [];
  const { mediaDevices } = plugIn(devices);
  const local = new LocalMedia(() => undefined);
  await local.start([]);
  expect([local.notices, local.sending.hasMicrophone]).toEqual([['no-microphone'], false]);
  devices.push(...HEADSET);
  mediaDevices.dispatchEvent(new Event('devicechange'));
  await expect.poll(() => local.sending).toMatchObject({ hasMicrophone: true, isPaused: false });
  expect(local.notices).toEqual([]);
});

test('a later joiner plays on the chosen speaker, although WebKit sets one only in a tap', () => {
  let isInTap = true;
  const playing = [];
  vi.stubGlobal('MediaStream', Array);
  vi.stubGlobal(
    'Audio',
    class {
      srcObject = null;
      sinkId = '';
      paused = true;
      async setSinkId(id) {
        if (!isInTap) throw new DOMException('', 'NotAllowedError');
        this.sinkId = id;
      }
      async play() {
        this.paused = false;
        playing.push(this.sinkId);
      }
    },
  );
  const players = new Players();
  players.setSpeaker('headset');
  isInTap = false;
  for (const track of [1, 2]) players.play(track);
  expect(playing).toEqual(['headset', 'headset']);
});

test('a browser that throws at TURN over TCP gets the other address, and a refused offer is reported', async () => {
  const used = [];
  vi.stubGlobal(
    'RTCPeerConnection',
    class extends EventTarget {
      constructor({ iceServers: [{ urls }] }) {
        super();
        if (urls.some((url) => url.includes('?'))) throw new DOMException('', 'SyntaxError');
        used.push(...urls);
      }
      createDataChannel = () => new EventTarget();
      setRemoteDescription = () =>
        Promise.reject(new DOMException('at 10.0.0.1', 'OperationError'));
    },
  );
  const servers = { iceServers: [{ urls: ['turn:a', 'turn:a?transport=tcp'] }] };
  const report = await new Promise((resolve) => {
    void new MediaLink({ id: 'l', role: 'answer', remote: '' }, servers, {}, { report: resolve });
  });
  expect(used).toEqual(['turn:a']);
  expect(report).toEqual({ kind: 'error', link: 'l', why: 'answer: OperationError' });
});

test('in WebKit, taps start the ringtone’s context and ask for the wake lock', async () => {
  const steps = [];
  const step = (name) => async () => void steps.push(name);
  const node = class {
    gain = { setValueAtTime: () => ({ exponentialRampToValueAtTime() {} }) };
    connect = (next) => next;
    disconnect() {}
    start() {}
    stop() {}
  };
  const request = async () => (steps.push('lock'), { release: step('release') });
  vi.stubGlobal('navigator', { vendor: 'Apple Computer, Inc.', wakeLock: { request } });
  for (const name of ['GainNode', 'OscillatorNode']) vi.stubGlobal(name, node);
  vi.stubGlobal(
    'AudioContext',
    class {
      number = steps.push('new');
      resume = step('resume');
      suspend = step('suspend');
    },
  );
  allowRingtoneAtFirstTap();
  dispatchEvent(new Event('click'));
  await expect.poll(() => steps).toEqual(['new', 'resume', 'suspend']);
  playRingtone()();
  allowWakeLock();
  await expect.poll(() => steps.slice(3)).toEqual(['resume', 'suspend', 'lock', 'release']);
});
