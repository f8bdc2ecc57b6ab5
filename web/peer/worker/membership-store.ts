/**
 * A log store that also keeps the membership (membership-tracker.ts) in IndexedDB, and restores it into an empty log. If the log is in
 * memory, only the membership survives a reload. If it is on OPFS, this copy keeps the identity key outside the pool of database files.
 *
 * A write reaches the log only after the membership is on disk, so no write is acknowledged before that.
 */
import type {
  FolderMetadata,
  LogStore,
  LogStoreHandlers,
  LogStoreOpener,
  LogStoreOptions,
} from '../../../main/peer/storage/log-store.ts';
import type { Retention } from '../../../shared/ipc/capabilities.ts';
import type { PeerError } from '../../../shared/model.ts';
import { fromFormat, type InFormat, toFormat } from '../../../shared/util/rename-keys.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import type { FileTree } from '../platform/storage/file-tree.ts';
import { type StoredMembership, MembershipTracker, restoringOps } from './membership-tracker.ts';

type Documents = Pick<FileTree, 'get' | 'set' | 'saved'>;

const METADATA_NAMES = { usesNatTraversal: 'anywhere' } as const;

type MembershipDocument = Omit<StoredMembership, 'metadata'> & {
  readonly metadata: InFormat<FolderMetadata, typeof METADATA_NAMES> | null;
};

export function withMembershipBackup(
  openLog: LogStoreOpener,
  tree: Documents,
  retention: Retention,
): LogStoreOpener {
  return async (options) => {
    const path = `${options.folder}/membership`;
    const opened = await openRestored(openLog, options, readMembership(tree, path));
    if (!opened.ok) return opened;
    const tracker = new MembershipTracker(opened.value.stored, retention === 'membership');
    const save = (): Promise<void> => writeMembership(tree, path, tracker.takeSnapshot());
    return ok(savingMembershipFirst(opened.value, tracker, save, options.handlers));
  };
}

function readMembership(tree: Documents, path: string): StoredMembership | null {
  const node = tree.get(path);
  const value = node?.kind === 'document' ? (node.value as MembershipDocument | null) : null;
  return (
    value && { ...value, metadata: value.metadata && fromFormat(value.metadata, METADATA_NAMES) }
  );
}

/** Rolls back to the old membership if the write fails, so that a message that was reported as refused is not sent later. */
async function writeMembership(
  tree: Documents,
  path: string,
  membership: StoredMembership,
): Promise<void> {
  const before = tree.get(path) ?? { kind: 'document', value: null };
  const value = {
    ...membership,
    metadata: membership.metadata && toFormat(membership.metadata, METADATA_NAMES),
  };
  tree.set(path, { kind: 'document', value, holdsText: membership.own.length > 0 });
  try {
    await tree.saved();
  } catch (error) {
    tree.set(path, before);
    throw error;
  }
}

/** Opens the log. An empty one first gets the membership from `backup`. */
async function openRestored(
  openLog: LogStoreOpener,
  options: LogStoreOptions,
  backup: StoredMembership | null,
): Promise<Result<LogStore, PeerError>> {
  const opened = await openLog(options);
  if (!opened.ok || opened.value.stored.group !== null) return opened;
  if (backup === null || backup.metadata === null) return opened;
  await opened.value.close();
  const failures: PeerError[] = [];
  const handlers: LogStoreHandlers = {
    persisted: () => undefined,
    failed: (error) => void failures.push(error),
  };
  const empty = await openLog({ ...options, handlers });
  if (!empty.ok) return empty;
  await empty.value.saveMetadata(backup.metadata);
  // Before admission only the key is stored. It is restored too, since the invite may already have been used up for it. The group and
  // its writes share one transaction, because a log with a group no longer counts as empty.
  if (backup.group !== null) await empty.value.saveFork(backup.group, 0, restoringOps(backup));
  await empty.value.close();
  return failures[0] === undefined ? openLog(options) : err(failures[0]);
}

/** Wraps the log so that each call waits until the membership's changes so far are saved. */
function savingMembershipFirst(
  log: LogStore,
  tracker: MembershipTracker,
  save: () => Promise<void>,
  handlers: LogStoreHandlers,
): LogStore {
  /** The calls that wait for the membership to be saved, in order. */
  const waiting: (() => void)[] = [];
  let isSaving = false;
  let hasFailed = false;

  /** Group commit: all changes that arrive during one transaction go into the next. */
  async function saveAndRun(): Promise<void> {
    isSaving = true;
    while (waiting.length > 0) {
      const calls = waiting.splice(0);
      if (tracker.hasChanged && !hasFailed) await save().catch(fail);
      for (const call of calls) call();
    }
    isSaving = false;
  }

  function fail(error: unknown): void {
    if (hasFailed) return;
    hasFailed = true;
    // From now on the log drops writes, and its reads are empty.
    void log.abandon();
    const message = `The browser refused to store data (${String(error)}).`;
    handlers.failed({ code: 'DISK', message, fatal: true });
  }

  function afterSave<Value>(call: () => Value | Promise<Value>): Promise<Value> {
    return new Promise((resolve) => {
      waiting.push(() => resolve(call()));
      if (!isSaving) void saveAndRun();
    });
  }

  return {
    stored: log.stored,
    saveMetadata(metadata) {
      tracker.setMetadata(metadata);
      return afterSave(() => log.saveMetadata(metadata));
    },
    saveGroup(group, first) {
      tracker.setGroup(group);
      return afterSave(() => log.saveGroup(group, first));
    },
    saveFork(group, keep, ops, recovery) {
      tracker.setGroup(group);
      tracker.apply(ops);
      return afterSave(() => log.saveFork(group, keep, ops, recovery));
    },
    saveRecovery: (recovery) => afterSave(() => log.saveRecovery(recovery)),
    write(write) {
      tracker.apply(write.ops);
      void afterSave(() => log.write(write));
    },
    erase(deletion) {
      tracker.erase(deletion);
      void afterSave(() => log.erase(deletion));
    },
    restore: (message) => void afterSave(() => log.restore(message)),
    expire(now) {
      tracker.expire(now);
      void afterSave(() => log.expire(now));
    },
    nextExpiry: () => afterSave(() => log.nextExpiry()),
    replace: (entries) => afterSave(() => log.replace(entries)),
    findIds: (ids) => afterSave(() => log.findIds(ids)),
    readEntries: (range) => afterSave(() => log.readEntries(range)),
    readPacked: (range) => afterSave(() => log.readPacked(range)),
    close: () => afterSave(() => log.close()),
    abandon: () => log.abandon(),
  };
}
