/** Converts a HEIC photo, which Chromium cannot decode, to a format that every member can view. */
// Vite generates this default export.
// oxlint-disable-next-line import/default
import workerUrl from './heic-worker.ts?worker&url';
import { trustedPolicy } from '../../../trusted-types.ts';

/** Timeout for the conversion, because a malformed photo may keep the decoder busy forever. */
const TIMEOUT_MS = 120_000;

/**
 * Returns a JPEG, or a PNG if the photo has transparency; null if decoding fails. Each photo gets its own worker, whose
 * termination frees the memory.
 */
export async function convertHeic(heic: Blob): Promise<Blob | null> {
  const policy = trustedPolicy('heic-worker', { createScriptURL: (_url: string) => workerUrl });
  const worker = new Worker(policy.createScriptURL(workerUrl), { type: 'module' });
  try {
    return await new Promise((resolve) => {
      worker.addEventListener('message', ({ data }: MessageEvent<Blob | null>) => resolve(data));
      worker.addEventListener('error', () => resolve(null));
      AbortSignal.timeout(TIMEOUT_MS).addEventListener('abort', () => resolve(null));
      worker.postMessage(heic, []);
    });
  } finally {
    worker.terminate();
  }
}
