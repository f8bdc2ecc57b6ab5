/** Prints the conversation: final entries, messages that stay pending for a while, and history. */
import type { MessageId } from '../../../shared/model.ts';
import type { Entry } from '../../../shared/protocol/types.ts';
import { payloadOf, type DecodedMessage } from '../../../shared/record/payload.ts';
import { LIST } from '../../../shared/record/record-types.ts';
import { recordTypeOf } from '../../../shared/record/record.ts';
import type { TopicAssignments } from '../../../shared/record/topic.ts';
import type { ListResult } from '../../peer/commands/list-commands.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import { EntryFormatter } from './entry-formatter.ts';
import type { TerminalListsAndTopics } from './lists-and-topics.ts';
import type { TerminalNames } from './member-names.ts';

/** Entries of history printed at the start, and by `/history` without an argument. */
export const HISTORY_SHOWN = 10;

/** A pending message is printed only after this delay; otherwise a healthy group would print every line twice. */
const PENDING_DELAY_MS = 250;

export class TerminalTranscript {
  readonly #print: (line: string) => void;
  readonly #peer: () => Peer | null;
  readonly #names: TerminalNames;
  readonly #lists: TerminalListsAndTopics;
  readonly #formatter: EntryFormatter;
  /** Pending messages, each with the timer that prints it. */
  readonly #pending = new Map<MessageId, NodeJS.Timeout>();
  /** Topics announced for messages that are not final yet. */
  readonly #topicAssignments: TopicAssignments = {};

  constructor(
    print: (line: string) => void,
    peer: () => Peer | null,
    names: TerminalNames,
    lists: TerminalListsAndTopics,
  ) {
    this.#print = print;
    this.#peer = peer;
    this.#names = names;
    this.#lists = lists;
    this.#formatter = new EntryFormatter(names, peer);
  }

  printFinal(entries: readonly Entry[]): void {
    const peer = this.#peer();
    if (peer === null) return;
    for (const entry of entries) {
      clearTimeout(this.#pending.get(entry.id));
      this.#pending.delete(entry.id);
      this.#printEntry(entry, peer, this.#topicAssignments);
      this.#printOptions(entry, peer);
    }
  }

  printPendingLater(message: DecodedMessage): void {
    const { id } = message;
    if (this.#pending.has(id) || message.payload.kind === 'topic-assignment') return;
    const timer = setTimeout(() => {
      this.#print(`#… ${this.#formatter.messageLine(message)} (not final yet)`);
    }, PENDING_DELAY_MS);
    this.#pending.set(id, timer);
  }

  printHistory(count: number): void {
    const peer = this.#peer();
    if (peer === null) {
      // The peer emits `ready` just before `openPeer` returns it.
      setImmediate(() => {
        if (this.#peer() !== null) this.printHistory(count);
      });
      return;
    }
    const { commit, members } = peer.status();
    this.#names.update(members);
    const from = Math.max(1, commit - count + 1);
    void peer.history.entries(from, count).then((entries) => this.#printPast(entries, peer));
  }

  /** Lists are printed with their current results. */
  async #printPast(entries: readonly Entry[], peer: Peer): Promise<void> {
    const results = new Map<MessageId, ListResult | null>();
    for (const { id } of entries.filter(isList)) results.set(id, await peer.lists.resultOf(id));
    const topicAssignments: TopicAssignments = {};
    for (const entry of entries) {
      this.#printEntry(entry, peer, topicAssignments);
      const list = results.get(entry.id)?.list;
      if (list !== undefined) this.#lists.linesOf(list).forEach((line) => this.#print(line));
    }
  }

  /** Prints the options of a new list, unless it is hidden. */
  #printOptions(entry: Entry, peer: Peer): void {
    const payload =
      isList(entry) && peer.history.hiderOf(entry.id) === null ? payloadOf(entry.body) : null;
    if (payload?.kind === 'text' && payload.list)
      this.#lists.linesOf(payload.list).forEach((line) => this.#print(line));
  }

  #printEntry(entry: Entry, peer: Peer, topicAssignments: TopicAssignments): void {
    const line = this.#formatter.entryLine(entry, peer, topicAssignments);
    if (line !== null) this.#print(line);
  }
}

function isList({ body, kind }: Entry): boolean {
  return kind === 'message' && recordTypeOf(body) === LIST;
}
