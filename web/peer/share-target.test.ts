/** What becomes of the form that another app shares. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { storeShare, takeShare } from './share-target.ts';

const PAGE = 'https://site.invalid/app/';
const LINK = 'https://lake.invalid/';

/** Shares with a storage that takes `room` bytes. */
async function share(fields: Record<string, string | File> | string, room = Infinity) {
  let kept: Response | undefined;
  const put = async (_: string, response: Response): Promise<void> => {
    if ((await response.clone().arrayBuffer()).byteLength > room) throw new Error('Full');
    kept = response;
  };
  vi.stubGlobal('caches', {
    open: () => ({ put }),
    match: () => kept,
    delete: () => (kept = undefined),
  });
  onTestFinished(() => void vi.unstubAllGlobals());
  const form = new FormData();
  for (const [name, value] of Object.entries(fields)) form.append(name, value);
  const body = typeof fields === 'string' ? fields : form;
  const answer = await storeShare(new Request(PAGE, { method: 'POST', body }));
  expect([answer.status, answer.headers.get('location')]).toEqual([303, PAGE]);
  return takeShare();
}

test.each([
  [{ title: 'Lake', text: 'Look', url: LINK }, `Lake\nLook\n${LINK}`],
  [{ title: 'Lake', text: `Lake ${LINK}`, url: LINK }, `Lake ${LINK}`],
  [{ title: LINK, url: LINK }, LINK],
])('%o says nothing twice, and is taken once', async (fields, text) => {
  expect(await share(fields)).toEqual({ text, files: [] });
  expect(await takeShare()).toBeNull();
});

test('a file keeps its name and type, and its title is no caption', async () => {
  const files = new File(['x'], 'See „1“.jpg', { type: 'image/jpeg' });
  expect(await share({ title: 'See', files })).toMatchObject({
    text: '',
    files: [{ name: files.name, type: files.type, size: 1 }],
  });
});

test('what is malformed or too large arrives as an empty share', async () => {
  const nothing = { text: '', files: [] };
  expect(await share('no form')).toEqual(nothing);
  expect(await share({ files: new File(['x'.repeat(999)], 'a') }, 500)).toEqual(nothing);
});
