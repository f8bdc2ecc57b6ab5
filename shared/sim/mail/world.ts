/** The relays, the true time and the devices of one schedule of the mail simulation. */
import { freshState, type MailState, RETENTION_MS } from '../../mailbox/state.ts';
import type { MessageId, PeerKey } from '../../model.ts';
import type { Member, Message } from '../../protocol/types.ts';
import { Random } from '../../random.ts';
import { type SimEvent, SimRelay } from './relays.ts';
import { SimReplica } from './replica.ts';

export interface SimDevice {
  readonly member: Member;
  readonly replica: SimReplica;
  readonly state: MailState;
  /** What its clock adds to the true time. */
  offsetMs: number;
  last: MessageId | null;
  /** When it last asked to join, on its own clock. */
  requestedAt: number;
  /** The records that another device has claimed to have left for it. */
  readonly promised: Set<MessageId>;
}

export class MailWorld {
  readonly random: Random;
  readonly relays: readonly SimRelay[];
  readonly devices: SimDevice[] = [];
  readonly records: Message[] = [];
  readonly subjects = new Map<MessageId, Member>();
  /** Whether the first device numbers the records. Otherwise all stay pending, as in a group of phones. */
  readonly hasVoter: boolean;
  readonly hasWrongClocks: boolean;
  time = 1_800_000_000_000;
  #serial = 0;

  constructor(seed: number) {
    const random = (this.random = new Random(seed));
    this.relays = Array.from(
      { length: 2 + random.below(3) },
      (_, index) => new SimRelay(`relay ${index}`, random.chance(0.3)),
    );
    this.hasVoter = random.chance(0.6);
    this.hasWrongClocks = random.chance(0.6);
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
      promised: new Set(),
    };
    this.devices.push(device);
    return device;
  }

  write(device: SimDevice, type: number, subject?: Member): Message {
    const [id, author, sentAt] = [this.nextId(), device.member.key, this.time + device.offsetMs];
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

  /** A claim holds while the relays keep what they had when it was made. */
  drop(relay: SimRelay, isDropped: (event: SimEvent) => boolean): void {
    const keys = new Set<PeerKey>(relay.drop(isDropped).flatMap(({ sealedFor }) => sealedFor));
    for (const { member, promised } of this.devices) if (keys.has(member.key)) promised.clear();
  }
}
