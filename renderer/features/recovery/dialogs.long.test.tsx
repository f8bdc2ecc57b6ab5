/** Making and restoring a recovery file, on a fake bridge. */
import { cleanup, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import type { ReactNode } from 'react';
import { afterEach, expect, onTestFinished, test } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { restoreFileOf } from '../../../shared/ipc/recovery.ts';
import { ok } from '../../../shared/util/result.ts';
import { createChatStore } from '../../store/chat-store.ts';
import { ChatProvider } from '../../store/store-context.tsx';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { press } from '../../testing/press.ts';
import { appView } from '../../testing/samples.ts';
import { MakeRecoveryFileDialog } from './make-dialog.tsx';
import { RestoreDialog } from './restore-dialog.tsx';

afterEach(cleanup);

/** Returns a function that lists the arguments of the requests with a name. */
function show(dialog: ReactNode, answers: object) {
  const recovery = { file: null, coverable: ['Choir'], uncovered: [] };
  const fake = createFakeBridge({ app: appView({ recovery }) });
  const chat = createChatStore({ ...fake.bridge, ...answers });
  onTestFinished(() => chat.close());
  render(<ChatProvider chat={chat}>{dialog}</ChatProvider>);
  return (name: string) => fake.requests.flatMap((one) => (one.name === name ? [one.args] : []));
}

test.each([
  [true, []],
  [false, [{ wasSaved: false }]],
])('a file is discarded only if it was never offered for saving: %s', async (saves, finished) => {
  const asked = show(<MakeRecoveryFileDialog onClose={() => {}} />, {
    makeRecoveryFile: async () => ok({ text: 'file', words: ['lake'], opens: ['Choir'] }),
    saveRecoveryFile: async () => ok(false),
  });
  await press(t.recovery.make);
  await userEvent.click(await screen.findByRole('checkbox', { name: t.recovery.words.noted }));
  if (saves) await press(t.recovery.words.save);
  cleanup();
  expect(asked('finishRecoveryFile')).toEqual(finished);
});

test('a recovery file opens in place of a backup, and offers to begin in this network if it would contact servers', async () => {
  const { restore } = t.recovery;
  const asked = show(<RestoreDialog expected="backup" onClose={() => {}} />, {
    chooseRestoreFile: async () => restoreFileOf('recovery.txt', Buffer.from('file')),
    readRecoveryFile: async () => ok({ madeAt: 1, opens: ['Choir'], usesInternet: true }),
  });
  await press(restore.choose);
  await userEvent.type(await screen.findByLabelText(restore.words), 'lake{Enter}');
  await press(restore.beginLocally);
  expect(asked('restoreFromFile')).toMatchObject([{ beginsLocally: true }]);
});

test('a backup opens in place of a recovery file', async () => {
  const asked = show(<RestoreDialog expected="recovery" onClose={() => {}} />, {
    chooseRestoreFile: async () => restoreFileOf('any name', Buffer.from('lockstep backup\n\x01')),
  });
  await press(t.recovery.restore.choose);
  await screen.findByRole('dialog', { name: t.backup.restore.title });
  await userEvent.type(screen.getByLabelText(t.recovery.restore.words), 'lake{Enter}');
  expect(asked('restoreBackup')).toEqual([{ words: 'lake' }]);
});
