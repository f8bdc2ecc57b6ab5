import { compareInList, listPositionOf } from './list-preferences.ts';
import { expect, test } from 'vitest';

test('a chat that is being joined is listed by the user’s greeting, and first without one', () => {
  const chats = {
    answered: listPositionOf(null, [{ kind: 'greeting', text: 'Yes', sentAt: 100 }]),
    choir: listPositionOf({ activeAt: 200 }, []),
    new: listPositionOf(null, []),
  };
  const order = Object.keys(chats).sort((a, b) => compareInList(chats[a], chats[b]));
  expect(order).toEqual(['new', 'choir', 'answered']);
});
