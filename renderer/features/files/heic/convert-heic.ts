/** Turns a HEIC photo, which Chromium can't show, into one that every member can see. */
// Vite makes this export.
// oxlint-disable-next-line import/default
import workerUrl from './heic-worker.ts?worker&url';

/** A malformed photo may keep the decoder busy for ever. */
const TIMEOUT_MS = 120_000;

/** TypeScript's DOM library lacks Trusted Types. */
declare const trustedTypes: {
  createPolicy(
    name: string,
    rules: { createScriptURL(): string },
  ): { createScriptURL(url: ''): string };
};

/** A JPEG file, or a PNG file if it has transparency; null if it can't be decoded. Each photo gets a worker, whose end frees the memory. */
export async function convertHeic(heic: Blob): Promise<Blob | null> {
  const policy = trustedTypes.createPolicy('heic-worker', { createScriptURL: () => workerUrl });
  const worker = new Worker(policy.createScriptURL(''), { type: 'module' });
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
