/**
 * Replaces a damaged database, while no peer runs. The new one gets all that can be verified, and a hole for each final entry that can't
 * (storage/salvage-log.ts). It can't tell whether its newest writes are lost, so it is marked as an old copy, and the rules of
 * shared/recovery hold its vote. services/hole-filler.ts fetches the missing entries, and services/healing.ts ends the healing.
 *
 * The new database is built in a subfolder. Moving it out is the commit point: until then nothing is replaced, and from then on
 * {@link finishSwap} completes the swap at any start.
 */
import { files } from '#platform/files';
import type { PeerError, PeerKey } from '../../../shared/model.ts';
import {
  compareEpochs,
  type Entry,
  type Epoch,
  EPOCH_ZERO,
  type Message,
  type MessageId,
} from '../../../shared/protocol/types.ts';
import { readUuid } from '../../../shared/protocol/wire/uuid.ts';
import { remainsOf } from '../../../shared/holes/damaged-rows.ts';
import { mayHeal, reduce } from '../../../shared/recovery/recovery.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { wallNow } from '../../util/clock.ts';
import { fileErrorCode } from '../../util/file-error.ts';
import { identityFromPrivateKey } from '../keys/identity.ts';
import { RecordVerifier } from '../record/verification.ts';
import { DATABASE_FILE } from '../storage/file-names.ts';
import type { LogStore, StoreOp } from '../storage/log-store.ts';
import { PAGE_SIZES, PageReader } from '../storage/page-reader.ts';
import { LogSalvage } from '../storage/salvage-log.ts';
import { type Salvage, salvage } from '../storage/salvage.ts';
import { openSqliteLogStore } from '../storage/sqlite-log-store.ts';
import { storageError } from '../storage/storage-errors.ts';
import { identityIn } from '../storage/stored-state.ts';
import { writeDetached } from './detached-file.ts';

/** These names begin like the database's, so a backup leaves them out. */
const BUILDING_FOLDER = `${DATABASE_FILE}.building`;
const HEALED_FILE = `${DATABASE_FILE}.healed`;
const SET_ASIDE_FILE = `${DATABASE_FILE}.damaged`;

/** The entries in one write. */
const APPEND_BATCH = 256;

const REFUSALS = {
  keys: 'Its keys cannot be read. Restore a backup, or join the group again in a new folder, with a new id.',
  repeated:
    'That has happened several times within a day, so the disk may be failing. Move the folder to another disk, and start again tomorrow.',
} as const;

type Refusal = keyof typeof REFUSALS;

/** On failure the database stays as it is, and the error is `damage` with the reason, or the disk's. */
export async function healFolder(
  folder: string,
  damage: PeerError,
): Promise<Result<null, PeerError>> {
  const building = files.join(folder, BUILDING_FOLDER);
  try {
    await files.removeFolder(building);
    const failure = await build(folder, building);
    if (typeof failure === 'string')
      return err({ ...damage, message: `${damage.message} ${REFUSALS[failure]}` });
    if (failure !== null) return err(failure);
    await removeSetAside(folder);
    await files.rename(files.join(building, DATABASE_FILE), files.join(folder, HEALED_FILE));
    return ok(null);
  } catch (error) {
    return err(storageError(error, folder));
  } finally {
    await files.removeFolder(building).catch(() => undefined);
  }
}

/** Puts a healed database in the place of the damaged one, if one is waiting. Call it before the folder is opened. */
export async function finishSwap(folder: string): Promise<Result<null, PeerError>> {
  const names = (await files.list(folder).catch(() => [])).map(({ name }) => name);
  if (!names.includes(HEALED_FILE)) return ok(null);
  const move = (from: string, to: string): Promise<void> =>
    files.rename(files.join(folder, from), files.join(folder, to));
  try {
    await files.removeFolder(files.join(folder, BUILDING_FOLDER));
    // SQLite would apply the old WAL to the new database.
    for (const suffix of ['-wal', ''])
      if (names.includes(DATABASE_FILE + suffix))
        await move(DATABASE_FILE + suffix, SET_ASIDE_FILE + suffix);
    await move(HEALED_FILE, DATABASE_FILE);
    return ok(null);
  } catch (error) {
    return err(storageError(error, folder));
  }
}

/** The damaged database keeps texts that their authors may delete later. */
export async function removeSetAside(folder: string): Promise<void> {
  for (const suffix of ['-wal', ''])
    await files.remove(files.join(folder, SET_ASIDE_FILE + suffix));
}

export function healingWarning(folder: string): PeerError {
  const message =
    `The history in ${folder} was damaged. This peer has kept every entry that is whole, and asks the other members for the rest. ` +
    'Nothing becomes final here until it has heard from them, or goes on alone. What none of them has stays missing.';
  return { code: 'HEALING', message, fatal: false };
}

async function build(folder: string, building: string): Promise<PeerError | Refusal | null> {
  for (const pageBytes of PAGE_SIZES) {
    const outcome = await PageReader.with(
      files.join(folder, DATABASE_FILE),
      pageBytes,
      async (reader) => {
        const found = await salvage(reader);
        return found === null ? 'keys' : buildFrom({ folder, reader, found }, building);
      },
    ).catch((error: unknown) => {
      if (fileErrorCode(error) !== 'ENOENT') throw error;
      return 'keys' as const;
    });
    if (outcome !== 'keys') return outcome;
  }
  return 'keys';
}

interface Source {
  readonly folder: string;
  readonly reader: PageReader;
  readonly found: Salvage;
}

async function buildFrom(source: Source, building: string): Promise<PeerError | Refusal | null> {
  const failures: PeerError[] = [];
  const handlers = {
    persisted: () => undefined,
    failed: (error: PeerError) => void failures.push(error),
  };
  const tail = { entries: 1, bytes: 1 };
  const opened = await openSqliteLogStore({ folder: building, tail, handlers });
  if (!opened.ok) return opened.error;
  let refusal: Refusal | null;
  try {
    refusal = await fill(opened.value, source);
  } finally {
    await opened.value.close();
  }
  return refusal ?? failures[0] ?? null;
}

async function fill(store: LogStore, { folder, found, reader }: Source): Promise<Refusal | null> {
  const { known, state } = found;
  const { group, metadata, recovery } = identityIn(state);
  // The journal of an old layout has writes that only its own database can take.
  if (group === null || metadata === null || state.journal_key !== null) return 'keys';
  if (!mayHeal(recovery, wallNow())) return 'repeated';
  const self = identityFromPrivateKey(metadata.privateKey).publicKey;
  const verifier = new RecordVerifier(group.id);
  await store.saveMetadata({ ...metadata, stale: 'damaged' });
  await store.saveGroup(group, null);
  const log = new LogSalvage(reader, found, group.id);
  const survey = await log.survey();
  const appended = await append(store, log.entries(survey), self);
  const signed = found.pending.filter(
    (message) => verifier.isIntact(message) && verifier.isSignedByAuthor(message),
  );
  const kept = new Map([...survey.unplaced, ...signed].map((message) => [message.id, message]));
  const { detached, pending } = await splitByPredecessor(store, [...kept.values()]);
  if (detached.length > 0) await writeDetached(folder, detached);
  const storedLastOwn = state.last_own && readUuid(state.last_own, 0);
  const remains = [...found.pending, ...survey.damaged].filter(({ id }) => !kept.has(id));
  const own = [
    ...[...detached, ...remains].flatMap(({ after, author }) =>
      author === self ? (after ?? []) : [],
    ),
    ...(storedLastOwn === null ? [] : [storedLastOwn]),
  ];
  const named = [
    ...[...survey.lostIds].flatMap(([seq, id]) => (seq > survey.lastSeq ? id : [])),
    ...own,
  ];
  const logged = new Set(await store.findIds([...named, ...found.taps.map((tap) => tap.message)]));
  const isHeld = (id: MessageId): boolean => logged.has(id) || kept.has(id);
  // The next record must not follow one that may be lost for good, or it would never be ordered.
  const lastOwn = pending.findLast(({ author }) => author === self)?.id ?? appended.lastOwn;
  const promised = { number: state.promised_number, leader: state.promised_leader };
  const ops: readonly StoreOp[] = [
    {
      kind: 'promise',
      epoch: compareEpochs(appended.epoch, promised) > 0 ? appended.epoch : promised,
    },
    ...known.map((peer) => ({ kind: 'known-peer', peer }) as const),
    { kind: 'add-pending', messages: pending, at: 'back' },
    ...(lastOwn === null ? [] : [{ kind: 'last-own', id: lastOwn } as const]),
    ...found.taps.flatMap((receipt) =>
      isHeld(receipt.message) ? ({ kind: 'tap', receipt } as const) : [],
    ),
  ];
  const commit = Math.min(state.mark, survey.lastSeq);
  const lost = named.filter((id) => !isHeld(id));
  const harmless = new Set(remains.flatMap((row) => (remainsOf(row) === 'unknown' ? [] : row.id)));
  const suspects = {
    entries: survey.suspects,
    own: own.filter((id) => !isHeld(id) && !harmless.has(id)),
  };
  const loss = { commit, lost, suspects, erased: survey.erased };
  const damaged = reduce(recovery, { kind: 'damaged', now: wallNow(), ...loss });
  await store.saveFork(group, commit, ops, damaged);
  return null;
}

/** Returns the last entry's epoch, and the last record of `self`. */
async function append(
  store: LogStore,
  entries: AsyncIterable<Entry>,
  self: PeerKey,
): Promise<{ readonly epoch: Epoch; readonly lastOwn: MessageId | null }> {
  let epoch = EPOCH_ZERO;
  let lastOwn: MessageId | null = null;
  const batch: Entry[] = [];
  const write = (): void =>
    store.write({ number: 0, ops: [{ kind: 'append', entries: batch.splice(0) }], urgent: false });
  for await (const entry of entries) {
    ({ epoch } = entry);
    if (entry.kind === 'message' && entry.author === self) lastOwn = entry.id;
    if (batch.push(entry) === APPEND_BATCH) write();
  }
  write();
  return { epoch, lastOwn };
}

/** Leaves out what the log has. A message is pending only if its author's earlier ones are here (I11). */
async function splitByPredecessor(
  store: LogStore,
  messages: readonly Message[],
): Promise<Record<'detached' | 'pending', readonly Message[]>> {
  const ids = messages.flatMap(({ after, id }) => (after === null ? id : [after, id]));
  const held = new Set(await store.findIds(ids));
  const pending: Message[] = [];
  const detached: Message[] = [];
  for (const message of messages) {
    if (held.has(message.id)) continue;
    const isAttached = message.after === null || held.has(message.after);
    if (isAttached) held.add(message.id);
    (isAttached ? pending : detached).push(message);
  }
  return { detached, pending };
}
