/**
 * How members of a group recognise each other while strangers listen.
 *
 * A computer says a number that was never used before. Every computer with Lockstep answers, whatever its groups are, with
 * an entry for each of them. Only somebody who knows a group's id can tell its entry from chance. An entry
 * counts for this number and this place only. So a stranger who repeats a question or an answer makes nobody call, and
 * hears nothing that links two computers.
 *
 * An answer brings a number of its own, which the first computer answers in turn. Then both know where the other one is.
 */
import { bytesEqual } from '../../../shared/protocol/types.ts';
import { formatAddress } from '../../peer/network/addresses.ts';
import { hexOf } from '../../peer/bytes.ts';
import { hmac, random, secretsEqual, sha256 } from '../../peer/keys/identity.ts';
import type { Seeker } from '../../peer/network/local-discovery.ts';
import { type Answer, ENTRY_BYTES, NUMBER_BYTES } from './service-records.ts';

/** How long a number can be answered, milliseconds. A computer in the same network takes a fraction of a second. */
const ANSWER_MS = 5_000;
/** Entries come in packs, filled up with chance: how many groups a person has is nobody's business. */
const PACK = 8;
/** More do not fit into one datagram. Further groups are not announced. */
const ENTRIES_MAX = 64;
/** A seeker hears of so many places in one network: a member can name all of its ports. */
const PLACES_MAX = 64;
/** Parts of an entry, bytes: a mark, the hidden port, and a seal on both. */
const [MARK_BYTES, PORT_BYTES] = [8, 2];

interface Asked {
  readonly at: number;
  /** It was for everybody, and whoever answers it gets an answer. */
  readonly isQuestion: boolean;
}

export class Members {
  /** With the places in this network that each has heard of. */
  readonly #seekers = new Map<Seeker, Set<string>>();
  /** Numbers that this computer has said, oldest first. */
  readonly #asked = new Map<string, Asked>();

  add(seeker: Seeker): void {
    this.#seekers.set(seeker, new Set());
  }

  remove(seeker: Seeker): void {
    this.#seekers.delete(seeker);
  }

  /** In another network a member may be where another one was, or be back where it was before: tell every place anew. */
  moved(): void {
    for (const places of this.#seekers.values()) places.clear();
  }

  /** A number for everybody to answer. */
  ask(): Uint8Array {
    return this.#newNumber(true);
  }

  /** What this computer, which has the address `host`, says to a number. */
  answer(to: Uint8Array, host: string): Answer {
    const number = this.#newNumber(false);
    const ports = new Map(
      [...this.#seekers.keys()].flatMap(({ group, port }) =>
        port === null ? [] : [[hexOf(group), port]],
      ),
    );
    const entries = [...ports]
      .slice(0, ENTRIES_MAX)
      .map(([group, port]) =>
        entryOf(port, secretOf(Buffer.from(group, 'hex'), { to, number }, host)),
      );
    while (entries.length === 0 || entries.length % PACK > 0) entries.push(random(ENTRY_BYTES));
    return { kind: 'answer', to, number, entries };
  }

  /** Whether this number is this computer's own. */
  hasAsked(number: Uint8Array): boolean {
    return this.#asked.has(hexOf(number));
  }

  /** Tells the seekers which members are at `host`. Returns whether the answer is to be answered. */
  hear(answer: Answer, host: string): boolean {
    this.#forget();
    const asked = this.#asked.get(hexOf(answer.to));
    if (asked === undefined) return false;
    for (const [{ found, group }, places] of this.#seekers) {
      const port = portIn(answer.entries, secretOf(group, answer, host));
      if (port === null) continue;
      const place = formatAddress({ host, port });
      if (places.has(place) || places.size >= PLACES_MAX) continue;
      places.add(place);
      found(place);
    }
    return asked.isQuestion;
  }

  #newNumber(isQuestion: boolean): Uint8Array {
    this.#forget();
    const number = random(NUMBER_BYTES);
    this.#asked.set(hexOf(number), { at: performance.now(), isQuestion });
    return number;
  }

  #forget(): void {
    for (const [number, { at }] of this.#asked) {
      if (performance.now() - at <= ANSWER_MS) return;
      this.#asked.delete(number);
    }
  }
}

/** What only members know of one answer from one place. */
function secretOf(
  group: Uint8Array,
  { number, to }: Pick<Answer, 'number' | 'to'>,
  host: string,
): Uint8Array {
  const words = [Buffer.from('lockstep nearby\0'), to, number, Buffer.from(host)];
  return hmac(group, Buffer.concat(words));
}

/** What an answer says about one group: that a member listens at this port, for those who know the secret. */
function entryOf(port: number, secret: Uint8Array): Uint8Array {
  const mark = secret.subarray(0, MARK_BYTES);
  const hidden = Buffer.alloc(PORT_BYTES);
  hidden.writeUInt16BE(port ^ maskOf(secret));
  const seal = sha256(Buffer.concat([secret, hidden]));
  return Buffer.concat([mark, hidden, seal]).subarray(0, ENTRY_BYTES);
}

/** Where a member listens; null if none of the entries is by a member. */
function portIn(entries: readonly Uint8Array[], secret: Uint8Array): number | null {
  const mark = secret.subarray(0, MARK_BYTES);
  const entry = entries.find((each) => bytesEqual(each.subarray(0, MARK_BYTES), mark));
  if (entry === undefined) return null;
  const port = Buffer.from(entry).readUInt16BE(MARK_BYTES) ^ maskOf(secret);
  return secretsEqual(entry, entryOf(port, secret)) ? port : null;
}

/** Hides a port, and shows it again. */
function maskOf(secret: Uint8Array): number {
  return Buffer.from(secret).readUInt16BE(MARK_BYTES);
}
