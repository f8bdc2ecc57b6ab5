/**
 * The state of a group that its members have declared: its name, what its people are called, and who has left for good.
 * Every peer keeps it, also one without a screen, from the acts among its messages (record.ts). Peers with the same
 * final messages agree on it. What is not final yet counts as well, so that a group without a quorum does not wait for
 * it.
 */
import type { Features } from '../features.ts';
import { type MessageId, type PeerKey, type PersonKey, personOf, type Seq } from '../model.ts';
import type { Message } from '../protocol/types.ts';
import { DEPARTURE, FEATURES, isAct } from './record.ts';
import { payloadOf } from './payload.ts';

/** A name that somebody has given. */
interface Naming {
  /** Whom: a person, or null for the group. */
  readonly whom: PersonKey | null;
  readonly name: string;
  /** The message that says so. */
  readonly by: MessageId;
}

/** The state of one group. */
export class GroupProfile {
  readonly #isProven: (message: Message) => boolean;
  readonly #final = new Map<PersonKey | null, Naming>();
  /** The newest that are not final. */
  readonly #waiting = new Map<PersonKey | null, Naming>();
  readonly #departed = new Set<PeerKey>();
  /** Features that members' apps can read, by their own word. */
  readonly #features = new Map<PeerKey, Features>();
  readonly #since = new Map<PeerKey, Seq>();
  readonly #joined = new Map<PeerKey, Seq>();

  /** `isProven`: whether its author has signed a message. What others say in somebody's name does not count. */
  constructor(isProven: (message: Message) => boolean) {
    this.#isProven = isProven;
  }

  /** Takes a message that has become final, in the order of the log; true if that may have changed something. */
  noteFinal(message: Message & { readonly seq: Seq }): boolean {
    if (this.#noteDeparture(message) || this.#noteFeatures(message)) return true;
    const naming = this.#namingIn(message);
    if (naming === null) return false;
    this.#noteReturn(naming);
    const { name, whom } = naming;
    if (whom !== null && this.#final.get(whom)?.name !== name) this.#since.set(whom, message.seq);
    if (whom !== null) this.#noteJoined(whom, message.seq);
    this.#final.set(whom, naming);
    if (this.#waiting.get(whom)?.by === naming.by) this.#waiting.delete(whom);
    return true;
  }

  /** Takes a final list of voters; true if somebody is in one for the first time. */
  noteVoters(seq: Seq, voters: readonly { readonly key: PeerKey }[]): boolean {
    const newcomers = voters.filter(({ key }) => !this.#since.has(key));
    for (const { key } of newcomers) this.#since.set(key, seq);
    for (const { key } of voters) this.#noteJoined(key, seq);
    return newcomers.length > 0;
  }

  /** Takes a message that will become final; true if that may have changed something. */
  noteWaiting(message: Message): boolean {
    if (this.#noteDeparture(message) || this.#noteFeatures(message)) return true;
    const naming = this.#namingIn(message);
    if (naming === null) return false;
    this.#noteReturn(naming);
    this.#waiting.set(naming.whom, naming);
    return true;
  }

  /** Those who have left for good. */
  get departed(): ReadonlySet<PeerKey> {
    return this.#departed;
  }

  /** What the group is called; empty while nobody has named it. */
  get groupName(): string {
    return this.#newest(null) ?? '';
  }

  /** What somebody calls itself; null if it has never said so. */
  nameOf(key: PersonKey): string | null {
    return this.#newest(key);
  }

  /** The number with which somebody came, or took another name; null until that is final. */
  sinceOf(key: PeerKey): Seq | null {
    return this.#since.get(key) ?? null;
  }

  /** The number with which somebody came, whatever they are called since; null until that is final. */
  joinedOf(key: PeerKey): Seq | null {
    return this.#joined.get(key) ?? null;
  }

  #noteJoined(key: PeerKey, seq: Seq): void {
    // At a start the names come before the lists of voters, though some stand behind them in the log.
    this.#joined.set(key, Math.min(seq, this.joinedOf(key) ?? seq));
  }

  #newest(whom: PersonKey | null): string | null {
    return (this.#waiting.get(whom) ?? this.#final.get(whom))?.name ?? null;
  }

  /** What somebody's app can read beyond the first release, by their own word: nobody else's counts. */
  featuresOf(key: PeerKey): Features {
    return this.#features.get(key) ?? 0;
  }

  #noteFeatures(message: Message): boolean {
    const said = message.body[0] === FEATURES ? payloadOf(message.body) : null;
    if (said?.kind !== 'features' || !this.#isProven(message)) return false;
    this.#features.set(message.author, said.features);
    return true;
  }

  #noteDeparture(message: Message): boolean {
    if (message.body[0] !== DEPARTURE || payloadOf(message.body).kind !== 'departure') return false;
    if (this.#departed.has(message.author) || !this.#isProven(message)) return false;
    this.#departed.add(message.author);
    return true;
  }

  /** Somebody who says their name is here, also if they were about to leave for good. */
  #noteReturn({ whom }: Naming): void {
    if (whom !== null) this.#departed.delete(whom);
  }

  #namingIn(message: Message): Naming | null {
    if (!isAct(message.body)) return null;
    const said = payloadOf(message.body);
    const isNaming = said.kind === 'group-name' || said.kind === 'member-name';
    if (!isNaming || !this.#isProven(message)) return null;
    const whom = said.kind === 'group-name' ? null : personOf(message.author);
    return { whom, name: said.name, by: message.id };
  }
}
