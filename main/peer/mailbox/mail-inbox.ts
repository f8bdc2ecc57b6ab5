/**
 * Opens the envelopes that the relays serve, and collects their letters until they are applied as one batch. It stores the cursors once
 * each event that they cover is either applied or held on disk.
 */
import { isBare } from '../../../shared/mailbox/letter.ts';
import { LATE_MS, type MailState } from '../../../shared/mailbox/state.ts';
import { shortKeyOf } from '../../../shared/short-key.ts';
import { wallNow } from '../../util/clock.ts';
import { type GroupIdentity, lineageOf } from '../keys/group-id.ts';
import type { ParsedInviteLink } from '../keys/invite.ts';
import type { RelayEvent } from '../network/nostr-relays.ts';
import { senderBoxOf } from '../sealing/envelope.ts';
import type { ServiceParts } from '../services/parts.ts';
import { LetterAssembler, type ReceivedLetter } from './fragments.ts';
import { type Awaited, HeldEvents } from './nostr/held-events.ts';
import { welcomeTagOf } from './joining/join-request.ts';
import { groupOfWelcome } from './joining/mail-joiner.ts';
import { WelcomeSightings } from './joining/welcome-sightings.ts';
import type { MailIdentity } from '../sealing/mail-identity.ts';
import type { LetterApplier } from './letter-applier.ts';
import type { LetterSealer } from './keys/letter-sealer.ts';
import type { MailStore } from './mail-store.ts';
import type { MailTopology } from './mail-topology.ts';

/** With this many letters the batch is applied at once, which bounds its memory. */
const BATCH_LETTERS_MAX = 1_000;

/** How far the relays are read: `all` of them, those that are `reachable`, or only a `part` of the backlog. */
export type ReadExtent = 'all' | 'reachable' | 'part';

export interface MailInboxDeps extends Pick<
  ServiceParts,
  'detachedMessages' | 'directories' | 'group' | 'logger' | 'recovery' | 'runner'
> {
  readonly folder: string;
  readonly keys: MailIdentity;
  readonly letterSealer: LetterSealer;
  readonly mailStore: MailStore;
  readonly topology: MailTopology;
  readonly applier: LetterApplier;
  readonly parsedLink: ParsedInviteLink | null;
  /** Binds this peer to the group of a welcome, and starts its replica. */
  readonly join: (group: GroupIdentity) => Promise<void>;
  /** Handles an event under an invite's tag. Returns false for any other. */
  readonly receiveRequest: (event: RelayEvent) => boolean;
  /** Handles an event that is no letter either, such as refusal mail. Returns false for any other. */
  readonly receiveOther: (event: RelayEvent) => boolean;
  /** Whether this peer wrote its letter with this `sentAt` after its last startup. */
  readonly hasWritten: (sentAt: number) => boolean;
  readonly onLetter: () => void;
  readonly onFull: () => void;
}

export class MailInbox {
  readonly #deps: MailInboxDeps;
  readonly #assembler = new LetterAssembler();
  readonly #welcomes: WelcomeSightings;
  readonly #held: HeldEvents;
  #hasRestored = false;
  /** The cursors that cover the last batch, until they are stored. */
  #applied: MailState['cursors'] | null = null;
  #letters: ReceivedLetter[] = [];
  #hasUnapplied = false;

  constructor(deps: MailInboxDeps) {
    const { folder, group, logger, mailStore, topology } = deps;
    this.#deps = deps;
    this.#held = new HeldEvents(folder, logger);
    this.#welcomes = new WelcomeSightings({ group, mailStore, topology });
  }

  /** Whether an event has arrived that {@link endBatch} has not covered. */
  get hasUnapplied(): boolean {
    return this.#hasUnapplied;
  }

  /** The tag under which this device's welcome is posted; null unless it is joining. */
  get welcomeTag(): string | null {
    const { group, keys, mailStore } = this.#deps;
    return mailStore.data.joining === null || group.id === null
      ? null
      : welcomeTagOf(group.id, keys.box);
  }

  /** Once after each start, receives the events that the last run has held. Call it when the watched tags are known. */
  async restore(): Promise<void> {
    if (this.#hasRestored) return;
    this.#hasRestored = true;
    for (const event of await this.#held.load()) this.receive(event);
  }

  receive(event: RelayEvent): void {
    this.#hasUnapplied = true;
    this.#held.hold(event);
    if (this.#deps.receiveRequest(event)) this.#held.update([event.id], { kind: 'answer' });
    else this.#held.update(this.#open(event), event.tag === null ? null : { kind: 'backlog' });
  }

  /** Returns the events that wait for no fragment and no batch any longer. */
  #open(event: RelayEvent): readonly string[] {
    const { group, applier, letterSealer, mailStore } = this.#deps;
    if (this.#deps.receiveOther(event)) return [event.id];
    if (event.tag === null) letterSealer.learnFrom(event);
    const opened = letterSealer.open(event);
    if (!opened.ok) {
      if (opened.error !== 'not-for-us') return [event.id];
      if (event.tag === null) this.#onUnreadable(event);
      else this.#welcomes.add(event, null);
      return [event.id];
    }
    const received = this.#assembler.add(event, opened.value);
    if (received === null) return [];
    const { recipients, sender, sentAt, welcome } = received.letter;
    if (!isBare(received.letter)) mailStore.weeklyKeys.mark(opened.value.openedWith, 'isUsed');
    // A welcome must have a tag, and any other letter must have none.
    if ((welcome === null) !== (event.tag === null)) return received.events;
    if (sender.key === group.self && this.#deps.hasWritten(sentAt)) return received.events;
    if (welcome !== null && event.tag === this.welcomeTag) letterSealer.learnFrom(event);
    const isLetterOrOwnWelcome = welcome === null || event.tag === this.welcomeTag;
    if (!isLetterOrOwnWelcome && !recipients.includes(shortKeyOf(group.self))) {
      if (applier.isFromMember(received)) this.#welcomes.add(event, received);
      return received.events;
    }
    // Treat a welcome that arrives after this device has joined as an ordinary letter: its sender did not know of the join.
    const letter = isLetterOrOwnWelcome ? received.letter : { ...received.letter, welcome: null };
    this.#deps.onLetter();
    if (this.#letters.push({ ...received, letter }) === BATCH_LETTERS_MAX) this.#deps.onFull();
    return [];
  }

  /** Handles a member's envelope that has no box for any key of this device: its sender did not know this device, or its weekly key. */
  #onUnreadable({ author, content, createdAt }: RelayEvent): void {
    const { directories, group, keys, mailStore, recovery, topology } = this.#deps;
    // This folder is an old copy, and the letter may have numbers that it lacks.
    if (
      author === keys.nostr &&
      mailStore.weeklyKeys.isAhead(senderBoxOf(content) ?? '', createdAt)
    ) {
      recovery.dispatch({
        kind: 'doubted',
        why: 'restored',
        since: mailStore.weeklyKeys.knownSince,
      });
      mailStore.requireReceipt('refill');
    }
    const sender = topology.otherDevices.find(({ nostr }) => nostr === author);
    const selfDevice = directories.mail.deviceOf(group.self);
    if (sender !== undefined && selfDevice !== null && createdAt > selfDevice.publishedAt)
      mailStore.trackUnreadableEnvelope(sender.member.key, createdAt);
  }

  /** Applies the collected letters. For a joining peer, the first welcome among them starts the replica. */
  async applyBatch(): Promise<void> {
    const { group, mailStore, runner } = this.#deps;
    const groupId = group.id;
    const batch = this.#letters;
    const cursors = mailStore.machine.cursors.snapshot();
    if (batch.length > 0) {
      if (groupId === null || (group.knownGroup !== null && runner.replica === null)) return;
      this.#letters = [];
      await this.#apply(batch, groupId);
    }
    for (const { events, letter } of batch) {
      const seq = letter.segment?.entries.at(-1)?.seq ?? 0;
      this.#held.update(events, { kind: 'log', seq });
    }
    this.#applied = cursors;
  }

  async #apply(batch: readonly ReceivedLetter[], groupId: Uint8Array): Promise<void> {
    const { group, join, applier, runner, topology } = this.#deps;
    const welcomes = batch.flatMap((received) => {
      const learned = groupOfWelcome(received.letter, groupId, this.#deps.parsedLink?.origin);
      return learned === null ? [] : [{ received, learned }];
    });
    // The group may have forked between two welcomes.
    welcomes.sort((a, b) => lineageOf(b.learned).length - lineageOf(a.learned).length);
    if (group.knownGroup === null && welcomes[0] !== undefined) await join(welcomes[0].learned);
    if (runner.replica === null) return;
    const letters = batch.filter(
      (received) =>
        received.letter.welcome === null &&
        applier.isFromMember(received) &&
        !topology.isForbiddenBrowser(received.letter.sender.key),
    );
    await applier.apply([...welcomes.map(({ received }) => received), ...letters]);
  }

  /** `isSynced`: the relays have served all that they had stored, or can't. */
  endBatch(isSynced: boolean): void {
    this.#hasUnapplied = this.#letters.length > 0;
    this.#welcomes.report(isSynced);
  }

  /** Deletes the held events. The relays are then read anew, if the mailbox ever runs again. */
  async discard(): Promise<void> {
    const { mailStore } = this.#deps;
    if (this.#held.all.length > 0) {
      mailStore.machine.cursors.store({});
      mailStore.scheduleSave();
      await mailStore.save();
    }
    this.#held.release(() => true);
    await this.#held.flush(() => this.#deps.runner.whenDurable());
  }

  /** Stores the cursors that cover the last batch. Call it after {@link endBatch}; calls must not overlap. */
  async storeProgress(served: ReadExtent): Promise<void> {
    const { detachedMessages, mailStore, runner } = this.#deps;
    const cursors = this.#applied;
    if (cursors === null) return;
    this.#applied = null;
    const extent = this.#hasUnapplied ? 'part' : served;
    const { commitIndex } = runner;
    const coveredTo = Math.max(commitIndex, mailStore.data.coveredTo);
    const isBeyond = (awaits: Awaited, seq: number): boolean =>
      awaits.kind === 'log' && awaits.seq > seq;
    if (extent !== 'part' && mailStore.data.hasGap)
      mailStore.machine.onBacklogRead(
        detachedMessages.all().length > 0 ||
          this.#held.all.some(({ awaits }) => isBeyond(awaits, coveredTo)),
      );
    const wall = wallNow();
    this.#held.release(({ awaits, since }) => {
      // What it waits for may still be posted late.
      if (extent === 'all' && Math.abs(wall - since) > LATE_MS) return true;
      if (awaits.kind !== 'log') return awaits.kind === 'backlog' && extent !== 'part';
      return !isBeyond(awaits, extent === 'part' ? commitIndex : coveredTo);
    });
    if (!(await this.#held.flush(() => runner.whenDurable()))) return;
    mailStore.machine.cursors.store(cursors);
    mailStore.scheduleSave();
  }
}
