/** Applies committed entries and pending messages to all state that is derived from the log, live and at startup. */
import type { CoreEvent, DurableState, Ready } from '../../../shared/protocol/ready.ts';
import type { Entry, Message } from '../../../shared/protocol/types.ts';
import { TEXT } from '../../../shared/record/record-types.ts';
import { isExclusion, recordTypeOf } from '../../../shared/record/record.ts';
import { assertNever } from '../../../shared/util/assert.ts';
import { inTimeSlices } from '../../util/clock.ts';
import { uncommittedOnDisk } from '../group/history.ts';
import type { SignedSubmission } from '../record/record-writer.ts';
import type { MessageArrival, MessageListener } from '../runtime/message-listener.ts';
import { fatalError } from '../services/refusal-handler.ts';
import type { TopLayerParts } from './parts.ts';
import type { Shutdown } from './shutdown.ts';

export interface RecordApplierDeps extends TopLayerParts {
  readonly shutdown: Pick<Shutdown, 'onLeft'>;
}

export class RecordApplier {
  readonly #deps: RecordApplierDeps;
  /**
   * The listeners are called in this order for each message. `deviceDeletions`, `adminDeletions` and `detachedMessages` queue erasures in the store, so they
   * must precede `cascadingDeletion`, which asks the store whether a message is erased.
   */
  readonly #messageListeners: readonly MessageListener[];
  readonly #plainTextListeners: readonly MessageListener[];
  /** Called in this order once a turn's records are applied, and before the `final` and `status` events are emitted. */
  readonly #afterTurnListeners: readonly { readonly afterTurn: (ready: Ready) => void }[];

  constructor(deps: RecordApplierDeps) {
    this.#deps = deps;
    // Skip the replay for file sharing: it loads its stored records in the background, after the startup.
    const files: MessageListener = {
      wantsPlainTexts: false,
      apply: (message, { isReplay }) => {
        if (!isReplay) deps.files.apply(message);
      },
    };
    this.#messageListeners = [
      deps.infoIndex,
      deps.changeIndex,
      deps.seatNotices,
      deps.reminders,
      deps.repeater,
      files,
      deps.deviceDeletions,
      deps.adminDeletions,
      deps.voidErasures,
      deps.expiries,
      deps.undeliveredNotice,
      deps.notes,
      deps.approvals,
      deps.healing,
      deps.holeFiller,
      deps.detachedMessages,
      deps.recentSource,
      deps.cascadingDeletion,
    ];
    this.#plainTextListeners = this.#messageListeners.filter(
      ({ wantsPlainTexts }) => wantsPlainTexts,
    );
    this.#afterTurnListeners = [
      deps.detachedMessages,
      deps.accessEnforcer,
      deps.approvals,
      deps.onlinePeers,
      deps.featureAnnouncer,
      deps.succession,
      deps.forkAnnouncements,
      deps.voidErasures,
      deps.expiries,
      deps.undeliveredNotice,
      deps.infoIndex,
      deps.debts,
      deps.departureProof,
      deps.storageReceipts,
      deps.holeFiller,
      deps.memberConfirmation,
      deps.healing,
    ];
  }

  /**
   * Applies one `Ready`, the replica's output for one batch of inputs. All derived state is updated before the `final` and `status` events
   * are emitted, because their handlers read that state. The mailbox and push run last, because they need the new status.
   */
  apply(ready: Ready): void {
    const { clockMonitor, infoIndex, lifecycle, mailbox, ownSubscription, pushSender, status } =
      this.#deps;
    const { committed, events } = ready;
    clockMonitor.tick();
    // Events first: a message's `durable` event must precede its `final` event.
    for (const event of events) this.#applyEvent(event);
    for (const entry of committed) this.#applyFinal(entry, false);
    for (const part of this.#afterTurnListeners) part.afterTurn(ready);
    if (status.isDirty) infoIndex.refresh();
    // An entry may have been deleted by a later one of this turn.
    if (committed.length > 0 && !lifecycle.isClosingOrFailed)
      lifecycle.emit({ kind: 'final', entries: this.#deps.erasures.allErased(committed) });
    const hasStatusChanged = status.flush(ready.status);
    mailbox.afterTurn(ready, hasStatusChanged);
    this.#deps.reach.afterTurn(ready, hasStatusChanged);
    this.#deps.stance.afterTurn(ready, hasStatusChanged);
    this.#deps.seatNotices.afterTurn(ready);
    this.#deps.reminders.afterTurn();
    this.#deps.repeater.afterTurn();
    this.#deps.descriptionEraser.afterTurn(ready);
    ownSubscription.afterTurn(ready);
    pushSender.afterTurn(ready);
  }

  #applyFinal(entry: Entry, isReplay: boolean): void {
    const { accessEnforcer, directories, group } = this.#deps;
    group.trackFirstEntry(entry);
    if (directories.applyFinal(entry)) {
      if (entry.kind === 'message') group.admissionControl?.onFinal(entry);
      accessEnforcer.onFinalChange(entry);
    }
    if (entry.kind === 'message') this.#notifyListeners(entry, { stage: 'final', entry, isReplay });
  }

  #applyUncommitted(message: Message, stage: 'detached' | 'pending', isReplay = false): void {
    const { accessEnforcer, directories } = this.#deps;
    if (directories.applyPending(message) && !isReplay) accessEnforcer.onPendingChange(message);
    this.#notifyListeners(message, { stage, entry: null, isReplay });
  }

  #notifyListeners(message: Message, arrival: MessageArrival): void {
    const { group, outbox } = this.#deps;
    // This peer's own timestamps came from the hybrid clock. Observing them again would push that clock ahead of the wall clock
    // during a burst of messages.
    if (message.author !== group.self) outbox.observe(message);
    const isPlainText = recordTypeOf(message.body) === TEXT;
    const listeners = isPlainText ? this.#plainTextListeners : this.#messageListeners;
    for (const listener of listeners) listener.apply(message, arrival);
  }

  /** Applies one of this peer's own records as it is submitted, before it is stored: a removal acts at once. */
  applySubmitted(submission: SignedSubmission): void {
    const { accessEnforcer, cascadingDeletion, changeIndex, group } = this.#deps;
    cascadingDeletion.track(submission);
    changeIndex.trackPending(submission);
    if (isExclusion(submission.body))
      accessEnforcer.applyExclusions([{ ...submission, author: group.self }]);
  }

  /** A detached message takes effect like a pending one. */
  applyDetached(message: Message): void {
    const { history, lifecycle } = this.#deps;
    this.#applyUncommitted(message, 'detached');
    lifecycle.emit({ kind: 'pending', message: history.decodeDetached(message) });
  }

  /** Rebuilds the derived state from the stored log. Returns entry 1, if it is committed. */
  async replay(durable: DurableState): Promise<Entry | undefined> {
    const { cascadingDeletion, directories, group, history, outbox } = this.#deps;
    const { commitIndex } = durable;
    // This device's edits are replayed before deletions, so that a deletion can clean up its message's orphaned edits.
    const trackEdits = async (): Promise<void> => {
      for await (const edits of history.all({ additionsBy: group.self }, commitIndex))
        for (const edit of edits) cascadingDeletion.track(edit);
    };
    // Together, because waking the store's thread costs more than such a read.
    const [first, voterSets] = await Promise.all([
      commitIndex === 0 ? undefined : history.first(),
      history.read({ only: 'voters', from: 1, to: commitIndex }),
      trackEdits(),
    ]);
    if (first !== undefined) group.trackFirstEntry(first);
    if (group.forks.length > 0) for (const entry of voterSets) directories.applyVoters(entry);
    // In slices, since signatures are verified and other groups share the thread.
    const applyAll = async (entries: readonly Entry[]): Promise<void> => {
      for await (const entry of inTimeSlices(entries)) this.#applyFinal(entry, true);
    };
    for await (const entries of history.all('control-records', commitIndex))
      await applyAll(entries);
    await applyAll(voterSets);
    const pending = uncommittedOnDisk(durable);
    this.#deps.erasures.applyStored(pending);
    const detached = await this.#deps.detachedMessages.load(pending);
    this.#replayPending(detached, pending);
    for (const message of [...durable.tail, ...pending, ...detached]) outbox.observe(message);
    await this.#deps.missingRecords.open();
    this.#deps.repeater.resume(durable);
    this.#deps.infoIndex.refresh();
    await this.#deps.deviceDeletions.repair();
    await this.#deps.adminDeletions.repair();
    this.#deps.voidErasures.resume(commitIndex);
    this.#deps.guard(() => this.#deps.expiries.start());
    return first;
  }

  /**
   * Applies detached records before pending records, because a detached admission may admit the author of a pending record. Detached
   * records whose author is not a member yet are applied last.
   */
  #replayPending(detached: readonly Message[], pending: readonly Message[]): void {
    const deferred: Message[] = [];
    for (const message of detached) {
      if (this.#deps.group.roster.isAuthorised(message.author))
        this.#applyUncommitted(message, 'detached', true);
      else deferred.push(message);
    }
    for (const message of pending) this.#applyUncommitted(message, 'pending', true);
    for (const message of deferred) this.#applyUncommitted(message, 'detached', true);
  }

  #applyEvent(event: CoreEvent): void {
    const { detachedMessages, group, history, lifecycle, outbox, shutdown } = this.#deps;
    switch (event.kind) {
      case 'durable':
        outbox.markDurable(event.message);
        this.#applyUncommitted(event.message, 'pending');
        return;
      case 'provisional':
      case 'mailed': {
        this.#applyUncommitted(event.message, 'pending');
        const provisionalSeq = event.kind === 'mailed' ? null : event.provisionalSeq;
        const message = history.decodePending(event.message, provisionalSeq);
        lifecycle.emit({ kind: 'pending', message });
        return;
      }
      case 'detached':
        detachedMessages.add(event.messages);
        return;
      case 'progress':
        lifecycle.emit({ kind: 'progress', at: event.at, target: event.target });
        return;
      case 'became-voter':
        return;
      case 'join-refused':
        if (!group.isOwnIdCommitted)
          lifecycle.fail(fatalError(event.code, 'the leader refused to list this peer'));
        return;
      case 'diverged':
        this.#deps.logEvidence.onDiverged(event);
        return;
      case 'left':
        shutdown.onLeft();
        return;
      default:
        assertNever(event, 'event');
    }
  }
}
