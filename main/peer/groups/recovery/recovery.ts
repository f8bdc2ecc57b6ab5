/** The recovery file (docs/devices.md): the API and the switch. It loads recovery-service.ts at a request, or after the first screen. */
import type { GroupEvent, GroupRef } from '../../../../shared/ipc/contract.ts';
import type { RecoveryView } from '../../../../shared/ipc/recovery.ts';
import type { Answer, Answers, Args, RECOVERY_REQUESTS } from '../../../../shared/ipc/requests.ts';
import { lazy } from '../../../../shared/lazy.ts';
import type { GroupListener } from '../group-manager.ts';
import type { OpenGroup } from '../open-group.ts';
import { afterFirstScreen, MemberChanges } from '../running-group.ts';
import type { RecoveryDeps, RecoveryService } from './recovery-service.ts';

export class Recovery implements Answers<typeof RECOVERY_REQUESTS>, GroupListener {
  readonly #deps: RecoveryDeps;
  readonly #load: () => Promise<RecoveryService>;
  readonly #changes = new MemberChanges();
  readonly #started = lazy(afterFirstScreen);
  /** The links of the joins as a further device. A refused join is forgotten before it is reported. */
  readonly #links = new Map<GroupRef, string>();
  #service: RecoveryService | null = null;

  constructor(deps: RecoveryDeps) {
    this.#deps = deps;
    this.#load = lazy(async () => {
      const { RecoveryService } = await import('./recovery-service.ts');
      return (this.#service = new RecoveryService(deps));
    });
  }

  /** Null until the service is loaded. */
  view(): RecoveryView | null {
    return this.#service?.view ?? null;
  }

  async checkRecovery(): Promise<null> {
    (await this.#load()).repair();
    return null;
  }

  async makeRecoveryFile(): Promise<Answer<'makeRecoveryFile'>> {
    return (await this.#load()).makeRecoveryFile();
  }

  async keepRecoveryFile(args: Args<'keepRecoveryFile'>): Promise<null> {
    return (await this.#load()).keepRecoveryFile(args);
  }

  async endRecoveryFiles(args: Args<'endRecoveryFiles'>): Promise<null> {
    return (await this.#load()).endRecoveryFiles(args);
  }

  async dismissRecoveryNote(args: Args<'dismissRecoveryNote'>): Promise<null> {
    return (await this.#load()).dismissRecoveryNote(args);
  }

  async readRecoveryFile(args: Args<'readRecoveryFile'>): Promise<Answer<'readRecoveryFile'>> {
    return (await this.#load()).readRecoveryFile(args);
  }

  async restoreFromFile(args: Args<'restoreFromFile'>): Promise<Answer<'restoreFromFile'>> {
    return (await this.#load()).restoreFromFile(args);
  }

  async adoptCopy(args: Args<'adoptCopy'>): Promise<Answer<'adoptCopy'>> {
    return (await this.#load()).adoptCopy(args);
  }

  onGroupEvent(ref: GroupRef, event: GroupEvent): void {
    if (event.kind === 'phase-changed') {
      const join = this.#deps.settings.joins().find((one) => one.ref === ref);
      if (join?.isDevice === true) this.#links.set(ref, join.invite ?? '');
      else if (event.payload.kind === 'open') this.#links.delete(ref);
    }
    if (event.kind !== 'status-changed') return;
    const { manager } = this.#deps;
    if (!this.#changes.isNews(manager.get(ref), event.payload)) return;
    if (this.#service !== null) this.#service.repair();
    else void this.#started().then(() => (manager.hasEnded ? null : this.checkRecovery()));
  }

  onRefused({ ref }: OpenGroup): void {
    const link = this.#links.get(ref);
    if (link !== undefined) void this.#load().then((service) => service.onRefused(link));
  }

  onRemoved(ref: GroupRef): void {
    this.#changes.forget(ref);
    this.#service?.repair();
  }

  /** No event says that a group has caught up, so a restore looks at every change. */
  renew(): void {
    if (this.#service?.isRestoring === true) this.#service.repair();
  }
}
