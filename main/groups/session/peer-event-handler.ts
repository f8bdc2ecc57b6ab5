/** Passes the events of one group's peer to the session's parts, and on to the windows. */
import type { PeerKey, Seq } from '../../../shared/model.ts';
import { selfMemberOf } from '../../../shared/persons.ts';
import type { EphemeralFrame } from '../../../shared/protocol/ephemeral.ts';
import type { Entry } from '../../../shared/protocol/types.ts';
import { type Applicant, RING_PAUSE_MS } from '../../../shared/status/applicants.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import type { PendingMessage } from '../../../shared/view/pending-message.ts';
import type { PeerEvent } from '../../peer/peer-event.ts';
import { groupTitleOf } from '../group-title.ts';
import type { MailboxSetup } from '../mailbox/mailbox-setup.ts';
import { announcementScopeOf } from '../../../shared/announcements.ts';
import { reminderKeyOf } from '../../../shared/reminders.ts';
import { isDeepEqual } from '../../util/deep-equal.ts';
import type { Notifier } from '../notifier.ts';
import type { ContentEvent, GroupOpenerListener } from '../opener/group-opener.ts';
import type { ReachSetup } from '../opener/reach-setup.ts';
import type { PeerHandle } from '../peer-handle/peer-handle.ts';
import type { PresenceTracker } from '../presence/presence.ts';
import type { TraceSharing } from './trace-sharing.ts';
import type { ReadTracker } from '../reading/read-tracker.ts';
import type { SessionContext } from '../session-context.ts';
import { notificationFieldsOf } from './notified-group.ts';
import type { DirectChatState } from './direct-chat-state.ts';
import type { GroupListPreferences } from './group-list-preferences.ts';
import { StatusPollThrottle } from './status-poll-throttle.ts';
import type { TurnedAwayList } from './turned-away.ts';

/** More events than this don't begin within one day. */
const REMINDED_MAX = 32;

/** The session's parts that handle its peer's events. */
export interface SessionParts {
  readonly directChat: DirectChatState;
  readonly mailboxSetup: MailboxSetup;
  readonly groupListPreferences: GroupListPreferences;
  readonly presence: PresenceTracker;
  readonly reach: ReachSetup;
  readonly readTracker: ReadTracker;
  readonly traceSharing: TraceSharing;
  readonly turnedAway: TurnedAwayList;
}

type EventNotifier = Pick<
  Notifier,
  'onAdmitted' | 'onAppointed' | 'onInviteRequest' | 'onMessageRemoved' | 'onReminder'
>;

export class PeerEventHandler implements GroupOpenerListener {
  readonly #context: SessionContext;
  readonly #parts: SessionParts;
  readonly #notifier: EventNotifier;
  readonly #pollThrottle = new StatusPollThrottle();

  constructor(context: SessionContext, parts: SessionParts, notifier: EventNotifier) {
    this.#context = context;
    this.#parts = parts;
    this.#notifier = notifier;
  }

  onStarted(peerHandle: PeerHandle): void {
    this.#parts.traceSharing.attach(peerHandle);
  }

  onForked(after: Seq): void {
    this.#parts.readTracker.state.rewindTo(after);
    this.#parts.presence.rewindTo(after);
  }

  onOpened(peerHandle: PeerHandle, hasWaited: boolean): void {
    this.onStatus(peerHandle.status());
    this.#parts.reach.followOtherDevices();
    // A direct chat gets no admission notification: it was already on screen, and its next message triggers a notification.
    if (hasWaited && !this.#parts.directChat.isDirect)
      this.#notifier.onAdmitted(this.#context.ref, this.#context.groupSettings?.title ?? '');
  }

  onStopping(peerHandle: PeerHandle): void {
    this.#parts.presence.trackStopping(peerHandle.status().peers);
    this.#parts.mailboxSetup.onStopping();
  }

  onPolledStatus(polled: PeerStatus): void {
    if (this.#pollThrottle.shouldSend(polled, this.#context.lastStatus)) this.onStatus(polled);
  }

  onStatus(status: PeerStatus): void {
    const context = this.#context;
    const { mailboxSetup, presence, readTracker, turnedAway } = this.#parts;
    turnedAway.onStatus(status);
    const haveTopicsChanged = !isDeepEqual(
      topicRightsIn(status),
      topicRightsIn(context.lastStatus),
    );
    const isAppointed = hasBecomeAdmin(context.lastStatus, status);
    const applicant = newApplicantIn(context.lastStatus, status);
    context.setStatus(status);
    const moved = (haveTopicsChanged && context.conversation?.judgePending()) || [];
    if (haveTopicsChanged) void context.conversation?.applyMutes();
    presence.updateOnline(status.peers, heardByOthers(status));
    if (status.diverged !== (context.groupSettings?.diverged ?? false))
      context.updateSettingsNow({ diverged: status.diverged });
    const title = groupTitleOf(status);
    const name = selfMemberOf(status)?.name ?? null;
    if (title !== null) context.updateSettingsLater({ title });
    if (name !== null) context.updateSettingsLater({ name });
    if (applicant !== undefined)
      this.#notifier.onInviteRequest(
        context.ref,
        title ?? 'Lockstep',
        sanitizeLine(applicant.name),
      );
    if (context.phase.kind === 'open') {
      if (isAppointed) this.#notifier.onAppointed(context.ref, title ?? 'Lockstep');
      if (moved.length > 0) context.emit({ kind: 'message-pending', payload: moved });
      mailboxSetup.onStatus(status);
      readTracker.sync.onStatus(status);
      context.emit({ kind: 'status-changed', payload: status });
    }
    context.onCardChanged();
  }

  onEvent(event: ContentEvent): void {
    this.#context.outdateStatus();
    switch (event.kind) {
      case 'status':
        return this.onStatus(event.status);
      case 'final':
        return this.#onFinal(event.entries);
      case 'erased':
        return this.#onErased(event);
      case 'expired':
        return this.#showErased(this.#context.conversation?.expire() ?? []);
      case 'restored':
        return this.#context.conversation?.reread();
      case 'durable':
      case 'pending':
        return this.#onPending(event);
      case 'ephemeral':
        return this.#onEphemeral(event.from, event.frame);
      case 'read-by-mail':
        return this.#parts.presence.trackReadByMail(event.from, event.postedAt);
      case 'stored-by':
        return this.#parts.presence.trackConfirmed(event.from, event);
      case 'mail-deliveries':
        return this.#context.emit({ kind: 'deliveries-changed', payload: event.deliveries });
      case 'file':
      case 'file-holders': {
        const { kind, ...state } = event;
        if (kind === 'file' && state.localBytes === state.size)
          this.#context.openGroup?.archives.updateIndex();
        return this.#context.emit({ kind: 'file-changed', payload: state });
      }
      case 'reminder':
        return this.#onReminder(event);
      case 'debt':
        return this.#context.onCardChanged();
      case 'progress':
        // Progress reaches the renderer through the polled status.
        return;
    }
  }

  #onReminder(reminder: Extract<PeerEvent, { kind: 'reminder' }>): void {
    const { groupSettings: settings } = this.#context;
    const key = reminderKeyOf(reminder);
    if (settings === null || settings.reminded?.includes(key) === true) return;
    this.#context.updateSettingsNow({
      reminded: [...(settings.reminded ?? []), key].slice(-REMINDED_MAX),
    });
    this.#notifier.onReminder(notificationFieldsOf(settings), reminder);
  }

  #onEphemeral(from: PeerKey, frame: EphemeralFrame): void {
    const { presence, readTracker, traceSharing } = this.#parts;
    if (frame.kind === 'read-receipt') readTracker.sync.onReadReceipt(from, frame);
    if (frame.kind === 'trace-subscribe' || frame.kind === 'trace-events')
      traceSharing.receive(from, frame);
    else presence.receive(from, frame);
  }

  #onFinal(entries: readonly Entry[]): void {
    const { presence, readTracker } = this.#parts;
    readTracker.onFinal(entries);
    this.#context.conversation?.addFinal(entries);
    presence.trackFinal(entries);
    this.#context.trackCatchUp();
  }

  #onErased({ id, payload }: Extract<PeerEvent, { kind: 'erased' }>): void {
    const message = this.#context.conversation?.erasePending(id, payload) ?? null;
    this.#showErased(message === null ? [] : [message]);
  }

  #showErased(pending: readonly PendingMessage[]): void {
    const { emit, phase, ref } = this.#context;
    if (phase.kind !== 'open' || pending.length === 0) return;
    emit({ kind: 'message-pending', payload: pending });
    for (const { id } of pending) this.#notifier.onMessageRemoved(ref, id);
  }

  #onPending(event: Extract<PeerEvent, { kind: 'durable' | 'pending' }>): void {
    const { conversation, emit, phase } = this.#context;
    const { groupListPreferences, presence, readTracker } = this.#parts;
    presence.trackPending(event.message);
    const message = conversation?.addPending(event.message) ?? null;
    if (phase.kind !== 'open' || message === null) return;
    readTracker.sync.trackPending(message);
    if (event.kind === 'durable') emit({ kind: 'message-durable', payload: message });
    else emit({ kind: 'message-pending', payload: [message] });
    const isText = message.payload.kind === 'text';
    if (event.kind === 'durable' && isText) groupListPreferences.onSent();
    // Compares timestamps, because `Conversation.newest` would sort all pending messages again for each new one.
    const isNewest = message.writtenAt > (this.#context.groupSettings?.activeAt ?? 0);
    const call = message.payload.kind === 'call' ? message.payload : undefined;
    groupListPreferences.onActivity(isNewest && (isText || call) ? { ...message, call } : null);
  }
}

/** What decides who writes in each topic, and what is an announcement. */
function topicRightsIn(status: PeerStatus | null): unknown {
  return status?.topics && [status.topics, announcementScopeOf(status)];
}

/** False for a device that only learns from the history that its user is an admin. */
function hasBecomeAdmin(before: PeerStatus | null, now: PeerStatus): boolean {
  if (before === null || before.commit === 0 || before.progress !== null) return false;
  return selfMemberOf(before)?.admin !== true && selfMemberOf(now)?.admin === true;
}

/** An applicant who is worth a notification: a new one, unless they come right after another. */
function newApplicantIn(before: PeerStatus | null, now: PeerStatus): Applicant | undefined {
  const known = before?.applicants ?? [];
  return now.applicants?.find(({ askedAt, key }) =>
    known.every((other) => other.key !== key && Math.abs(askedAt - other.askedAt) > RING_PAUSE_MS),
  );
}

/** Members that are online but connected only to other peers. */
function heardByOthers({ members }: PeerStatus): readonly PeerKey[] {
  return members
    .filter(({ isHeardOnlyByOthers }) => isHeardOnlyByOthers === true)
    .map(({ key }) => key);
}
