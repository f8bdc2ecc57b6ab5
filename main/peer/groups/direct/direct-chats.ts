/**
 * Writing to one person: the API and the switch. It loads direct-service.ts at a request, or after the first screen if there
 * is a direct chat or a note that could be an invitation, and then tells it of changes.
 */
import type { DirectView, GroupEvent, GroupRef } from '../../../../shared/ipc/contract.ts';
import type { Answer, Answers, Args, DIRECT_REQUESTS } from '../../../../shared/ipc/requests.ts';
import { lazy } from '../../../../shared/lazy.ts';
import type { GroupListener } from '../group-manager.ts';
import type { GroupPeer } from '../peer-handle.ts';
import { afterFirstScreen, MemberChanges } from '../running-group.ts';
import type { DirectService, DirectServiceDeps } from './direct-service.ts';

export class DirectChats implements Answers<typeof DIRECT_REQUESTS>, GroupListener {
  readonly #deps: DirectServiceDeps;
  readonly #load: () => Promise<DirectService>;
  #service: DirectService | null = null;
  readonly #changes = new MemberChanges();
  readonly #started = lazy(afterFirstScreen);
  readonly #watched = new WeakSet<GroupPeer>();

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
    return view !== undefined && Object.values(view).some(({ length }) => length > 0) ? view : null;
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
    if (event.kind === 'message-accepted' || event.kind === 'rows-changed')
      this.#service?.onMessages(ref);
    if (event.kind !== 'status-changed') return;
    const group = this.#deps.manager.get(ref);
    if (!this.#changes.isNews(group, event.payload)) return;
    if (this.#service !== null) this.#service.repair();
    else void this.#wakeFor(group?.opener.attempt?.peer?.last, event.payload.direct !== undefined);
  }

  async #wakeFor(peer: GroupPeer | undefined, isChat: boolean): Promise<void> {
    const { manager } = this.#deps;
    await this.#started();
    if (peer === undefined || manager.hasEnded || (!isChat && this.#watched.has(peer))) return;
    this.#watched.add(peer);
    if (!isChat) await peer.notes.untilAny();
    if (!manager.hasEnded) (await this.#load()).repair();
  }

  /** The user has written in a group or chat that has not admitted them yet. */
  onEarlyChanged(): void {
    this.#service?.repair();
  }

  onRemoved(ref: GroupRef): void {
    this.#changes.forget(ref);
    this.#service?.onRemoved(ref);
  }

  renew(): void {
    if (this.#service?.isMerging === true) this.#service.repair();
  }
}
