/** Handles the requests that set from where a group's peer can be reached: the local network or the internet. */
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { Answer, GroupArgs, ReachabilityHandlers } from '../../../shared/ipc/requests.ts';
import type { PeerStatus } from '../../../shared/model.ts';
import { ok } from '../../../shared/result.ts';
import { isLoopbackHost } from '../addresses.ts';
import type { GroupOpener } from './opening/group-opener.ts';
import { ALL_INTERFACES } from './opening/onboarding-defaults.ts';
import type { SettingsStore } from './settings-store.ts';

interface ReachabilityDeps {
  readonly opener: GroupOpener;
  readonly store: SettingsStore;
  readonly lastStatus: () => PeerStatus | null;
  readonly onCardChanged: () => void;
}

export class ReachabilityRequests implements ReachabilityHandlers {
  readonly #ref: GroupRef;
  readonly #deps: ReachabilityDeps;

  constructor(ref: GroupRef, deps: ReachabilityDeps) {
    this.#ref = ref;
    this.#deps = deps;
  }

  /** Reopens the group only if invitees could not reach the peer. Never makes it less reachable. */
  async setInviteReach({ reach }: GroupArgs<'setInviteReach'>): Promise<Answer<'setInviteReach'>> {
    const { lastStatus, onCardChanged, opener, store } = this.#deps;
    let opened: Answer<'setInviteReach'> = ok(null);
    if (reach === 'elsewhere') {
      if (lastStatus()?.anywhere === 'off') opened = await this.setNatTraversal({ isOn: true });
    } else if (opener.phase.kind === 'open' && isLoopbackHost(opener.phase.self)) {
      opened = await this.listenOnAllInterfaces();
    }
    if (opened.ok) {
      store.setInviteReach(this.#ref, reach);
      onCardChanged();
    }
    return opened;
  }

  listenOnAllInterfaces(): Promise<Answer<'listenOnAllInterfaces'>> {
    return this.#deps.opener.reopen({ host: ALL_INTERFACES });
  }

  setNatTraversal({ isOn }: GroupArgs<'setNatTraversal'>): Promise<Answer<'setNatTraversal'>> {
    return this.#deps.opener.reopen({ anywhere: isOn });
  }
}
