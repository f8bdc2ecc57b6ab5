/** Writes a backup into the user's folder every week, and keeps the last three. Times are milliseconds since 1970. */
import { randomBytes } from 'node:crypto';
import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { BackupStatus, SavedBackup } from '../../../shared/ipc/recovery.ts';
import type { PeerError } from '../../../shared/model.ts';
import { ok, type Result } from '../../../shared/util/result.ts';
import { BackupStore, type WeeklyPlan } from '../../backup/backup-store.ts';
import type { BackupProblem, LeftOutGroups } from '../../backup/backup-task.ts';
import { answerTo, backupFileName } from '../../backup/backup-texts.ts';
import type { SettingsStore } from '../../groups/settings/settings-store.ts';
import { removeAbandonedParts } from '../../platform/fs/atomic-write.ts';
import { wallNow } from '../../util/clock.ts';
import type { Logger } from '../../util/logger.ts';
import type { BackupRunner } from './backup-runner.ts';
import { WEEK_MS, weeklyStateOf } from './weekly-state.ts';

/** Lets the groups open first, and is shorter than a look at the new messages. */
const FIRST_CHECK_MS = 5_000;
const CHECK_INTERVAL_MS = 5 * 60_000;
const KEPT_FILES = 3;
/** What iCloud, Nextcloud, ownCloud and its branded clients leave in place of a file that is only in the cloud. Others keep the name. */
const PLACEHOLDER = /^\.(.+)\.icloud$|^(.+)\.(?:nextcloud|owncloud|\w+_virtual)$/;

interface WeeklyBackupsDeps {
  readonly root: string;
  readonly runner: Pick<BackupRunner, 'isBusy' | 'run'>;
  readonly settingsStore: Pick<SettingsStore, 'damage' | 'groups' | 'writer'>;
  /** Tells a user who is not looking at the window; null withdraws the text. */
  readonly notify: (problem: string | null) => void;
  readonly logger: Logger;
}

interface WrittenFile {
  readonly name: string;
  readonly leftOut: LeftOutGroups;
}

export class WeeklyBackups {
  readonly #deps: WeeklyBackupsDeps;
  readonly #store: BackupStore;
  #triedAt = -Infinity;
  #isChecking = false;
  #told: { readonly warning: PeerError; readonly at: number } | null = null;

  constructor(deps: WeeklyBackupsDeps) {
    this.#deps = deps;
    this.#store = new BackupStore(deps.root, deps.settingsStore, deps.logger);
  }

  get status(): BackupStatus {
    const { madeAt, weekly } = this.#store.data;
    if (weekly === null) return { madeAt, weekly };
    // A running attempt is stored as unfinished.
    const problem = this.#isChecking
      ? (this.#told?.warning.message ?? null)
      : weeklyStateOf(weekly, this.#triedAt, wallNow()).problem;
    return { madeAt, weekly: { folder: weekly.folder, problem } };
  }

  /** Checks soon, and then regularly until the process ends. */
  schedule(): void {
    const check = (): void => void this.check(wallNow());
    setTimeout(check, FIRST_CHECK_MS).unref();
    setInterval(check, CHECK_INTERVAL_MS).unref();
  }

  trackManualBackup(now: number): void {
    this.#store.update({ madeAt: now });
  }

  /** Writes the first file, and changes nothing if that fails. The files of an earlier plan have other words, and stay. */
  async start(
    choice: Pick<WeeklyPlan, 'folder' | 'omitsFiles' | 'words'>,
    now: number,
  ): Promise<Result<SavedBackup | null, PeerError>> {
    const plan = { ...choice, names: [], madeAt: now, leftOut: [] };
    const written = await this.#write(plan, now);
    if (!written.ok) return answerTo(written.error);
    await this.#keep(plan, written.value, now);
    this.#withdraw();
    const { leftOut, name } = written.value;
    return ok({ path: join(plan.folder, name), leftOut: leftOut.map(({ title }) => title) });
  }

  /** Forgets the words. The files stay. */
  stop(): void {
    this.#store.update({ weekly: null });
    this.#withdraw();
  }

  /** Writes a file if one is due, and tells the user what has gone wrong. */
  async check(now: number): Promise<void> {
    const { runner, settingsStore } = this.#deps;
    const plan = this.#store.data.weekly;
    if (plan === null || this.#isChecking || settingsStore.groups().length === 0) return;
    const { isDue } = weeklyStateOf(plan, this.#triedAt, now);
    if (!isDue || runner.isBusy) return;
    // The attempt that is about to begin may be cut short as well.
    if (plan.failure?.kind === 'unfinished') this.#tell(now);
    this.#isChecking = true;
    await this.#attempt(plan, now).finally(() => (this.#isChecking = false));
    // Cancelled, since the app quits. The next start tells.
    if (this.#store.data.weekly?.failure?.kind !== 'unfinished') this.#tell(now);
  }

  async #attempt(plan: WeeklyPlan, now: number): Promise<void> {
    // The user may turn the backups off or begin new ones at any `await`.
    const isCurrent = (): boolean => this.#store.data.weekly?.words === plan.words;
    const fail = (failure: WeeklyPlan['failure']): void => {
      if (isCurrent()) this.#store.update({ weekly: { ...plan, failure } });
    };
    if (!(await hasEarlierFile(plan))) return fail({ kind: 'away' });
    if (!isCurrent()) return;
    this.#triedAt = now;
    fail({ kind: 'unfinished' });
    const written = await this.#write(plan, now);
    if (!(await hasEarlierFile(plan))) {
      // The drive has gone meanwhile, and the file may lie in the folder that it covered.
      if (written.ok) await Promise.allSettled([rm(join(plan.folder, written.value.name))]);
      return fail({ kind: 'away' });
    }
    if (written.ok) return isCurrent() ? this.#keep(plan, written.value, now) : undefined;
    const answer = answerTo(written.error);
    if (!answer.ok) fail({ kind: 'failed', reason: answer.error.message });
  }

  async #write(plan: WeeklyPlan, now: number): Promise<Result<WrittenFile, BackupProblem>> {
    const { root, runner } = this.#deps;
    const { folder, omitsFiles, words } = plan;
    // First, since they may take the room that the new file needs.
    await removeAbandonedParts(folder, now);
    // The folder may have another backup of this day.
    const name = backupFileName(now, ` ${randomBytes(3).toString('hex')}`);
    const file = join(folder, name);
    const job = { kind: 'write', root, file, words, omitsFiles, readsBack: true } as const;
    const outcome = await runner.run(job);
    return outcome.ok ? ok({ name, leftOut: outcome.value }) : outcome;
  }

  /** Counts a file as made, and deletes the one that it replaces. */
  async #keep(plan: WeeklyPlan, { leftOut, name }: WrittenFile, now: number): Promise<void> {
    const { folder, leftOutRefs = [], omitsFiles, words } = plan;
    // The last file that has a group which is damaged now is never deleted.
    const hasLostGroup = leftOut.some(({ ref }) => !leftOutRefs.includes(ref));
    const names = [...(hasLostGroup ? plan.names.slice(0, -1) : plan.names), name];
    const weekly = {
      folder,
      words,
      omitsFiles,
      names: names.slice(-KEPT_FILES),
      madeAt: now,
      leftOut: leftOut.map(({ title }) => title),
      leftOutRefs: leftOut.map(({ ref }) => ref),
    };
    this.#store.update({ madeAt: now, weekly });
    await removeFiles(folder, names.slice(0, -KEPT_FILES));
  }

  /** Shows the plan's problem in place of an earlier one. One that lasts is repeated every week. */
  #tell(now: number): void {
    const plan = this.#store.data.weekly;
    const message = plan && weeklyStateOf(plan, this.#triedAt, now).problem;
    const told = this.#told;
    if (told?.warning.message === message && Math.abs(now - told.at) < WEEK_MS) return;
    this.#withdraw();
    if (message === null) return;
    this.#told = { warning: { code: 'DISK', message, fatal: false }, at: now };
    this.#deps.settingsStore.damage.report(this.#told.warning);
    this.#deps.notify(message);
  }

  #withdraw(): void {
    if (this.#told === null) return;
    this.#deps.settingsStore.damage.withdraw(this.#told.warning);
    this.#deps.notify(null);
    this.#told = null;
  }
}

/** Removes these files, or their placeholders. Best effort. */
async function removeFiles(folder: string, names: readonly string[]): Promise<void> {
  const found = await readdir(folder).catch(() => []);
  const old = found.filter((entry) => names.includes(entry.replace(PLACEHOLDER, '$1$2')));
  await Promise.allSettled(old.map((entry) => rm(join(folder, entry))));
}

/**
 * Identifies the user's drive. The path alone does not: a mount point stays without its drive, and another stick gets the same letter.
 * Any cloud client's placeholder counts, since it contains the file's name.
 */
async function hasEarlierFile({ folder, names }: WeeklyPlan): Promise<boolean> {
  const found = await readdir(folder).catch(() => []);
  return found.some((entry) => names.some((name) => entry.includes(name)));
}
