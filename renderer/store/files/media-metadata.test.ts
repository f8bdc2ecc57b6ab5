import { expect, onTestFinished, test, vi } from 'vitest';
import { probePlayableMedia } from './media-metadata.ts';
import { thumbnailOf } from './thumbnail.ts';

vi.mock('./thumbnail.ts', () => ({ NO_THUMBNAIL: new Uint8Array(0), thumbnailOf: vi.fn() }));

/** What Chromium throws when `seeked` has fired before the frame can be read. */
const NO_FRAME = new DOMException('The player has no current data.', 'InvalidStateError');

async function thumbnailOfVideo() {
  vi.useFakeTimers();
  const player = document.createElement('video');
  Object.defineProperties(player, {
    duration: { value: 3 },
    videoWidth: { value: 320 },
    videoHeight: { value: 180 },
  });
  const created = vi.spyOn(document, 'createElement').mockReturnValueOnce(player);
  onTestFinished(() => {
    created.mockRestore();
    vi.useRealTimers();
  });
  const probed = probePlayableMedia(new Blob([]), { media: 'video', width: 320, height: 180 });
  for (const event of ['loadedmetadata', 'seeked']) {
    player.dispatchEvent(new Event(event));
    await vi.advanceTimersByTimeAsync(0);
  }
  await vi.runAllTimersAsync();
  return [...(await probed).thumbnail];
}

test('a frame that is late after the seek still becomes the thumbnail', async () => {
  vi.mocked(thumbnailOf).mockRejectedValueOnce(NO_FRAME).mockResolvedValueOnce(Uint8Array.of(7));
  expect(await thumbnailOfVideo()).toEqual([7]);
});

test('a video whose frame never comes is sent without a thumbnail', async () => {
  vi.mocked(thumbnailOf).mockRejectedValue(NO_FRAME);
  expect(await thumbnailOfVideo()).toEqual([]);
});
