/** The shared state of one run of the mail simulation: the relays, the devices, and the true time, without any clock skew. */
import { recordsIn } from '../../mailbox/letter.ts';
import { freshState, type MailState, RETENTION_MS } from '../../mailbox/state.ts';
import type { PeerInfo, MessageId, PeerKey } from '../../model.ts';
import type { Message } from '../../protocol/types.ts';
import { isExpiredForm } from '../../record/expiry.ts';
import { encodeRecord } from '../../record/record.ts';
import { Random } from '../../util/random.ts';
import { KeyChecker } from './key-checker.ts';
import { firstBoxOf, SimKeyring } from './keyring.ts';
import { type SimEvent, SimRelay } from './relays.ts';
import { SimReplica } from './replica.ts';

const NO_BYTES = new Uint8Array(0);
const NO_PROOF = { leafIndex: 0, path: NO_BYTES, signature: NO_BYTES };

/** What a device stores. A restore replaces it with an old copy. */
export interface SimFolder {
  replica: SimReplica;
  state: MailState;
  keys: SimKeyring;
  /** See `HeldEvents`. */
  held: readonly SimEvent[];
}

export function copyOf({ held, keys, replica, state }: SimFolder): SimFolder {
  const saved = JSON.parse(JSON.stringify(state)) as MailState;
  return { replica: replica.copy(), state: saved, keys: keys.copy(), held };
}

export interface SimDevice extends SimFolder {
  readonly member: PeerInfo;
  readonly keyChecker: KeyChecker;
  /** The device's clock skew: its clock minus the true time. */
  offsetMs: number;
  /** When the device last asked to join, on its own clock. */
  requestedAt: number;
  /** The true time at which it was invited, and the relays in its link. */
  readonly link: { readonly madeAt: number; readonly relays: readonly string[] };
  /** The records that another device has reported as stored on the relays for this one. */
  readonly promised: Set<MessageId>;
  /** The records that reached it for an erased key, or as premature tombstones. */
  readonly refused: Set<MessageId>;
}

/** The first device's choice of relays. */
interface SimChoice {
  readonly record: Message;
  /** The true time. */
  readonly madeAt: number;
  readonly relays: readonly string[];
}

export class MailWorld {
  readonly random: Random;
  readonly relays: readonly SimRelay[];
  readonly firstRelays: readonly string[];
  readonly choices: SimChoice[] = [];
  readonly devices: SimDevice[] = [];
  readonly records: Message[] = [];
  readonly subjects = new Map<MessageId, PeerInfo>();
  /** Whether the first device assigns sequence numbers. Otherwise all records stay pending, as in a group of phones. */
  readonly hasVoter: boolean;
  readonly hasWrongClocks: boolean;
  /** By key: the true time of the first letter with records that it opens. */
  readonly firstUses = new Map<string, number>();
  /** How often the run has reached these cases. */
  readonly counts = { claims: 0, restores: 0, thefts: 0, tombstones: 0, unreadable: 0 };
  time = 1_800_000_000_000;
  #serial = 0;

  constructor(seed: number) {
    const random = (this.random = new Random(seed));
    const count = 2 + random.below(3);
    this.relays = Array.from(
      { length: 2 * count },
      (_, index) => new SimRelay(`relay ${index}`, random.chance(0.3)),
    );
    this.firstRelays = this.relays.slice(0, count).map(({ url }) => url);
    this.hasVoter = random.chance(0.6);
    this.hasWrongClocks = random.chance(0.6);
  }

  get #newestRelays(): readonly string[] {
    return this.choices.at(-1)?.relays ?? this.firstRelays;
  }

  /** Registers this record as a new choice of relays, which replaces either one relay or all of them. */
  replaceRelays(record: Message): void {
    const before = this.#newestRelays;
    const kept = this.random.chance(0.5) ? before.slice(1) : [];
    const spares = this.relays.map(({ url }) => url).filter((url) => !before.includes(url));
    const relays = [...kept, ...spares].slice(0, before.length);
    this.choices.push({ record, madeAt: this.time, relays });
  }

  nextId(): string {
    return `#${++this.#serial}`;
  }

  addDevice(): SimDevice {
    const id = this.devices.length + 1;
    const member = { id, key: String(id).padStart(8, '0').repeat(8), name: `${id}`, address: '' };
    const device: SimDevice = {
      member,
      replica: new SimReplica(this.subjects),
      state: freshState(this.time),
      offsetMs: 0,
      keys: new SimKeyring(member.key, this.time),
      keyChecker: new KeyChecker(firstBoxOf(member.key)),
      requestedAt: 0,
      link: { madeAt: this.time, relays: this.#newestRelays },
      held: [],
      promised: new Set(),
      refused: new Set(),
    };
    this.devices.push(device);
    return device;
  }

  write(device: SimDevice, type: number, subject?: PeerInfo, lifetimeMs = 0): Message {
    const id = this.nextId();
    const author = device.member.key;
    const sentAt = this.time + device.offsetMs;
    const expiring = { type, salt: NO_BYTES, content: NO_BYTES, expiresAt: sentAt + lifetimeMs };
    const body = lifetimeMs === 0 ? Uint8Array.of(type) : encodeRecord(expiring, NO_PROOF);
    const message = { id, author, after: device.replica.lastOf(author), sentAt, body };
    if (subject !== undefined) this.subjects.set(id, subject);
    device.replica.add([message]);
    this.records.push(message);
    return message;
  }

  /** A relay has stored the event, and may record it for ever. */
  trackStored(event: SimEvent): void {
    const records = event.letter === null ? [] : recordsIn(event.letter);
    for (const box of records.length > 0 ? event.boxes : [])
      if (!this.firstUses.has(box)) this.firstUses.set(box, this.time);
    this.counts.tombstones += records.filter(({ body }) => isExpiredForm(body)).length;
    for (const { keyChecker, member } of this.devices)
      keyChecker.onStored(event, member.key === event.author);
  }

  advance(ms: number): void {
    this.time += Math.ceil(ms);
    for (const relay of this.relays)
      this.drop(relay, ({ createdAt }) => createdAt + RETENTION_MS <= this.time);
  }

  drop(relay: SimRelay, isDropped: (event: SimEvent) => boolean): void {
    this.voidClaims(relay.drop(isDropped));
  }

  /** Cancels the delivery claims for the recipients of lost events: a claim holds only while the relays keep the events they had then. */
  voidClaims(lost: readonly SimEvent[]): void {
    const keys = new Set<PeerKey>(lost.flatMap(({ sealedFor }) => sealedFor));
    for (const { member, promised } of this.devices) if (keys.has(member.key)) promised.clear();
  }
}
