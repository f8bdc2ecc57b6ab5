/** Selects the newest committed messages for a peer that is far behind, with the earlier records that it needs to show them. */
import { firstDeviceOf, type Seq } from '../../../shared/model.ts';
import { type Entry, type Message, retainableCopy } from '../../../shared/protocol/types.ts';
import { framedBytes } from '../../../shared/protocol/wire/entry-codec.ts';
import { compactionKeyOf } from '../../../shared/record/context.ts';
import { payloadOf } from '../../../shared/record/payload.ts';
import { isControlRecord } from '../../../shared/record/record.ts';
import type { GroupParts } from '../group/parts.ts';
import type { MessageArrival, MessageListener } from '../runtime/message-listener.ts';
import { isHole } from '../../../shared/holes/holes.ts';

/**
 * Maximum count and size of the entries in one answer. An answer is a suffix of the log, so it includes every edit, deletion and hiding of
 * its messages.
 */
export const RECENT_ENTRIES = 300;
const ENTRY_BYTES_MAX = 512 * 1024;
/** The size limit of the context records in one answer. It fits 1,000 members with their names and 1,000 topics. */
const CONTEXT_BYTES_MAX = 1_536 * 1024;
export const ANSWER_BYTES_MAX = ENTRY_BYTES_MAX + CONTEXT_BYTES_MAX;

export type RecentMessagesSourceDeps = Pick<GroupParts, 'group' | 'store'>;

export class RecentMessagesSource implements MessageListener {
  readonly wantsPlainTexts = false;
  readonly #deps: RecentMessagesSourceDeps;
  /** Membership and topic records, and the latest record of each name, in log order. */
  readonly #context = new Map<string, Message & { readonly seq: Seq }>();
  #contextBytes = 0;

  constructor(deps: RecentMessagesSourceDeps) {
    this.#deps = deps;
  }

  apply(_: Message, { entry }: MessageArrival): void {
    if (entry === null) return;
    const { body, seq } = entry;
    const key = compactionKeyOf(entry, 'catch-up');
    if (key === null) return;
    const replaced = this.#context.get(key);
    const bytes =
      this.#contextBytes + framedBytes(body) - (replaced ? framedBytes(replaced.body) : 0);
    if (bytes > CONTEXT_BYTES_MAX) return;
    this.#contextBytes = bytes;
    this.#context.delete(key);
    this.#context.set(key, { ...retainableCopy(entry), seq });
  }

  /** Selects one answer: control records first, so that a hidden text is never shown, then the others. Each part is in log order. */
  async select(after: Seq, commit: Seq): Promise<readonly Message[]> {
    const entries = await this.#newest(after, commit);
    const from = entries[0]?.seq ?? 0;
    const context = [...this.#context.values()].filter(({ seq }) => seq > after && seq < from);
    const messages = [
      ...context,
      ...entries.filter((entry) => entry.kind === 'message' && !isHole(entry)),
    ];
    return [
      ...messages.filter((message) => isControlRecord(message.body) && !this.#isVoid(message)),
      ...messages.filter(({ body }) => !isControlRecord(body)),
    ];
  }

  async #newest(after: Seq, commit: Seq): Promise<readonly Entry[]> {
    for (let count = Math.min(RECENT_ENTRIES, commit - after); count > 0; count >>= 1) {
      const range = { from: commit - count + 1, to: commit, bytesMax: ENTRY_BYTES_MAX };
      const entries = await this.#deps.store.readEntries(range);
      if (entries.length === count) return entries;
    }
    return [];
  }

  /**
   * Whether an admission, removal or retirement is void. Such a record is not sent: the requesting peer lacks the records that
   * have voided it, and would apply it.
   */
  #isVoid({ body, id }: Message): boolean {
    const { roster } = this.#deps.group;
    const payload = payloadOf(body);
    if (payload.kind === 'admission')
      return roster.admittedDevices.get(payload.joiner)?.record?.id !== id;
    if (payload.kind === 'retirement') return !roster.isRetirementFinal(payload.who);
    return payload.kind === 'removal' && roster.excluded.get(firstDeviceOf(payload.who))?.id !== id;
  }
}
