/** The shared state of one run of the mail simulation: the relays, the devices, and the true time, without any clock skew. */
import { freshState, type MailState, RETENTION_MS } from '../../mailbox/state.ts';
import type { PeerInfo, MessageId, PeerKey } from '../../model.ts';
import type { Message } from '../../protocol/types.ts';
import { Random } from '../../util/random.ts';
import { type SimEvent, SimRelay } from './relays.ts';
import { SimReplica } from './replica.ts';

export interface SimDevice {
  readonly member: PeerInfo;
  readonly replica: SimReplica;
  readonly state: MailState;
  /** The device's clock skew: its clock minus the true time. */
  offsetMs: number;
  last: MessageId | null;
  /** When the device last asked to join, on its own clock. */
  requestedAt: number;
  /** The true time at which it was invited, and the relays in its link. */
  readonly link: { readonly madeAt: number; readonly relays: readonly string[] };
  /** The records that another device has reported as stored on the relays for this one. */
  readonly promised: Set<MessageId>;
  /** See `HeldEvents`. */
  held: readonly SimEvent[];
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
      last: null,
      requestedAt: 0,
      link: { madeAt: this.time, relays: this.#newestRelays },
      held: [],
      promised: new Set(),
    };
    this.devices.push(device);
    return device;
  }

  write(device: SimDevice, type: number, subject?: PeerInfo): Message {
    const id = this.nextId();
    const author = device.member.key;
    const sentAt = this.time + device.offsetMs;
    const message = { id, author, after: device.last, sentAt, body: Uint8Array.of(type) };
    if (subject !== undefined) this.subjects.set(id, subject);
    device.last = id;
    device.replica.add([message]);
    this.records.push(message);
    return message;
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
