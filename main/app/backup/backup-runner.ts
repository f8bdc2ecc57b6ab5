/** Runs backup-process.ts for one job at a time. */
import { type UtilityProcess, utilityProcess } from 'electron';
import { fileURLToPath } from 'node:url';
import { t } from '../../../shared/i18n/texts.ts';
import { err } from '../../../shared/util/result.ts';
import { damagedGroups } from '../../backup/damaged-groups.ts';
import type { GroupManager } from '../../groups/group-manager.ts';
import type { SettingsStore } from '../../groups/settings/settings-store.ts';
import type { BackupCommand, BackupEvent, BackupJob, BackupOutcome } from './backup-process.ts';

/** In dist, the entry file is beside this module. */
const PROGRAM = './backup-process.js';

export class BackupRunner {
  /** See the request `getBackupProgress`. */
  progress: number | null = null;
  readonly #manager: Pick<GroupManager, 'list'>;
  readonly #settingsStore: Pick<SettingsStore, 'flush'>;
  #running: { readonly child: UtilityProcess; readonly ended: Promise<unknown> } | null = null;

  constructor(manager: Pick<GroupManager, 'list'>, settingsStore: Pick<SettingsStore, 'flush'>) {
    this.#manager = manager;
    this.#settingsStore = settingsStore;
  }

  get isBusy(): boolean {
    return this.#running !== null;
  }

  async run<Job extends BackupJob>(job: Job): Promise<BackupOutcome<Job['kind']>> {
    const damaged = await damagedGroups(this.#manager);
    if (this.isBusy) return err({ kind: 'failed', reason: t.backup.isBusy });
    this.#settingsStore.flush();
    const program = fileURLToPath(new URL(PROGRAM, import.meta.url));
    const child = utilityProcess.fork(program, [], {
      stdio: 'ignore',
      serviceName: 'Lockstep backup',
    });
    const ended = new Promise<BackupOutcome>((resolve) => {
      child.once('exit', () => resolve(err({ kind: 'failed', reason: t.backup.interrupted })));
      child.on('message', (event: BackupEvent) => {
        if (event.kind === 'progress') this.progress = event.share;
        else resolve(event.outcome);
      });
    });
    this.#running = { child, ended };
    this.#post({ ...job, damaged });
    const outcome = await ended;
    child.kill();
    this.#running = null;
    this.progress = null;
    return outcome as BackupOutcome<Job['kind']>;
  }

  /** Resolves once the job has removed its partial files. */
  async cancel(): Promise<void> {
    this.#post({ kind: 'cancel' });
    await this.#running?.ended;
  }

  #post(command: BackupCommand): void {
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- the receiver is a process
    this.#running?.child.postMessage(command);
  }
}
