import { LIMITATION } from '../../../shared/features.ts';
import { AddressBook, type LinkedContacts } from './address-book.ts';
import { expect, test } from 'vitest';

/** The user's groups by name, each with the other members' devices. */
function bookOf(groups: Record<string, readonly object[]>, known = {}): AddressBook {
  return new AddressBook(
    Object.entries(groups).map(([ref, others]) => {
      const members = [{ key: 'self' }, ...others].map((one, id) => ({ id, name: 'Ben', ...one }));
      return { origin: ref, session: { ref }, status: { key: 'self', members } };
    }),
    known,
  );
}

const placesOf = (contacts: LinkedContacts): string =>
  contacts
    .map(({ carrier, person }) => `${person} in ${carrier.origin}`)
    .sort()
    .join(', ');
const peopleIn = (book: AddressBook): string[] => book.people().map(placesOf).sort();

const RETIRED = { excluded: true, retired: true };

test('device ids merge members, also through a second device; names do not, and a server is nobody', () => {
  const book = bookOf({
    club: [
      { key: 'ben', deviceId: 'phone' },
      { key: 'ben2', person: 'ben', deviceId: 'laptop' },
    ],
    chess: [{ key: 'ben', deviceId: 'phone' }, { key: 'namesake' }],
    choir: [
      { key: 'ben', deviceId: 'laptop' },
      { key: 'server', features: 1 << LIMITATION.oneGroup },
    ],
  });
  expect(peopleIn(book)).toEqual(['ben in chess, ben in choir, ben in club', 'namesake in chess']);
});

test('a thief who proves a retired device under another name is not merged with its owner', () => {
  const book = bookOf({
    club: [
      { key: 'ben', deviceId: 'phone', ...RETIRED },
      { key: 'ben2', person: 'ben', deviceId: 'laptop' },
    ],
    // Here the phone is not retired yet.
    chess: [
      { key: 'ben', deviceId: 'phone' },
      { key: 'ben2', person: 'ben', deviceId: 'laptop' },
    ],
    choir: [{ key: 'thief', name: 'Eve', deviceId: 'phone' }],
  });
  expect(peopleIn(book)).toEqual(['ben in chess, ben in club', 'thief in choir']);
  expect(book.isLost(book.find({ group: 'choir', who: 'thief' }))).toBe(true);
  expect(book.isLost(book.find({ group: 'chess', who: 'ben' }))).toBe(false);
});

test('a person who is locked out of one group is found in the others', () => {
  const book = bookOf({
    club: [{ key: 'ben', deviceId: 'phone', ...RETIRED }],
    chess: [
      { key: 'ben', deviceId: 'phone' },
      { key: 'cleo', deviceId: 'tablet' },
    ],
  });
  expect(placesOf(book.everywhere(book.find({ group: 'club', who: 'ben' })))).toBe(
    'ben in chess, ben in club',
  );
  expect(peopleIn(book)).toEqual(['ben in chess', 'cleo in chess']);
});

test('whoever has joined with an invitation may be its addressee, but is not merged with them', () => {
  const groups = { club: [{ key: 'ben' }], board: [{ key: 'new' }, { key: 'cleo' }] };
  const book = bookOf(groups, { joined: [['club ben', 'board new']] });
  for (const place of [
    { group: 'club', who: 'ben' },
    { group: 'board', who: 'new' },
  ])
    expect(placesOf(book.possibly(book.find(place)))).toBe('ben in club, new in board');
  expect(book.people()).toHaveLength(3);
});
