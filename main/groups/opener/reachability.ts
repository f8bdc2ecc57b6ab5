/** Handles the requests that set from where a group's peer can be reached: the local network or the internet. */
import type { ResponseTo, GroupArgs } from '../../../shared/ipc/requests.ts';
import { ok } from '../../../shared/util/result.ts';
import { isLoopbackHost } from '../../util/addresses.ts';
import { ALL_INTERFACES } from './onboarding-defaults.ts';
import type { SessionContext } from '../session-context.ts';
import type { GroupOpener } from './group-opener.ts';

export class ReachabilityRequests {
  readonly #context: SessionContext;
  readonly #opener: GroupOpener;

  constructor(context: SessionContext, opener: GroupOpener) {
    this.#context = context;
    this.#opener = opener;
  }

  /** Reopens the group only if invitees could not reach the peer. Never makes it less reachable. */
  async setInviteReach({
    reach,
  }: GroupArgs<'setInviteReach'>): Promise<ResponseTo<'setInviteReach'>> {
    const { lastStatus, phase } = this.#context;
    let opened: ResponseTo<'setInviteReach'> = ok(null);
    if (reach === 'elsewhere') {
      if (lastStatus?.natTraversal === 'off') opened = await this.setNatTraversal({ isOn: true });
    } else if (phase.kind === 'open' && isLoopbackHost(phase.self)) {
      opened = await this.listenOnAllInterfaces();
    }
    if (opened.ok) this.#context.updateSettingsNow({ inviteReach: reach });
    return opened;
  }

  listenOnAllInterfaces(): Promise<ResponseTo<'listenOnAllInterfaces'>> {
    return this.#opener.reopenGroup({ host: ALL_INTERFACES });
  }

  setNatTraversal({ isOn }: GroupArgs<'setNatTraversal'>): Promise<ResponseTo<'setNatTraversal'>> {
    return this.#opener.reopenGroup({ usesNatTraversal: isOn });
  }
}
