import { afterEach, expect, test, vi } from 'vitest';
import { offerFile } from './offer-file.ts';

vi.mock('../browser-kind.ts', () => ({ isIphoneHomeScreenApp: true }));
afterEach(() => void vi.unstubAllGlobals());

test.each([
  ['Abort due to cancellation of share.', 'cancelled'],
  ['Abort due to error while reading files.', 'failed'],
])('WebKit’s AbortError “%s” means %s', async (message, outcome) => {
  const share = () => Promise.reject(new DOMException(message, 'AbortError'));
  vi.stubGlobal('navigator', { canShare: () => true, share });
  expect(await offerFile(new File([], 'backup'))).toBe(outcome);
});
