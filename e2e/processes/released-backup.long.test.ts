/** A backup file of a released version restores whole. make-app-fixtures.ts has written it. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { completeRestore } from '../../main/backup/complete-restore.ts';
import { restoreBackupFile } from '../../main/backup/restore-backup.ts';
import { TestApp } from '../../main/groups/devices/testing/apps.ts';
import { expectFile } from '../../main/peer/mailbox/scenarios/testing/blobs.ts';
import { atStoredPorts } from '../../main/peer/network/testing/stored-ports.ts';
import { SILENT, temporaryFolder, until, valueOf } from '../../main/peer/testing/peers.ts';
import { unpacked } from '../../main/platform/testing/tarballs.ts';
import { releasesSince } from './releases.ts';

test.each(releasesSince('28ed89e6'))(
  'a backup file of %s brings back groups, file, settings and draft, and the chat goes on',
  async (release) => {
    const frozen = unpacked(new URL(`testdata/${release}-backup.tar.gz`, import.meta.url));
    const read = (name: string): string => readFileSync(join(frozen, name), 'utf8');
    const root = temporaryFolder();
    valueOf(
      await restoreBackupFile({ root, file: join(frozen, 'backup'), words: read('words.txt') }),
    );
    expect(completeRestore(root, SILENT)).toEqual([]);

    const given = { createTransport: atStoredPorts() };
    const ada = await TestApp.open('Ada', given, root);
    await until(() => {
      expect(ada.groupNames).toEqual(['Choir', 'Diary']);
      expect(ada.texts('Choir')).toEqual(['We sing on Friday.']);
      expect(ada.texts('Diary')).toContain('Learn the alto part.');
    });
    const diary = ada.group('Diary').peerHandle.newestInstance;
    await expectFile(diary, read('message.txt'), Buffer.from('North along the shore.\n'));
    expect(ada.session.view().settings.theme).toBe('dark');
    expect(ada.session.drafts.textOf(ada.group('Choir').ref, undefined)).toBe('Shall I bring');

    const ben = await TestApp.open('Ben', given, join(frozen, 'ben'));
    await until(() => expect(ada.texts('Choir')).toContain('At seven.'));
    await ada.say('Choir', 'I am back.');
    await ada.untilSettled('Choir');
    await until(() =>
      expect(ben.texts('Choir')).toEqual(['We sing on Friday.', 'At seven.', 'I am back.']),
    );
  },
);
