/** What a record says of a sound or a video: this page plays it, and takes a frame of it. */
import type { Probed } from '../../../shared/files/probe.ts';
import { PIXELS_MAX } from '../../../shared/record/attachment.ts';
import { release } from '../../features/media/audio/player.ts';
import type { FileFacts } from './file-metadata.ts';
import { NO_PREVIEW, previewOf } from './thumbnail.ts';

/** Where the frame is taken, in seconds: many videos begin in the dark. */
const FRAME_AT = 1;
/** A damaged file may never come to its first frame, milliseconds. */
const PATIENCE_MS = 20_000;

const FILE = { media: 'file', width: 0, height: 0, preview: NO_PREVIEW } as const;

/** A video stays one if Chromium can't decode it: other members may. A sound that it can't play is a file to save. */
export async function playedFacts(file: Blob, probed: Probed): Promise<Omit<FileFacts, 'name'>> {
  const undecoded = probed.media === 'video' ? { ...probed, preview: NO_PREVIEW } : null;
  const address = URL.createObjectURL(file);
  const player = document.createElement('video');
  player.muted = true;
  player.preload = 'auto';
  try {
    player.src = address;
    await next(player, 'loadeddata');
    const { duration, videoHeight: height, videoWidth: width } = player;
    // Chromium skips a video track that it can't decode, and plays the sound without an error.
    if (width === 0) return undecoded ?? { ...FILE, media: 'sound' };
    if (Math.max(width, height) > PIXELS_MAX) return FILE;
    player.currentTime = Math.min(FRAME_AT, duration / 2);
    await next(player, 'seeked');
    const frame = await createImageBitmap(player);
    const preview = await previewOf(frame);
    frame.close();
    return { media: 'video', width, height, preview };
  } catch {
    return undecoded ?? FILE;
  } finally {
    release(player);
    URL.revokeObjectURL(address);
  }
}

function next(player: HTMLVideoElement, event: 'loadeddata' | 'seeked'): Promise<unknown> {
  return new Promise((resolve, reject) => {
    player.addEventListener(event, resolve, { once: true });
    player.addEventListener('error', reject, { once: true });
    setTimeout(reject, PATIENCE_MS);
  });
}
