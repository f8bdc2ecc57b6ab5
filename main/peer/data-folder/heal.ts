/**
 * Turns a folder with a damaged database into a restored copy, while no peer runs. A new database gets what can be verified
 * (storage/salvage.ts), and the mark of an old copy, so the rules of shared/recovery hold its vote and fetch the rest.
 * services/healing.ts ends that.
 *
 * The new database is built in a subfolder. Moving it out is the commit point: until then nothing is replaced, and from then on
 * {@link finishSwap} completes the swap at any start.
 */
import { files } from '#platform/files';
import { firstDeviceOf, type PeerError, type PeerKey, type Seq } from '../../../shared/model.ts';
import type { WriteOp } from '../../../shared/protocol/ready.ts';
import { compareEpochs, type Message, type MessageId } from '../../../shared/protocol/types.ts';
import { payloadOf } from '../../../shared/record/payload.ts';
import { FILE } from '../../../shared/record/record-types.ts';
import { isControlRecord, recordTypeOf } from '../../../shared/record/record.ts';
import { mayHeal, reduce } from '../../../shared/recovery/recovery.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { wallNow } from '../../util/clock.ts';
import { fileErrorCode } from '../../util/file-error.ts';
import { identityFromPrivateKey } from '../keys/identity.ts';
import { RecordVerifier } from '../record/verification.ts';
import { DATABASE_FILE } from '../storage/file-names.ts';
import type { LogStore } from '../storage/log-store.ts';
import { PAGE_SIZES, PageReader } from '../storage/page-reader.ts';
import { type Salvage, salvage, salvageLog } from '../storage/salvage.ts';
import { openSqliteLogStore } from '../storage/sqlite-log-store.ts';
import { storageError } from '../storage/storage-errors.ts';
import { identityIn } from '../storage/stored-state.ts';
import { writeDetached } from './detached-file.ts';

/** These names begin like the database's, so a backup leaves them out. */
const BUILDING_FOLDER = `${DATABASE_FILE}.building`;
const HEALED_FILE = `${DATABASE_FILE}.healed`;
const SET_ASIDE_FILE = `${DATABASE_FILE}.damaged`;

const REFUSALS = {
  keys: 'Its keys cannot be read. Restore a backup, or join the group again in a new folder, with a new id.',
  alone: 'It shows no other member to fetch the history from. Restore a backup.',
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
    if (typeof failure === 'string') {
      const message = `${damage.message} ${REFUSALS[failure]}`;
      return err({ ...damage, message, ...(failure === 'alone' && { isOnlyCopy: true }) });
    }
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
    `The history in ${folder} was damaged. This peer has kept what it could verify, and fetches the rest from the other members. ` +
    'Nothing becomes final here until it has heard from them. Only a message that had not left this device can be lost.';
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
  const members = new Members(known.map(({ member }) => member.key));
  const kept = new Map<MessageId, Message>();
  const keep = (message: Message): void => {
    if (!verifier.isIntact(message) || !verifier.isSignedByAuthor(message)) return;
    kept.set(message.id, message);
    members.track(message);
  };
  await store.saveMetadata({ ...metadata, stale: 'damaged' });
  await store.saveGroup(group, null);
  let promised = { number: state.promised_number, leader: state.promised_leader };
  let lastSeq: Seq = 0;
  let lastOwn: MessageId | null = null;
  for await (const { beyond, chained } of salvageLog(reader, found, group.id)) {
    for (const entry of chained) {
      lastSeq = entry.seq;
      if (compareEpochs(entry.epoch, promised) > 0) promised = entry.epoch;
      if (entry.kind !== 'message') continue;
      members.track(entry);
      if (entry.author === self) lastOwn = entry.id;
    }
    store.write({ number: 0, ops: [{ kind: 'append', entries: chained }], urgent: false });
    for (const [seq, message] of beyond)
      if (seq > state.mark || message.author === self || isNeededMeanwhile(message)) keep(message);
  }
  found.pending.forEach(keep);
  if (!members.canServe(self)) return 'alone';
  const { detached, pending } = await splitByPredecessor(store, [...kept.values()]);
  if (detached.length > 0) await writeDetached(folder, detached);
  // The next record must not follow one that may be lost for good, or it would never be ordered.
  lastOwn = pending.findLast(({ author }) => author === self)?.id ?? lastOwn;
  const ops: readonly WriteOp[] = [
    { kind: 'promise', epoch: promised },
    ...known.map((peer) => ({ kind: 'known-peer', peer }) as const),
    { kind: 'add-pending', messages: pending, at: 'back' },
    ...(lastOwn === null ? [] : [{ kind: 'last-own', id: lastOwn } as const]),
  ];
  const damaged = reduce(recovery, { kind: 'damaged', now: wallNow() });
  await store.saveFork(group, Math.min(state.mark, lastSeq), ops, damaged);
  return null;
}

/** Control records keep removals in force, and have the relays and the mail keys. A start deletes the files that no record names. */
function isNeededMeanwhile({ body }: Message): boolean {
  return isControlRecord(body) || recordTypeOf(body) === FILE;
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

/** Who seems to be in the group. A roster would need a log without gaps. */
class Members {
  readonly #seen: Set<PeerKey>;
  readonly #departed = new Set<PeerKey>();
  readonly #excluded = new Set<PeerKey>();

  constructor(known: readonly PeerKey[]) {
    this.#seen = new Set(known);
  }

  track({ author, body }: Message): void {
    this.#seen.add(author);
    if (!isControlRecord(body)) return;
    const payload = payloadOf(body);
    if (payload.kind === 'admission') this.#seen.add(payload.joiner);
    if (payload.kind === 'removal') this.#excluded.add(firstDeviceOf(payload.who));
    if (payload.kind === 'retirement') this.#excluded.add(payload.who);
    if (payload.kind === 'departure') this.#departed.add(author);
    if (payload.kind === 'member-name') this.#departed.delete(author);
  }

  /** Whether this device is a member, and another one is too. */
  canServe(self: PeerKey): boolean {
    const isMember = (key: PeerKey): boolean =>
      !this.#departed.has(key) && !this.#excluded.has(key);
    return isMember(self) && [...this.#seen].some((key) => key !== self && isMember(key));
  }
}
