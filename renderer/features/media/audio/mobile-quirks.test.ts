/** Habits of iOS and of Android's web view, which no browser of the test suite has. */
import { afterEach, expect, test, vi } from 'vitest';
import { probePlayableMedia } from '../../../store/files/media-metadata.ts';
import { setActivePlayer } from './player.ts';
import { recordVoice } from './recording.ts';

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

test('the recorder stops before its track, or WebKit drops the recording', async () => {
  const calls = [];
  const track = { stop: () => calls.push('track') };
  vi.stubGlobal('navigator', {
    mediaDevices: { getUserMedia: async () => ({ getAudioTracks: () => [track] }) },
  });
  vi.stubGlobal(
    'AnalyserNode',
    class {
      getFloatTimeDomainData = vi.fn();
    },
  );
  vi.stubGlobal(
    'AudioContext',
    class {
      createMediaStreamSource = () => ({ connect: vi.fn() });
      close = vi.fn();
    },
  );
  vi.stubGlobal(
    'MediaRecorder',
    class extends EventTarget {
      static isTypeSupported = () => true;
      start = () => calls.push('start');
      stop = () => calls.push('recorder') && this.dispatchEvent(new Event('stop'));
    },
  );
  const stop = new AbortController();
  const ended = recordVoice(stop.signal, vi.fn());
  await expect.poll(() => calls).toEqual(['start']);
  stop.abort();
  await ended;
  expect(calls).toEqual(['start', 'recorder', 'track']);
});

test('a sound is recognised by its metadata, since iOS loads no data before playback', async () => {
  vi.useFakeTimers();
  const player = Object.defineProperty(document.createElement('video'), 'videoWidth', { value: 0 });
  vi.spyOn(document, 'createElement').mockReturnValueOnce(player);
  const probing = probePlayableMedia(new Blob(['sound']), { media: 'sound' });
  player.dispatchEvent(new Event('loadedmetadata'));
  await vi.runAllTimersAsync();
  expect(await probing).toMatchObject({ media: 'sound' });
});

test('a sound plays without a media session', () => {
  vi.stubGlobal('navigator', {});
  expect(() => setActivePlayer(document.createElement('audio'))).not.toThrow();
});
