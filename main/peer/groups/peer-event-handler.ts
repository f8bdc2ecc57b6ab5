/** Handles every event of one group's peer and conversation: updates the session's parts, and emits renderer events and notifications. */
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupEvent, GroupPhase, GroupRef, ListNotice } from '../../../shared/ipc/contract.ts';
import {
  isLive,
  type PeerError,
  type PeerKey,
  type PeerStatus,
  type PendingMessage,
  type Seq,
} from '../../../shared/model.ts';
import type { PeerEvent } from '../peer-event.ts';
import { notificationLevelAt } from '../../../shared/mute.ts';
import type { Entry } from '../../../shared/protocol/types.ts';
import { wallNow } from '../clock.ts';
import type { ClockOffsets } from './clock-offsets.ts';
import type { Conversation, ConversationListener } from './conversation.ts';
import type { DirectChatState } from './direct-chat-state.ts';
import type { UnreadMessage } from './reading/incoming-messages.ts';
import type { MailboxSetup } from './mailbox/mailbox-setup.ts';
import type { PeerHandle } from './peer-handle.ts';
import type { PresenceTracker } from './presence.ts';
import type { ReadMarkSync } from './reading/read-mark-sync.ts';
import { groupTitleOf, newestMessageOf, ownMemberOf } from './group-card.ts';
import type { ContentEvent, GroupOpenerListener, PresenceHooks } from './opening/group-opener.ts';
import type { NotifiableMessage, Notifier } from './notifier.ts';
import type { OverviewState } from './overview/overview-state.ts';
import type { ReadState } from './reading/read-state.ts';
import type { GroupSettings } from './settings-schema.ts';
import type { SettingsStore } from './settings-store.ts';
import { StatusPollThrottle } from './status-poll-throttle.ts';
import type { TraceSharing } from './trace-sharing.ts';
import type { TurnedAwayList } from './turned-away.ts';

export interface PeerEventHandlerDeps {
  readonly notifier: Pick<Notifier, 'onAdmitted' | 'onCorrection' | 'onListNotice' | 'onMessage'>;
  readonly store: SettingsStore;
  /** Emits an event to the windows. */
  readonly emit: (event: GroupEvent) => void;
  /** The group's entry in the group list may have changed. */
  readonly onCardChanged: () => void;
}

/** The parts of `GroupSession` that the events affect. */
interface SessionParts {
  readonly ref: GroupRef;
  readonly phase: GroupPhase;
  readonly peer: PeerHandle | null;
  readonly conversation: Conversation | null;
  readonly clockOffsets: ClockOffsets;
  readonly directChat: DirectChatState;
  readonly mailbox: MailboxSetup;
  readonly presences: PresenceTracker;
  readonly traceSharing: TraceSharing;
  readonly turnedAway: TurnedAwayList;
  readonly settings: GroupSettings | null;
  readonly overview: OverviewState;
  readonly readMarkSync: ReadMarkSync;
  readonly readState: ReadState;
}

export class PeerEventHandler implements GroupOpenerListener {
  readonly #session: SessionParts;
  readonly #deps: PeerEventHandlerDeps;
  readonly #pollThrottle = new StatusPollThrottle();
  #lastStatus: PeerStatus | null = null;
  #isBehind = true;

  constructor(session: SessionParts, deps: PeerEventHandlerDeps) {
    this.#session = session;
    this.#deps = deps;
  }

  get lastStatus(): PeerStatus | null {
    return this.#lastStatus;
  }

  /** Others may have final messages that this peer lacks. */
  get isBehind(): boolean {
    return this.#isBehind;
  }

  presenceHooks(): PresenceHooks {
    const session = this.#session;
    return {
      readTo: () => session.presences.readTo,
      pendingReads: () => session.presences.pendingReads,
      localReadMark: () => session.settings?.readTo ?? 0,
      onPresence: (who, frame) => {
        if (frame.kind === 'has-read') session.readMarkSync.onReadReceipt(who, frame.seq);
        if (frame.kind === 'trace-subscribe' || frame.kind === 'trace-events')
          session.traceSharing.receive(who, frame);
        else session.presences.receive(who, frame);
      },
      onLetter: (who, at, hasReadMark) =>
        session.presences.trackLetter(who, at - session.clockOffsets.of(who), hasReadMark),
    };
  }

  /** `isShown`: whether the windows show this conversation, and not the one of an earlier or later attempt. */
  conversationListener(isShown: () => boolean): ConversationListener {
    const [session, { emit, notifier, onCardChanged }] = [this.#session, this.#deps];
    return {
      onRowsChanged: (change) => {
        if (!isShown()) return;
        emit({ kind: 'rows-changed', payload: change });
        this.#onActivity(session.conversation?.newest ?? null);
      },
      onCounted: () => {
        session.readMarkSync.onCounted(() => session.conversation?.unread.total.count ?? 0);
        onCardChanged();
      },
      onUnread: (message) => this.#onUnread(message),
      onListNotice: (notice) => this.#onListNotice(notice),
      onCorrection: (correction) => notifier.onCorrection(session.ref, correction),
    };
  }

  onStarted(peer: PeerHandle): void {
    this.#session.traceSharing.attach(peer);
  }

  onForked(after: Seq): void {
    this.#session.readState.rewindTo(after);
  }

  onOpened(peer: PeerHandle, hasWaited: boolean): void {
    this.onStatus(peer.status());
    // A direct chat gets no admission notification: it was already on screen, and its next message triggers a notification.
    if (hasWaited && this.#session.directChat.colours === undefined)
      this.#deps.notifier.onAdmitted(this.#session.ref, this.#session.settings?.title ?? '');
  }

  onWarning(warning: PeerError): void {
    this.#deps.emit({ kind: 'error-reported', payload: warning });
  }

  onPhase(phase: GroupPhase): void {
    this.#deps.emit({ kind: 'phase-changed', payload: phase });
    this.#deps.onCardChanged();
  }

  onLeaving(peer: PeerHandle): void {
    this.#session.presences.trackLeaving(peer.status().peers);
  }

  onPolledStatus(reported: PeerStatus): void {
    const status = this.#session.directChat.withKnownDeparture(reported);
    if (this.#pollThrottle.shouldSend(status, this.#lastStatus)) this.onStatus(status);
  }

  onStatus(reported: PeerStatus): void {
    this.#session.turnedAway.onStatus(reported);
    const status = this.#session.directChat.withKnownDeparture(reported);
    const { onCardChanged, store, emit } = this.#deps;
    const hasTopicCountChanged = status.topics?.length !== this.#lastStatus?.topics?.length;
    this.#lastStatus = status;
    if (hasTopicCountChanged) void this.#session.conversation?.unread.recount();
    this.#isBehind = isBehind(status);
    this.#session.presences.updateOnline(status.peers, heardByOthers(status));
    if (status.diverged) store.updateGroupNow(this.#session.ref, { diverged: true });
    const title = groupTitleOf(status);
    const name = ownMemberOf(status)?.name ?? null;
    if (title !== null) store.updateGroupLater(this.#session.ref, { title });
    if (name !== null) store.updateGroupLater(this.#session.ref, { name });
    if (this.#session.phase.kind === 'open') {
      this.#session.mailbox.onStatus(status);
      this.#session.readMarkSync.onStatus(status);
      emit({ kind: 'status-changed', payload: status });
    }
    onCardChanged();
  }

  #onFinal(entries: readonly Entry[]): void {
    const { conversation, peer } = this.#session;
    const sentElsewhere = this.#session.readMarkSync.lastSentElsewhereIn(entries);
    if (sentElsewhere !== undefined) {
      this.#session.readState.trackSentElsewhere(sentElsewhere);
      this.#session.readMarkSync.onSentElsewhere();
    }
    conversation?.addFinal(entries);
    this.#session.presences.trackFinal(entries);
    // The peer emits no event when it has caught up.
    if (this.#isBehind && peer !== null) this.#isBehind = isBehind(peer.status());
  }

  onEvent(event: ContentEvent): void {
    switch (event.kind) {
      case 'status':
        this.onStatus(event.status);
        return;
      case 'final':
        this.#onFinal(event.entries);
        return;
      case 'accepted':
      case 'pending':
        this.#onPending(event);
        return;
      case 'mail-deliveries':
        this.#deps.emit({ kind: 'deliveries-changed', payload: event.deliveries });
        return;
      case 'file':
      case 'file-holders': {
        const { kind: _, ...state } = event;
        this.#deps.emit({ kind: 'file-changed', payload: state });
        return;
      }
      case 'progress':
        // Progress reaches the renderer through the polled status.
        return;
    }
  }

  #onPending(event: Extract<PeerEvent, { kind: 'accepted' | 'pending' }>): void {
    this.#session.presences.trackPending(event.message);
    const message = this.#session.conversation?.addPending(event.message) ?? null;
    if (this.#session.phase.kind !== 'open' || message === null) return;
    if (this.#session.readMarkSync.isSentElsewhere(message))
      this.#session.readMarkSync.onSentElsewhere();
    if (event.kind === 'accepted') this.#deps.emit({ kind: 'message-accepted', payload: message });
    else this.#deps.emit({ kind: 'message-pending', payload: [message] });
    if (event.kind === 'accepted' && message.payload.kind === 'text')
      this.#session.overview.onSent();
    // Compares timestamps, because `Conversation.newest` would sort all pending messages again for each new one.
    const isNewest =
      message.payload.kind === 'text' && message.sentAt > (this.#session.settings?.activeAt ?? 0);
    this.#onActivity(isNewest ? message : null);
  }

  #onUnread({ isInOtherTopic, isMention, isMissed, message, ...unread }: UnreadMessage): void {
    const summary = newestMessageOf(unread, this.#lastStatus);
    const { settings } = this.#session;
    if (summary === null || settings === null) return;
    this.#session.overview.onReceived({ isMention });
    this.#deps.notifier.onMessage({
      ...notificationFieldsOf(settings),
      message,
      author: summary.author,
      by: unread.author,
      text: summary.text,
      isMention,
      isMissed,
      ...(isInOtherTopic && { isInOtherTopic }),
      ...(this.#session.readMarkSync.hasConnectedDevice && { hasOtherDeviceOnline: true }),
    });
  }

  #onListNotice(notice: ListNotice): void {
    const { settings } = this.#session;
    if (settings !== null) this.#deps.notifier.onListNotice(notificationFieldsOf(settings), notice);
    this.#deps.emit({ kind: 'list-notice', payload: notice });
  }

  #onActivity(newest: Pick<PendingMessage, 'sentAt'> | null): void {
    // If an author's clock is ahead, the group must not stay at the top of the list.
    const activeAt = Math.min(newest?.sentAt ?? 0, wallNow());
    if (newest !== null) this.#deps.store.updateGroupLater(this.#session.ref, { activeAt });
    this.#deps.onCardChanged();
  }
}

function notificationFieldsOf(
  settings: GroupSettings,
): Pick<NotifiableMessage, 'notificationLevel' | 'group' | 'title'> {
  const { ref, title } = settings;
  const notificationLevel = notificationLevelAt(settings, wallNow());
  return { group: ref, title: title === '' ? t.common.newGroup : title, notificationLevel };
}

/** Members that are online but connected only to other peers. */
function heardByOthers({ members }: PeerStatus): readonly PeerKey[] {
  return members.filter(({ heard }) => heard === true).map(({ key }) => key);
}

function isBehind({ commit, peers, progress }: PeerStatus): boolean {
  const others = peers.filter(isLive);
  return progress !== null || others.length === 0 || others.some((peer) => peer.commit > commit);
}
