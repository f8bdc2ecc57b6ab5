/** The browser's `ReaderDeps`: exports and archives are parsed on the UI thread, in time slices. */
import type { ReaderDeps } from '../../../shared/archive/streams.ts';
import { nextTask } from '../../next-task.ts';

/** Length of a time slice, after which the reader yields to rendering. */
const SLICE_MS = 12;

/** After `signal` aborts, the next pause throws. */
export function createReaderDeps(signal: AbortSignal): ReaderDeps {
  let sliceEnd = performance.now() + SLICE_MS;
  return {
    inflate,
    decoder: (encoding, options) => new TextDecoder(encoding, options),
    pause: async () => {
      if (performance.now() > sliceEnd) {
        await nextTask();
        sliceEnd = performance.now() + SLICE_MS;
      }
      signal.throwIfAborted();
    },
  };
}

async function* inflate(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const input = chunks[Symbol.asyncIterator]();
  const packed = new ReadableStream<BufferSource>({
    async pull(controller) {
      const next = await input.next();
      if (next.done === true) controller.close();
      else controller.enqueue(next.value as Uint8Array<ArrayBuffer>);
    },
  });
  // Safari cannot iterate over a stream.
  const reader = packed.pipeThrough(new DecompressionStream('deflate-raw')).getReader();
  try {
    for (let next = await reader.read(); !next.done; next = await reader.read()) yield next.value;
  } finally {
    await reader.cancel().catch(() => undefined);
  }
}
