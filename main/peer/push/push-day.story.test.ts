/** A seeded day of a club on real peers: phones that are never online together, and a laptop in the evening. */
import { Random } from '../../../shared/util/random.ts';
import { parseInvite } from '../keys/invite.ts';
import { welcomeTagOf } from '../mailbox/joining/join-request.ts';
import { tagOf } from '../mailbox/nostr/event.ts';
import { letPass, quit } from '../mailbox/scenarios/testing/world.ts';
import { until, valueOf } from '../testing/peers.ts';
import { startClub } from './testing/club.ts';
import { ringsAt } from './testing/phones.ts';
import { expect, test } from 'vitest';

/** `LOCKSTEP_DAY=30,100` runs 30 phones and 100 messages. */
const [PHONES, MESSAGES] = (process.env.LOCKSTEP_DAY ?? '8,20').split(',').map(Number);
/** So many phones are never opened after their join request. */
const SLEEPERS = 3;

test(
  'every phone rings once for each text that it wants',
  { timeout: MESSAGES * 15_000 },
  async () => {
    const random = new Random(1);
    const { addPhone, asPhone, forwarder, openLaptop, service, world } = await startClub();
    const phones = [];
    for (let id = 1; id <= PHONES; id++) {
      const level = id % 4 === 0 ? 'calls' : 'all';
      phones.push({ ...(await addPhone(`Phone${id}x`, { level })), level, due: ['You are in!'] });
    }

    const { groupId } = valueOf(parseInvite(asPhone.inviteLink));
    const welcomeTags = await Promise.all(
      phones.map(async ({ person }) => welcomeTagOf(groupId, (await person.keys()).box)),
    );
    const welcomedIn = (events) =>
      welcomeTags.filter((tag) => events.some((event) => tagOf(event) === tag));
    expect(welcomedIn(world.events)).toEqual(welcomeTags);

    const posted = world.watch();
    let requestsMax = 0;
    for (let index = 0; index < MESSAGES; index++) {
      const isAfterSilence = index === 0 || random.chance(0.6);
      letPass(isAfterSilence ? 31_000 + random.below(1_800_000) : 0);
      const writer = random.pick(phones.slice(0, -SLEEPERS));
      const others = phones.filter((one) => one !== writer);
      const mentioned = random.chance(0.2) ? random.pick(others) : null;
      const text = `Text ${index}.${mentioned === null ? '' : ` @${mentioned.person.name}`}`;
      // Throttled phones ring by a request of their own, when the writer quits.
      requestsMax += isAfterSilence ? 1 : 2;
      const peer = await writer.open();
      valueOf(await peer.messages.sendText({ text }));
      await quit(peer);
      for (const one of others)
        if (one === mentioned || one.level === 'all')
          one.due.push(`${writer.person.name}: ${text}`);
      if (index >= 0.8 * MESSAGES && index < 0.9 * MESSAGES) await quit(await openLaptop());
    }

    const totals = () => {
      const sum = { due: 0, rings: 0, missed: 0, doubled: 0, requests: forwarder.requests };
      for (const { due, target } of phones) {
        const rings = ringsAt(service, target).map((body) => body.split('\n').at(-1));
        sum.due += due.length;
        sum.rings += rings.length;
        sum.missed += due.filter((one) => !rings.includes(one)).length;
        sum.doubled += rings.length - new Set(rings).size;
      }
      return sum;
    };
    await until(() => expect(totals()).toMatchObject({ missed: 0, doubled: 0 }));
    process.stdout.write(`${PHONES} phones, ${MESSAGES} messages: ${JSON.stringify(totals())}\n`);
    expect(welcomedIn(posted())).toEqual([]);
    expect(forwarder.requests).toBeLessThanOrEqual(requestsMax);
    for (const { due, target } of phones.filter(({ level }) => level === 'calls'))
      expect(ringsAt(service, target)).toEqual(due);
  },
);
