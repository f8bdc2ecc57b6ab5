import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { probeFileServer } from '../../peer/mailbox/file-servers/blossom-client.ts';
import { serveLocalStores } from './local-stores.ts';

test('a download ends with its last byte, so the next request on its connection is served', async () => {
  const folder = fs.mkdtempSync(join(tmpdir(), 'lockstep-download-'));
  const stores = await serveLocalStores(folder, 0);
  const { read } = fs;
  const stalled: (() => void)[] = [];
  // A busy machine: the read that would find the file's end does not return.
  const spy = vi.spyOn(fs, 'read').mockImplementation((...args) => {
    const done = args.pop();
    read(...args, (error, bytes, buffer) => {
      if (bytes === 0) stalled.push(() => done(error, bytes, buffer));
      else done(error, bytes, buffer);
    });
  });
  onTestFinished(async () => {
    spy.mockRestore();
    for (const resume of stalled) resume();
    await stores.close();
    fs.rmSync(folder, { recursive: true });
  });
  const url = `http://127.0.0.1:${stores.port}`;
  expect(await probeFileServer(url, [url])).toEqual({ url, result: 'keeps' });
  expect(spy).toHaveBeenCalled();
  expect(stores.usage().fileBytes).toBe(0);
});
