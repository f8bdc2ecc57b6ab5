/** Who gets a vote, who succeeds a leaving voter, and who may take over a stalled group. */
import { describe, expect, test } from 'vitest';
import { APP_FOUNDER_ID } from './model.ts';
import { mayGetVote, soleVoterOf, stallOf, successorOf } from './succession.ts';
import { DAY_MS } from './util/durations.ts';

const NOW = 1_000 * DAY_MS;
const ago = (days) => NOW - days * DAY_MS;

/** Ada's laptop is the sole voter, and Ada and Ben are admins. `changes` amend or add devices. */
function club(self, changes = {}, rest = {}) {
  const devices = {
    ada: { id: APP_FOUNDER_ID, voter: true, admin: true },
    ben: { id: 2, learner: true, admin: true },
    cleo: { id: 3, learner: true },
    dan: { id: 4, learner: true },
  };
  const members = Object.keys({ ...devices, ...changes }).map((key) => ({
    key,
    voter: false,
    ...devices[key],
    ...changes[key],
  }));
  const voterSets = [
    members
      .filter(({ voter }) => voter)
      .map(({ id }) => id)
      .sort((a, b) => a - b),
  ];
  const { id } = members.find(({ key }) => key === self);
  return {
    id,
    key: self,
    members,
    voterSets,
    peers: [],
    progress: null,
    established: false,
    mailbox: { state: 'on' },
    ...rest,
  };
}

const silentFor = (days) => ({ now: NOW, activeAt: (key) => ago(days[key] ?? 0) });
const knowing = (facts) => ({ succession: { isInformed: true, activeAt: {}, ...facts } });
const waited = (days) => knowing({ waitingSince: ago(days) });

describe('a stall', () => {
  const left = { ada: { departed: true } };
  const named = (days) => knowing({ successor: { key: 'cleo', namedAt: ago(days) } });

  test.each([
    ['nothing waits', {}, knowing({}), 300, undefined],
    ['a record has waited six days', {}, waited(6.9), 300, undefined],
    ['it has waited a week', {}, waited(7), 7, 'voters-silent'],
    ['the voter was heard meanwhile', {}, waited(7), 6, 'voters-apart'],
    ['the voter has left', left, knowing({}), 0, 'voters-gone'],
    ['the mail is unread', left, knowing({ isInformed: false }), 0, undefined],
    ['a successor is named', left, named(6), 6, undefined],
    ['the leaver’s clock was far ahead', left, named(-300), 7, 'voters-gone'],
    ['the successor never came', left, named(7), 7, 'voters-gone'],
    [
      'the successor has left too',
      { ...left, cleo: { departed: true } },
      named(1),
      1,
      'voters-gone',
    ],
  ])('%s', (_, ...[changes, facts, ada, kind]) => {
    expect(stallOf(club('ben', changes, facts), silentFor({ ada }))?.kind).toBe(kind);
  });

  test.each([
    ['the admins have missed a month of talk', 'cleo', 30, 8, 'admins-silent'],
    ['one was there lately', 'cleo', 29, 8, undefined],
    ['the whole group was silent', 'cleo', 60, 61, undefined],
    ['the user is the admin', 'ben', 30, 8, undefined],
  ])('beside a living voter: %s', (_, ...[self, ben, talk, kind]) => {
    const facts = { ...knowing({ talkedAt: ago(talk) }), established: true };
    expect(stallOf(club(self, { ada: { admin: false } }, facts), silentFor({ ben }))?.kind).toBe(
      kind,
    );
  });

  test.each([
    ['ben', {}, 0, 'allowed'],
    ['cleo', {}, 29, 'denied'],
    ['cleo', {}, 30, 'makes-admin'],
    ['cleo', { ben: { departed: true } }, 0, 'makes-admin'],
    ['cleo', { cleo: { excluded: true } }, 30, undefined],
  ])('%s with %o, the other admin silent for %i days: %s', (self, changes, ben, takeover) => {
    expect(stallOf(club(self, changes, waited(40)), silentFor({ ada: 40, ben }))?.takeover).toBe(
      takeover,
    );
  });

  test('either person of a direct chat may end it', () => {
    const chat = club('cleo', {}, { ...waited(7), direct: {} });
    expect(stallOf(chat, silentFor({ ada: 7 }))?.takeover).toBe('allowed');
  });
});

test('the higher of two voters is a sole voter, and none of three is', () => {
  const voter = { voter: true };
  expect(soleVoterOf(club('ben', { ben: voter }))).toBe('ada');
  expect(soleVoterOf(club('ben', { ben: voter, cleo: voter }))).toBeNull();
});

describe('the successor', () => {
  const phone = { id: 5, person: 'ada', admin: true, learner: true };
  const laptop = { id: 6, admin: true };

  test.each([
    ['is an admin, even a quiet one', {}, { ben: 20 }, false, 'ben'],
    ['is no admin who is gone', {}, { ben: 30, cleo: 1 }, false, 'dan'],
    ['is else the member heard last', { ben: { admin: false } }, { ben: 2, cleo: 1 }, false, 'dan'],
    ['is the own new device', { phone }, {}, true, 'phone'],
    ['is no own device that leaves too', { phone }, {}, false, 'ben'],
    ['is no device that seems lost', { phone }, { phone: 8 }, true, 'ben'],
    ['is rather a computer', { laptop }, {}, false, 'laptop'],
  ])('%s', (_, ...[changes, days, personStays, successor]) => {
    expect(
      successorOf(club('ada', changes), silentFor(days), { personStays, appointedAt: () => 0 }),
    ).toBe(successor);
  });

  test('is the person just named, however long unheard', () => {
    const departure = { personStays: false, appointedAt: (key) => (key === 'ben' ? NOW : 0) };
    expect(successorOf(club('ada'), silentFor({ ben: 60 }), departure)).toBe('ben');
  });
});

test.each([
  ['a guest among phones', {}, {}, false],
  ['an admin', { gus: { id: 7, admin: true } }, {}, true],
  ['an always-on peer', { gus: { id: 2_000_000 } }, {}, true],
  ['a voter with a new address', { gus: { id: 7, voter: true } }, {}, true],
  ['a guest where half use computers', { dan: { learner: false } }, {}, true],
  ['a guest without the mailbox', {}, { mailbox: undefined }, true],
])('the vote of %s', (_, changes, rest, isGiven) => {
  expect(mayGetVote(club('ada', { gus: { id: 7 }, ...changes }, rest), 'gus')).toBe(isGiven);
});
