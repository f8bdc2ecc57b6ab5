/** The logs, exports, open links, waiting letters and choices that releases have stored hold, and go on. See testdata/README.md. */
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { verifyFile } from '../../main/cli/commands/verify.ts';
import { TestApp } from '../../main/user/devices/testing/apps.ts';
import { MailServerProvider } from '../../main/groups/mailbox/mail-server-provider.ts';
import { peerIn } from '../../main/user/direct/testing/chats.ts';
import { hmac, identityFromPrivateKey } from '../../main/peer/keys/identity.ts';
import { openLocalStore } from '../../main/peer/storage/testing/local-store.ts';
import { SILENT, until, valueOf } from '../../main/peer/testing/peers.ts';
import { sleep } from '../../main/util/clock.ts';
import { DAY_MS, HOUR_MS } from '../../shared/util/durations.ts';
import { dhtUseOf, lookUp } from '../host/dht.ts';
import { memoryTransport } from '../host/transport.ts';
import { HeadlessGroup } from '../stories/headless-group.ts';
import { setClockAfter } from './fixtures/frozen-mailbox.ts';
import { frozenRelay } from './fixtures/frozen-relay.ts';
import { frozenData, RELEASES, releasesSince, toldIn } from './releases.ts';

const [ADA, CLEO, DAN, EVE] = [9, 3, 2, 1];

function without(object: object, ...fields: readonly string[]): object {
  return Object.fromEntries(Object.entries(object).filter(([field]) => !fields.includes(field)));
}

/** A member has these only where they apply, so a later build must not add one either. */
const STANDING = ['admin', 'departed', 'removed', 'retired', 'isInherited'];

test.each(RELEASES)(
  'the logs of %s give the members, seats, numbers and JSON fields that it has reported',
  async (release) => {
    const reports = frozenData(release, 'reports');
    setClockAfter(reports, HOUR_MS);
    expect(toldIn(reports)).not.toEqual([]);
    for (const { entries, folder, kind, results, status } of toldIn(reports)) {
      const group = new HeadlessGroup();
      cpSync(join(frozenData(release, kind), folder), group.dataOf(status.id), { recursive: true });
      const run = await group.start(status.id);
      const where = `${kind}/${folder}`;

      const history = await run.ask({ cmd: 'history', limit: entries.length });
      expect(history.entries, where).toMatchObject(entries);
      for (const result of results)
        expect(await run.ask({ cmd: 'result', message: result.message }), where).toMatchObject(
          without(result, 'ref', 'seq'),
        );
      // Each start changes this peer's address and features, and tells its protocol.
      const members = status.members.map((member) =>
        without(member, 'address', 'features', ...(member.id === status.id ? ['protocol'] : [])),
      );
      const standingIn = (all) => all.map((member) => STANDING.filter((field) => member[field]));
      const fields = Object.keys(without(status, 'succession', 'activity'));
      await until(() => {
        run.send({ cmd: 'status' });
        const now = run.all('status').at(-1);
        expect(now.members, where).toMatchObject(members);
        expect(standingIn(now.members), where).toEqual(standingIn(members));
        expect(
          fields.filter((field) => !(field in now)),
          where,
        ).toEqual([]);
      });
      await run.kill();
    }
  },
);

test.each([
  ...releasesSince('5cbec3fa').map((release) => [release, 'group', 'export.json'] as const),
  // These have records that their writers could not read.
  ['d2b2d5906', 'mixed', 'export-5cbec3fa.json'] as const,
  ['d2b2d5906', 'mixed', 'export-36bebdaa5.json'] as const,
])('%s-%s: %s verifies', async (release, kind, name) => {
  expect(await verifyFile(join(frozenData(release, kind), name))).toMatchObject({
    code: 0,
    output: expect.stringContaining('The chain holds from #1'),
  });
});

test.each(RELEASES)('each open link of %s admits a newcomer', async (release) => {
  const frozen = frozenData(release, 'group');
  const { links, peers } = toldIn(frozen);
  // A device link lasts ten minutes.
  setClockAfter(frozen, 1_000);
  const group = new HeadlessGroup();
  for (const { id, port } of peers) {
    cpSync(join(frozen, `peer-${id}`), group.dataOf(id), { recursive: true });
    await group.start(id, '--port', String(port));
  }
  const ada = group.peer(ADA);
  for (const [at, [kind, link]] of Object.entries<string>(links).entries()) {
    const isOfDevice = kind === 'device' || kind === 'recovery';
    const guest = await group.start(20 + at, isOfDevice ? '--device-link' : '--invite', link);
    await guest.reads('Until Friday, then.');
    await group.commit(20 + at, `with the link “${kind}”`);
    const { key, person } = await guest.event('ready');
    expect(person, kind).toBe(isOfDevice ? ada.status.key : key);
  }
  await group.spawn(30, '--invite', links.once).event('error', { code: 'INVITE_USED' });
});

describe.each(releasesSince('74bf3fa6'))('a waiting letter of %s', (release) => {
  /** A day has passed. Nobody can connect to anybody. */
  async function frozenClub() {
    const frozen = frozenData(release, 'letters');
    setClockAfter(frozen, DAY_MS);
    const group = new HeadlessGroup('--mailbox', (await frozenRelay(frozen)).url);
    for (const id of [ADA, CLEO, DAN, EVE])
      cpSync(join(frozen, `peer-${id}`), group.dataOf(id), { recursive: true });
    group.cutOff(ADA);
    return { group, ...toldIn(frozen) };
  }

  test('brings a member’s text to the voter, who numbers it', async () => {
    const { group } = await frozenClub();
    await (await group.start(ADA)).event('final', { text: 'I bring the ropes.' });
  });

  test('brings a text with its number, and one without', async () => {
    const { group, hash, seq } = await frozenClub();
    const cleo = await group.start(CLEO);
    await cleo.event('final', { hash, seq, text: 'We sail on Friday.' });
    await cleo.event('provisional', { text: 'I bring the ropes.' });
  });

  test('welcomes a guest, with the history', async () => {
    const { group, hash, link, seq } = await frozenClub();
    const dan = await group.start(DAN, '--invite', link);
    await dan.event('final', { hash, seq });
    expect(dan.texts).toEqual(['Welcome to the club.', 'Hello, you two.', 'We sail on Friday.']);
  });

  test('with a join request does not keep its guest out', async () => {
    const { group, link } = await frozenClub();
    const ada = await group.start(ADA);
    await ada.reads('I bring the ropes.');
    const eve = await group.start(EVE, '--invite', link, '--name', 'Eve');
    await eve.reads('Welcome to the club.');
    expect(ada.status.members.filter(({ name }) => name === 'Eve')).toHaveLength(1);
  });
});

describe.each(releasesSince('d2b2d5906'))('of %s', (release) => {
  /** Each app has a computer of its own, so the stored addresses lead nowhere. */
  async function frozenClub() {
    const frozen = frozenData(release, 'choices');
    setClockAfter(frozen, HOUR_MS);
    const relay = await frozenRelay(frozen);
    /** The private key of the folder that was opened last. */
    const opened = { privateKey: null };
    const openStore = async (...args) => {
      const store = await openLocalStore(...args);
      opened.privateKey = valueOf(store).stored.metadata.privateKey;
      return store;
    };
    const open = (name: string, host: string) => {
      const urls = [relay.url];
      const self = { host, isKilled: () => false };
      const mailbox = new MailServerProvider({ allowed: urls, candidates: urls, logger: SILENT });
      const createTransport = (dht) => memoryTransport(self, () => null, dht);
      return TestApp.open(name, { mailbox, createTransport, openStore }, join(frozen, name));
    };
    return { open, opened, relay };
  }

  test('a guest whose join request waits gets in, with the greeting once', async () => {
    const { open } = await frozenClub();
    const ada = await open('ada', '192.0.2.1');
    await until(() => expect(ada.status('Club').mailbox?.relays).toMatchObject([{ state: 'ok' }]));
    const mia = await open('mia', '192.0.2.2');
    await until(() => expect(mia.groupNames).toEqual(['Club']));
    await mia.say('Club', 'I am in.');
    const texts = ['Welcome to the club.', 'Hello, I am Mia.', 'I am in.'];
    for (const app of [ada, mia]) await until(() => expect(app.texts('Club')).toEqual(texts));
    expect(ada.people('Club').filter((name) => name === 'Mia')).toHaveLength(1);
  });

  test('the group works from anywhere, but a member who stays out contacts no relay and no DHT', async () => {
    const { open, relay } = await frozenClub();
    const ben = await open('ben', '192.0.2.2');
    await sleep(60_000);
    expect(ben.status('Club')).toMatchObject({ reach: { isAnywhere: true }, staysOut: true });
    expect(relay.counters.connections).toBe(0);
    expect(dhtUseOf('192.0.2.2')).toMatchObject({ announcements: 0, lookups: 0 });

    // Present use counts as the yes to public servers. Later releases have asked for it.
    const hasBenAgreed = release !== 'd2b2d5906';
    const ada = await open('ada', '192.0.2.1');
    expect([ada, ben].map(({ store }) => store.allowsPublicServers)).toEqual([true, hasBenAgreed]);
    await until(() => {
      expect(relay.counters.connections).toBeGreaterThan(0);
      expect(dhtUseOf('192.0.2.1').announcements).toBeGreaterThan(0);
    });
  });

  // The links of later releases have keys of their own.
  if (release === 'd2b2d5906')
    test('the DHT key that an open link names is announced until that link has ended, and for no later one', async () => {
      const { open, opened, relay } = await frozenClub();
      relay.events.length = 0;
      const ada = await open('ada', '192.0.2.1');
      await until(() => expect(ada.status('Club').natTraversal).toBe('on'));
      const key = identityFromPrivateKey(hmac(opened.privateKey, Buffer.from('lockstep place')));
      expect(lookUp(key.publicKey)).toBe('192.0.2.1');
      const { membership } = peerIn(ada, 'Club');
      const earlier = membership.invites().at(-1);
      valueOf(await membership.makeInvite({ uses: 1, until: 0 }));
      valueOf(await membership.revokeInvite({ inviteKey: earlier.key }));
      await until(() => expect(lookUp(key.publicKey)).toBeNull());
    });

  test('a member who had tapped “leave” leaves', async () => {
    const { open } = await frozenClub();
    const ada = await open('ada', '192.0.2.1');
    await until(() => expect(ada.people('Club')).toContain('Cleo'));
    const cleo = await open('cleo', '192.0.2.2');
    await until(() => {
      expect(ada.people('Club')).not.toContain('Cleo');
      expect(cleo.manager.list()).toEqual([]);
    });
  });
});
