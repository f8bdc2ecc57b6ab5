/** What this device knows about a direct chat apart from its log: its colours, the texts sent ahead, and the partner's departure or replacement. */
import type { ChatColours, GroupCard } from '../../../shared/ipc/contract.ts';
import type { MessageId, PersonKey } from '../../../shared/model.ts';
import { devicesOf, personKeyOf } from '../../../shared/persons.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { isDeepEqual } from '../../util/deep-equal.ts';
import type { SessionContext } from '../session-context.ts';
import { JUST_AFTER } from '../synced/synced-values.ts';

export type DirectCardFields = Pick<
  GroupCard,
  'colours' | 'isDirect' | 'isOpenDespiteLockOut' | 'replacement' | 'sentAhead'
>;

type Replacement = NonNullable<GroupCard['replacement']>;

export class DirectChatState {
  readonly #context: SessionContext;
  readonly #onStatus: (status: PeerStatus) => void;
  /** Cached because the stored join that holds the colours may be removed first. */
  #colours: ChatColours | undefined;

  /** `onStatus` is called when the result of {@link amendStatus} has changed. */
  constructor(context: SessionContext, onStatus: (status: PeerStatus) => void) {
    this.#context = context;
    this.#onStatus = onStatus;
  }

  /** Known already while the chat is being joined, when it has no status yet. */
  get isDirect(): boolean {
    return this.cardFields.isDirect === true;
  }

  /** Empty unless the group is a direct chat. */
  get cardFields(): DirectCardFields {
    const { lastStatus, groupSettings } = this.#context;
    const colours = this.#storedColours ?? (lastStatus?.direct && defaultColoursOf(lastStatus));
    const sentAhead = groupSettings?.sentAhead;
    const { replacement } = this;
    return colours
      ? {
          isDirect: true,
          colours,
          ...(sentAhead && { sentAhead }),
          ...(replacement && { replacement }),
          ...(groupSettings?.openDespite && !replacement && { isOpenDespiteLockOut: true }),
        }
      : {};
  }

  get replacement(): GroupCard['replacement'] {
    const { ref, groupSettings, settingsStore } = this.#context;
    return (groupSettings ?? settingsStore.join(ref))?.replacement;
  }

  get #storedColours(): ChatColours | undefined {
    const { ref, groupSettings, settingsStore } = this.#context;
    return (this.#colours ??= (groupSettings ?? settingsStore.join(ref))?.colours);
  }

  setColours(colours: ChatColours): void {
    const { onCardChanged, ref, settingsStore } = this.#context;
    const isNew = !isDeepEqual(colours, this.#storedColours);
    const join = settingsStore.join(ref);
    this.#colours = colours;
    this.#context.updateSettingsLater({ colours });
    if (isNew && join !== null) settingsStore.saveJoin({ ...join, colours });
    if (isNew) onCardChanged();
  }

  /** See `GroupCard.sentAhead`. */
  trackSentAhead(sentAhead: MessageId[]): void {
    this.#context.updateSettingsNow({ sentAhead });
  }

  /** Call when a note reports that the partner has left the chat. */
  onPartnerLeft(): void {
    this.#context.updateSettingsNow({ hasPartnerLeft: true });
    const { openGroup } = this.#context;
    if (openGroup !== null) this.#onStatus(openGroup.peerHandle.status());
  }

  /** Puts the chat into the archive, once. */
  onSuperseded(): void {
    if (this.#context.groupSettings?.isSuperseded === true) return;
    this.#context.settingsStore.store.batch(() => {
      this.#context.updateSettingsNow({ isSuperseded: true });
      this.#context.setListPlace('archived', true, JUST_AFTER);
    });
  }

  setTitleSuffix(suffix: string): void {
    if (suffix === (this.#context.groupSettings?.titleSuffix ?? '')) return;
    this.#context.updateSettingsNow({ titleSuffix: suffix || undefined });
  }

  /** Closes the chat for good, also while it is being joined: the partner's devices may be in other hands. */
  onPartnerReplaced(replacement: Replacement): void {
    if (this.replacement === undefined || this.replacement.isLockOut) this.#close(replacement);
  }

  /** Closes the chat, unless the user has opened it again after this lock-out. */
  onPartnerLockedOut(lockOut: Replacement): void {
    const isOverruled = this.#context.groupSettings?.openDespite?.includes(lockOut.who) === true;
    if (this.replacement === undefined && !isOverruled)
      this.#close({ ...lockOut, isLockOut: true });
  }

  /** Opens the chat although these members are `lockedOut`. False if no lock-out has closed it. The peer is read-only until its next start. */
  overruleLockOut(lockedOut: readonly PersonKey[]): boolean {
    if (this.#context.groupSettings?.replacement?.isLockOut !== true) return false;
    const openDespite = lockedOut.length === 0 ? undefined : [...lockedOut];
    this.#context.updateSettingsNow({ replacement: undefined, openDespite });
    return true;
  }

  /** The next reconciliation closes the chat, if the lock-out still holds. */
  heedLockOut(): void {
    this.#context.updateSettingsNow({ openDespite: undefined });
  }

  #close(replacement: Replacement): void {
    const { onCardChanged, peerHandle, ref, settingsStore } = this.#context;
    const join = settingsStore.join(ref);
    if (join !== null) settingsStore.saveJoin({ ...join, replacement });
    this.#context.updateSettingsNow({ replacement });
    this.#context.outdateStatus();
    void peerHandle?.whenRunning().then((peer) => peer.becomeReadOnly());
    onCardChanged();
  }

  /** Marks the partner as departed in a peer's status if a note said so, because the departure record may never reach this log. */
  amendStatus(status: PeerStatus): PeerStatus {
    if (this.replacement !== undefined) return { ...status, closed: 'replaced' };
    if (this.#context.groupSettings?.hasPartnerLeft !== true) return status;
    const own = devicesOf(personKeyOf(status), status.members);
    const members = status.members.map((member) =>
      own.includes(member) ? member : { ...member, departed: true as const },
    );
    return { ...status, members };
  }
}

/** Assigns colours in the order of admission: the chat's founder has the first colour. */
function defaultColoursOf(chat: PeerStatus): ChatColours {
  return chat.direct?.founder === personKeyOf(chat)
    ? { own: 0, partner: 1 }
    : { own: 1, partner: 0 };
}
