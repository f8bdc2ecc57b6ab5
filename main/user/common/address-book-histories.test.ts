/** The address book, with the blocks as the direct chats store them, against a model that knows who everybody really is. */
import { expect, test } from 'vitest';
import { keyOf } from '../../../shared/protocol/testing/entries.ts';
import { Random } from '../../../shared/util/random.ts';
import { openSettingsStore } from '../../groups/settings/settings-store.ts';
import { SILENT, temporaryFolder } from '../../peer/testing/peers.ts';
import { ChatFinder } from '../direct/chat-finder.ts';
import { DirectInbox } from '../direct/direct-inbox.ts';
import { DirectStore } from '../direct/direct-store.ts';
import { nameOf } from './address-book.ts';

const GROUPS = ['club', 'choir', 'chess'];
const NAMES = ['Anna', 'Anna', 'Ben', 'Dragon'];

function world() {
  const humans = [0, 1, 2, 3].map((id) => ({ device: `phone${id}`, isBlocked: false }));
  const members = new Map(GROUPS.map((group) => [group, []]));
  const joined = new Set(GROUPS);
  const settingsStore = openSettingsStore(temporaryFolder(), SILENT);
  const { synced } = settingsStore;
  const store = new DirectStore({ settingsStore });
  const sessionOf = (ref) => {
    const others = members.get(ref);
    const all = [{ key: 'self', name: 'Me' }, ...others].map((one, id) => ({ id, ...one }));
    return {
      ref,
      hasMembershipEnded: false,
      phase: { kind: 'open', origin: ref },
      peerHandle: { status: () => ({ key: 'self', members: all }) },
    };
  };
  const finder = () =>
    new ChatFinder({ manager: { list: () => [...joined].map(sessionOf) }, directStore: store });
  const inbox = new DirectInbox(store, finder, () => {}, { settingsStore });
  const present = () =>
    [...joined].flatMap((group) =>
      members.get(group).flatMap((one) => (one.departed ? [] : { group, member: one })),
    );
  return { finder, humans, inbox, joined, members, present, synced };
}

const STEPS = {
  join({ humans, members }, random, step) {
    const [human, list] = [random.pick(humans), members.get(random.pick(GROUPS))];
    if (human.isLost || list.some((one) => one.human === human && !one.departed)) return;
    list.push({ human, key: keyOf(step + 1), name: random.pick(NAMES), deviceId: human.device });
  },
  leave(_, __, ___, some) {
    if (some && !some.member.retired) some.member.departed = true;
  },
  rename(_, random, __, some) {
    if (some) some.member.name = random.pick(NAMES);
  },
  block({ finder, inbox }, random, _, some) {
    if (!some || some.member.human.isLost) return;
    const { human, key } = some.member;
    human.isBlocked = random.chance(0.6);
    inbox.setBlocked(finder().book.find({ group: some.group, who: key }), human.isBlocked);
  },
  lose(_, random, __, some) {
    if (!some || random.chance(0.7)) return;
    Object.assign(some.member, { retired: true, excluded: true, excludedBy: 'self' });
    some.member.human.isLost = true;
  },
  userLeavesOrReturns({ joined, synced }, random) {
    const group = random.pick(GROUPS);
    if (joined.delete(group)) synced.forget(({ scope }) => scope === group);
    else joined.add(group);
  },
};

test.each([1, 2, 3, 4, 5, 6, 7, 8])('history %i', (seed) => {
  const random = new Random(seed);
  const all = world();
  for (let step = 0; step < 80; step++) {
    const before = all.present();
    const kind = random.pick(['join', 'join', 'block', ...Object.keys(STEPS)]);
    STEPS[kind](all, random, step, before.length > 0 ? random.pick(before) : undefined);
    all.inbox.spreadBlocks();

    const { book } = all.finder();
    const places = all.present();
    const contactOf = ({ group, member }) => book.find({ group, who: member.key });
    for (const place of places) {
      const { human, name, retired } = place.member;
      const contact = contactOf(place);
      const same = places.filter(({ member }) => member.human === human);
      const isKnownLost = [...all.joined].some((group) =>
        all.members.get(group).some((one) => one.human === human && one.retired),
      );
      expect(new Set(book.everywhere(contact))).toEqual(new Set(same.map(contactOf)));
      if (!retired) expect(book.isBlocked(contact), `step ${step}`).toBe(human.isBlocked);
      expect(book.isLost(contact)).toBe(isKnownLost && !retired);
      expect(nameOf(contact).startsWith(name)).toBe(true);
    }
    const shown = places.map((place) => `${place.group} ${nameOf(contactOf(place))}`);
    expect(new Set(shown).size).toBe(shown.length);
  }
});
