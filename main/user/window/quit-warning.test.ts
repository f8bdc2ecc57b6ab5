import { t } from '../../../shared/i18n/texts.ts';
import { quitWarning } from './quit-warning.ts';
import { expect, test } from 'vitest';

const lake = { name: 'Lake', messages: 0, files: 2 };
const choir = { name: 'Choir', messages: 3, files: 0 };

test('quitting warns about unreplicated files even if all messages are replicated', () => {
  expect(quitWarning([])).toBe(null);
  expect(quitWarning([lake])?.message).toBe(t.closing.files.question(2, ['Lake']));
});

test('messages and files are each named with their own groups', () => {
  const question = quitWarning([lake, choir]);
  expect(question?.message).toBe(t.closing.question(3, ['Choir']));
  expect(question?.detail).toContain(t.closing.files.question(2, ['Lake']));
});

test('quitting warns about guests whose welcome is not posted', () => {
  expect(quitWarning([{ ...choir, messages: 0, unwelcomed: 19 }])?.message).toBe(
    'Lockstep is still letting 19 guests in.',
  );
});
