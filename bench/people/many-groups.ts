/** Generates an app's data root with many groups and chats of two. The user is each group's only voter; the others have proven their devices, and are offline. */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { freePort } from '../../e2e/free-port.ts';
import type { GroupSettings } from '../../main/groups/settings/settings-schema.ts';
import { openSettingsStore } from '../../main/groups/settings/settings-store.ts';
import { createAlias } from '../../main/peer/keys/alias.ts';
import { createGroup } from '../../main/peer/keys/group-id.ts';
import {
  createIdentity,
  type Identity,
  secureRandomBytes,
  sha256,
} from '../../main/peer/keys/identity.ts';
import {
  admissionFromBearerInvite,
  bearerInviteOf,
  createInvite,
} from '../../main/peer/keys/invite.ts';
import { stored } from '../../main/peer/keys/testing/groups.ts';
import { RecordWriter } from '../../main/peer/record/record-writer.ts';
import { chainHash } from '../../main/peer/record/verification.ts';
import type { LogStore } from '../../main/peer/storage/log-store.ts';
import { openSqliteLogStore } from '../../main/peer/storage/sqlite-log-store.ts';
import { createLogger } from '../../main/platform/logger.ts';
import { bytesOfHex, hexOf } from '../../main/util/bytes.ts';
import {
  APP_FOUNDER_ID,
  type InviteKey,
  type MessageId,
  personKeyFrom,
} from '../../shared/model.ts';
import { PROTOCOL } from '../../shared/protocol-number.ts';
import type { Entry, UnhashedEntry } from '../../shared/protocol/types.ts';
import { encodeVoters, groupHash } from '../../shared/protocol/wire/codec.ts';
import { deviceProofSignedBytes } from '../../shared/record/device-proof.ts';
import { mailKeysSignedBytes } from '../../shared/record/mailbox.ts';
import {
  ADMISSION,
  ALIAS,
  DEVICE_PROOF,
  DIRECT,
  encodeValue,
  FEATURES,
  LEARNER,
  MAILBOX_KEY,
  REACH,
} from '../../shared/record/record-types.ts';
import { recordId } from '../../shared/record/record.ts';

const SELF = { id: APP_FOUNDER_ID, name: 'Ada', host: '127.0.0.1', port: 0 };
const EPOCH = { number: 0, leader: SELF.id };

interface Person {
  readonly name: string;
  readonly device: Identity;
  /** The person's key in each group with the user, by the group's id. */
  readonly keys: Map<string, Identity>;
}

type Records = readonly (readonly [type: number, content: Uint8Array])[];

/** Appends one device's records under one signature, and returns their ids. */
type WriteRecords = (by: Identity, records: Records, sentAt?: number) => readonly MessageId[];

/** Writes a group's conversation. The first of the `members` is the user. */
export type FillGroup = (write: WriteRecords, members: readonly Identity[]) => void;

/** What a group's log holds after the admissions. `own` are the user's records, of which `first` precede the admissions. */
interface Content {
  readonly first?: (inviteKey: InviteKey) => Records;
  readonly own?: Records;
  readonly fill?: FillGroup | undefined;
  readonly members: readonly { name: string; identity: Identity; records: Records }[];
}

export interface Population {
  readonly people: number;
  /** The number of other members for each group. The people are dealt to the groups in turn. */
  readonly sizes: readonly number[];
  /** Chats of two, each with another person, who also has a group without the user. Every fourth began in a group that the user has left. */
  readonly chats: number;
  /** For each group that is no chat. */
  readonly fill?: FillGroup;
}

export async function makeManyGroups(root: string, population: Population): Promise<void> {
  const people = Array.from({ length: population.people }, (_, i): Person => ({
    name: `Person ${i + 1}`,
    device: createIdentity(),
    keys: new Map(),
  }));
  const groups: GroupSettings[] = [];
  /** Open until the end, since a storage worker ends with its last store. */
  const stores: LogStore[] = [];
  const add = async (title: string, isChat: boolean, content: ContentOf): Promise<void> => {
    const ref = crypto.randomUUID();
    const { group, store } = await writeGroup(join(root, 'groups', ref), isChat, content);
    stores.push(store);
    const times = { openedAt: 1, activeAt: 1, joinedAt: 1 };
    const marks = {
      readTo: 0,
      notificationLevel: null,
      people: {},
      verifiedKeys: [],
      diverged: false,
    };
    groups.push({ ref, origin: group, title, ...SELF, port: await freePort(), ...times, ...marks });
  };
  const ownKeys = new Map<string, Identity>();
  let dealt = 0;
  for (const [index, size] of population.sizes.entries()) {
    const members = Array.from({ length: size }, () => people[dealt++ % people.length] as Person);
    await add(`Group ${index + 1}`, false, (origin, self) => {
      ownKeys.set(hexOf(origin), self);
      return { ...groupContent(origin, members), fill: population.fill };
    });
  }
  for (const [index, partner] of people.slice(0, population.chats).entries())
    await add(partner.name, true, (origin, self) =>
      chatContent(hexOf(origin), { self, ownKeys, partner, hasCarrier: index % 4 !== 3 }),
    );
  for (const store of stores) await store.close();
  const settingsStore = openSettingsStore(root, createLogger({ level: 'silent' }));
  settingsStore.store.batch(() => groups.forEach((group) => settingsStore.saveGroup(group)));
  await settingsStore.writer.close();
}

type ContentOf = (origin: Uint8Array, self: Identity) => Content;

function groupContent(origin: Uint8Array, people: readonly Person[]): Content {
  const members = people.map(({ device, keys, name }): Content['members'][number] => {
    const identity = createIdentity();
    keys.set(hexOf(origin), identity);
    const signature = device.sign(deviceProofSignedBytes(origin, identity.publicKey));
    const proof = encodeValue(DEVICE_PROOF, { id: device.publicKey, signature, colour: 0 });
    return { name, identity, records: [[DEVICE_PROOF, proof]] };
  });
  return { members, own: [[REACH, encodeValue(REACH, { isAnywhere: false })]] };
}

function chatContent(
  chat: string,
  given: { self: Identity; ownKeys: Person['keys']; partner: Person; hasCarrier: boolean },
): Content {
  const { keys, name } = given.partner;
  const aliasesOf = (all: Iterable<[string, Identity]>, { publicKey: person }: Identity): Records =>
    Array.from(all, ([origin, key]) => [ALIAS, createAlias(key, { origin, chat, person })]);
  const foreign: [string, Identity] = [hexOf(secureRandomBytes(16)), createIdentity()];
  const [carrier, addressee] = (given.hasCarrier ? [...keys][0] : undefined) ?? foreign;
  const terms = { group: bytesOfHex(carrier), person: personKeyFrom(addressee.publicKey), name };
  const identity = createIdentity();
  return {
    first: (inviteKey) => [[DIRECT, encodeValue(DIRECT, { ...terms, inviteKey })]],
    own: aliasesOf(given.ownKeys, given.self),
    members: [{ name, identity, records: aliasesOf([...keys, foreign], identity) }],
  };
}

/** `group` is its id, hex. */
async function writeGroup(
  folder: string,
  isChat: boolean,
  content: ContentOf,
): Promise<{ group: string; store: LogStore }> {
  const founder = createIdentity();
  const group = createGroup(founder.publicKey, isChat);
  const [first, ...entries] = logOf(group.id, founder, content(group.id, founder));
  const fail = ({ message }: { readonly message: string }): never => {
    throw new Error(message);
  };
  mkdirSync(folder, { recursive: true });
  const opened = await openSqliteLogStore({
    folder,
    tail: { entries: 1, bytes: 1 },
    handlers: { persisted: () => undefined, failed: fail },
  });
  const store = opened.ok ? opened.value : fail(opened.error);
  const { id: selfId, ...profile } = SELF;
  const { privateKey } = founder;
  await store.saveMetadata({
    selfId,
    privateKey,
    ...profile,
    usesNatTraversal: false,
    createdAt: Date.now(),
  });
  await store.saveGroup(stored(group), first as Entry);
  store.write({
    number: 1,
    ops: [
      { kind: 'promise', epoch: EPOCH },
      { kind: 'append', entries },
      { kind: 'commit', seq: entries.length + 1 },
    ],
    urgent: true,
  });
  return { group: hexOf(group.id), store };
}

function logOf(
  origin: Uint8Array,
  founder: Identity,
  { fill, first, members, own = [] }: Content,
): Entry[] {
  const log: Entry[] = [];
  const sentAt = Date.now();
  const append = (unhashed: Omit<UnhashedEntry, 'epoch' | 'seq'>): void => {
    const entry = { ...unhashed, seq: log.length + 1, epoch: EPOCH };
    log.push({ ...entry, hash: chainHash(log.at(-1)?.hash ?? groupHash(sha256, origin), entry) });
  };
  const writers = new Map<Identity, RecordWriter>();
  const write: WriteRecords = (by, records, at = sentAt) => {
    const writer = writers.get(by) ?? new RecordWriter(origin, by, null);
    writers.set(by, writer);
    const written = writer.write(records.map(([type, content]) => ({ type, content, sentAt: at })));
    for (const { after, body, id } of written)
      append({ kind: 'message', id, author: by.publicKey, after, sentAt: at, body });
    return written.map(({ id }) => id);
  };
  const author = founder.publicKey;
  const body = encodeVoters([{ id: SELF.id, key: author, name: SELF.name, address: '' }]);
  append({
    kind: 'voters',
    id: recordId(sentAt, secureRandomBytes(32)),
    author,
    after: null,
    sentAt,
    body,
  });
  const invite = bearerInviteOf(founder, createInvite(founder, { until: 0, uses: first ? 1 : 0 }));
  const admissions = members.flatMap(({ identity: { publicKey: key }, name }, i): Records => [
    [ADMISSION, encodeValue(ADMISSION, admissionFromBearerInvite(invite, key))],
    [
      LEARNER,
      encodeValue(LEARNER, { member: { id: i + 1, key, name, address: '' }, isLearner: i > 0 }),
    ],
  ]);
  write(founder, [...(first?.(invite.invite.key) ?? []), ...admissions, ...own]);
  // Its mail keys list the first member, who is no learner. Without such a member a recovery file leaves the group out.
  for (const { identity, name } of members.slice(0, 1)) {
    const key = identity.publicKey;
    const keys = { member: { id: 1, key, name, address: '' }, nostr: key, box: key };
    const signature = identity.sign(mailKeysSignedBytes(keys));
    write(identity, [[MAILBOX_KEY, encodeValue(MAILBOX_KEY, { keys: { ...keys, signature } })]]);
  }
  for (const { identity, records } of members)
    write(identity, [
      [FEATURES, encodeValue(FEATURES, { features: 0, protocol: PROTOCOL })],
      ...records,
    ]);
  fill?.(write, [founder, ...members.map(({ identity }) => identity)]);
  return log;
}
