/**
 * What each person is called on this device. A label is the person's name, with a number if this device has met somebody
 * else under that name before. A label that was given is never given to another person, unless another device of the user gave it first.
 */
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import { partnerOf } from '../../../shared/direct-partner.ts';
import { isServerMember } from '../../../shared/mailbox/server-member.ts';
import {
  type InviteKey,
  isFormerMember,
  type MemberDevice,
  type PersonKey,
  personKeyFrom,
} from '../../../shared/model.ts';
import {
  bySeniority,
  hasTypedIds,
  lastHeirsOf,
  numberedName,
  plainName,
} from '../../../shared/names.ts';
import { devicesOf, personKeyOf } from '../../../shared/persons.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { skeletonOf } from '../../../shared/util/confusables.ts';
import type { Inferred } from '../../../shared/util/inferred.ts';
import { SplitTable } from '../../groups/store/split-table.ts';
import type { Rows } from '../../groups/store/table.ts';
import { wallNow } from '../../util/clock.ts';
import { indexed } from '../../util/indexed.ts';
import { isLostDevice, markOf } from '../common/identity.ts';
import type { ServiceDeps } from '../common/lazy-service.ts';
import type { StoredContact } from '../common/through-carrier.ts';
import { timestampOfFirstWriter } from '../../groups/synced/last-writer-wins.ts';
import { rowOf } from '../../groups/synced/synced-values.ts';
import * as v from 'valibot';

const personSchema = v.object({
  /** What identifies the person: their memberships (`markOf`), device ids, chats of two, and the invites that were sent to them. */
  marks: v.array(v.string()),
  /** The groups in which the person has a current device. Two such members of one group are never merged. */
  presentIn: v.array(v.string()),
  /** Each name with its number. After a merge a name may have several, of which the lowest shows. */
  labels: v.array(v.tuple([v.string(), v.number()])),
});

const schema = v.object({
  people: v.array(personSchema),
  /** The ids of retired devices, which a thief could prove. */
  lostIds: v.array(v.string()),
});

type Person = Inferred<typeof personSchema>;
/** A person's first mark, which is the key of their row. */
type PersonId = string;
type LabelsState = Inferred<typeof schema>;

const NOBODY: Person = { marks: [], presentIn: [], labels: [] };
const SELF_MARK = 'self';
/** Stands for the member's key in the synced label of a chat's partner. */
const PARTNER = 'partner';
/** A known person who joins by a link is their own namesake until their proof arrives. That must cause no note. */
const SETTLE_MS = 30_000;

type Namesake = readonly [origin: string, id: string, number: number];

export interface LabelsDeps extends Pick<ServiceDeps, 'logger' | 'settingsStore'> {
  /** Two members have turned out to be one person, or numbers were adopted, so a status that was labelled earlier may be outdated. */
  readonly onMerged: () => void;
  /** The partner in the chat with this origin has become known, so its status lacks a label. */
  readonly onPartnerKnown: (chat: string) => void;
}

/** The other person in the chat `origin`, who is called `name` there and is each of `contacts`. Their devices prove no id in a chat. */
interface ChatPartner {
  readonly origin: string;
  readonly name: string;
  readonly contacts: readonly StoredContact[];
}

export class Labels {
  readonly #deps: LabelsDeps;
  readonly #table: SplitTable<LabelsState, 'people'>;
  readonly #people: Rows<Person>;
  readonly #byMark = new Map<string, PersonId>();
  /** The skeletons of all labels that were given. */
  readonly #given = new Set<string>();
  /** By name: where the search for a free number starts, because there may be many namesakes. */
  readonly #lastNumbers = new Map<string, number>();
  /** By origin; null after a change. */
  #namesakes: ReadonlyMap<string, readonly Namesake[]> | null = null;
  #numberedAt = 0;

  constructor(deps: LabelsDeps) {
    this.#deps = deps;
    this.#table = new SplitTable<LabelsState, 'people'>(deps.settingsStore.store, {
      name: 'labels',
      schema,
      split: { people: ({ marks }) => marks[0] ?? '' },
      empty: { people: [], lostIds: [] },
      failSafe: (left) => left,
    });
    this.#people = this.#table.rowsOf('people');
    this.#index();
    deps.settingsStore.synced.onReceived((changed) => {
      if (changed.some(({ kind }) => kind === 'label')) this.#adopt();
    });
  }

  /** The status with each member's label. Members whom this device meets for the first time get theirs now. */
  labelled(ref: GroupRef, status: PeerStatus): PeerStatus {
    const origin = status.formerGroupIds?.[0] ?? status.groupId ?? '';
    const isChat = status.direct !== undefined || status.awaitsChatTerms === true;
    if (origin === '' || (!isChat && hasTypedIds(status))) return status;
    const labels = this.#deps.settingsStore.store.batch(() =>
      isChat ? this.#labelsInChat(origin, status) : this.#labelsInGroup(ref, origin, status),
    );
    const members = status.members.map((member) => {
      const label = labels.get(personKeyOf(member));
      return label === undefined ? member : { ...member, label };
    });
    return { ...status, members };
  }

  /** The member who joins with this invite is `addressee`, which their device proves only later. */
  trackInvite(addressee: StoredContact, invite: InviteKey): void {
    this.#deps.settingsStore.store.batch(() =>
      this.#link(this.#personWith(markOf(addressee)), `invite ${invite}`),
    );
  }

  /** The labels of the other persons in these chats of two, saved in one write. */
  partnerLabels(partners: readonly ChatPartner[]): readonly string[] {
    return this.#deps.settingsStore.store.batch(() =>
      partners.map(({ contacts, name, origin }) => {
        const mark = `chat ${origin}`;
        if (!this.#byMark.has(mark)) this.#deps.onPartnerKnown(origin);
        const partner = contacts
          .map(markOf)
          .reduce((person, other) => this.#link(person, other), this.#personWith(mark));
        return this.#labelOf(partner, name);
      }),
    );
  }

  /** How long {@link declareIn} still holds back the numbers. */
  get settlesInMs(): number {
    const age = wallNow() - this.#numberedAt;
    return age >= 0 && age < SETTLE_MS ? SETTLE_MS - age : 0;
  }

  /** Adds to the synced values the numbers in a group or chat that another device could give differently. */
  declareIn(origin: string): void {
    if (this.settlesInMs > 0) return;
    this.#namesakes ??= indexed(this.#findNamesakes(), ([scope]) => [scope]);
    const at = timestampOfFirstWriter(wallNow());
    const namesakes = this.#namesakes.get(origin) ?? [];
    this.#deps.settingsStore.synced.merge(
      namesakes.map(([, id, value]) => rowOf(origin, 'label', id, { value, at })),
    );
  }

  #findNamesakes(): Namesake[] {
    const held = this.#people
      .values()
      .flatMap((person) =>
        [...new Set(person.labels.map(([name]) => name))].map((name) => ({ person, name })),
      );
    return [...indexed(held, ({ name }) => [skeletonOf(name)]).values()].flatMap((alike) =>
      alike.flatMap(({ name, person }) => {
        const number = Math.min(...numbersOf(person, name));
        if (number === 1 && alike.every((other) => other.person === person)) return [];
        return person.marks.flatMap((mark): Namesake[] => {
          const [first = '', second = ''] = mark.split(' ');
          if (first === 'chat') return [[second, `${PARTNER} ${name}`, number]];
          return /^[\da-f]+$/.test(first) && second ? [[first, `${second} ${name}`, number]] : [];
        });
      }),
    );
  }

  /** Gives each member their synced label, and takes that label from any other person who has it on this device. Of two claims to a label, the higher `at` wins. */
  #adopt(): void {
    const synced = this.#deps.settingsStore.synced.all('label');
    const claimed = new Set<string>();
    let hasChanged = false;
    for (const { id, scope, value: number } of synced.toSorted((a, b) => b.at - a.at)) {
      const [key = '', ...words] = id.split(' ');
      const name = words.join(' ');
      const label = skeletonOf(numberedName(name, number));
      if (claimed.has(label)) continue;
      claimed.add(label);
      const person = this.#personWith(key === PARTNER ? `chat ${scope}` : `${scope} ${key}`);
      if (numbersOf(this.#get(person), name).includes(number)) continue;
      for (const [other, { labels }] of this.#given.has(label) ? this.#people.entries() : [])
        this.#change(other, {
          labels: labels.filter((one) => skeletonOf(numberedName(...one)) !== label),
        });
      this.#give(person, name, number);
      hasChanged = true;
    }
    if (hasChanged) this.#deps.onMerged();
  }

  /** For an app without groups, which may pass to somebody else. */
  forgetAll(): void {
    this.#people.replace([]);
    this.#table.change({ lostIds: [] });
    this.#index();
  }

  #labelsInChat(origin: string, status: PeerStatus): ReadonlyMap<PersonKey, string> {
    const [partner, known] = [partnerOf(status), this.#byMark.get(`chat ${origin}`)];
    const [self] = devicesOf(personKeyOf(status), status.members);
    if (partner === null || known === undefined || self === undefined) return new Map();
    return new Map([
      [personKeyOf(status), this.#labelOf(this.#personWith(SELF_MARK), plainName(self))],
      [partner.key, this.#labelOf(known, plainName(partner))],
    ]);
  }

  #labelsInGroup(ref: GroupRef, origin: string, status: PeerStatus): Map<PersonKey, string> {
    const { members } = status;
    const self = personKeyOf(status);
    const markFor = (person: PersonKey): string => markOf({ carrier: { origin }, person });
    const isPresent = (key: PersonKey): boolean => !devicesOf(key, members).every(isFormerMember);
    // Of those whom this device meets at once, the user comes first, and former members last.
    const rankOf = (key: PersonKey): number => (key === self ? 0 : isPresent(key) ? 1 : 2);
    const persons = bySeniority(members).toSorted((a, b) => rankOf(a.key) - rankOf(b.key));
    const strangers = new Set(persons.filter(({ key }) => !this.#byMark.has(markFor(key))));
    const personFor = (key: PersonKey): PersonId => this.#personWith(markFor(key));
    this.#trackLost(members);
    const present = persons.filter(({ key }) => isPresent(key));
    this.#trackPresence(ref, new Set(present.map(({ key }) => personFor(key))));
    for (const member of persons) {
      const { invitedWith, key } = member;
      const devices = devicesOf(key, members);
      // A lost device's id links only the history of somebody who was gone before this device met them.
      const trustsLost = strangers.has(member) && !isPresent(key);
      const ids = devices
        .flatMap(({ deviceId }) => deviceId ?? [])
        .filter((id) => trustsLost || !this.#table.head.lostIds.includes(id));
      const invite = `invite ${invitedWith}`;
      const marks = [
        ...(key === self ? [SELF_MARK] : []),
        ...(this.#byMark.has(invite) ? [invite] : []),
        ...ids,
        // A linked device counts as a member of its own until its admission has been read.
        ...devices.map((device) => markFor(personKeyFrom(device.key))),
        ...devices.flatMap(({ replacedBy }) => (replacedBy ? [markFor(replacedBy)] : [])),
      ];
      for (const mark of marks) this.#link(personFor(key), mark);
    }
    const heirs = lastHeirsOf(members);
    const labels = new Map<PersonKey, string>();
    for (const member of persons.filter(({ key }) => !heirs.has(key))) {
      // Each group of a club has its own member for the one server.
      const person = isServerMember(status, member.key)
        ? this.#link(personFor(member.key), `server ${plainName(member)}`)
        : personFor(member.key);
      labels.set(member.key, this.#labelOf(person, plainName(member)));
    }
    for (const [key, heir] of heirs) {
      const label = labels.get(heir);
      if (label !== undefined) labels.set(key, label);
    }
    return labels;
  }

  #trackLost(members: readonly MemberDevice[]): void {
    const lost = members.filter(isLostDevice).flatMap(({ deviceId }) => deviceId ?? []);
    this.#table.change({ lostIds: [...new Set([...this.#table.head.lostIds, ...lost])] });
  }

  #trackPresence(ref: GroupRef, present: ReadonlySet<PersonId>): void {
    for (const [id, { presentIn }] of this.#people.entries()) {
      if (presentIn.includes(ref) === present.has(id)) continue;
      const others = presentIn.filter((one) => one !== ref);
      this.#change(id, { presentIn: present.has(id) ? [...others, ref] : others });
    }
  }

  #personWith(mark: string): PersonId {
    return this.#byMark.get(mark) ?? this.#link(mark, mark);
  }

  /** Gives the mark to the person `id`. Another person who has that mark already is merged into the person `id`. Returns `id`. */
  #link(id: PersonId, mark: string): PersonId {
    const otherId = this.#byMark.get(mark);
    if (otherId === id) return id;
    const person = this.#get(id);
    const other = otherId === undefined ? { ...NOBODY, marks: [mark] } : this.#get(otherId);
    if (other.presentIn.some((ref) => person.presentIn.includes(ref))) return id;
    this.#change(id, {
      marks: [...person.marks, ...other.marks],
      presentIn: [...person.presentIn, ...other.presentIn],
      labels: [...person.labels, ...other.labels],
    });
    if (otherId !== undefined) this.#people.delete(otherId);
    for (const each of other.marks) this.#byMark.set(each, id);
    if (person.labels.length > 0 && other.labels.length > 0) this.#deps.onMerged();
    return id;
  }

  #labelOf(id: PersonId, name: string): string {
    const numbers = numbersOf(this.#get(id), name);
    if (numbers.length > 0) return numberedName(name, Math.min(...numbers));
    let number = this.#lastNumbers.get(name) ?? 1;
    while (this.#given.has(skeletonOf(numberedName(name, number)))) number += 1;
    this.#lastNumbers.set(name, number);
    if (number > 1) this.#numberedAt = wallNow();
    this.#give(id, name, number);
    return numberedName(name, number);
  }

  #give(id: PersonId, name: string, number: number): void {
    this.#change(id, { labels: [...this.#get(id).labels, [name, number]] });
    this.#given.add(skeletonOf(numberedName(name, number)));
  }

  #get(id: PersonId): Person {
    return this.#people.get(id) ?? NOBODY;
  }

  #change(id: PersonId, fields: Partial<Person>): void {
    this.#deps.settingsStore.store.onRollback(() => this.#index());
    this.#people.set(id, { ...this.#get(id), ...fields });
    this.#namesakes = null;
  }

  #index(): void {
    for (const index of [this.#byMark, this.#given, this.#lastNumbers]) index.clear();
    this.#namesakes = null;
    for (const [id, { labels, marks }] of this.#people.entries()) {
      for (const mark of marks) this.#byMark.set(mark, id);
      for (const label of labels) this.#given.add(skeletonOf(numberedName(...label)));
    }
  }
}

function numbersOf({ labels }: Person, name: string): number[] {
  return labels
    .filter(([known]) => known === name || skeletonOf(known) === skeletonOf(name))
    .map(([, number]) => number);
}
