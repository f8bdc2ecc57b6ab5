/**
 * What the mailbox remembers of one group between runs, in `mailbox.json`. It holds ids, times and public keys, but no text.
 * Losing it costs reposts and a longer first fetch, and no message.
 */
import * as v from 'valibot';
import { files } from '#platform/files';
import { runtime, type Timer } from '#platform/runtime';
import type { Letter } from '../../../shared/mailbox/letter.ts';
import {
  type InviteKey,
  MESSAGE_ID,
  type MessageId,
  PEER_KEY,
  type PeerKey,
  type Seq,
} from '../../../shared/model.ts';
import { hexOf } from '../bytes.ts';
import type { Logger } from '../logger.ts';

const FILE = 'mailbox.json';
/** Changes within this time share one write. */
const SAVE_MS = 1_000;

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const hex = v.pipe(v.string(), v.regex(/^(?:[0-9a-f]{2})*$/));
const key = v.pipe(v.string(), v.regex(PEER_KEY));
const id = v.pipe(v.string(), v.regex(MESSAGE_ID));

const MEMBER = v.object({
  /** The sender's time in its newest letter; 0 before the first. */
  letterAt: count,
  /** The commit index that it has reported last; 0 if none. */
  commit: count,
  seen: count,
  heads: v.array(v.object({ author: key, first: v.nullable(id), last: id })),
  /** When it last reported a gap. */
  refillAt: count,
  /** When this peer last posted a welcome for it. */
  welcomedAt: count,
  hasConnected: v.boolean(),
});

const STATE = v.object({
  /** The user keeps this app out. */
  isOut: v.boolean(),
  /** The last `MailboxOptions.choose` that was applied. */
  chosen: v.array(v.string()),
  /** Everything below is about the group with this id, and is reset by a fork. */
  group: hex,
  /** By relay: up to when it has been read, and for which authors and tags, by their first digits. */
  cursors: v.record(v.string(), v.object({ at: count, keys: v.array(v.string()) })),
  members: v.record(key, MEMBER),
  /** See `PostedAt`. */
  posted: v.array(v.tuple([v.union([id, count]), count])),
  own: v.array(
    v.object({
      id,
      isContent: v.boolean(),
      seq: v.nullable(count),
      isPosted: v.boolean(),
      leftFor: v.array(count),
      deliveredTo: v.array(count),
    }),
  ),
  /** The newest checkpoint that mail has brought. It is forwarded, and given to the replica at each start. */
  checkpoint: v.nullable(v.object({ by: key, seq: count, hash: hex, signature: hex })),
  /** See `Receipt.seen`; 0 while this peer has no gap that mail can't fill. */
  seen: count,
  receipt: v.picklist(['none', 'due', 'refill']),
  /** The time of the newest envelope that had no box for this device. */
  leftOutAt: count,
  refill: v.object({ day: count, bytes: count }),
  withoutQuorumSince: v.nullable(count),
  /** Set from the join request until the welcome is stored. */
  joining: v.nullable(
    v.object({
      relays: v.array(v.string()),
      requestedAt: count,
      invite: v.optional(v.string()),
      isRefused: v.optional(v.literal(true)),
    }),
  ),
  /** The evidence of a fork that a member has announced. */
  fork: hex,
  hasAnnouncedFork: v.boolean(),
});

export type MailMember = v.InferOutput<typeof MEMBER>;
type Stored = v.InferOutput<typeof STATE>;
export type MailData = Omit<Stored, 'posted'> & { readonly posted: Map<MessageId | Seq, number> };

function fresh(group: string, { chosen, isOut }: Pick<Stored, 'chosen' | 'isOut'>): Stored {
  return {
    ...{ isOut, chosen, group, cursors: {}, members: {}, posted: [], own: [], checkpoint: null },
    ...{ seen: 0, receipt: 'none', refill: { day: 0, bytes: 0 }, withoutQuorumSince: null },
    ...{ leftOutAt: 0, joining: null, fork: '', hasAnnouncedFork: false },
  };
}

export class MailStore {
  /** Mutable; call {@link changed} afterwards. */
  readonly data: MailData;
  readonly #path: string;
  readonly #log: Logger;
  #timer: Timer | null = null;
  #writing: Promise<void> = Promise.resolve();

  private constructor(path: string, stored: Stored, log: Logger) {
    this.#path = path;
    this.#log = log;
    this.data = { ...stored, posted: new Map(stored.posted) };
  }

  static async load(folder: string, group: Uint8Array, log: Logger): Promise<MailStore> {
    const path = files.join(folder, FILE);
    const [stored, groupId] = [await read(path, log), hexOf(group)];
    const current =
      stored?.group === groupId ? stored : fresh(groupId, stored ?? { chosen: [], isOut: false });
    return new MailStore(path, current, log);
  }

  /** What is known of a member. An unknown one is taken to have the log up to `seen`. */
  member(who: PeerKey, seen: Seq): MailMember {
    return (this.data.members[who] ??= {
      letterAt: 0,
      commit: 0,
      seen,
      heads: [],
      refillAt: 0,
      welcomedAt: 0,
      hasConnected: false,
    });
  }

  /** Resumes the request with this invite, or begins one. */
  beginJoin(invite: InviteKey, relays: readonly string[]): void {
    const resumed = this.data.joining?.invite === invite && this.data.joining;
    this.data.joining = { requestedAt: 0, ...resumed, invite, relays: [...relays] };
  }

  /**
   * For a peer whose log is empty, as that of a browser that keeps it in memory: reads its relays anew, from its welcome
   * on. The log named them, so only the cursors still do.
   */
  rewind(now: number): void {
    const relays = Object.keys(this.data.cursors);
    if (relays.length === 0) return;
    this.data.joining ??= { relays, requestedAt: now };
    this.data.cursors = {};
    this.changed();
  }

  /** Entries above `upTo` are left out. */
  markPosted(letter: Pick<Letter, 'messages' | 'run'>, at: number, upTo: Seq = Infinity): void {
    const { posted } = this.data;
    const items = [
      ...letter.messages.map((one) => one.id),
      ...(letter.run?.entries ?? []).map(({ seq }) => seq).filter((seq) => seq <= upTo),
    ];
    for (const item of items) posted.set(item, Math.max(at, posted.get(item) ?? 0));
    this.changed();
  }

  changed(): void {
    this.#timer ??= runtime.unref(setTimeout(() => void this.save(), SAVE_MS));
  }

  /** Resolves once all changes are written, or the write has failed. */
  save(): Promise<void> {
    if (this.#timer === null) return this.#writing;
    clearTimeout(this.#timer);
    this.#timer = null;
    const text = JSON.stringify({ ...this.data, posted: [...this.data.posted] });
    this.#writing = this.#writing
      .then(() => files.writeAtomically(this.#path, text))
      .catch((error: unknown) => this.#log.warn('mailbox-not-saved', { why: String(error) }));
    return this.#writing;
  }
}

async function read(path: string, log: Logger): Promise<Stored | null> {
  try {
    return v.parse(STATE, JSON.parse(await files.readText(path)));
  } catch (error) {
    if ((error as { readonly code?: unknown }).code !== 'ENOENT')
      log.warn('mailbox-state-unreadable', {});
    return null;
  }
}
