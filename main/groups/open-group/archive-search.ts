/** Searches an open group's chat archives, and keeps those whose files are on this device in the view's index. */
import { archiveTitleIn } from '../../../shared/files/archive-name.ts';
import type { GroupArgs } from '../../../shared/ipc/requests.ts';
import { type ArchiveSearchResult, NO_ARCHIVE_HITS } from '../../../shared/view/archive-hits.ts';
import { type Blocks, isShown } from '../../../shared/view/concealment.ts';
import { foldPending, pendingHidingsOf } from '../../../shared/view/fold-pending.ts';
import type { RowIndex } from '../../../shared/view/row.ts';
import { isEmptySearch, matchingTopicIds, parseSearch } from '../../../shared/view/search-text.ts';
import type { ListedArchive } from '../../view/archive-index.ts';
import { parseJumpTarget } from '../../view/search/search-query.ts';
import type { Conversation } from '../conversation/conversation.ts';
import type { PeerHandle } from '../peer-handle/peer-handle.ts';
import type { GroupFiles } from './group-files.ts';

/** The disk must have room for this many times an archive's size: a view that cannot be written is rebuilt. */
const ROOM_FACTOR = 6;

export interface ArchiveSearchDeps {
  readonly peerHandle: PeerHandle;
  readonly conversation: Conversation;
  readonly files: GroupFiles;
  readonly blocks: () => Blocks;
}

export class ArchiveSearch {
  readonly #deps: ArchiveSearchDeps;
  /** The digests of the files that cannot be indexed. They are tried again when the group is next opened. */
  readonly #refused = new Set<string>();
  #isIndexing = false;
  #isOutdated = false;

  constructor(deps: ArchiveSearchDeps) {
    this.#deps = deps;
  }

  /** Call when an archive or its file may have arrived. */
  readonly updateIndex = (): void => {
    this.#isOutdated = true;
    if (this.#isIndexing) return;
    this.#isIndexing = true;
    void this.#indexAll();
  };

  async #indexAll(): Promise<void> {
    const { conversation } = this.#deps;
    while (this.#isOutdated && !conversation.isClosed) {
      this.#isOutdated = false;
      const { archives } = await conversation.query({ kind: 'archives' });
      const unindexed = new Map(
        archives.filter(({ isWhole }) => !isWhole).map((one) => [one.digest, one]),
      );
      // A damaged file is downloaded again, and the feeder may fail to load while offline. The next search tries again.
      for (const archive of unindexed.values()) await this.#index(archive).catch(() => undefined);
    }
    this.#isIndexing = false;
  }

  async #index(archive: ListedArchive): Promise<void> {
    const { conversation, files, peerHandle } = this.#deps;
    if (this.#refused.has(archive.digest) || conversation.isClosed) return;
    const store = (await peerHandle.whenRunning()).files;
    await store.loaded;
    const file = files.completeFile(archive.id);
    if (file === null) return;
    const { feedArchive } = await import('./archive-feeder.ts');
    const outcome =
      (await store.hasRoom(file.size * ROOM_FACTOR)) === true
        ? await feedArchive(archive, file, conversation.query, () => conversation.isClosed)
        : 'no-room';
    // A peer that is suspended meanwhile reports no room, and reads no bytes.
    const isCertain = store.stateOf(archive.id)?.localBytes === file.size;
    if (isCertain && (outcome === 'invalid' || outcome === 'no-room'))
      this.#refused.add(archive.digest);
  }

  async searchArchives({
    limit,
    query,
  }: GroupArgs<'searchArchives'>): Promise<ArchiveSearchResult> {
    const { blocks, conversation, files, peerHandle } = this.#deps;
    const wanted = parseSearch(query);
    // An archive has no attachments.
    if (isEmptySearch(wanted) || wanted.has.length > 0 || parseJumpTarget(query)?.kind === 'day')
      return NO_ARCHIVE_HITS;
    const { archives, unlisted } = await conversation.query({ kind: 'archives' });
    const topics = matchingTopicIds(wanted, peerHandle.status().topics ?? []);
    const [blocked, hidden] = [blocks(), pendingHidingsOf(conversation.pending)];
    const isSearched = (
      row: Pick<ListedArchive, 'author' | 'id' | 'writtenAt'> & { readonly topic?: string | null },
    ): boolean =>
      isShown({ ...row, kind: 'text' }, blocked) &&
      !hidden.has(row.id) &&
      (topics?.includes(row.topic ?? '') ?? true);
    const pending = foldPending(conversation.pending).rows.filter(
      (row) =>
        row.kind === 'text' && archiveTitleIn(row.file?.name ?? '') !== null && isSearched(row),
    );
    if (archives.length > 0) await peerHandle.newestInstance.files.loaded;
    const unsearched = { missing: 0, pending: pending.length, refused: unlisted };
    const rowIndexes: RowIndex[] = [];
    let isComplete = true;
    for (const { digest, id, isWhole, rowIndex } of archives.filter(isSearched)) {
      if (files.completeFile(id) === null) unsearched.missing += 1;
      else if (isWhole) rowIndexes.push(rowIndex);
      else if (this.#refused.has(digest)) unsearched.refused += 1;
      else isComplete = false;
    }
    if (!isComplete) this.updateIndex();
    const hits =
      rowIndexes.length === 0
        ? []
        : await conversation.query({ kind: 'search-archives', wanted, rowIndexes, limit });
    return { hits, isComplete, unsearched };
  }
}
