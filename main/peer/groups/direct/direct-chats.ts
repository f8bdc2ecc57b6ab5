/** Writing to one person: the API and the switch. It loads direct-service.ts once a group is open, and tells it of changes. */
import type { DirectView, GroupEvent, GroupRef } from '../../../../shared/ipc/contract.ts';
import type { Answer, Answers, Args, DIRECT_REQUESTS } from '../../../../shared/ipc/requests.ts';
import { lazy } from '../../../../shared/lazy.ts';
import type { GroupListener } from '../group-manager.ts';
import { MemberChanges } from '../running-group.ts';
import type { DirectService, DirectServiceDeps } from './direct-service.ts';

export class DirectChats implements Answers<typeof DIRECT_REQUESTS>, GroupListener {
  readonly #deps: DirectServiceDeps;
  readonly #load: () => Promise<DirectService>;
  #service: DirectService | null = null;
  readonly #changes = new MemberChanges();

  constructor(deps: DirectServiceDeps) {
    this.#deps = deps;
    this.#load = lazy(async () => {
      const { DirectService } = await import('./direct-service.ts');
      return (this.#service = new DirectService(deps));
    });
  }

  /** Null while there is nothing to show. */
  view(): DirectView | null {
    const view = this.#service?.view;
    return view !== undefined && view.invitations.length + view.blocked.length > 0 ? view : null;
  }

  async writeTo(args: Args<'writeTo'>): Promise<Answer<'writeTo'>> {
    return (await this.#load()).writeTo(args);
  }

  async answerInvitation(args: Args<'answerInvitation'>): Promise<Answer<'answerInvitation'>> {
    return (await this.#load()).answerInvitation(args);
  }

  async unblock(args: Args<'unblock'>): Promise<Answer<'unblock'>> {
    return (await this.#load()).unblock(args);
  }

  onGroupEvent(ref: GroupRef, event: GroupEvent): void {
    if (event.kind !== 'status-changed') return;
    if (!this.#changes.isNews(this.#deps.manager.get(ref), event.payload)) return;
    void this.#load().then((service) => service.repair());
  }

  onRemoved(ref: GroupRef): void {
    this.#changes.forget(ref);
    this.#service?.onRemoved(ref);
  }

  renew(): void {
    if (this.#service?.isMerging === true) this.#service.repair();
  }
}
