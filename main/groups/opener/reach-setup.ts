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
import { ALL_INTERFACES } from '../../util/addresses.ts';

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
    if (isAnywhere && selfMemberOf(lastStatus)?.admin === true) {
      this.allowPublicServers();
      if (lastStatus?.staysOut === true) await this.endStayingOut();
    }
    const chosen = await runCommand(peerHandle, ({ reach }) => reach.choose({ isAnywhere }));
    if (!chosen.ok) return chosen;
    if (isAnywhere) await this.#mailboxSetup.findWishedRelays();
    return ok(null);
  }

  /** Whether the user has agreed to public servers, and doesn't stay out of this group. */
  get hasConsent(): boolean {
    const { groupSettings, settingsStore } = this.#context;
    return settingsStore.allowsPublicServers && groupSettings?.staysOut !== true;
  }

  allowPublicServers(): null {
    this.#context.settingsStore.allowPublicServers();
    return null;
  }

  /** Call when the user has agreed to public servers. A suspended peer reads that when it starts again. */
  async followConsent(): Promise<void> {
    await this.#context.peerHandle?.newestInstance.reach.followConsent();
  }

  async setStaysOut({ isOut }: GroupArgs<'setStaysOut'>): Promise<ResponseTo<'setStaysOut'>> {
    const before = this.#context.groupSettings?.stayedOutAt ?? 0;
    if (isOut) return this.#setOut(true, Math.max(wallNow(), before + 1));
    const ended = await this.endStayingOut();
    this.#agreeIfAsked();
    return ended;
  }

  /** Unlike the user's own switch, this is no yes to public servers. */
  async endStayingOut(): Promise<Result<null, PeerError>> {
    const before = this.#context.groupSettings?.stayedOutAt ?? 0;
    // The switches go first: while both are off, the next start would take them for a no.
    const reset = await this.#run(({ mailbox, reach }) =>
      Promise.all([reach.setNatTraversal(false), mailbox.setOptedOut({ isOut: false })]),
    );
    return reset.ok ? this.#setOut(false, before) : reset;
  }

  /**
   * Takes over the no that the user has said at `at` on another device, or in a group that a direct chat's people share. A no that was
   * taken back here stays so. Taking it back never spreads.
   */
  async adoptStayingOut(at: number): Promise<void> {
    if (at > (this.#context.groupSettings?.stayedOutAt ?? 0)) await this.#setOut(true, at);
  }

  /** Takes over the no and the yes that the user's devices have declared in this group, also during an earlier membership. */
  followOtherDevices(): void {
    const { groupSettings, settingsStore } = this.#context;
    if (groupSettings === null) return;
    const no = settingsStore.synced.get(groupSettings.origin, 'staysOut');
    if (no?.value === true) void this.adoptStayingOut(no.at);
    if (settingsStore.synced.get(groupSettings.origin, 'publicServers')) this.allowPublicServers();
  }

  /** Only the settings hold the no. The peer reads it through `PeerOptions.consent`. */
  #setOut(isOut: boolean, stayedOutAt: number): Promise<Result<null, PeerError>> {
    this.#context.updateSettingsNow({ staysOut: isOut || undefined, stayedOutAt });
    return this.#run(({ reach }) => reach.followConsent());
  }

  setNatTraversal({ isOn }: GroupArgs<'setNatTraversal'>): Promise<Result<null, PeerError>> {
    return this.#flipSwitch(isOn, ({ reach }) => reach.setNatTraversal(isOn || 'never'));
  }

  setMailboxOptOut({
    isOptedOut,
  }: GroupArgs<'setMailboxOptOut'>): Promise<Result<null, PeerError>> {
    return this.#flipSwitch(!isOptedOut, ({ mailbox }) =>
      mailbox.setOptedOut({ isOut: isOptedOut }),
    );
  }

  /** A switch that goes on ends the no, and leaves the other one off. Two that are off are a no. */
  #flipSwitch(
    isOn: boolean,
    flip: (peer: Peer) => Promise<void>,
  ): Promise<Result<null, PeerError>> {
    return this.#run(async (peer) => {
      const { stayedOutAt = 0, staysOut = false } = this.#context.groupSettings ?? {};
      if (isOn && staysOut) await peer.reach.turnSwitchesOff();
      await flip(peer);
      if (isOn && staysOut) await this.#setOut(false, stayedOutAt);
      else if (!isOn && !staysOut && peer.status().staysOut)
        await this.setStaysOut({ isOut: true });
      if (isOn) this.#agreeIfAsked();
    });
  }

  /** A switch that the user turns on is a yes to the public servers that it leads to. */
  #agreeIfAsked(): void {
    if (this.#context.peerHandle?.status().awaitsConsent === true) this.allowPublicServers();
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
