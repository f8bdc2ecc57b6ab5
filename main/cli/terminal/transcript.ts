/** Prints the conversation: final entries, messages that stay pending for a while, and history. */
import type { MessageId, Seq } from '../../../shared/model.ts';
import type { Entry } from '../../../shared/protocol/types.ts';
import { payloadOf, type DecodedMessage } from '../../../shared/record/payload.ts';
import { hasList } from '../../../shared/record/record.ts';
import type { TopicAssignments } from '../../../shared/record/topic.ts';
import type { ListResult } from '../../peer/commands/list-commands.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import { type ChatView, chatViewOf, ENTRY, isBookkeeping } from './chat-view.ts';
import type { Screen } from './command.ts';
import { EntryFormatter } from './entry-formatter.ts';
import type { TerminalListsAndTopics } from './lists-and-topics.ts';
import type { TerminalNames } from './member-names.ts';

/** Entries of history printed at the start, and by `/history` without an argument. */
export const HISTORY_SHOWN = 10;

/** A pending message is printed only after this delay; otherwise a healthy group would print every line twice. */
const PENDING_DELAY_MS = 250;

/** How many more entries than lines the history reads, to make up for those that the conversation hides. */
const HIDDEN_ENTRIES_MAX = 1_000;

type Viewer = (entry: Entry) => ChatView;

export class TerminalTranscript {
  readonly #print: (line: string) => void;
  readonly #peer: () => Peer | null;
  readonly #names: TerminalNames;
  readonly #lists: TerminalListsAndTopics;
  readonly #formatter: EntryFormatter;
  readonly #isInteractive: boolean;
  /** Pending messages, each with the timer that prints it. */
  readonly #pending = new Map<MessageId, NodeJS.Timeout>();
  /** Topics announced for messages that are not final yet. */
  readonly #topicAssignments: TopicAssignments = {};

  constructor(
    { isInteractive, print }: Screen,
    peer: () => Peer | null,
    names: TerminalNames,
    lists: TerminalListsAndTopics,
  ) {
    this.#isInteractive = isInteractive;
    this.#print = print;
    this.#peer = peer;
    this.#names = names;
    this.#lists = lists;
    this.#formatter = new EntryFormatter(names, peer);
  }

  printFinal(entries: readonly Entry[]): void {
    const peer = this.#peer();
    if (peer === null) return;
    const viewOf = this.#viewer(peer);
    for (const entry of entries) {
      clearTimeout(this.#pending.get(entry.id));
      this.#pending.delete(entry.id);
      this.#printEntry(entry, peer, this.#topicAssignments, viewOf(entry));
      this.#printOptions(entry, peer);
    }
  }

  printPendingLater(message: DecodedMessage): void {
    const { id } = message;
    if (this.#pending.has(id) || message.payload.kind === 'topic-assignment') return;
    if (this.#isInteractive && isBookkeeping(message.payload)) return;
    const timer = setTimeout(() => {
      this.#print(`#… ${this.#formatter.messageLine(message)} (not final yet)`);
    }, PENDING_DELAY_MS);
    this.#pending.set(id, timer);
  }

  /** Prints the end of the history at the start. `commit` is that of the `ready` event. */
  printRecent(commit: Seq): void {
    const print = (): void =>
      void (this.#isInteractive
        ? this.printHistory(HISTORY_SHOWN, commit)
        : this.printLog(HISTORY_SHOWN));
    // The peer emits `ready` just before `openPeer` returns it.
    if (this.#peer() === null) setImmediate(print);
    else print();
  }

  /** Prints the last entries, of every kind. */
  async printLog(count: number): Promise<void> {
    const peer = this.#peer();
    if (peer === null) return;
    const { commit, members } = peer.status();
    this.#names.update(members);
    const entries = await peer.history.entries(Math.max(1, commit - count + 1), count);
    await this.#printPast(entries, peer, () => ENTRY);
  }

  /** Prints the last lines of the conversation. */
  async printHistory(count: number, upTo?: Seq): Promise<void> {
    const peer = this.#peer();
    if (peer === null || !this.#isInteractive) return this.printLog(count);
    const last = upTo ?? peer.status().commit;
    const from = Math.max(1, last - count - HIDDEN_ENTRIES_MAX + 1);
    const entries = await peer.history.entries(from, last - from + 1);
    const viewOf = this.#viewer(peer);
    const lastOmitted =
      entries.filter((entry) => viewOf(entry).kind !== 'hidden').at(-count - 1)?.seq ?? 0;
    await this.#printPast(
      entries.filter(({ seq }) => seq > lastOmitted),
      peer,
      viewOf,
    );
  }

  #viewer(peer: Peer): Viewer {
    if (!this.#isInteractive) return () => ENTRY;
    const { members } = peer.status();
    this.#names.update(members);
    return (entry) => chatViewOf(entry, peer, members, this.#names);
  }

  /** Lists are printed with their current results. */
  async #printPast(entries: readonly Entry[], peer: Peer, viewOf: Viewer): Promise<void> {
    const results = new Map<MessageId, ListResult | null>();
    for (const { id } of entries.filter(isList)) results.set(id, await peer.lists.resultOf(id));
    const topicAssignments: TopicAssignments = {};
    for (const entry of entries) {
      this.#printEntry(entry, peer, topicAssignments, viewOf(entry));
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

  #printEntry(entry: Entry, peer: Peer, topicAssignments: TopicAssignments, view: ChatView): void {
    // The formatter also tracks the topics and names in hidden entries.
    const line = this.#formatter.entryLine(entry, peer, topicAssignments);
    if (view.kind === 'notice') this.#print(`#${entry.seq} -- ${view.text}`);
    else if (view.kind === 'entry' && line !== null) this.#print(line);
  }
}

function isList({ body, kind }: Entry): boolean {
  return kind === 'message' && hasList(body);
}
