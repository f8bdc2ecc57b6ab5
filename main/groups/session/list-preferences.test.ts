import { compareInGroupList, groupListPositionOf } from './group-list-preferences.ts';
import { expect, test } from 'vitest';

test('a chat that is being joined is listed by the user’s greeting, and first without one', () => {
  const chats = {
    answered: groupListPositionOf(null, [{ kind: 'greeting', text: 'Yes', sentAt: 100 }]),
    choir: groupListPositionOf({ activeAt: 200 }, []),
    new: groupListPositionOf(null, []),
  };
  const order = Object.keys(chats).sort((a, b) => compareInGroupList(chats[a], chats[b]));
  expect(order).toEqual(['new', 'choir', 'answered']);
});
