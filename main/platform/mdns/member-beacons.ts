/**
 * A challenge-response protocol by which members of a group recognise each other while outsiders listen.
 *
 * A host multicasts a fresh nonce. Every Lockstep app answers, whatever its groups are, with one entry for each of
 * them. Without the group's id an entry is indistinguishable from random bytes, and it is valid only for this nonce and
 * this sender address. So replaying a query or an answer triggers no connection, and reveals nothing that links two
 * hosts.
 *
 * An answer carries a nonce of its own, which the first host answers in turn. Then each knows the other's address.
 */
import { bytesEqual } from '../../../shared/protocol/types.ts';
import { formatAddress } from '../../util/addresses.ts';
import { hexOf } from '../../util/bytes.ts';
import { hmac, secureRandomBytes, secretsEqual, sha256 } from '../../peer/keys/identity.ts';
import type { DiscoveringPeer } from '../../peer/network/local-discovery.ts';
import { type BeaconAnswer, BEACON_ENTRY_BYTES, BEACON_NONCE_BYTES } from './service-records.ts';

/** How long a nonce can be answered. A host in the same network takes a fraction of a second. */
const ANSWER_MS = 5_000;
/** Entries are padded with random ones to a multiple of this, which hides how many groups a user has. */
const PADDING_MULTIPLE = 8;
/** The most entries that fit into one datagram. Groups beyond this limit are not announced. */
const ENTRIES_MAX = 64;
/** Maximum number of addresses reported to one peer in one network: a hostile member could announce all of its ports. */
const ADDRESSES_MAX = 64;
/** An entry is a tag, the masked port, and a MAC of the port; these are the first two lengths, bytes. */
const TAG_BYTES = 8;
const PORT_BYTES = 2;

interface SentNonce {
  readonly at: number;
  /** The nonce was sent in a query, so this host replies to each answer with an answer of its own. */
  readonly isQuestion: boolean;
}

/** Creates this host's nonces and answers, and finds the members of its groups in other hosts' answers. */
export class MemberBeacons {
  /** The discovering peers, each with the addresses already reported to it in this network. */
  readonly #peers = new Map<DiscoveringPeer, Set<string>>();
  /** The nonces that this host has sent, oldest first. */
  readonly #sentNonces = new Map<string, SentNonce>();

  add(peer: DiscoveringPeer): void {
    this.#peers.set(peer, new Set());
  }

  remove(peer: DiscoveringPeer): void {
    this.#peers.delete(peer);
  }

  /**
   * After a network change, all addresses are reported again: a member may now be at an address that was already reported, either for
   * another member or for itself.
   */
  moved(): void {
    for (const reported of this.#peers.values()) reported.clear();
  }

  /** A fresh nonce for a query. */
  ask(): Uint8Array {
    return this.#newNonce(true);
  }

  /** This host's answer to the nonce `to`. `host` is its own address. */
  answer(to: Uint8Array, host: string): BeaconAnswer {
    const number = this.#newNonce(false);
    const ports = new Map(
      [...this.#peers.keys()].flatMap(({ groupId, port }) =>
        port === null ? [] : [[hexOf(groupId), port]],
      ),
    );
    const entries = [...ports]
      .slice(0, ENTRIES_MAX)
      .map(([groupId, port]) =>
        entryOf(port, secretOf(Buffer.from(groupId, 'hex'), { to, number }, host)),
      );
    while (entries.length === 0 || entries.length % PADDING_MULTIPLE > 0)
      entries.push(secureRandomBytes(BEACON_ENTRY_BYTES));
    return { kind: 'answer', to, number, entries };
  }

  /** Whether this host has sent the nonce. */
  hasSentNonce(number: Uint8Array): boolean {
    return this.#sentNonces.has(hexOf(number));
  }

  /** Reports `host`'s address to each local peer whose group is in the answer. Returns whether this host should answer back. */
  receive(answer: BeaconAnswer, host: string): boolean {
    this.#dropExpiredNonces();
    const sent = this.#sentNonces.get(hexOf(answer.to));
    if (sent === undefined) return false;
    for (const [{ found, groupId }, reported] of this.#peers) {
      const port = portIn(answer.entries, secretOf(groupId, answer, host));
      if (port === null) continue;
      const address = formatAddress({ host, port });
      if (reported.has(address) || reported.size >= ADDRESSES_MAX) continue;
      reported.add(address);
      found(address);
    }
    return sent.isQuestion;
  }

  #newNonce(isQuestion: boolean): Uint8Array {
    this.#dropExpiredNonces();
    const number = secureRandomBytes(BEACON_NONCE_BYTES);
    this.#sentNonces.set(hexOf(number), { at: performance.now(), isQuestion });
    return number;
  }

  #dropExpiredNonces(): void {
    for (const [number, { at }] of this.#sentNonces) {
      if (performance.now() - at <= ANSWER_MS) return;
      this.#sentNonces.delete(number);
    }
  }
}

/** The secret of one answer from one host, which only members can derive. */
function secretOf(
  groupId: Uint8Array,
  { number, to }: Pick<BeaconAnswer, 'number' | 'to'>,
  host: string,
): Uint8Array {
  const parts = [Buffer.from('lockstep nearby\0'), to, number, Buffer.from(host)];
  return hmac(groupId, Buffer.concat(parts));
}

/** An answer's entry for one group: it gives the port to those who know the secret. */
function entryOf(port: number, secret: Uint8Array): Uint8Array {
  const tag = secret.subarray(0, TAG_BYTES);
  const maskedPort = Buffer.alloc(PORT_BYTES);
  maskedPort.writeUInt16BE(port ^ maskOf(secret));
  const mac = sha256(Buffer.concat([secret, maskedPort]));
  return Buffer.concat([tag, maskedPort, mac]).subarray(0, BEACON_ENTRY_BYTES);
}

/** The member's port; null if no entry is valid for this secret. */
function portIn(entries: readonly Uint8Array[], secret: Uint8Array): number | null {
  const tag = secret.subarray(0, TAG_BYTES);
  const entry = entries.find((candidate) => bytesEqual(candidate.subarray(0, TAG_BYTES), tag));
  if (entry === undefined) return null;
  const port = Buffer.from(entry).readUInt16BE(TAG_BYTES) ^ maskOf(secret);
  return secretsEqual(entry, entryOf(port, secret)) ? port : null;
}

/** The XOR mask of the port. */
function maskOf(secret: Uint8Array): number {
  return Buffer.from(secret).readUInt16BE(TAG_BYTES);
}
