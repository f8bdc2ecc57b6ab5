/** Reads an open group's conversation: rows, details, search results, and the whole of it for an export. */
import type { Attachment } from '../../../shared/files/attachment.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { ResponseTo, GroupArgs } from '../../../shared/ipc/requests.ts';
import type { MessageId, PeerError } from '../../../shared/model.ts';
import { displayNamesOf, windowNamesOf } from '../../../shared/names.ts';
import { ok, type Result } from '../../../shared/util/result.ts';
import { type Blocks, type Concealable, concealmentOf } from '../../../shared/view/concealment.ts';
import { pendingHidingsOf } from '../../../shared/view/fold-pending.ts';
import { explainSeqGap, SEQ_GAP_READ_MAX } from '../../../shared/view/seq-gap.ts';
import { pictureReadersOf } from '../../peer/files/picture-readers.ts';
import { type ExportSource, withPending } from '../../view/export-source.ts';
import type { Conversation } from '../conversation/conversation.ts';
import { notReady } from '../error-text.ts';
import type { PeerHandle } from '../peer-handle/peer-handle.ts';
import type { GroupFiles } from './group-files.ts';

/** Hits per further query while a page of hits is filled up. */
const REFILL_HITS = 200;

export interface ConversationQueriesDeps {
  readonly peerHandle: PeerHandle;
  readonly conversation: Conversation;
  readonly files: GroupFiles;
  readonly blocks: () => Blocks;
  /** The group's id before any fork, hex. */
  readonly origin: string;
}

export class ConversationQueries {
  readonly #deps: ConversationQueriesDeps;

  constructor(deps: ConversationQueriesDeps) {
    this.#deps = deps;
  }

  loadRows({ from, limit, ...place }: GroupArgs<'loadRows'>): Promise<ResponseTo<'loadRows'>> {
    const { conversation } = this.#deps;
    return conversation.query({ kind: 'rows', from, limit, filter: conversation.filterFor(place) });
  }

  getLists({ limit }: GroupArgs<'getLists'>): Promise<ResponseTo<'getLists'>> {
    return this.#deps.conversation.query({ kind: 'lists', limit });
  }

  findMessages({ messages }: GroupArgs<'findMessages'>): Promise<ResponseTo<'findMessages'>> {
    return this.#deps.conversation.query({ kind: 'find', ids: messages });
  }

  selectThread({ thread }: GroupArgs<'selectThread'>): Promise<null> {
    return this.#deps.conversation.query({ kind: 'show-thread', thread });
  }

  /** A message's attachment; null if it has none. */
  async fileOf(messageId: MessageId): Promise<Attachment | null> {
    const pending = this.#deps.conversation.pending.find(({ id }) => id === messageId)?.payload;
    const content = pending ?? (await this.findMessages({ messages: [messageId] }))[0];
    return (content?.kind === 'text' ? content.file : undefined) ?? null;
  }

  getDetails({ message }: GroupArgs<'getDetails'>): Promise<ResponseTo<'getDetails'>> {
    void this.#deps.files.findHolders(message);
    return this.#deps.conversation.query({ kind: 'details', id: message });
  }

  async getSeqGap({ from, to }: GroupArgs<'getSeqGap'>): Promise<ResponseTo<'getSeqGap'>> {
    const length = Math.max(0, to - from + 1);
    const { history } = await this.#deps.peerHandle.whenRunning();
    const entries = await history.entries(from, Math.min(length, SEQ_GAP_READ_MAX));
    return explainSeqGap(entries, length, (id) => history.find(id));
  }

  /** Leaves out the messages of blocked members. A page is filled up with older hits, because a short page tells the caller that it is the last. */
  async search(args: GroupArgs<'search'>): Promise<ResponseTo<'search'>> {
    const blocks = this.#deps.blocks();
    const first = await this.#searchPage(args);
    // A deleted or hidden message has no content, and is found only by its number or day.
    const isListed = ({ row }: { row: Concealable }): boolean =>
      concealmentOf(row, blocks) !== 'blocked';
    const hits = first.hits.filter(isListed);
    let { hits: page } = first;
    for (let { limit } = args; hits.length < args.limit && page.length === limit;) {
      limit = REFILL_HITS;
      const before = page.at(-1)?.row.rowIndex ?? 0;
      ({ hits: page } = await this.#searchPage({ ...args, before, limit }));
      hits.push(...page.filter(isListed));
    }
    return { ...first, hits: hits.slice(0, args.limit) };
  }

  #searchPage(args: GroupArgs<'search'>): Promise<ResponseTo<'search'>> {
    const { conversation, peerHandle } = this.#deps;
    const { members, topics = [] } = peerHandle.status();
    const names = windowNamesOf(members);
    const pendingHidings = pendingHidingsOf(conversation.pending);
    return conversation.query({ kind: 'search', ...args, names, topics, pendingHidings });
  }

  async findRow({ seq }: GroupArgs<'findRow'>): Promise<ResponseTo<'findRow'>> {
    const { query } = this.#deps.conversation;
    const from = await query({ kind: 'rowIndex', seq });
    const [row] = await query({ kind: 'rows', from, limit: 1 });
    return row?.seq === seq ? row : null;
  }

  findRowIndex({ seq, ...place }: GroupArgs<'findRowIndex'>): Promise<ResponseTo<'findRowIndex'>> {
    const { conversation } = this.#deps;
    return conversation.query({ kind: 'rowIndex', seq, filter: conversation.filterFor(place) });
  }

  /** An export source over the final messages and the pending ones. */
  async exportSource(
    title: string,
    onRead: ExportSource['onRead'],
  ): Promise<Result<ExportSource, PeerError>> {
    const { conversation, origin, peerHandle } = this.#deps;
    // A dummy search: its `isComplete` is false while the view is still far behind the log.
    const search = { kind: 'search', query: '1970-01-01', before: null, limit: 1 } as const;
    if (!(await conversation.query(search)).isComplete) return notReady(t.errors.notRead);
    const status = peerHandle.status();
    const { commit, members, topics = [] } = status;
    const source: ExportSource = {
      title,
      origin,
      commit,
      onRead,
      topics,
      names: displayNamesOf(members),
      rowCount: conversation.allTopics.rowCount,
      readEntries: async (from) => (await peerHandle.whenRunning()).history.packedEntries(from),
      info: status,
      pictures: pictureReadersOf(status, (message) => this.#deps.files.completeFile(message)),
      files: this.#deps.files.forExport(),
      readRows: (from, limit) => conversation.query({ kind: 'rows', from, limit }),
      findRows: (ids) => conversation.query({ kind: 'find', ids }),
    };
    return ok(withPending(source, conversation.pending));
  }
}
