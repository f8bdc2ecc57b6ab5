/** The status panel's texts claim only what the status and the log show. */
import { expect, test } from 'vitest';
import { DAY_MS } from '../../shared/util/durations.ts';
import { keyOf, member, peer, status } from '../testing/samples.ts';
import { formatTime } from '../text/dates.ts';
import { describeGroupHealth } from './group-health.ts';
import { panelStateOf } from './panel-state.ts';
import {
  describeLead,
  describeLeaderChange,
  describeQuorum,
  describeWhy,
  roleTextOf,
} from './role.ts';

const at = new Date(2026, 11, 1, 14, 2).getTime();
const change = { from: keyOf(2), to: keyOf(3), at };

test('a change has its time, or its day once that is over', () => {
  expect(describeLeaderChange(status(), change, at)).toBe(
    `Chiara took over from Ben Okafor, ${formatTime(at)}`,
  );
  expect(describeLeaderChange(status(), change, at + DAY_MS)).toMatch(/Ben Okafor, yesterday$/);
});

test('neither a first leader nor an outdated change is shown', () => {
  expect(describeLeaderChange(status(), { ...change, from: null }, at)).toBe('');
  expect(describeLeaderChange(status({ leader: 2 }), change, at)).toBe('');
  expect(describeLeaderChange(status({ leader: 1, established: false }), change, at)).toBe('');
});

test('a person does not take over from themselves', () => {
  const members = status().members.map((one) =>
    one.id === 3 ? { ...one, person: keyOf(2) } : one,
  );
  expect(describeLeaderChange(status({ members }), change, at)).toMatch(
    /^Ben Okafor’s other device/,
  );
});

test.each([
  [{ voterSets: [[1, 2, 3, 4, 5, 6, 7]] }, 'Yes'],
  [{ diverged: true }, 'No'],
])('the quorum has no count that would contradict it: %o', (part, words) => {
  expect(describeQuorum(panelStateOf(status(part)))).toBe(words);
});

const gone = { connected: false };
const withFourth = (part) => ({
  members: [...status().members, { ...member(4), voter: false, ...part }],
  peers: [peer(2), peer(3), peer(4)],
});

test.each([
  [{}, 'Chiara leads', 'highest id online: 3'],
  [{ leader: 2, peers: [peer(2), peer(3, gone)] }, 'Ben Okafor leads', 'highest id online: 2'],
  [withFourth({ learner: true }), 'Chiara leads', 'highest id of the computers online: 3'],
  [withFourth({}), 'Chiara leads', 'Dmitri has a higher id (4), but has no vote.'],
  [
    { leader: 2, commit: 5_000 },
    'Ben Okafor leads',
    'Chiara has a higher id (3), but is still catching up.',
  ],
  [
    { leader: 1, takeover: { id: 3, at: null } },
    'You lead',
    'Chiara has a higher id (3), but doesn’t lead yet.',
  ],
  [
    { leader: 1, leadWait: { id: 3, cause: 'unstable', breaks: 4, until: at + 128_000 } },
    'You lead',
    'Chiara has the highest id (3), but the connection broke 4 times. Chiara leads again in 2 minutes.',
  ],
  [
    { leader: 1, leadWait: { id: 3, cause: 'unstable', breaks: 1, until: at + 2_000 } },
    'You lead',
    'Chiara has the highest id (3), but the connection broke once. Chiara leads again in a moment.',
  ],
  [
    { leader: 1, leadWait: { id: 3, cause: 'cut-off' } },
    'You lead',
    'Chiara has a higher id (3), but reaches too few of the others.',
  ],
  [
    { leader: 1, takeover: { id: 3, at: null }, leadWait: { id: 3, cause: 'new' } },
    'You lead',
    'Chiara has a higher id (3), but is new, and takes the lead within an hour.',
  ],
  [
    // Its connections have closed, and it is about to step down.
    { leader: 1, peers: [peer(2, gone), peer(3, gone)] },
    'You lead for now',
    'Message numbers wait for Ben Okafor or Chiara.',
  ],
  [
    { established: false, leader: null, voters: [1, 2, 3, 4, 5], peers: [] },
    'Nobody leads',
    'Message numbers wait for some of Ben Okafor and Chiara.',
  ],
  [
    { established: false, isNetworkSlow: true, peers: [peer(2), peer(3, { suspected: true })] },
    'Chiara leads for now',
    'Message numbers wait for Chiara.',
  ],
])('headline and reason %#', (part, ...words) => {
  const health = describeGroupHealth(status(part));
  expect([describeLead(health), describeWhy(health, at)]).toEqual(words);
});

test('a computer without a vote does not claim to lead while the phone that has it is away', () => {
  const mailbox = { state: 'on', relays: [{ state: 'ok' }], unreachable: [] };
  const away = { established: false, leader: 1, voters: [3], voterSets: [[3]], peers: [peer(2)] };
  expect(describeLead(describeGroupHealth(status({ ...away, mailbox })))).toBe(
    'Messages arrive by mail',
  );
});

const mailbox = { state: 'on', relays: [{ url: 'wss://a.example', state: 'ok' }], unreachable: [] };

test.each([
  [{}, 'Messages arrive by mail', 'Numbers follow when Ben Okafor or Chiara is connected.'],
  [
    { voters: [1, 2, 3, 4, 5] },
    'Messages arrive by mail',
    'Numbers follow when more of these are connected: Ben Okafor and Chiara.',
  ],
  [
    { mailbox: { ...mailbox, numberedAt: at } },
    'Numbers arrive by mail',
    `The last ones came at ${formatTime(at)}.`,
  ],
])('alone with mail, a provisional leader claims no lead %#', (part, ...words) => {
  const lone = { role: 'leader', leader: 1, established: false, peers: [], mailbox };
  const health = describeGroupHealth(status({ ...lone, ...part }));
  expect([describeLead(health), describeWhy(health)]).toEqual(words);
  expect([roleTextOf(health), describeQuorum(health.state)]).toEqual(['Not connected', 'Not here']);
});
