import { expect, onTestFinished, test, vi } from 'vitest';
import { convertHeic } from './convert-heic.ts';

test('a browser without Trusted Types converts too', async () => {
  const jpeg = new Blob(['jpeg']);
  class AnsweringWorker extends EventTarget {
    postMessage = () => this.dispatchEvent(new MessageEvent('message', { data: jpeg }));
    terminate = () => undefined;
  }
  vi.stubGlobal('Worker', AnsweringWorker);
  vi.spyOn(AbortSignal, 'timeout').mockReturnValue(new AbortController().signal);
  onTestFinished(() => void vi.unstubAllGlobals().restoreAllMocks());
  expect(await convertHeic(new Blob(['heic']))).toBe(jpeg);
});
