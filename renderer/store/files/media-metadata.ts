/** Extracts the metadata of an audio or video file by loading it into a player, and captures a video's thumbnail. */
import type { ProbedMedia } from '../../../shared/files/probe.ts';
import { PIXELS_MAX } from '../../../shared/files/attachment.ts';
import type { AttachmentMetadata } from './file-metadata.ts';
import { releasePlayer } from './player-source.ts';
import { NO_THUMBNAIL, thumbnailOf } from './thumbnail.ts';

/** Time of the thumbnail frame, in seconds: many videos start black. */
const FRAME_AT = 1;
/** Timeout for the first frame, which a corrupt file may never yield. */
const TIMEOUT_MS = 20_000;
const FRAME_TRIES = { max: 30, gapMs: 100 };

const FILE = { media: 'file', width: 0, height: 0, thumbnail: NO_THUMBNAIL } as const;

/**
 * A video that Chromium cannot decode is still sent as a video, since other members may be able to. Unplayable audio is
 * sent as a plain file.
 */
export async function probePlayableMedia(
  file: Blob,
  probed: ProbedMedia,
): Promise<Omit<AttachmentMetadata, 'name'>> {
  const undecoded = probed.media === 'video' ? { ...probed, thumbnail: NO_THUMBNAIL } : null;
  const address = URL.createObjectURL(file);
  const player = document.createElement('video');
  player.muted = true;
  player.preload = 'auto';
  try {
    player.src = address;
    // Not `loadeddata`, which iOS withholds until playback.
    await nextEvent(player, 'loadedmetadata');
    const { duration, videoHeight: height, videoWidth: width } = player;
    // Chromium skips a video track that it can't decode, and plays the sound without an error.
    if (width === 0) return undecoded ?? { ...FILE, media: 'sound' };
    if (Math.max(width, height) > PIXELS_MAX) return FILE;
    player.currentTime = Math.min(FRAME_AT, duration / 2);
    await nextEvent(player, 'seeked');
    return { media: 'video', width, height, thumbnail: await thumbnailOfFrame(player) };
  } catch {
    return undecoded ?? FILE;
  } finally {
    releasePlayer(player);
    URL.revokeObjectURL(address);
  }
}

/** On a busy machine Chromium fires `seeked` before the frame can be read, and no event reliably says when it can. */
async function thumbnailOfFrame(player: HTMLVideoElement): Promise<Uint8Array> {
  for (let tries = 1; ; tries++) {
    try {
      return await thumbnailOf(player);
    } catch (error) {
      const isEarly = error instanceof DOMException && error.name === 'InvalidStateError';
      if (!isEarly || tries === FRAME_TRIES.max) throw error;
    }
    await new Promise((resolve) => void setTimeout(resolve, FRAME_TRIES.gapMs));
  }
}

function nextEvent(player: HTMLVideoElement, event: 'loadedmetadata' | 'seeked'): Promise<unknown> {
  return new Promise((resolve, reject) => {
    player.addEventListener(event, resolve, { once: true });
    player.addEventListener('error', reject, { once: true });
    setTimeout(reject, TIMEOUT_MS);
  });
}
