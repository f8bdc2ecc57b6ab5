/**
 * The data folder of a peer with a short history, for tests that damage it.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { chainHashWith, encodeVoters, groupHash } from '../../shared/protocol/wire/codec.ts';
import type { WriteOp } from '../../shared/protocol/ready.ts';
import { idOf, memberOf, messageOf } from '../../shared/protocol/testing/entries.ts';
import type { Entry } from '../../shared/protocol/types.ts';
import { sha256 } from '../../main/peer/keys/identity.ts';
import { stored, testGroup } from '../../main/peer/keys/testing/groups.ts';
import { LogDatabase } from '../../main/peer/storage/database.ts';
import { DATABASE_FILE } from '../../main/peer/storage/file-names.ts';
import { packOps } from '../../main/peer/storage/write-codec.ts';
import type { FuzzInput } from './fuzz-target.ts';

const ENTRIES = 12;
/** Entries that are stored before the write-ahead log of a killed process begins. */
export const CHECKPOINTED = 8;

export const chainHash = chainHashWith(sha256);

const group = stored(testGroup);
const facts = {
  selfId: 1,
  privateKey: new Uint8Array(32).fill(9),
  name: 'Ada',
  host: '127.0.0.1',
  port: 6001,
  usesNatTraversal: false,
  createdAt: 1_700_000_000_000,
};

/** A short history with two voter sets. */
export const log = makeLog();

function makeLog(): readonly Entry[] {
  const entries: Entry[] = [];
  let hash = new Uint8Array(groupHash(sha256, group.id));
  for (let seq = 1; seq <= ENTRIES; seq++) {
    const message = messageOf(seq, 1, seq > 2 ? seq - 1 : null);
    const isList = seq === 1 || seq === 5;
    const body = isList ? encodeVoters([memberOf(1), memberOf(seq + 1)]) : message.body;
    const kind = isList ? 'voters' : 'message';
    const unhashed = {
      ...message,
      body,
      kind,
      seq,
      epoch: { number: seq >> 3, leader: 1 },
    } as const;
    hash = new Uint8Array(chainHash(hash, unhashed));
    entries.push({ ...unhashed, hash });
  }
  return entries;
}

/** The files of a cleanly closed peer and of a killed one, with the states that recovery may yield. */
interface Folders {
  readonly closed: FuzzInput;
  readonly killed: FuzzInput;
}

/** Creates both sets of files in an empty folder. */
export function makeFolders(folder: string): Folders {
  const opened = LogDatabase.open(folder);
  if (!opened.ok) throw new Error(opened.error.message);
  const db = opened.value;
  const write = (...ops: readonly WriteOp[]): void => {
    const error = db.transaction(() => db.apply(packOps(ops)));
    if (error !== null) throw new Error(error.message);
  };
  db.transaction(() => {
    db.saveMetadata(facts);
    db.saveGroup(group);
  });
  const known = { member: memberOf(2), bound: true, promised: { number: 1, leader: 2 }, nonce: 7 };
  write(
    { kind: 'promise', epoch: { number: 2, leader: 2 } },
    { kind: 'append', entries: log.slice(0, CHECKPOINTED) },
    { kind: 'commit', seq: 6 },
    { kind: 'add-pending', messages: [messageOf(90, 1), messageOf(91, 1, 90)], at: 'back' },
    { kind: 'last-own', id: idOf(91) },
    { kind: 'known-peer', peer: known },
  );
  db.checkpoint();
  const file = join(folder, DATABASE_FILE);
  const files = (...names: readonly string[]): FuzzInput => names.map((name) => readFileSync(name));
  for (const entry of log.slice(CHECKPOINTED)) write({ kind: 'append', entries: [entry] });
  const killed = files(file, `${file}-wal`);
  db.close();
  return { closed: [...files(file), new Uint8Array(0)], killed };
}
