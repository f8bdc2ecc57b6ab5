/** Prints the conversation: final entries, messages that stay pending for a while, and history. */
import type { MessageId, Seq } from '../../../shared/model.ts';
import type { Entry } from '../../../shared/protocol/types.ts';
import {
  housekeepingAmong,
  isDeletedAsHousekeeping,
  type RecordFinder,
} from '../../../shared/record/housekeeping.ts';
import { payloadOf, type DecodedMessage } from '../../../shared/record/payload.ts';
import { hasList } from '../../../shared/record/record.ts';
import type { TopicAssignments } from '../../../shared/record/topic.ts';
import type { ListResult } from '../../peer/commands/list-commands.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import { type ChatView, chatViewOf, ENTRY, HIDDEN, isBookkeeping } from './chat-view.ts';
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
  /** Set while final entries wait for the lookup of a deletion's target. Later ones queue behind them. */
  #printing: Promise<void> | null = null;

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
    for (const { id } of entries) {
      clearTimeout(this.#pending.get(id));
      this.#pending.delete(id);
    }
    const print = (housekeeping: ReadonlySet<Entry>): void => {
      const viewOf = this.#viewer(peer, housekeeping);
      for (const entry of entries) {
        this.#printEntry(entry, peer, this.#topicAssignments, viewOf(entry));
        this.#printOptions(entry, peer);
      }
    };
    const housekeeping = housekeepingAmong(entries, finderOf(peer));
    if (this.#printing === null && !(housekeeping instanceof Promise)) return print(housekeeping);
    const printing = Promise.all([housekeeping, this.#printing]).then(([found]) => {
      if (this.#printing === printing) this.#printing = null;
      return print(found);
    });
    this.#printing = printing;
  }

  printPendingLater(message: DecodedMessage): void {
    const { id, payload } = message;
    if (this.#pending.has(id) || payload.kind === 'topic-assignment' || payload.kind === 'opaque')
      return;
    if (this.#isInteractive && isBookkeeping(payload)) return;
    const timer = setTimeout(() => void this.#printPending(message), PENDING_DELAY_MS);
    this.#pending.set(id, timer);
  }

  async #printPending(message: DecodedMessage): Promise<void> {
    const [{ id, payload }, peer] = [message, this.#peer()];
    if (payload.kind === 'deletion' && peer !== null) {
      const isHousekeeping = await isDeletedAsHousekeeping(payload.message, finderOf(peer));
      if (isHousekeeping || !this.#pending.has(id)) return;
    }
    this.#print(`#… ${this.#formatter.messageLine(message)} (not final yet)`);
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
    const housekeeping = await housekeepingAmong(entries, finderOf(peer));
    await this.#printPast(entries, peer, (entry) =>
      housekeeping.has(entry)
        ? { kind: 'notice', text: this.#formatter.housekeepingText(entry) }
        : ENTRY,
    );
  }

  /** Prints the last lines of the conversation. */
  async printHistory(count: number, upTo?: Seq): Promise<void> {
    const peer = this.#peer();
    if (peer === null || !this.#isInteractive) return this.printLog(count);
    const last = upTo ?? peer.status().commit;
    const from = Math.max(1, last - count - HIDDEN_ENTRIES_MAX + 1);
    const entries = await peer.history.entries(from, last - from + 1);
    const viewOf = this.#viewer(peer, await housekeepingAmong(entries, finderOf(peer)));
    const lastOmitted =
      entries.filter((entry) => viewOf(entry).kind !== 'hidden').at(-count - 1)?.seq ?? 0;
    await this.#printPast(
      entries.filter(({ seq }) => seq > lastOmitted),
      peer,
      viewOf,
    );
  }

  #viewer(peer: Peer, housekeeping: ReadonlySet<Entry>): Viewer {
    if (!this.#isInteractive) return (entry) => (housekeeping.has(entry) ? HIDDEN : ENTRY);
    const { members } = peer.status();
    this.#names.update(members);
    return (entry) =>
      housekeeping.has(entry) ? HIDDEN : chatViewOf(entry, peer, members, this.#names);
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

/** A peer that is closing finds nothing. */
function finderOf({ history }: Peer): RecordFinder {
  return (id) => history.find(id).catch(() => null);
}

function isList({ body, kind }: Entry): boolean {
  return kind === 'message' && hasList(body);
}
