/** Nobody can read where a member has been, or look up where they are once they are out. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { parseAnyLink } from '../../main/peer/keys/invite.ts';
import { until, valueOf } from '../../main/peer/testing/peers.ts';
import { meet, peerIn } from '../../main/user/direct/testing/chats.ts';
import { linkTo } from '../../main/user/people/testing/people.ts';
import { dhtKeyIn, parseAddressList } from '../../main/util/addresses.ts';
import { sleep } from '../../main/util/clock.ts';
import { decodeValue, DHT_SECRET } from '../../shared/record/record-types.ts';
import { decodeRecord, recordTypeOf } from '../../shared/record/record.ts';
import { lookUp } from '../host/dht.ts';
import { newHome, OFFICE } from '../host/networks.ts';
import { relayAt, RELAYS, startServices } from '../year/services.ts';
import {
  agree,
  bytesReceivedBy,
  carry,
  connectedTo,
  dhtUseAt,
  expectToArrive,
  goHome,
  openLaptops,
  pasteLink,
  sayYes,
} from './laptops.ts';

const MINUTE_MS = 60_000;

beforeEach(startServices);

const addressAt = (app, name) =>
  app.status('Lab').members.find((member) => member.name === name).address;
const memberKeyOf = (app) => dhtKeyIn(addressAt(app, app.name));
const keysIn = (link) =>
  valueOf(parseAnyLink(link).link).seeds.flatMap((seed) => dhtKeyIn(seed) ?? []);
const untilConnected = (apps, withinMs) =>
  until(() => {
    for (const app of apps) expect(connectedTo(app, 'Lab')).toHaveLength(apps.length - 1);
  }, withinMs);

/** The Lab is in the DHT, and has no mailbox. Ada is its admin. */
async function openLabInDht(...names) {
  return meetInDht(...(await openLaptops(...names)));
}

async function meetInDht(...apps) {
  await meet('Lab', ...apps);
  for (const url of RELAYS) relayAt(url).disappear();
  valueOf(await apps[0].group('Lab').reach.setReach({ isAnywhere: true }));
  for (const app of apps) await agree('Lab', app);
  await until(() => {
    for (const app of apps) expect(app.status('Lab').natTraversal).toBe('on');
  });
  return apps;
}

async function remove(admin, app) {
  const who = app.status('Lab').key;
  valueOf(await peerIn(admin, 'Lab').membership.removeMember({ who }));
}

function bytesStoredBy({ root }) {
  const files = readdirSync(root, { recursive: true, withFileTypes: true });
  return Buffer.concat(
    files.flatMap((file) => (file.isFile() ? readFileSync(join(file.parentPath, file.name)) : [])),
  );
}

describe('addresses', () => {
  test.each([
    ['over the DHT', {}],
    ['by mail', { blocksUdp: true }],
  ])('no byte that a newcomer gets %s or stores holds an earlier one', async (_, router) => {
    const [ada, ben, dan, cleo] = await openLaptops('Ada', 'Ben', 'Dan', 'Cleo');
    await meet('Lab', ada, ben, dan);
    await sayYes('Lab', ada, ben, dan);
    const hosts = [];
    for (const subnet of ['172.16.5', '172.17.6', '172.18.7']) {
      hosts.push(parseAddressList(addressAt(ben, 'Ben'))[0].host);
      carry(ben, newHome({ subnet }));
      await expect.poll(() => addressAt(ada, 'Ben')).toContain(subnet);
      await expectToArrive('Lab', `Good morning from place ${hosts.length}`, ben, ada, dan);
    }
    hosts.push(parseAddressList(addressAt(dan, 'Dan'))[0].host);
    await remove(ada, dan);
    await ada.untilSettled('Lab');
    goHome([cleo], router);
    await pasteLink(cleo, await linkTo(ada, 'Lab'));
    await until(() => expect(cleo.texts('Lab')).toHaveLength(3));
    carry(cleo, OFFICE);
    await untilConnected([ada, ben, cleo]);
    await cleo.untilSettled('Lab');
    expect(addressAt(cleo, 'Ben')).toBe(addressAt(ben, 'Ben'));
    const running = bytesStoredBy(cleo);
    await cleo.quit();
    for (const bytes of [bytesReceivedBy(cleo), running, bytesStoredBy(cleo)]) {
      const found = [...hosts, '172.18.7.2'].filter((host) => bytes.includes(`${host}:`));
      expect(found).toEqual(['172.18.7.2']);
    }
  });

  test('two who have moved find each other through a third, and without it after a restart', async () => {
    const lab = await openLaptops('Ada', 'Ben', 'Cleo');
    const [ada, ben, cleo] = lab;
    carry(ada, 'public');
    await meet('Lab', ...lab);
    await untilConnected(lab);
    await Promise.all([ben.kill(), cleo.kill()]);
    const home = newHome();
    for (const app of [ben, cleo]) {
      carry(app, home);
      await app.start();
    }
    await untilConnected(lab, 1_000);
    for (const app of lab) await app.kill();
    for (const app of [ben, cleo]) await app.start();
    await untilConnected([ben, cleo], 1_000);
  });
});

describe('a link', () => {
  test('names one key of its own, which ends when it is revoked, used up or expired', async () => {
    const [ada, ben, cleo] = await openLaptops('Ada', 'Ben', 'Cleo');
    await meet('Lab', ada, ben);
    await sayYes('Lab', ada, ben);
    const { membership } = peerIn(ada, 'Lab');
    const make = async (terms) => valueOf(await membership.makeInvite(terms));
    const invites = [
      await make({ uses: 50, until: 0 }),
      await make({ uses: 1, until: 0 }),
      await make({ uses: 50, until: Date.now() + 5 * MINUTE_MS }),
    ];
    const keys = invites.flatMap(({ link }) => keysIn(link));
    expect(new Set([...keys, memberKeyOf(ada), memberKeyOf(ben)]).size).toBe(5);
    const found = () => keys.map((key) => lookUp(key) !== null);
    await ada.quit();
    goHome([ada, cleo]);
    await ada.start();
    await expect.poll(found).toEqual([true, true, true]);
    const revocation = { inviteKey: invites[0].key };
    valueOf(await peerIn(ada, 'Lab').membership.revokeInvite(revocation));
    await expect.poll(found).toEqual([false, true, true]);
    await pasteLink(cleo, invites[1].link);
    await untilConnected([ada, ben, cleo]);
    await expect.poll(found).toEqual([false, false, true]);
    await sleep(5 * MINUTE_MS);
    expect([found(), dhtUseAt(ada).keys]).toEqual([[false, false, false], 1]);
  });

  test('that asks shows its holder no member’s key, and leads its last guest in', async () => {
    const [ada, ben, cleo] = await openLaptops('Ada', 'Ben', 'Cleo');
    await meetInDht(ada, ben);
    const peer = peerIn(ada, 'Lab');
    const { link } = valueOf(await peer.membership.makeInvite({ uses: 1, until: 0, asks: true }));
    goHome([cleo]);
    await pasteLink(cleo, link);
    await expect.poll(() => ada.status('Lab').applicants).toHaveLength(1);
    const keys = [ada, ben].map(memberKeyOf);
    expect(keys.filter((key) => bytesReceivedBy(cleo).includes(key))).toEqual([]);
    const applicants = ada.status('Lab').applicants.map(({ key }) => key);
    valueOf(await peer.approvals.answerApplicants({ applicants, isAccepted: true }));
    await untilConnected([ada, ben, cleo]);
    await expect.poll(() => dhtUseAt(ada).keys).toBe(1);
  });

  test('for recovery leads to the members without its maker, if there is no mailbox', async () => {
    const [ada, ben] = await openLabInDht('Ada', 'Ben');
    const make = async () =>
      keysIn(valueOf(await peerIn(ben, 'Lab').devices.makeInvite({ kind: 'recovery' })).link);
    expect(await make()).toEqual([ben, ada].map(memberKeyOf));
    for (const url of RELAYS) relayAt(url).reappear();
    await expect.poll(() => ben.status('Lab').mailbox, { timeout: 5 * MINUTE_MS }).toBeDefined();
    expect([await make(), dhtUseAt(ben).keys]).toEqual([[], 1]);
  });
});

describe('the members’ keys', () => {
  test.each([
    ['a removal', (ada, dan) => remove(ada, dan)],
    ['a departure', (_, dan) => dan.user.leaveGroup({ group: dan.group('Lab').ref })],
    [
      'a retirement',
      async (ada, dan) =>
        valueOf(await peerIn(ada, 'Lab').devices.retire({ device: dan.status('Lab').key })),
    ],
  ])('end with %s', async (_, exit) => {
    const [ada, ben, cleo, dan] = await openLabInDht('Ada', 'Ben', 'Cleo', 'Dan');
    const staying = [ada, ben, cleo];
    goHome([...staying, dan]);
    await sleep(MINUTE_MS);
    const before = staying.map(memberKeyOf);
    expect(before.map(lookUp)).not.toContain(null);
    await exit(ada, dan);
    await sleep(10_000);
    expect(before.map(lookUp)).toEqual([null, null, null]);
    const after = staying.map(memberKeyOf);
    expect(after.map(lookUp)).toEqual(['192.0.2.1', '192.0.2.2', '192.0.2.3']);
    const log = await peerIn(ada, 'Lab').history.entries(1, 1_000);
    const [record, ...more] = log.filter(({ body }) => recordTypeOf(body) === DHT_SECRET);
    const { secret } = decodeValue(DHT_SECRET, decodeRecord(record.body).content);
    const hasGot = (app) =>
      bytesReceivedBy(app).includes(secret) || bytesStoredBy(app).includes(secret);
    expect([more, hasGot(ben), hasGot(dan)]).toEqual([[], true, false]);
    expect(after.filter((key) => bytesReceivedBy(dan).includes(key))).toEqual([]);
    expect(staying.map((app) => dhtUseAt(app).keys)).toEqual([1, 1, 1]);
  });

  test('two who were apart for two removals meet again without a mailbox or a third', async () => {
    const lab = await openLabInDht('Ada', 'Ben', 'Cleo', 'Dan', 'Eva');
    const [ada, ben, cleo, dan, eva] = lab;
    const keys = [memberKeyOf(ada)];
    const untilNewKey = async () => {
      await until(() => expect(keys).not.toContain(memberKeyOf(ada)));
      keys.push(memberKeyOf(ada));
    };
    await ben.quit();
    await remove(ada, dan);
    await untilNewKey();
    // Ben hears of the first removal from Cleo alone, so Ada has never seen his key.
    await ada.quit();
    await ben.start();
    await untilConnected([ben, cleo, eva]);
    await ben.untilSettled('Lab');
    for (const app of [ben, cleo, eva]) await app.quit();
    for (const app of [cleo, eva, ada]) await app.start();
    await ada.untilSettled('Lab');
    await remove(ada, eva);
    await untilNewKey();
    for (const app of [ada, cleo]) await app.quit();
    goHome(lab);
    await ada.start();
    await sleep(5 * MINUTE_MS);
    await ben.start();
    await untilConnected([ada, ben], 30_000);
    await ada.say('Lab', 'There you are');
    await until(() => expect(ben.texts('Lab')).toEqual(['There you are']));
    expect(keys.map((key) => lookUp(key) !== null)).toEqual([false, false, true]);
  });
});
