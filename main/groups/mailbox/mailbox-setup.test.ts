import { t } from '../../../shared/i18n/texts.ts';
import { relayUrlOf } from '../../../shared/mailbox/club-server.ts';
import { ok } from '../../../shared/util/result.ts';
import { SILENT } from '../../peer/testing/peers.ts';
import { statusAt } from '../testing/fake-peer.ts';
import { fakeSession } from '../testing/fake-session.ts';
import { MailboxSetup } from './mailbox-setup.ts';
import { MailServerProvider } from './mail-server-provider.ts';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';

const DAY_MS = 86_400_000;
const url = (name: string): string => `wss://${name}.example`;
const server = (name: string): string => `https://${name}.example`;

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** An app whose candidates are the relays a to g. Those in `failing` fail a probe; no socket is opened. */
function setUp({ failing = '', isAdmin = true, stored = {} } = {}) {
  const line = { isSlow: false };
  const [probed, chosen]: [string[], string[][]] = [[], []];
  const provider = new MailServerProvider({
    candidates: 'abcdefg'.split('').map(url),
    allowed: [],
    logger: SILENT,
    fileServers: { allowed: [], candidates: 'pqrst'.split('').map(server) },
  });
  // File servers are slow: they answer only when the timers run.
  provider.probeFileServer = async (one) => {
    probed.push(one);
    await new Promise((resolve) => setTimeout(resolve, 5_000));
    if (line.isSlow) return { url: one, result: 'unreachable' };
    return { url: one, result: failing.split('').map(server).includes(one) ? 'refusing' : 'keeps' };
  };
  const chosenServers: string[][] = [];
  const chooseFileServers = async ({ servers }) => ok(String(chosenServers.push(servers)));
  provider.probe = async (relay) => {
    probed.push(relay);
    return {
      url: relay,
      result: failing.split('').map(url).includes(relay) ? 'dropping' : 'keeps',
    };
  };
  const [self] = statusAt(1).members;
  let status = { ...statusAt(1), members: [{ ...self, ...(isAdmin && { admin: true }) }] };
  const chooseRelays = async ({ relays }) => ok(String(chosen.push(relays)));
  const servers = {
    chooseFileServers,
    chooseRelays,
    areFileServersDecided: false,
    get relays() {
      return chosen.at(-1) ?? status.mailbox?.relays.map((relay) => relay.url) ?? [];
    },
  };
  const peer = {
    status: () => status,
    whenRunning: async () => ({ mailbox: { servers } }),
  };
  const mailbox = new MailboxSetup(fakeSession({ peer, stored }), { provider, logger: SILENT });
  /** Reports the relays' states, and waits for what the app does about them. */
  const report = async (states: Record<string, string | object>, state = 'on') => {
    const relays = Object.entries(states).map(([name, is]) => ({
      url: url(name),
      ...(typeof is === 'string' ? { state: is } : is),
    }));
    const fileServers = chosenServers.at(-1);
    status = { ...status, mailbox: { state, fileServers, relays, unreachable: [], unposted: 0 } };
    mailbox.onStatus(status);
    await vi.runAllTimersAsync();
  };
  return { mailbox, probed, chosen, chosenServers, report, line, servers };
}

test('switching on keeps five relays that pass', async () => {
  const { chosen, mailbox } = setUp({ failing: 'b' });
  expect(await mailbox.chooseRelays({ customUrls: null })).toEqual(ok(null));
  expect(chosen).toEqual([['a', 'c', 'd', 'e', 'f'].map(url)]);
});

test('switching on picks three file servers without waiting for them', async () => {
  const { chosenServers, mailbox } = setUp({ failing: 'q' });
  await mailbox.chooseRelays({ customUrls: null });
  await vi.runAllTimersAsync();
  expect(chosenServers).toEqual([['p', 'r', 's'].map(server)]);
});

test('the wish for file servers outlasts timeouts', async () => {
  const { chosenServers, line, mailbox } = setUp();
  line.isSlow = true;
  await mailbox.chooseRelays({ customUrls: null });
  await vi.advanceTimersByTimeAsync(DAY_MS);
  line.isSlow = false;
  await vi.runAllTimersAsync();
  expect(chosenServers).toEqual([['p', 'q', 'r'].map(server)]);
});

test('the wish for file servers outlasts a timeout and a restart', async () => {
  const stored = {};
  const before = setUp({ stored });
  before.line.isSlow = true;
  await before.mailbox.chooseRelays({ customUrls: null });
  await vi.advanceTimersByTimeAsync(60_000);
  before.mailbox.onStopping();
  const { chosenServers, report } = setUp({ stored });
  await report({ a: 'ok' });
  expect([chosenServers.length, stored.seeksFileServers]).toEqual([1, undefined]);
});

test('the wish for file servers outlasts a search for relays that another admin has finished', async () => {
  const { chosenServers, mailbox, report } = setUp({ failing: 'abcdefg' });
  await mailbox.chooseRelays({ customUrls: null });
  await report({ a: 'ok' });
  expect(chosenServers).toHaveLength(1);
});

test.each([
  ['decided on file servers', true, { a: 'ok' }],
  ['chosen relays of their own', false, { x: 'ok' }],
])('the wish for file servers ends once another admin has %s', async (_, isDecided, relays) => {
  const stored = { seeksFileServers: true };
  const { probed, report, servers } = setUp({ stored });
  servers.areFileServersDecided = isDecided;
  await report(relays);
  expect([probed, stored.seeksFileServers]).toEqual([[], undefined]);
});

test.each(['switchMailboxOff', 'switchFileServersOff'])(
  '%s discards a running search for file servers',
  async (request) => {
    const { chosenServers, mailbox } = setUp();
    await mailbox.chooseRelays({ customUrls: null });
    await mailbox[request]();
    await vi.runAllTimersAsync();
    expect(chosenServers.flat()).toEqual([]);
  },
);

test('neither customUrls relays nor a later change of relays probes a file server', async () => {
  const { mailbox, probed, report } = setUp();
  await mailbox.chooseRelays({ customUrls: 'x.example' });
  await report({ x: 'ok' });
  await mailbox.chooseRelays({ customUrls: null });
  expect(probed).toEqual('xabcde'.split('').map(url));
});

test('a club server becomes the file server too, and no default server is probed', async () => {
  const { chosenServers, mailbox, probed } = setUp();
  const customUrls = relayUrlOf({ origin: server('club'), pass: 'a'.repeat(32) });
  await mailbox.chooseRelays({ customUrls });
  expect([probed, chosenServers]).toEqual([[customUrls], [[server('club')]]]);
});

test('a refused choice of file servers names its cause', async () => {
  const { chosenServers, mailbox, report } = setUp({ failing: 'pqrst' });
  const choose = async (customUrls: string | null) => {
    const [answer] = await Promise.all([
      mailbox.chooseFileServers({ customUrls }),
      vi.runAllTimersAsync(),
    ]);
    return answer.error?.message;
  };
  expect(await choose(null)).toBe(t.fileServerErrors.needsMailbox);
  await report({ a: 'ok' });
  expect(await choose(null)).toBe(t.fileServerErrors.nonePasses);
  expect(await choose('x.example/a')).toBe(t.fileServerErrors.malformed('x.example/a'));
  expect(await choose('x.example p.example')).toBe(t.fileServerErrors.probe.refusing('p.example'));
  await choose('X.example/');
  expect(chosenServers).toEqual([[server('x')]]);
});

test('if no relay passes, the group stays as it is', async () => {
  const { chosen, mailbox } = setUp({ failing: 'abcdefg' });
  expect((await mailbox.chooseRelays({ customUrls: null })).error.message).toBe(
    t.mailbox.nonePasses,
  );
  expect(chosen).toEqual([]);
});

test('neither a member who is no admin nor an app that stays out probes anything', async () => {
  const [member, out] = [setUp({ isAdmin: false }), setUp()];
  await member.report({ a: 'ok', b: 'dropping' });
  await out.report({}, 'opted-out');
  for (const { mailbox, probed } of [member, out]) {
    expect((await mailbox.chooseRelays({ customUrls: null })).ok).toBe(false);
    expect((await mailbox.chooseFileServers({ customUrls: null })).ok).toBe(false);
    expect(probed).toEqual([]);
  }
});

test('typed addresses are normalised, and all must pass', async () => {
  const { chosen, mailbox } = setUp({ failing: 'z' });
  const refusal = async (customUrls: string) =>
    (await mailbox.chooseRelays({ customUrls })).error.message;
  expect(await refusal('x.example https://y.example')).toBe(
    t.mailbox.own.malformed('https://y.example'),
  );
  expect(await refusal(' ')).toBe(t.mailbox.own.malformed(''));
  expect(await refusal('hijklmnop'.split('').map(url).join())).toBe(t.mailbox.own.tooMany(8));
  expect(await refusal('x.example z.example')).toBe(`z.example ${t.mailbox.relay.dropping}.`);
  await mailbox.chooseRelays({ customUrls: 'X.example, wss://y.example/ x.example' });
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
  ['an admin’s customUrls relay fails', { x: 'ok', y: 'dropping' }],
])('no relay is probed while %s', async (_, states) => {
  const { probed, report } = setUp({ failing: 'aby' });
  await report(states);
  expect(probed).toEqual([]);
});
