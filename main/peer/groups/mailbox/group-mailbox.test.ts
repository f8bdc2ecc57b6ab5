import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { t } from '../../../../shared/i18n/texts.ts';
import { ok } from '../../../../shared/result.ts';
import { SILENT } from '../../node/testing/peers.ts';
import { statusAt } from '../testing/fake-node.ts';
import { GroupMailbox } from './group-mailbox.ts';
import { RelaySupply } from './relay-supply.ts';

const DAY_MS = 86_400_000;
const url = (name: string): string => `wss://${name}.example`;

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** An app whose candidates are the relays a to g. Those in `failing` fail a probe; no socket is opened. */
function setUp({ failing = '', isAdmin = true } = {}) {
  const [probed, chosen]: [string[], string[][]] = [[], []];
  const supply = new RelaySupply({
    candidates: 'abcdefg'.split('').map(url),
    allowed: [],
    log: SILENT,
  });
  supply.probe = async (relay) => {
    probed.push(relay);
    return {
      url: relay,
      result: failing.split('').map(url).includes(relay) ? 'dropping' : 'keeps',
    };
  };
  const [self] = statusAt(1).members;
  let status = { ...statusAt(1), members: [{ ...self, ...(isAdmin && { admin: true }) }] };
  const chooseRelays = async ({ relays }) => ok(String(chosen.push(relays)));
  const record = {};
  const mailbox = new GroupMailbox('group', {
    ...{ supply, log: SILENT, changed: () => {} },
    store: { group: () => record, updateGroupLater: (_, note) => Object.assign(record, note) },
    peer: () => ({
      status: () => status,
      whenRunning: async () => ({ mailbox: { chooseRelays } }),
    }),
  });
  /** Reports the relays' states, and waits for what the app does about them. */
  const report = async (states: Record<string, string | object>, state = 'on') => {
    const relays = Object.entries(states).map(([name, is]) => ({
      url: url(name),
      ...(typeof is === 'string' ? { state: is } : is),
    }));
    status = { ...status, mailbox: { state, relays, unreachable: [], unposted: 0 } };
    mailbox.onStatus(status);
    await vi.runAllTimersAsync();
  };
  return { mailbox, probed, chosen, report };
}

test('switching on keeps five relays that pass', async () => {
  const { chosen, mailbox } = setUp({ failing: 'b' });
  expect(await mailbox.chooseRelays({ own: null })).toEqual(ok(null));
  expect(chosen).toEqual([['a', 'c', 'd', 'e', 'f'].map(url)]);
});

test('if no relay passes, the group stays as it is', async () => {
  const { chosen, mailbox } = setUp({ failing: 'abcdefg' });
  expect((await mailbox.chooseRelays({ own: null })).error.message).toBe(t.mailbox.nonePasses);
  expect(chosen).toEqual([]);
});

test('neither a member who is no admin nor an app that stays out probes anything', async () => {
  const [member, out] = [setUp({ isAdmin: false }), setUp()];
  await member.report({ a: 'ok', b: 'dropping' });
  await out.report({}, 'opted-out');
  for (const { mailbox, probed } of [member, out]) {
    expect((await mailbox.chooseRelays({ own: null })).ok).toBe(false);
    expect(probed).toEqual([]);
  }
});

test('typed addresses are normalised, and all must pass', async () => {
  const { chosen, mailbox } = setUp({ failing: 'z' });
  const refusal = async (own: string) => (await mailbox.chooseRelays({ own })).error.message;
  expect(await refusal('x.example https://y.example')).toBe(
    t.mailbox.own.malformed('https://y.example'),
  );
  expect(await refusal(' ')).toBe(t.mailbox.own.malformed(''));
  expect(await refusal('hijklmnop'.split('').map(url).join())).toBe(t.mailbox.own.tooMany(8));
  expect(await refusal('x.example z.example')).toBe(`z.example ${t.mailbox.relay.dropping}.`);
  await mailbox.chooseRelays({ own: 'X.example, wss://y.example/ x.example' });
  expect(chosen).toEqual([[url('x'), url('y')]]);
});

test('a relay that has stopped passing is replaced, at most once a day', async () => {
  const { chosen, report } = setUp({ failing: 'bc' });
  await report({ a: 'ok', b: 'dropping', c: 'ok' });
  const next = { a: 'ok', c: 'dropping', d: 'ok', b: { state: 'dropping', isReplaced: true } };
  await report(next);
  expect(chosen).toEqual([['a', 'c', 'd'].map(url)]);
  vi.advanceTimersByTime(DAY_MS);
  await report(next);
  expect(chosen[1]).toEqual(['a', 'd', 'e'].map(url));
});

test.each([
  ['all work', { a: 'ok', b: 'ok' }],
  ['none answers', { a: 'unreachable', b: 'unreachable' }],
  ['the clock is wrong', { a: 'ok', b: { state: 'refusing', detail: 'clock' } }],
  ['a rate limit applies', { a: 'ok', b: { state: 'refusing', detail: 'rate-limit' } }],
  ['an admin’s own relay fails', { x: 'ok', y: 'dropping' }],
])('no relay is probed while %s', async (_, states) => {
  const { probed, report } = setUp({ failing: 'aby' });
  await report(states);
  expect(probed).toEqual([]);
});
