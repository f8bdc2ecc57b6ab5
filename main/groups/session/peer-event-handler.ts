/** Passes the events of one group's peer to the session's parts, and on to the windows. */
import type { PeerKey, PeerStatus, Seq } from '../../../shared/model.ts';
import type { Entry } from '../../../shared/protocol/types.ts';
import type { PeerEvent } from '../../peer/peer-event.ts';
import type { SessionHooks } from '../../peer/replica-host/peer-options.ts';
import type { ClockOffsets } from './clock-offsets.ts';
import type { DirectChatColours } from './direct-chat-colours.ts';
import { groupTitleOf, ownMemberOf } from './group-card.ts';
import type { MailboxSetup } from '../mailbox/mailbox-setup.ts';
import type { Notifier } from '../notifier.ts';
import type { ContentEvent, GroupOpenerListener } from '../opening/group-opener.ts';
import type { OverviewState } from '../overview/overview-state.ts';
import type { PeerHandle } from '../peer-handle/peer-handle.ts';
import type { PresenceTracker } from './presence.ts';
import type { ReadTracker } from '../reading/read-tracker.ts';
import { StatusPollThrottle } from './status-poll-throttle.ts';
import type { TraceSharing } from './trace-sharing.ts';
import type { TurnedAwayList } from './turned-away.ts';
import type { SessionContext } from './session-context.ts';

/** The session's parts that handle its peer's events. */
export interface SessionParts {
  readonly clockOffsets: ClockOffsets;
  readonly directChat: DirectChatColours;
  readonly mailbox: MailboxSetup;
  readonly overview: OverviewState;
  readonly presence: PresenceTracker;
  readonly readTracker: ReadTracker;
  readonly traceSharing: TraceSharing;
  readonly turnedAway: TurnedAwayList;
}

export class PeerEventHandler implements GroupOpenerListener {
  readonly #session: SessionContext;
  readonly #parts: SessionParts;
  readonly #notifier: Pick<Notifier, 'onAdmitted'>;
  readonly #pollThrottle = new StatusPollThrottle();

  constructor(
    session: SessionContext,
    parts: SessionParts,
    notifier: Pick<Notifier, 'onAdmitted'>,
  ) {
    this.#session = session;
    this.#parts = parts;
    this.#notifier = notifier;
  }

  sessionHooks(): SessionHooks {
    const { clockOffsets, presence, readTracker, traceSharing } = this.#parts;
    return {
      readTo: () => presence.readTo,
      pendingReads: () => presence.pendingReads,
      localReadMark: () => this.#session.settings?.readTo ?? 0,
      onEphemeral: (who, frame) => {
        if (frame.kind === 'has-read') readTracker.sync.onReadReceipt(who, frame.seq);
        if (frame.kind === 'trace-subscribe' || frame.kind === 'trace-events')
          traceSharing.receive(who, frame);
        else presence.receive(who, frame);
      },
      onLetter: (who, at, hasReadMark) =>
        presence.trackLetter(who, at - clockOffsets.of(who), hasReadMark),
    };
  }

  onStarted(peer: PeerHandle): void {
    this.#parts.traceSharing.attach(peer);
  }

  onForked(after: Seq): void {
    this.#parts.readTracker.state.rewindTo(after);
  }

  onOpened(peer: PeerHandle, hasWaited: boolean): void {
    const { directChat } = this.#parts;
    this.onStatus(peer.status());
    // A direct chat gets no admission notification: it was already on screen, and its next message triggers a notification.
    if (hasWaited && directChat.colours === undefined)
      this.#notifier.onAdmitted(this.#session.ref, this.#session.settings?.title ?? '');
  }

  onStopping(peer: PeerHandle): void {
    this.#parts.presence.trackStopping(peer.status().peers);
  }

  onPolledStatus(polled: PeerStatus): void {
    const session = this.#session;
    if (this.#pollThrottle.shouldSend(session.completeStatus(polled), session.lastStatus))
      this.onStatus(polled);
  }

  onStatus(reported: PeerStatus): void {
    const session = this.#session;
    const { mailbox, presence, readTracker, turnedAway } = this.#parts;
    const status = session.completeStatus(reported);
    turnedAway.onStatus(status);
    const hasTopicCountChanged = status.topics?.length !== session.lastStatus?.topics?.length;
    session.setStatus(status);
    if (hasTopicCountChanged) void session.conversation?.unread.recount();
    presence.updateOnline(status.peers, heardByOthers(status));
    if (status.diverged) session.store.updateGroupNow(session.ref, { diverged: true });
    const title = groupTitleOf(status);
    const name = ownMemberOf(status)?.name ?? null;
    if (title !== null) session.updateSettings({ title });
    if (name !== null) session.updateSettings({ name });
    if (session.phase.kind === 'open') {
      mailbox.onStatus(status);
      readTracker.sync.onStatus(status);
      session.emit({ kind: 'status-changed', payload: status });
    }
    session.onCardChanged();
  }

  onEvent(event: ContentEvent): void {
    switch (event.kind) {
      case 'status':
        return this.onStatus(event.status);
      case 'final':
        return this.#onFinal(event.entries);
      case 'accepted':
      case 'pending':
        return this.#onPending(event);
      case 'mail-deliveries':
        return this.#session.emit({ kind: 'deliveries-changed', payload: event.deliveries });
      case 'file':
      case 'file-holders': {
        const { kind: _, ...state } = event;
        return this.#session.emit({ kind: 'file-changed', payload: state });
      }
      case 'progress':
        // Progress reaches the renderer through the polled status.
        return;
    }
  }

  #onFinal(entries: readonly Entry[]): void {
    const { presence, readTracker } = this.#parts;
    readTracker.trackFinal(entries);
    this.#session.conversation?.addFinal(entries);
    presence.trackFinal(entries);
    this.#session.trackCatchUp();
  }

  #onPending(event: Extract<PeerEvent, { kind: 'accepted' | 'pending' }>): void {
    const { conversation, emit, phase } = this.#session;
    const { overview, presence, readTracker } = this.#parts;
    presence.trackPending(event.message);
    const message = conversation?.addPending(event.message) ?? null;
    if (phase.kind !== 'open' || message === null) return;
    readTracker.trackPending(message);
    if (event.kind === 'accepted') emit({ kind: 'message-accepted', payload: message });
    else emit({ kind: 'message-pending', payload: [message] });
    const isText = message.payload.kind === 'text';
    if (event.kind === 'accepted' && isText) overview.onSent();
    // Compares timestamps, because `Conversation.newest` would sort all pending messages again for each new one.
    const isNewest = isText && message.sentAt > (this.#session.settings?.activeAt ?? 0);
    overview.onActivity(isNewest ? message : null);
  }
}

/** Members that are online but connected only to other peers. */
function heardByOthers({ members }: PeerStatus): readonly PeerKey[] {
  return members.filter(({ heard }) => heard === true).map(({ key }) => key);
}
