import { createHmac } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { expect, onTestFinished, test } from 'vitest';
import { relayUrlOf, TURN_PATH } from '../../shared/mailbox/club-server.ts';
import { DAY_MS } from '../../shared/util/durations.ts';
import { resolveIceHost } from '../platform/webrtc/ice-hosts.ts';
import { turnRoute } from '../server/turn-route.ts';
import { CallServerFinder } from './call-servers.ts';

const NONE = { iceServers: [], privateOnly: true };
const NO_COTURN = { iceServers: [], privateOnly: false };
const PUBLIC = { iceServers: [{ urls: ['stun:127.0.0.1:19302'] }], privateOnly: false };
const PUBLIC_RELAY = 'wss://relay.example.org';

const mailAt = (urls, state = 'on') => ({
  mailbox: { state, relays: urls.map((url) => ({ url })) },
});

function finderOf(status, allowed = [], stunServers = ['127.0.0.1:19302']) {
  const peerHandle = { status: () => ({ natTraversal: 'off', ...status }) };
  const finder = new CallServerFinder({
    manager: { get: () => ({ peerHandle }) },
    mailServerProvider: { fileServers: { allowed } },
    ice: { stunServers, resolve: resolveIceHost },
  });
  return () => finder.find('group');
}

async function startClub() {
  const state = { pass: 'ab'.repeat(16), turnSecret: 'cd'.repeat(32) };
  const route = turnRoute(() => state);
  const requests = [];
  const server = createServer((request, response) => {
    requests.push(request.url);
    route.answer(request, response, request.headers['x-client'] ?? 'member');
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const stop = () => server.close().closeAllConnections();
  onTestFinished(stop);
  const origin = `http://127.0.0.1:${server.address().port}`;
  return { origin, relay: relayUrlOf({ origin, pass: state.pass }), requests, state, stop };
}

test.for([
  ['in one network', {}, NONE],
  ['in the DHT', { natTraversal: 'on' }, PUBLIC],
  ['with public relays', mailAt([PUBLIC_RELAY]), PUBLIC],
  ['whose relays this device does not use', mailAt([PUBLIC_RELAY], 'opted-out'), NONE],
  ['of which the user stays out', { ...mailAt([PUBLIC_RELAY]), staysOut: true }, NONE],
])('the servers of a group %s', async ([, status, expected]) => {
  expect(await finderOf(status)()).toEqual(expected);
});

test('a setting without STUN servers keeps calls in the local network', async () => {
  expect(await finderOf(mailAt([PUBLIC_RELAY]), [], [])()).toEqual(NONE);
});

test("a club's group gets its coturn alone, with a credential for a day, also once the server is down", async () => {
  const club = await startClub();
  const find = finderOf(mailAt([club.relay]), [club.origin]);
  const servers = await find();
  const { username } = servers.iceServers[1];
  const credential = createHmac('sha1', club.state.turnSecret).update(username).digest('base64');
  const urls = ['turn:127.0.0.1:3478', 'turn:127.0.0.1:3478?transport=tcp'];
  expect(servers).toEqual({
    iceServers: [{ urls: ['stun:127.0.0.1:3478'] }, { urls, username, credential }],
    privateOnly: false,
  });
  expect((1_000 * parseInt(username) - Date.now()) / DAY_MS).toBeCloseTo(1);
  club.stop();
  expect(await find()).toEqual(servers);
});

test('a club without coturn gets public STUN only if it uses public servers anyway', async () => {
  const club = await startClub();
  const find = finderOf(mailAt([club.relay]), [club.origin]);
  await find();
  club.state.turnSecret = undefined;
  expect(await find()).toEqual(NO_COTURN);
  expect(await finderOf(mailAt([club.relay, PUBLIC_RELAY]), [club.origin])()).toEqual(PUBLIC);
});

test('a club server is not asked past the SSRF guard, or by a member who stays out', async () => {
  const club = await startClub();
  expect(await finderOf(mailAt([club.relay]))()).toEqual(NO_COTURN);
  expect(await finderOf(mailAt([club.relay], 'opted-out'), [club.origin])()).toEqual(NONE);
  expect(club.requests).toEqual([]);
  expect(await resolveIceHost('127.0.0.1', true)).toEqual([]);
  expect(await resolveIceHost('[::1]', false)).toEqual(['[::1]']);
});

test('credentials take the pass, and each address has its own rate', async () => {
  const { origin, state } = await startClub();
  const ask = async (pass, client = 'a') =>
    (await fetch(origin + TURN_PATH + pass, { method: 'GET', headers: { 'x-client': client } }))
      .status;
  expect([await ask(''), await ask('00'.repeat(16))]).toEqual([403, 403]);
  const answers = await Promise.all(Array.from({ length: 100 }, () => ask(state.pass)));
  expect(new Set(answers)).toEqual(new Set([200, 429]));
  expect(await ask(state.pass, 'b')).toBe(200);
});
