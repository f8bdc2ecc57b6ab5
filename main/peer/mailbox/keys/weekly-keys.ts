/**
 * This device's weekly keys: the random X25519 keys that give its mail forward secrecy (../README.md). They have a file of their own, of
 * which no damaged copy is kept. Losing it loses no message: the letters for its keys are posted again.
 */
import { crypto } from '#platform/crypto';
import { files } from '#platform/files';
import * as v from 'valibot';
import {
  erasureTimeOf,
  replacementTimeOf,
  withoutFuture,
} from '../../../../shared/mailbox/key-schedule.ts';
import { count, key as hexKey } from '../../../../shared/mailbox/state.ts';
import { KEY_BYTES } from '../../../../shared/protocol/wire/key.ts';
import { must } from '../../../../shared/util/assert.ts';
import { parseJson } from '../../../../shared/util/parse-json.ts';
import { bytesOfHex, hexOf } from '../../../util/bytes.ts';
import { wallNow } from '../../../util/clock.ts';
import type { StateWriter } from '../../../util/state-writer.ts';
import { secureRandomBytes } from '../../keys/identity.ts';

export const WEEKLY_KEYS_FILE = 'weekly-keys.json';

const KEY = v.object({
  secret: hexKey,
  box: hexKey,
  createdAt: count,
  replacedAt: v.nullable(count),
  isUsed: v.boolean(),
  /** The other devices can know it: a relay has stored a letter with it, or it is published with the first mail keys. */
  isAnnounced: v.boolean(),
  /** No event that this device has sealed with an earlier key has a later time. */
  since: count,
});

export type WeeklyKey = Readonly<v.InferOutput<typeof KEY>>;

export class WeeklyKeys {
  /** The `since` of the newest key at the start; Infinity if there was none. */
  readonly knownSince: number;
  /** The keys that this folder has had since the start, erased ones included. */
  readonly #held = new Set<string>();
  /** Null once closed. */
  #path: string | null;
  readonly #writer: StateWriter;
  /** The time of this device's newest stored event. */
  readonly #stamp: () => number;
  /** The newest first. */
  #keys: readonly WeeklyKey[];
  /** The newest key that is on the disk. */
  #savedBox: string | undefined;
  #saving: Promise<unknown> = Promise.resolve();

  constructor(
    folder: string,
    stored: readonly WeeklyKey[],
    writer: StateWriter,
    stamp: () => number,
  ) {
    this.#path = files.join(folder, WEEKLY_KEYS_FILE);
    this.#writer = writer;
    this.#stamp = stamp;
    this.#keys = stored;
    for (const { box } of stored) this.#held.add(box);
    this.#savedBox = stored[0]?.box;
    this.knownSince = stored[0]?.since ?? Infinity;
  }

  /** The newest first. */
  get all(): readonly WeeklyKey[] {
    return this.#keys;
  }

  /** The key that seals and is announced. A new one takes over once it is saved. Call {@link createIfMissing} first. */
  get current(): WeeklyKey {
    const saved = this.#keys.find(({ box }) => box === this.#savedBox);
    return must(saved ?? this.#keys.at(-1), 'there is a weekly key');
  }

  /** Whether an envelope of this device, with this key and time, is from a later state than this folder. */
  isAhead(box: string, createdAt: number): boolean {
    return createdAt > this.knownSince && !this.#held.has(box);
  }

  /** `isFirst`: this device has never published mail keys, so their record announces the key. */
  async createIfMissing(isFirst: boolean): Promise<void> {
    if (this.#keys.length === 0) this.#set([{ ...this.#newKey(), isAnnounced: isFirst }]);
    await this.#saving;
  }

  /** Replaces the key if its time has come. */
  async replaceIfOld(): Promise<void> {
    this.#dropFutureTimes();
    const [newest, ...older] = this.#keys;
    const wall = wallNow();
    if (newest === undefined || wall < replacementTimeOf(newest)) return;
    this.#set([this.#newKey(), { ...newest, replacedAt: wall }, ...older]);
    await this.#saving;
  }

  /** Erases the keys that were due when the relays were last read. */
  eraseDue(readAt: number): void {
    this.#dropFutureTimes();
    const { current } = this;
    const kept = this.#keys.filter((key) => key === current || erasureTimeOf(key) > readAt);
    if (kept.length < this.#keys.length) this.#set(kept);
  }

  async eraseAll(): Promise<void> {
    if (this.#keys.length > 0) this.#set([]);
    await this.#saving;
  }

  mark(box: string, flag: 'isAnnounced' | 'isUsed'): void {
    if (this.#keys.some((key) => key.box === box && !key[flag]))
      this.#set(this.#keys.map((key) => (key.box === box ? { ...key, [flag]: true } : key)));
  }

  /** A later change must not write into a folder that is deleted, or reopened. */
  close(): Promise<unknown> {
    this.#path = null;
    return this.#saving;
  }

  #newKey(): WeeklyKey {
    const secret = secureRandomBytes(KEY_BYTES);
    return {
      secret: hexOf(secret),
      box: hexOf(crypto.x25519PublicKey(secret)),
      createdAt: wallNow(),
      replacedAt: null,
      isUsed: false,
      isAnnounced: false,
      since: Math.max(wallNow(), this.#stamp()),
    };
  }

  #dropFutureTimes(): void {
    const wall = wallNow();
    const keys = this.#keys.map((key) => withoutFuture(key, wall));
    if (keys.some((key, index) => key !== this.#keys[index])) this.#set(keys);
  }

  #set(keys: readonly WeeklyKey[]): void {
    this.#keys = keys;
    for (const { box } of keys) this.#held.add(box);
    const path = this.#path;
    if (path === null) return;
    // A retry writes the keys of its own time.
    this.#saving = this.#writer.writeAsync(path, async () => {
      const written = this.#keys;
      if (written.length === 0) await files.remove(path);
      else await files.writeAtomically(path, JSON.stringify({ keys: written }));
      this.#savedBox = written[0]?.box;
    });
  }
}

/** Empty if the file is missing, damaged or unreadable. It is replaced then, since keys that stayed behind would never be erased. */
export async function readWeeklyKeys(folder: string): Promise<readonly WeeklyKey[]> {
  const text = await files.readText(files.join(folder, WEEKLY_KEYS_FILE)).catch(() => '');
  const parsed = v.safeParse(v.object({ keys: v.array(KEY) }), parseJson(text));
  const matches = ({ box, secret }: WeeklyKey): boolean =>
    hexOf(crypto.x25519PublicKey(bytesOfHex(secret))) === box;
  return parsed.success ? parsed.output.keys.filter(matches) : [];
}
