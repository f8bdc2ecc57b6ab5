/** Passes the events of one group's peer to the session's parts, and on to the windows. */
import type { GroupEvent, GroupPhase, GroupRef } from '../../../shared/ipc/contract.ts';
import type { PeerError, PeerKey, PeerStatus, Seq } from '../../../shared/model.ts';
import type { Entry } from '../../../shared/protocol/types.ts';
import type { PeerEvent } from '../peer-event.ts';
import type { ClockOffsets } from './clock-offsets.ts';
import type { DirectChatState } from './direct-chat-state.ts';
import { groupTitleOf, ownMemberOf } from './group-card.ts';
import type { MailboxSetup } from './mailbox/mailbox-setup.ts';
import type { Notifier } from './notifier.ts';
import type {
  ContentEvent,
  GroupOpener,
  GroupOpenerListener,
  PresenceHooks,
} from './opening/group-opener.ts';
import type { OverviewState } from './overview/overview-state.ts';
import type { PeerHandle } from './peer-handle.ts';
import type { PresenceTracker } from './presence.ts';
import type { Reading } from './reading/reading.ts';
import type { ReportedStatus } from './reported-status.ts';
import type { SettingsStore } from './settings-store.ts';
import { StatusPollThrottle } from './status-poll-throttle.ts';
import type { TraceSharing } from './trace-sharing.ts';
import type { TurnedAwayList } from './turned-away.ts';

export interface PeerEventHandlerDeps {
  readonly clockOffsets: ClockOffsets;
  readonly directChat: DirectChatState;
  readonly mailbox: MailboxSetup;
  readonly notifier: Pick<Notifier, 'onAdmitted'>;
  readonly overview: OverviewState;
  readonly presences: PresenceTracker;
  readonly reading: Reading;
  readonly reported: ReportedStatus;
  readonly store: SettingsStore;
  readonly traceSharing: TraceSharing;
  readonly turnedAway: TurnedAwayList;
  readonly opener: () => Pick<GroupOpener, 'attempt' | 'phase'>;
  readonly emit: (event: GroupEvent) => void;
  readonly onCardChanged: () => void;
}

export class PeerEventHandler implements GroupOpenerListener {
  readonly #ref: GroupRef;
  readonly #deps: PeerEventHandlerDeps;
  readonly #pollThrottle = new StatusPollThrottle();

  constructor(ref: GroupRef, deps: PeerEventHandlerDeps) {
    this.#ref = ref;
    this.#deps = deps;
  }

  presenceHooks(): PresenceHooks {
    const { clockOffsets, presences, reading, store, traceSharing } = this.#deps;
    return {
      readTo: () => presences.readTo,
      pendingReads: () => presences.pendingReads,
      localReadMark: () => store.group(this.#ref)?.readTo ?? 0,
      onPresence: (who, frame) => {
        if (frame.kind === 'has-read') reading.sync.onReadReceipt(who, frame.seq);
        if (frame.kind === 'trace-subscribe' || frame.kind === 'trace-events')
          traceSharing.receive(who, frame);
        else presences.receive(who, frame);
      },
      onLetter: (who, at, hasReadMark) =>
        presences.trackLetter(who, at - clockOffsets.of(who), hasReadMark),
    };
  }

  onStarted(peer: PeerHandle): void {
    this.#deps.traceSharing.attach(peer);
  }

  onForked(after: Seq): void {
    this.#deps.reading.state.rewindTo(after);
  }

  onOpened(peer: PeerHandle, hasWaited: boolean): void {
    const { directChat, notifier, store } = this.#deps;
    this.onStatus(peer.status());
    // A direct chat gets no admission notification: it was already on screen, and its next message triggers a notification.
    if (hasWaited && directChat.colours === undefined)
      notifier.onAdmitted(this.#ref, store.group(this.#ref)?.title ?? '');
  }

  onWarning(warning: PeerError): void {
    this.#deps.emit({ kind: 'error-reported', payload: warning });
  }

  onPhase(phase: GroupPhase): void {
    this.#deps.emit({ kind: 'phase-changed', payload: phase });
    this.#deps.onCardChanged();
  }

  onLeaving(peer: PeerHandle): void {
    this.#deps.presences.trackLeaving(peer.status().peers);
  }

  onPolledStatus(polled: PeerStatus): void {
    const status = this.#deps.directChat.withKnownDeparture(polled);
    if (this.#pollThrottle.shouldSend(status, this.#deps.reported.last)) this.onStatus(status);
  }

  onStatus(plain: PeerStatus): void {
    const { directChat, emit, mailbox, presences, reading, reported, store } = this.#deps;
    const { attempt, phase } = this.#deps.opener();
    this.#deps.turnedAway.onStatus(plain);
    const status = directChat.withKnownDeparture(plain);
    const hasTopicCountChanged = status.topics?.length !== reported.last?.topics?.length;
    reported.set(status);
    if (hasTopicCountChanged) void attempt?.openGroup?.conversation.unread.recount();
    presences.updateOnline(status.peers, heardByOthers(status));
    if (status.diverged) store.updateGroupNow(this.#ref, { diverged: true });
    const title = groupTitleOf(status);
    const name = ownMemberOf(status)?.name ?? null;
    if (title !== null) store.updateGroupLater(this.#ref, { title });
    if (name !== null) store.updateGroupLater(this.#ref, { name });
    if (phase.kind === 'open') {
      mailbox.onStatus(status);
      reading.sync.onStatus(status);
      emit({ kind: 'status-changed', payload: status });
    }
    this.#deps.onCardChanged();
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
        return this.#deps.emit({ kind: 'deliveries-changed', payload: event.deliveries });
      case 'file':
      case 'file-holders': {
        const { kind: _, ...state } = event;
        return this.#deps.emit({ kind: 'file-changed', payload: state });
      }
      case 'progress':
        // Progress reaches the renderer through the polled status.
        return;
    }
  }

  #onFinal(entries: readonly Entry[]): void {
    const { opener, presences, reading, reported } = this.#deps;
    const { openGroup, peer } = opener().attempt ?? {};
    reading.trackFinal(entries);
    openGroup?.conversation.addFinal(entries);
    presences.trackFinal(entries);
    if (peer) reported.trackCatchUp(() => peer.status());
  }

  #onPending(event: Extract<PeerEvent, { kind: 'accepted' | 'pending' }>): void {
    const { emit, opener, overview, presences, reading, store } = this.#deps;
    const { attempt, phase } = opener();
    presences.trackPending(event.message);
    const message = attempt?.openGroup?.conversation.addPending(event.message) ?? null;
    if (phase.kind !== 'open' || message === null) return;
    reading.trackPending(message);
    if (event.kind === 'accepted') emit({ kind: 'message-accepted', payload: message });
    else emit({ kind: 'message-pending', payload: [message] });
    const isText = message.payload.kind === 'text';
    if (event.kind === 'accepted' && isText) overview.onSent();
    // Compares timestamps, because `Conversation.newest` would sort all pending messages again for each new one.
    const isNewest = isText && message.sentAt > (store.group(this.#ref)?.activeAt ?? 0);
    overview.onActivity(isNewest ? message : null);
  }
}

/** Members that are online but connected only to other peers. */
function heardByOthers({ members }: PeerStatus): readonly PeerKey[] {
  return members.filter(({ heard }) => heard === true).map(({ key }) => key);
}
