/** The weekly keys of a simulated device, and those that it knows of others, as in `WeeklyKeys` and `LetterSealer`. A key is only a name. */
import {
  erasureTimeOf,
  type KeyTimes,
  replacementTimeOf,
  withoutFuture,
} from '../../mailbox/key-schedule.ts';
import type { PeerKey } from '../../model.ts';
import { must } from '../../util/assert.ts';
import type { SimEvent } from './relays.ts';

interface SimKey extends KeyTimes {
  readonly box: string;
  readonly isAnnounced: boolean;
}

/** The weekly key in a device's mail keys. The name of its lasting key is its `PeerKey`. */
export const firstBoxOf = (device: PeerKey): string => `first ${device}`;

export class SimKeyring {
  /** When this device has last sealed a letter for weekly keys. */
  sealedAt = 0;
  /** The time of the newest event that it could not open. */
  leftOutAt = 0;
  readonly #self: PeerKey;
  /** The newest first. */
  #keys: readonly SimKey[];
  #announced = new Map<PeerKey, SimEvent>();

  constructor(self: PeerKey, createdAt: number) {
    this.#self = self;
    const box = firstBoxOf(self);
    this.#keys = [{ box, createdAt, replacedAt: null, isUsed: false, isAnnounced: true }];
  }

  get current(): SimKey {
    return must(this.#keys[0], 'there is a weekly key');
  }

  /** All that a thief would find, the lasting key included. */
  get boxes(): readonly string[] {
    return [this.#self, ...this.#keys.map(({ box }) => box)];
  }

  copy(): SimKeyring {
    const copy = Object.assign(new SimKeyring(this.#self, 0), this);
    [copy.#keys, copy.#announced] = [this.#keys, new Map(this.#announced)];
    return copy;
  }

  /** The key of this device that opens an event; undefined if it has none. */
  openerOf({ boxes }: SimEvent): string | undefined {
    return this.boxes.find((box) => boxes.includes(box));
  }

  weeklyKeyOf(device: PeerKey): string {
    if (device === this.#self) return this.current.box;
    return this.#announced.get(device)?.senderBox ?? firstBoxOf(device);
  }

  /** Takes the sender's key from an envelope. Returns whether this device may have sealed for the replaced one since then. */
  learnFrom(event: SimEvent): boolean {
    const { author, createdAt } = event;
    const before = this.weeklyKeyOf(author);
    if (createdAt > (this.#announced.get(author)?.createdAt ?? 0))
      this.#announced.set(author, event);
    return createdAt < this.sealedAt && this.weeklyKeyOf(author) !== before;
  }

  mark(box: string, flag: 'isAnnounced' | 'isUsed'): void {
    this.#keys = this.#keys.map((key) => (key.box === box ? { ...key, [flag]: true } : key));
  }

  replaceIfOld(wall: number, newBox: () => string): void {
    this.#keys = this.#keys.map((key) => withoutFuture(key, wall));
    if (wall < replacementTimeOf(this.current)) return;
    this.#keys = [
      { box: newBox(), createdAt: wall, replacedAt: null, isUsed: false, isAnnounced: false },
      { ...this.current, replacedAt: wall },
      ...this.#keys.slice(1),
    ];
  }

  /** Erases the keys that were due when the relays were last read. */
  eraseDue(wall: number, readAt: number): void {
    this.#keys = this.#keys
      .map((key) => withoutFuture(key, wall))
      .filter((key) => erasureTimeOf(key) > readAt);
  }
}
