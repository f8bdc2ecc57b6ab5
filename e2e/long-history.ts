/**
 * Generates a data folder with years of history: signed messages by several authors and occasional leader changes. The
 * texts are deterministic.
 */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Seq } from '../shared/model.ts';
import { encodeVoters, groupHash } from '../shared/protocol/wire/codec.ts';
import type { Entry, UnhashedEntry } from '../shared/protocol/types.ts';
import { Random } from '../shared/util/random.ts';
import { ADMISSION, encodeValue, TEXT } from '../shared/record/record-types.ts';
import { recordId } from '../shared/record/record.ts';
import { groupOf } from '../main/peer/keys/group-id.ts';
import {
  type Identity,
  identityFromPrivateKey,
  secureRandomBytes,
  sha256,
} from '../main/peer/keys/identity.ts';
import { admissionFromBearerInvite } from '../main/peer/keys/invite.ts';
import { stored, ticketBy } from '../main/peer/keys/testing/groups.ts';
import { chainHash } from '../main/peer/record/verification.ts';
import { RecordWriter, type RecordRequest } from '../main/peer/record/record-writer.ts';
import { DATABASE_FILE } from '../main/peer/storage/file-names.ts';
import type { LogStore } from '../main/peer/storage/log-store.ts';
import { openSqliteLogStore } from '../main/peer/storage/sqlite-log-store.ts';

export const PEOPLE = ['Ada', 'Ben', 'Clara', 'David', 'Émile', 'Fatima', 'Grace', 'Hugo'];

/** Their keys; the first one has founded the group. */
const authors = PEOPLE.map((_, i) => identityFromPrivateKey(new Uint8Array(32).fill(i + 1)));
const founder = authors[0] as Identity;
const theGroup = groupOf({
  founder: founder.publicKey,
  salt: new Uint8Array(16).fill(7),
  fork: null,
});

export const GROUP_ID = theGroup.id;

/** Messages that one author writes at once, and that are stored at once. */
const TOGETHER = 500;
/** A leader is elected every so many batches. */
const EPOCH_BATCHES = 20;
const BEGUN_AT = Date.UTC(2020, 0, 1);
const GAP_MS = 90_000;

const SYLLABLES = 'ka lo mi te ra su no vi de pa ru shi ke an or el'.split(' ');

/** Opens the log in a folder; writes a history of so many messages first if the folder is new. */
export async function openHistory(folder: string, messages: number): Promise<LogStore> {
  const isNew = !existsSync(join(folder, DATABASE_FILE));
  let stored = 0;
  let wake = (): void => {};
  const opened = await openSqliteLogStore({
    folder,
    tail: { entries: 1, bytes: 1 },
    handlers: {
      persisted: (upTo) => {
        stored = upTo;
        wake();
      },
      failed: (error) => {
        throw new Error(error.message);
      },
    },
  });
  if (!opened.ok) throw new Error(opened.error.message);
  const store = opened.value;
  if (!isNew) return store;
  let written = 0;
  for (const entries of history(messages)) {
    if (written === 0) await saveFirst(store, entries.shift() as Entry);
    written += 1;
    const { epoch, seq } = entries.at(-1) as Entry;
    store.write({
      number: written,
      ops: [
        { kind: 'promise', epoch },
        { kind: 'append', entries },
        { kind: 'commit', seq },
      ],
      urgent: true,
    });
    while (stored < written - 2) {
      await new Promise<void>((resolve) => {
        wake = resolve;
      });
    }
  }
  await store.close();
  return openHistory(folder, messages);
}

/** Creates an app's data root with one group of this many messages; the caller closes the log. */
export async function makeAppData(data: string, messages: number, port: number): Promise<LogStore> {
  const folder = join(data, 'groups', 'long');
  mkdirSync(folder, { recursive: true });
  const store = await openHistory(folder, messages);
  const group = {
    ref: 'long',
    group: Buffer.from(GROUP_ID).toString('hex'),
    title: 'Years',
    id: 1,
    name: 'Ada',
    host: '127.0.0.1',
    port,
    openedAt: 1,
    activeAt: 1,
    readTo: lastOf(messages),
    announced: null,
    joinedAt: 1,
    people: {},
    compared: [],
    diverged: false,
  };
  // All other settings keep their defaults.
  writeFileSync(join(data, 'lockstep.json'), JSON.stringify({ version: 1, groups: [group] }));
  return store;
}

async function saveFirst(store: LogStore, first: Entry): Promise<void> {
  await store.saveMetadata({
    selfId: 1,
    privateKey: new Uint8Array(32).fill(1),
    name: 'Ada',
    host: '127.0.0.1',
    port: 6001,
    usesNatTraversal: false,
    createdAt: BEGUN_AT,
  });
  await store.saveGroup(stored(theGroup), first);
}

/** Number of the last entry of such a history. */
export function lastOf(messages: number): Seq {
  const batches = Math.ceil(messages / TOGETHER);
  // Two voter sets, and an admission for every member but the founder.
  return 1 + PEOPLE.length + messages + Math.floor(batches / EPOCH_BATCHES);
}

/** Generates batches of entries, starting with the founder's admissions of all members. */
function* history(messages: number): Generator<Entry[]> {
  const chance = new Random(1);
  const words = Array.from({ length: 20_000 }, () => wordOf(chance));
  const writers = authors.map((identity) => new RecordWriter(GROUP_ID, identity, null));
  let hash = groupHash(sha256, GROUP_ID);
  let seq = 0;
  let epoch = { number: 0, leader: 1 };
  const chained = (unhashed: Omit<UnhashedEntry, 'seq' | 'epoch'>): Entry => {
    seq += 1;
    const whole = { ...unhashed, seq, epoch };
    hash = chainHash(hash, whole);
    return { ...whole, hash };
  };
  const byLeader = (kind: 'voters' | 'leader', body: Uint8Array): Entry => {
    const sentAt = BEGUN_AT + seq * GAP_MS;
    const author = founder.publicKey;
    return chained({
      kind,
      id: recordId(sentAt, secureRandomBytes(32)),
      author,
      after: null,
      sentAt,
      body,
    });
  };
  const written = (who: number, wishes: readonly RecordRequest[]): Entry[] => {
    const author = authors[who]?.publicKey ?? '';
    return (writers[who]?.write(wishes) ?? []).map(({ after, body, id, sentAt }) =>
      chained({ kind: 'message', id, author, after, sentAt, body }),
    );
  };
  const voters = authors.map(({ publicKey: key }, i) => {
    return { id: i + 1, key, name: PEOPLE[i] ?? '', address: `127.0.0.1:${6001 + i}` };
  });
  const bearerInvite = ticketBy(founder);
  const admissions = authors.slice(1).map(({ publicKey }): RecordRequest => {
    const content = encodeValue(ADMISSION, admissionFromBearerInvite(bearerInvite, publicKey));
    return { sentAt: BEGUN_AT, type: ADMISSION, content };
  });
  let entries = [
    byLeader('voters', encodeVoters(voters.slice(0, 1))),
    ...written(0, admissions),
    byLeader('voters', encodeVoters(voters)),
  ];
  for (let from = 0, batch = 1; from < messages; from += TOGETHER, batch++) {
    const who = batch % PEOPLE.length;
    const count = Math.min(TOGETHER, messages - from);
    const wishes = Array.from({ length: count }, (_, i) => {
      const sentAt = BEGUN_AT + (seq + i) * GAP_MS;
      return { sentAt, type: TEXT, content: Buffer.from(textOf(chance, words)) };
    });
    entries.push(...written(who, wishes));
    if (batch % EPOCH_BATCHES === 0) {
      epoch = { number: epoch.number + 1, leader: 1 };
      entries.push(byLeader('leader', new Uint8Array(0)));
    }
    yield entries;
    entries = [];
  }
}

export function wordOf(chance: Random): string {
  const length = 1 + chance.below(4);
  return Array.from({ length }, () => SYLLABLES[chance.below(SYLLABLES.length)]).join('');
}

/** 3 to 16 words, skewed towards a few frequent ones as in natural language. */
export function textOf(chance: Random, words: readonly string[]): string {
  const count = 3 + chance.below(14);
  return Array.from({ length: count }, () => {
    return words[Math.floor(words.length ** (chance.below(10_000) / 10_000)) - 1];
  }).join(' ');
}
