/** Opens the envelopes that the relays serve, and collects their letters until they are applied as one batch. */
import { shortKeyOf } from '../../../shared/short-key.ts';
import { type GroupIdentity, lineageOf } from '../keys/group-id.ts';
import type { ParsedInviteLink } from '../keys/invite.ts';
import type { RelayEvent } from '../network/nostr-relays.ts';
import type { ServiceParts } from '../services/parts.ts';
import type { Sealer } from '../sealing/envelope.ts';
import { LetterAssembler, type ReceivedLetter } from './fragments.ts';
import { welcomeTagOf } from './joining/join-request.ts';
import { groupOfWelcome } from './joining/mail-joiner.ts';
import { WelcomeSightings } from './joining/welcome-sightings.ts';
import type { MailIdentity } from '../sealing/mail-identity.ts';
import type { LetterApplier } from './letter-applier.ts';
import type { MailStore } from './mail-store.ts';
import type { MailTopology } from './mail-topology.ts';

/** With this many letters the batch is applied at once, which bounds its memory. */
const BATCH_LETTERS_MAX = 1_000;

export interface MailInboxDeps extends Pick<ServiceParts, 'directories' | 'group' | 'runner'> {
  readonly keys: MailIdentity;
  readonly sealer: Sealer;
  readonly mailStore: MailStore;
  readonly topology: MailTopology;
  readonly applier: LetterApplier;
  readonly parsedLink: ParsedInviteLink | null;
  /** Binds this peer to the group of a welcome, and starts its replica. */
  readonly join: (group: GroupIdentity) => Promise<void>;
  /** Handles an event other than a letter, such as a join request or refusal mail. Returns false if it is neither. */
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
  #letters: ReceivedLetter[] = [];
  #hasUnapplied = false;

  constructor(deps: MailInboxDeps) {
    const { group, mailStore, topology } = deps;
    this.#deps = deps;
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

  receive(event: RelayEvent): void {
    const { group, applier, sealer, mailStore } = this.#deps;
    this.#hasUnapplied = true;
    if (this.#deps.receiveOther(event)) return;
    const opened = sealer.open(event.content);
    if (!opened.ok) {
      if (opened.error !== 'not-for-us') return;
      if (event.tag === null) this.#onUnreadable(event);
      else this.#welcomes.add(event, null);
      return;
    }
    // Events under this device's welcome tag do not block the cursor: that tag is always read from its beginning, and non-members can post
    // under it.
    const hasOwnTag = event.tag !== null && event.tag === this.welcomeTag;
    if (!hasOwnTag) mailStore.machine.cursors.hold(event);
    const received = this.#assembler.add(event, opened.value);
    if (received === null) return;
    mailStore.machine.cursors.release(received.events);
    const { recipients, sender, sentAt, welcome } = received.letter;
    // A welcome must have a tag, and any other letter must have none.
    if ((welcome === null) !== (event.tag === null)) return;
    if (sender.key === group.self && this.#deps.hasWritten(sentAt)) return;
    const isLetterOrOwnWelcome = welcome === null || hasOwnTag;
    if (!isLetterOrOwnWelcome && !recipients.includes(shortKeyOf(group.self))) {
      if (applier.isFromMember(received)) this.#welcomes.add(event, received);
      return;
    }
    // Treat a welcome that arrives after this device has joined as an ordinary letter: its sender did not know of the join.
    const letter = isLetterOrOwnWelcome ? received.letter : { ...received.letter, welcome: null };
    this.#deps.onLetter();
    if (this.#letters.push({ ...received, letter }) === BATCH_LETTERS_MAX) this.#deps.onFull();
  }

  /** Handles a member's envelope that was not sealed for this device, because the sender did not know its keys yet. */
  #onUnreadable({ author, createdAt }: RelayEvent): void {
    const { directories, group, mailStore, topology } = this.#deps;
    const sender = topology.otherDevices.find(({ nostr }) => nostr === author);
    const selfDevice = directories.mail.deviceOf(group.self);
    if (sender !== undefined && selfDevice !== null && createdAt > selfDevice.publishedAt)
      mailStore.trackUnreadableEnvelope(sender.member.key, createdAt);
  }

  /** Applies the collected letters. For a joining peer, the first welcome among them starts the replica. */
  async applyBatch(): Promise<void> {
    const { group, join, applier, runner, topology } = this.#deps;
    const groupId = group.id;
    const batch = this.#letters;
    if (
      batch.length === 0 ||
      groupId === null ||
      (group.knownGroup !== null && runner.replica === null)
    )
      return;
    this.#letters = [];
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

  /** Saves the cursors, unless more letters have arrived meanwhile. `isSynced`: the relays have served all that they had stored. */
  endBatch(isSynced: boolean): void {
    const { mailStore } = this.#deps;
    this.#hasUnapplied = this.#letters.length > 0;
    if (!this.#hasUnapplied) {
      mailStore.machine.cursors.advance();
      mailStore.scheduleSave();
    }
    this.#welcomes.report(isSynced);
  }
}
