/** A phone exports a conversation. */
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { t } from '../../shared/i18n/texts.ts';
import { groupAtPageServer, shownTexts } from './browser-peer.ts';
import { launcher } from './launcher-per-test.ts';
import { Phone } from './phone.ts';

/** Runs in the worker, and fails the write of one record, though not of its draft. That stops the group's peer. */
function failAtRecord(): void {
  const { prototype } = Reflect.get(globalThis, 'FileSystemSyncAccessHandle');
  const { write } = prototype;
  prototype.write = function (this: object, bytes: Uint8Array, ...args: unknown[]) {
    if (!/(?<!")last straw/.test(new TextDecoder().decode(bytes)))
      return write.call(this, bytes, ...args);
    prototype.write = write;
    throw new DOMException('No space', 'QuotaExceededError');
  };
}

test('a chat goes to the share sheet or is downloaded, also after its peer has stopped', async () => {
  const { ada, url } = await groupAtPageServer('localhost');
  await ada.messages.sendText({ text: 'Who brings **crêpes**?' });
  const phone = await Phone.open(launcher, url);
  const { electron, page } = phone.app;
  await phone.join('Ben');
  await expect.poll(() => phone.app.messages('final')).toHaveLength(1);
  await ada.close();
  await phone.say('I do');
  await expect.poll(() => shownTexts(phone)).toContain('I do');
  await electron.evaluate(({ session }, folder) => {
    session.defaultSession.on('will-download', (_, item) =>
      item.setSavePath(`${folder}/${item.getFilename()}`),
    );
  }, launcher.folder);
  const tap = (role: 'button' | 'menuitem' | 'radio', name: string) =>
    phone.tap(page.getByRole(role, { name }).last());
  const expectDownload = async (name: string, content: RegExp): Promise<void> => {
    const path = join(launcher.folder, name);
    await tap('button', t.export.save);
    await expect.poll(() => (existsSync(path) ? readFileSync(path, 'utf8') : '')).toMatch(content);
    rmSync(path);
  };
  const asPage = /<strong>crêpes<\/strong>.*I do.*<\/html>/s;
  const asText = /Ada: Who brings .*crêpes.*Ben \(not final\): I do/s;

  await phone.tap(page.getByRole('button', { name: t.common.more, exact: true }));
  await tap('menuitem', t.group.manage);
  await tap('menuitem', t.group.export);
  await expect.poll(() => page.getByRole('radio').count()).toBe(2);
  await phone.app.saveScreenshots('browser-export');
  await expectDownload('Lake weekend.html', asPage);

  // A share sheet that opens once, and then refuses, as it does when the tap is too long ago.
  const shared = await page.evaluateHandle(() => {
    const texts: string[] = [];
    const share = async ({ files }): Promise<void> => {
      if (texts.length > 0) throw new DOMException('No activation', 'NotAllowedError');
      texts.push(await files[0].text());
    };
    Object.assign(navigator, { share, canShare: () => true });
    return texts;
  });
  await tap('radio', t.export.forms.text.name);
  await tap('button', t.export.save);
  await expect.poll(() => shared.jsonValue()).toEqual([expect.stringMatching(asText)]);
  await expectDownload('Lake weekend.txt', asText);
  await tap('button', t.common.close);

  launcher.console.provokes(/QuotaExceededError/, /"code":"DISK"/);
  await page.workers()[0]!.evaluate(failAtRecord);
  await phone.say('last straw');
  await page.getByText(t.endings.DISK.body).waitFor();
  await tap('button', t.groups.title);
  await phone.app.group('Lake weekend').click({ button: 'right' });
  await tap('menuitem', t.group.export);
  await expectDownload('Lake weekend.html', asPage);
  await tap('button', t.common.close);
  await phone.tap(phone.app.group('Lake weekend'));
  await tap('button', t.cards.openAgain);
  await phone.app.untilOpen();
});
