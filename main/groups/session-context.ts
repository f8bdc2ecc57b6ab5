/** The state that all parts of one group's session share: its settings, its phase, its current peer, and its last status. */
import type { GroupEvent, GroupPhase, GroupRef } from '../../shared/ipc/contract.ts';
import { isLive, type PersonKey } from '../../shared/model.ts';
import type { PeerStatus } from '../../shared/status/peer.ts';
import { wallNow } from '../util/clock.ts';
import type { Conversation } from './conversation/conversation.ts';
import type { OpenGroup } from './open-group/open-group.ts';
import type { PeerHandle } from './peer-handle/peer-handle.ts';
import type { GroupSettings } from './settings/settings-schema.ts';
import type { GroupSettingsPatch, SettingsStore } from './settings/settings-store.ts';
import type { ValueOf } from './synced/kinds.ts';
import type { Stamped } from './synced/last-writer-wins.ts';

export interface SessionContextDeps {
  readonly settingsStore: SettingsStore;
  /** Emits an event to the windows. */
  readonly emit: (event: GroupEvent) => void;
  /** The group's entry in the group list may have changed. */
  readonly onCardChanged: () => void;
}

/** What a session's parts can read of its `GroupOpener`, which alone changes it. */
export interface OpenerState {
  readonly phase: GroupPhase;
  /** The current attempt to open the group. Null before the first, and after the group was left or has ended. */
  readonly attempt: {
    readonly peerHandle: PeerHandle | null;
    readonly openGroup: OpenGroup | null;
    /** The renderer has this attempt's conversation. */
    readonly isOpen: boolean;
  } | null;
  /** The key that identifies the user across their devices; null until a peer has known its group. */
  readonly selfPerson: PersonKey | null;
}

export class SessionContext implements OpenerState {
  readonly ref: GroupRef;
  readonly settingsStore: SettingsStore;
  readonly emit: SessionContextDeps['emit'];
  readonly onCardChanged: SessionContextDeps['onCardChanged'];
  /** The user is leaving the group, so its peer doesn't cancel a departure at its start. */
  isLeaving = false;
  readonly #opener: () => OpenerState;
  #lastStatus: PeerStatus | null = null;
  #currentStatus: PeerStatus | null = null;
  #mayBeBehind = true;

  constructor(
    ref: GroupRef,
    { emit, onCardChanged, settingsStore }: SessionContextDeps,
    opener: () => OpenerState,
  ) {
    this.ref = ref;
    this.#opener = opener;
    this.settingsStore = settingsStore;
    this.emit = emit;
    this.onCardChanged = onCardChanged;
  }

  get phase(): GroupPhase {
    return this.#opener().phase;
  }

  get attempt(): OpenerState['attempt'] {
    return this.#opener().attempt;
  }

  get selfPerson(): PersonKey | null {
    return this.#opener().selfPerson;
  }

  /** Null until the group has been open once. */
  get groupSettings(): GroupSettings | null {
    return this.settingsStore.group(this.ref);
  }

  /** See `GroupCard.readAsGuestUntil`. It is stored with the pending join, and then with the group. */
  get readAsGuestUntil(): number | undefined {
    return (this.groupSettings ?? this.settingsStore.join(this.ref))?.readAsGuestUntil;
  }

  /** Whether the user has blocked this member. */
  isBlocked(person: PersonKey): boolean {
    return this.groupSettings?.blocked?.includes(person) === true;
  }

  /** For the user's choices and other rare changes: writes at once, and updates the group's card. */
  updateSettingsNow(change: GroupSettingsPatch): void {
    this.settingsStore.updateGroupNow(this.ref, change);
    this.onCardChanged();
  }

  /** The group's place in the list, with the time at which it was chosen. */
  get listPlace(): Stamped<ValueOf<'listPlace'>> | undefined {
    return this.settingsStore.synced.get(this.groupSettings?.origin ?? '', 'listPlace');
  }

  /** Pins or archives the group on all of the user's devices, or ends that. See `SyncedValues.replace` for `at`. */
  setListPlace(place: 'archived' | 'pinned', isOn: boolean, at = wallNow()): void {
    if (!isOn && this.listPlace?.value !== place) return;
    this.settingsStore.choose(this.ref, 'listPlace', isOn ? place : null, { at });
    this.onCardChanged();
  }

  /** For what may change with every message: writes later, so a crash may lose the change, and does not refresh the card. */
  updateSettingsLater(change: GroupSettingsPatch): void {
    this.settingsStore.updateGroupLater(this.ref, change);
  }

  /** The current peer, also while it is still joining. */
  get peerHandle(): PeerHandle | null {
    return this.attempt?.peerHandle ?? null;
  }

  /** Null unless the group is open. */
  get openGroup(): OpenGroup | null {
    return this.phase.kind === 'open' ? (this.attempt?.openGroup ?? null) : null;
  }

  /** Null until the current peer knows its group. */
  get conversation(): Conversation | null {
    return this.attempt?.openGroup?.conversation ?? null;
  }

  /** The last status that a peer has reported. It outlives the peer, so an ended group still has its members and its name. */
  get lastStatus(): PeerStatus | null {
    return this.#lastStatus;
  }

  /**
   * The peer's status as of its last event; null without a peer. The user's services look at all groups after each change, and building
   * a status costs time for each member. It lags in what changes without an event, such as the other peers' commit indexes.
   */
  get currentStatus(): PeerStatus | null {
    if (this.peerHandle?.newestInstance.isStatusDirty === true) this.outdateStatus();
    return (this.#currentStatus ??= this.peerHandle?.status() ?? null);
  }

  /** Call at each event of the peer, and when anything else has changed its status. */
  outdateStatus(): void {
    this.#currentStatus = null;
  }

  /** Others may have final messages that this peer lacks. */
  get mayBeBehind(): boolean {
    return this.#mayBeBehind;
  }

  setStatus(status: PeerStatus): void {
    this.#lastStatus = this.#currentStatus = status;
    this.#mayBeBehind = mayBeBehind(status);
  }

  /** Updates {@link mayBeBehind}. Call when entries have become final, because the peer emits no status event when it has caught up. */
  trackCatchUp(): void {
    if (this.peerHandle !== null) this.#mayBeBehind &&= mayBeBehind(this.peerHandle.status());
  }
}

function mayBeBehind({ commit, peers, progress }: PeerStatus): boolean {
  const others = peers.filter(isLive);
  return progress !== null || others.length === 0 || others.some((peer) => peer.commit > commit);
}
