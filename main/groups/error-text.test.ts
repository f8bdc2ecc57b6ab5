/** The texts for a peer's rejections. */
import { t } from '../../shared/i18n/texts.ts';
import { badCommand, CLOSED_BEFORE_STORED } from '../peer/command-errors.ts';
import { STILL_JOINING } from '../peer/commands/membership-commands.ts';
import { rejectionText } from './error-text.ts';
import { expect, test } from 'vitest';

test('only a peer that has closed is said to have closed', () => {
  expect(rejectionText(CLOSED_BEFORE_STORED)).toBe(t.errors.perhapsNotSent);
  expect(rejectionText(STILL_JOINING)).toBe(t.errors.stillJoining);
});

test('a failed write names the disk', () => {
  const { error } = badCommand('write-failed', 'the disk takes no copy');
  expect(rejectionText(error)).toContain(t.unsaved.remedies.other);
});
