/** Tests of the content of forwarded messages. */
import { expect, test } from 'vitest';
import { conversationOf, keyOf, status, textRow } from '../../testing/samples.ts';
import { conversationFromSnapshot } from './conversation.ts';
import { forwardDialogFor } from './references.ts';
import { rowAt, type ShownText } from './rows.ts';

test('another member’s text is forwarded as an attributed quote, an own text unchanged', () => {
  const text = 'Who drives?\n\nI can’t.';
  const rows = conversationOf([textRow(1, { author: keyOf(2), text })]);
  const message = rowAt(conversationFromSnapshot(rows, []), 1) as ShownText;
  const quote = '> Ben Okafor wrote:\n> Who drives?\n> \n> I can’t.';
  const said = (words: string) => [{ text: words, file: null, linkPreview: null }];
  expect(forwardDialogFor([message], status())).toEqual({ kind: 'forward', messages: said(quote) });
  const self = status({ key: keyOf(2) });
  expect(forwardDialogFor([message], self)).toEqual({ kind: 'forward', messages: said(text) });
});
