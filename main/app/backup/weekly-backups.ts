/** Writes a backup into the user's folder every week, and keeps the last three. Times are milliseconds since 1970. */
import { randomBytes } from 'node:crypto';
import { rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { t } from '../../../shared/i18n/texts.ts';
import type { BackupStatus, SavedBackup } from '../../../shared/ipc/recovery.ts';
import type { PeerError } from '../../../shared/model.ts';
import { ok, type Result } from '../../../shared/util/result.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { BackupStore, type WeeklyPlan } from '../../backup/backup-store.ts';
import { answerTo, backupFileName } from '../../backup/backup-texts.ts';
import type { SettingsStore } from '../../groups/settings/settings-store.ts';
import type { Logger } from '../../util/logger.ts';
import type { BackupRunner } from './backup-runner.ts';

/** How often the app calls {@link WeeklyBackups.check}. */
export const WEEKLY_CHECK_MS = 5 * 60_000;
const DAY_MS = 24 * 3_600_000;
const KEPT_FILES = 3;

interface WeeklyBackupsDeps {
  readonly root: string;
  readonly runner: Pick<BackupRunner, 'isBusy' | 'run'>;
  readonly settingsStore: Pick<SettingsStore, 'damage' | 'groups'>;
  readonly logger: Logger;
}

type Saved = Result<SavedBackup | null, PeerError>;

export class WeeklyBackups {
  readonly #deps: WeeklyBackupsDeps;
  readonly #store: BackupStore;
  #triedAt = -Infinity;
  #problem: string | null = null;

  constructor(deps: WeeklyBackupsDeps) {
    this.#deps = deps;
    this.#store = new BackupStore(deps.root, deps.settingsStore.damage, deps.logger);
  }

  get status(): BackupStatus {
    const { madeAt, weekly } = this.#store.data;
    return { madeAt, weekly: weekly && { folder: weekly.folder, problem: this.#problem } };
  }

  trackManualBackup(now: number): void {
    this.#store.update({ madeAt: now });
  }

  /** Writes the first file, and changes nothing if that fails. The files of an earlier plan have other words, and stay. */
  start(choice: Pick<WeeklyPlan, 'folder' | 'omitsFiles' | 'words'>, now: number): Promise<Saved> {
    return this.#write({ ...choice, names: [], madeAt: now, leftOut: [] }, now);
  }

  /** Forgets the words. The files stay. */
  stop(): void {
    this.#store.update({ weekly: null });
  }

  /** Writes a file if one is due. A failure is tried again after a day, a missing folder at each call. */
  async check(now: number): Promise<void> {
    const { runner, settingsStore } = this.#deps;
    const plan = this.#store.data.weekly;
    // A clock that was once set far ahead must not end the backups.
    const daysSince = (time: number): number => Math.abs(now - time) / DAY_MS;
    if (plan === null || daysSince(plan.madeAt) < 7 || daysSince(this.#triedAt) < 1) return;
    const { failed, noFolder } = t.backup.weekly;
    if ((await stat(plan.folder).catch(() => null)) === null)
      return this.#report(failed(noFolder(plan.folder)));
    if (runner.isBusy || settingsStore.groups().length === 0 || this.#store.data.weekly !== plan)
      return;
    this.#triedAt = now;
    const saved = await this.#write(plan, now);
    if (!saved.ok) return this.#report(failed(saved.error.message));
    const leftOut = saved.value?.leftOut ?? [];
    if (leftOut.length > 0) this.#report(t.backup.leftOut(leftOut.map(sanitizeLine)));
  }

  async #write(plan: WeeklyPlan, now: number): Promise<Saved> {
    const { root, runner } = this.#deps;
    const { folder, omitsFiles, words } = plan;
    const before = this.#store.data.weekly;
    // The folder may have another backup of this day.
    const name = backupFileName(now, ` ${randomBytes(3).toString('hex')}`);
    const file = join(folder, name);
    const outcome = await runner.run({
      kind: 'write',
      root,
      file,
      words,
      omitsFiles,
      readsBack: true,
    });
    if (!outcome.ok) return answerTo(outcome.error);
    const leftOut = [...outcome.value];
    // The user has turned the backups off meanwhile.
    if (this.#store.data.weekly !== before) return ok({ path: file, leftOut });
    // The last file that has a group which is damaged now is never deleted.
    const hasLostGroup = leftOut.some((title) => !plan.leftOut.includes(title));
    const names = [...(hasLostGroup ? plan.names.slice(0, -1) : plan.names), name];
    this.#problem = null;
    this.#store.update({
      madeAt: now,
      weekly: { ...plan, names: names.slice(-KEPT_FILES), madeAt: now, leftOut },
    });
    await Promise.allSettled(names.slice(0, -KEPT_FILES).map((old) => rm(join(folder, old))));
    return ok({ path: file, leftOut });
  }

  #report(message: string): void {
    if (message !== this.#problem)
      this.#deps.settingsStore.damage.report({ code: 'DISK', message, fatal: false });
    this.#problem = message;
  }
}
