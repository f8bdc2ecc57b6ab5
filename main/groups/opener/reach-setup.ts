/** Handles the requests about where a group works, and whether this device takes part. main/peer/reach/README.md has the rules. */
import type { GroupArgs, ResponseTo } from '../../../shared/ipc/requests.ts';
import type { PeerError } from '../../../shared/model.ts';
import { selfMemberOf } from '../../../shared/persons.ts';
import { ok, type Result } from '../../../shared/util/result.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import { wallNow } from '../../util/clock.ts';
import type { MailboxSetup } from '../mailbox/mailbox-setup.ts';
import { runCommand } from '../peer-handle/run-command.ts';
import type { SessionContext } from '../session-context.ts';
import type { GroupOpener } from './group-opener.ts';
import { ALL_INTERFACES } from './onboarding-defaults.ts';

export class ReachSetup {
  readonly #context: SessionContext;
  readonly #opener: GroupOpener;
  readonly #mailboxSetup: MailboxSetup;

  constructor(context: SessionContext, opener: GroupOpener, mailboxSetup: MailboxSetup) {
    this.#context = context;
    this.#opener = opener;
    this.#mailboxSetup = mailboxSetup;
  }

  /** Resolves once the relays are chosen too. If none passes, the wish stands, and `MailboxSetup` tries again. */
  async setReach({ isAnywhere }: GroupArgs<'setReach'>): Promise<ResponseTo<'setReach'>> {
    const { lastStatus, peerHandle } = this.#context;
    if (isAnywhere && lastStatus?.staysOut === true && selfMemberOf(lastStatus)?.admin === true)
      await this.setStaysOut({ isOut: false });
    const chosen = await runCommand(peerHandle, ({ reach }) => reach.choose({ isAnywhere }));
    if (!chosen.ok) return chosen;
    if (isAnywhere) await this.#mailboxSetup.findWishedRelays();
    return ok(null);
  }

  setStaysOut({ isOut }: GroupArgs<'setStaysOut'>): Promise<ResponseTo<'setStaysOut'>> {
    const before = this.#context.groupSettings?.stayedOutAt ?? 0;
    return this.#setOut(isOut, isOut ? Math.max(wallNow(), before + 1) : before);
  }

  /**
   * Takes over the no that the user has said at `at` on another device, or in a group that a direct chat's people share. A no that was
   * taken back here stays so. A yes never spreads.
   */
  async adoptStayingOut(at: number): Promise<void> {
    if (at > (this.#context.groupSettings?.stayedOutAt ?? 0)) await this.#setOut(true, at);
  }

  /** The settings hold from their one write on. The data folder gets the no too, in case they are lost. */
  #setOut(isOut: boolean, stayedOutAt: number): Promise<Result<null, PeerError>> {
    this.#context.updateSettingsNow({ staysOut: isOut || undefined, stayedOutAt });
    return this.#run(({ mailbox, reach }) =>
      Promise.all([reach.setNatTraversal(isOut && 'never'), mailbox.setOptedOut({ isOut })]),
    );
  }

  async setNatTraversal({ isOn }: GroupArgs<'setNatTraversal'>): Promise<Result<null, PeerError>> {
    if (isOn) await this.#leaveOutToSwitches();
    return this.#run(({ reach }) => reach.setNatTraversal(isOn || 'never'));
  }

  async setMailboxOptOut({
    isOptedOut,
  }: GroupArgs<'setMailboxOptOut'>): Promise<Result<null, PeerError>> {
    if (!isOptedOut) await this.#leaveOutToSwitches();
    return this.#run(({ mailbox }) => mailbox.setOptedOut({ isOut: isOptedOut }));
  }

  /** Turns the no to both into one for each switch, so that one of them can go on alone. */
  async #leaveOutToSwitches(): Promise<void> {
    const { stayedOutAt = 0, staysOut } = this.#context.groupSettings ?? {};
    if (staysOut !== true || !(await this.#setOut(true, stayedOutAt)).ok) return;
    this.#context.updateSettingsNow({ staysOut: undefined });
  }

  listenOnAllInterfaces(): Promise<ResponseTo<'listenOnAllInterfaces'>> {
    return this.#opener.reopenGroup({ host: ALL_INTERFACES });
  }

  dismissReachQuestion(): null {
    this.#context.updateSettingsNow({ isMailboxDecided: true });
    return null;
  }

  dismissUninformed(): null {
    const uninformed = this.#context.lastStatus?.reach?.uninformed ?? [];
    this.#context.updateSettingsNow({ knownUninformed: [...uninformed] });
    return null;
  }

  async #run(work: (peer: Peer) => Promise<unknown>): Promise<Result<null, PeerError>> {
    return runCommand(this.#context.peerHandle, (peer) => work(peer).then(() => ok(null)));
  }
}
