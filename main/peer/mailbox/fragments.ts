/**
 * Turns a letter into the contents of envelopes and back. The signed letter is split where it exceeds one envelope.
 *
 *     fragment         letter id 8 · index 1 · count 1 · bytes
 *     signed letter    signature 64 · letter
 */
import { decodeLetter, encodeLetter, type Letter } from '../../../shared/mailbox/letter.ts';
import { encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import { SIGNATURE_BYTES } from '../../../shared/record/record.ts';
import { assert } from '../../../shared/util/assert.ts';
import { concatBytes, hexOf } from '../../util/bytes.ts';
import { type Identity, secureRandomBytes, verifySignature } from '../keys/identity.ts';
import type { RelayEvent } from '../network/nostr-relays.ts';
import type { OpenedEnvelope } from '../sealing/envelope.ts';

const ID_BYTES = 8;
const HEADER_BYTES = ID_BYTES + 2;
/** Enough for the largest entry, or a welcome, with the longest receipt, fork evidence and sections, in a group of the largest size. */
const FRAGMENTS_MAX = 12;
/**
 * The maximum number of buffered fragments per sender (8 MiB) and in total (32 MiB); the oldest incomplete letter is evicted. The limits
 * are high because envelopes are posted round-robin, so the first relay to answer leaves most letters of a backlog incomplete.
 */
const HELD_EACH_MAX = 256;
const HELD_MAX = 1_024;
const CONTEXT = encodeUtf8('lockstep letter\0');

/** What a fragment and the signature add to a letter. */
export const LETTER_OVERHEAD = HEADER_BYTES + SIGNATURE_BYTES;

/** `capacity` is the room for content in one envelope. */
export function fragmentsOf(
  letter: Letter,
  identity: Identity,
  capacity: number,
): readonly Uint8Array[] {
  const bytes = encodeLetter(letter);
  const signed = concatBytes(identity.sign(concatBytes(CONTEXT, bytes)), bytes);
  const id = secureRandomBytes(ID_BYTES);
  const bytesPerFragment = capacity - HEADER_BYTES;
  const count = Math.ceil(signed.length / bytesPerFragment);
  assert(count <= FRAGMENTS_MAX, 'a letter has at most FRAGMENTS_MAX fragments');
  return Array.from({ length: count }, (_, index) =>
    concatBytes(
      id,
      Uint8Array.of(index, count),
      signed.subarray(index * bytesPerFragment, (index + 1) * bytesPerFragment),
    ),
  );
}

/** A letter whose signature is that of its sender. */
export interface ReceivedLetter {
  readonly letter: Letter;
  /** The Nostr key that has signed its events. */
  readonly nostr: string;
  /** The ids of its events. */
  readonly events: readonly string[];
  /** The time of one of its events, on the sender's own clock. `letter.sentAt` follows the group's fastest clock. */
  readonly postedAt: number;
}

interface Fragment {
  readonly event: string;
  readonly bytes: Uint8Array;
}

export class LetterAssembler {
  /** The fragments of incomplete letters, keyed by the sender's Nostr key, the letter's id and its fragment count. */
  readonly #incomplete = new Map<string, Map<number, Fragment>>();

  /** Returns the letter that this envelope completes, if that is well-formed and signed. */
  add(
    { author, createdAt, id: event }: Pick<RelayEvent, 'author' | 'createdAt' | 'id'>,
    { content }: Pick<OpenedEnvelope, 'content'>,
  ): ReceivedLetter | null {
    const [index = 0, count = 0] = content.subarray(ID_BYTES, HEADER_BYTES);
    if (index >= count || count > FRAGMENTS_MAX) return null;
    const key = `${author}${hexOf(content.subarray(0, ID_BYTES))}${count}`;
    const fragments = this.#incomplete.get(key) ?? new Map<number, Fragment>();
    fragments.set(index, { event, bytes: content.subarray(HEADER_BYTES) });
    if (fragments.size < count) {
      this.#hold(key, author, fragments);
      return null;
    }
    this.#incomplete.delete(key);
    const all = [...fragments].sort(([a], [b]) => a - b).map(([, fragment]) => fragment);
    const signed = concatBytes(...all.map(({ bytes }) => bytes));
    const signature = signed.subarray(0, SIGNATURE_BYTES);
    const bytes = signed.subarray(SIGNATURE_BYTES);
    const letter = decodeLetter(bytes);
    if (
      letter === null ||
      !verifySignature(letter.sender.key, concatBytes(CONTEXT, bytes), signature)
    )
      return null;
    return {
      letter,
      nostr: author,
      events: all.map((fragment) => fragment.event),
      postedAt: createdAt,
    };
  }

  #hold(key: string, author: string, fragments: Map<number, Fragment>): void {
    this.#incomplete.set(key, fragments);
    const all = [...this.#incomplete];
    const authorLetters = all.filter(([one]) => one.startsWith(author));
    const fragmentCount = (letters: typeof all): number =>
      letters.reduce((sum, [, { size }]) => sum + size, 0);
    const [oldest] =
      fragmentCount(authorLetters) > HELD_EACH_MAX
        ? authorLetters
        : fragmentCount(all) > HELD_MAX
          ? all
          : [];
    if (oldest !== undefined) this.#incomplete.delete(oldest[0]);
  }
}
