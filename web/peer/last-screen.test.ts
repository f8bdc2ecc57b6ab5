import { expect, test } from 'vitest';
import {
  appView,
  conversationOf,
  groupCard,
  snapshot,
  textRow,
  waitingMessage,
} from '../../renderer/testing/samples.ts';
import { encodeLastScreen } from './last-screen.ts';

test('the file has no text of a message that will disappear', () => {
  const expiresAt = Date.now() + 60_000;
  const newest = { author: 'Ben', isSelf: false, text: 'secret', writtenAt: 0, expiresAt };
  const showing = (part) => snapshot({ conversation: conversationOf([textRow(1, part)]) });
  const text = encodeLastScreen(
    'build',
    appView({ groups: [groupCard({ newest })] }),
    new Map([
      ['final', showing({ text: 'secret', expiresAt })],
      ['pending', snapshot({ pending: [waitingMessage('secret', { expiresAt })] })],
      ['other', showing({ text: 'lasting' })],
    ]),
  );
  expect(text.match(/secret|lasting/g)).toEqual(['lasting']);
});
