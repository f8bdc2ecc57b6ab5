/**
 * Whom the user has blocked in one group, and whether they have closed it: a direct chat by a block, or a group by following its successor.
 * The user's layer derives both. They are stored with the group's settings, so that they hold before its peer starts.
 */
import { partnerOf } from '../../../shared/direct-partner.ts';
import type { GroupCard } from '../../../shared/ipc/contract.ts';
import type { PersonKey } from '../../../shared/model.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { isDeepEqual } from '../../util/deep-equal.ts';
import type { SessionContext } from '../session-context.ts';
import type { ClosingChoice } from '../settings/settings-schema.ts';

export type ClosingCardFields = Pick<GroupCard, 'blocked' | 'blockedSince' | 'closing'>;

export class Closing {
  /** The peer starts read-only, because a block may apply that has not been derived yet. */
  isHeld = false;
  readonly #context: SessionContext;
  readonly #onStatus: (status: PeerStatus) => void;

  /** `onStatus` is called when the result of {@link amendStatus} has changed. */
  constructor(context: SessionContext, onStatus: (status: PeerStatus) => void) {
    this.#context = context;
    this.#onStatus = onStatus;
  }

  get choice(): ClosingChoice | undefined {
    return this.#context.groupSettings?.closing;
  }

  /**
   * Whether the peer contacts nobody. A chat stays so after its block has ended: the partner's records form a chain, so what was written
   * meanwhile would arrive with the next one.
   */
  get isReadOnly(): boolean {
    const { choice } = this;
    return choice?.kind === 'block' || (choice?.isOn === true && this.#isDrained);
  }

  get #isDrained(): boolean {
    return this.#context.groupSettings?.isDrained === true;
  }

  /** Whether the user can write nothing more here. */
  get isClosed(): boolean {
    return this.#reasonIn(this.#context.lastStatus) !== undefined;
  }

  get cardFields(): ClosingCardFields {
    const { choice } = this;
    const { blocked = [] } = this.#context.groupSettings ?? {};
    const closing = this.#reasonIn(this.#context.lastStatus);
    return {
      ...(closing && { closing }),
      ...(blocked.length > 0 && { blocked }),
      ...(choice?.kind === 'block' && { blockedSince: choice.since }),
    };
  }

  #reasonIn(status: PeerStatus | null): GroupCard['closing'] {
    const { choice } = this;
    if (choice?.kind === 'block') return choice.isOn ? 'blocked' : 'ended';
    if (choice?.isOn === true) return 'succeeded';
    const hasLeft = status?.direct !== undefined && partnerOf(status)?.departed === true;
    return hasLeft || this.#context.groupSettings?.hasPartnerLeft === true ? 'left' : undefined;
  }

  setBlocked(blocked: readonly PersonKey[]): void {
    if (isDeepEqual(blocked, this.#context.groupSettings?.blocked)) return;
    this.#context.updateSettingsNow({ blocked: [...blocked] });
    this.#context.conversation?.unread.recountSoon();
  }

  /** A peer that was read-only stays so until its next start. */
  choose(closing: ClosingChoice): void {
    if (isDeepEqual(closing, this.choice)) return;
    this.#context.settingsStore.store.batch(() => {
      this.#context.updateSettingsNow({ closing, isDrained: undefined });
      if (closing.kind === 'succession' && closing.at >= (this.#context.listPlace?.at ?? 0))
        this.#context.setListPlace('archived', closing.isOn, closing.at);
    });
    this.#apply();
  }

  /** Call when nothing has to travel through a succeeded group any more. */
  onDrained(): void {
    this.#context.updateSettingsNow({ isDrained: true });
    this.#apply();
  }

  #apply(): void {
    const { openGroup, peerHandle } = this.#context;
    if (this.isReadOnly) void peerHandle?.whenRunning().then((peer) => peer.becomeReadOnly());
    if (openGroup !== null) this.#onStatus(openGroup.peerHandle.status());
  }

  amendStatus(status: PeerStatus): PeerStatus {
    const closed = this.#reasonIn(status);
    return closed === undefined ? status : { closed, ...status };
  }
}
