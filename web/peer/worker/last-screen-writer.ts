/**
 * Maintains the cache file of last-screen.ts. Any change empties the file before the page is told of that change, and the file is
 * rewritten a moment later. So, whenever the browser is killed, the file never holds a text that the user has seen deleted, edited or
 * hidden.
 */
import { Alarm } from '../../../main/util/clock.ts';
import { FIRST_ROW_GENERATION } from '../../../main/groups/conversation/conversation.ts';
import { disconnectedStatus } from '../../../main/peer/idle-status.ts';
import type { AppView, GroupEvent, GroupRef, GroupSnapshot } from '../../../shared/ipc/contract.ts';
import { encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import { encodeLastScreen } from '../last-screen.ts';
import type { CacheFile } from '../platform/storage/cache-file.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';

/** The delay from a change to the next write. */
export const REWRITE_MS = 500;
/** The most recently opened groups are cached. */
const GROUPS_MAX = 5;
/** Maximum number of cached rows per group; more than a phone's screen shows. */
const ROWS_MAX = 30;
/** A group with more pending messages is not cached. The list can't be truncated, because any of them may delete or edit a row. */
const PENDING_MAX = 500;

/** Events that don't invalidate the cache, because they occur every second and change no message. */
const PERIODIC: ReadonlySet<GroupEvent['kind']> = new Set([
  'file-changed',
  'presence-changed',
  'status-changed',
]);

export interface ScreenSource {
  /** See `PageInfo.build`. */
  readonly build: string;
  readonly app: () => AppView;
  /** Most recently opened first. */
  readonly groups: () => readonly GroupRef[];
  readonly snapshot: (group: GroupRef) => GroupSnapshot | null;
}

export class LastScreenWriter {
  readonly #file: CacheFile | null;
  readonly #source: ScreenSource;
  readonly #rewriteAlarm = new Alarm(() => this.write());
  #isEmpty = true;

  /** `file` is empty, or null if there is none. */
  constructor(file: CacheFile | null, source: ScreenSource) {
    this.#file = file;
    this.#source = source;
  }

  onGroupEvent({ kind }: GroupEvent): void {
    if (!PERIODIC.has(kind)) this.invalidate();
  }

  invalidate(): void {
    if (this.#file === null) return;
    if (!this.#isEmpty) this.#file.clear();
    this.#isEmpty = true;
    this.#rewriteAlarm.within(REWRITE_MS);
  }

  write(): void {
    if (this.#file === null) return;
    this.invalidate();
    this.#rewriteAlarm.clear();
    const { app, build, groups, snapshot } = this.#source;
    const { capabilities, direct, groups: cards, region, settings } = app();
    const recent = groups().slice(0, GROUPS_MAX);
    const text = encodeLastScreen(
      build,
      {
        capabilities,
        groups: cards.map((card) => ({ ...card, isFetching: true })),
        region,
        settings,
        ...(direct && { direct }),
      },
      new Map(recent.map((ref) => [ref, toCachedSnapshot(snapshot(ref))])),
    );
    this.#isEmpty = false;
    this.#file.write(encodeUtf8(text));
  }
}

/**
 * The snapshot to cache: the newest rows, with the status of a peer that has not connected yet. Null if the group is not open, or its
 * pending messages cannot be cached.
 */
function toCachedSnapshot(snapshot: GroupSnapshot | null): GroupSnapshot | null {
  if (snapshot === null) return null;
  const { conversation, pending, presence, status } = snapshot;
  const isOpen = status !== null && conversation.rowGeneration >= FIRST_ROW_GENERATION;
  // A pending message keeps its text even if a pending deletion targets it, and deleted text must not be cached.
  const hasDeletion = pending.some(({ payload }) => payload.kind === 'deletion');
  if (!isOpen || hasDeletion || pending.length > PENDING_MAX) return null;
  return {
    ...snapshot,
    status: beforeConnecting(status),
    // A different `rowGeneration` would reset the message list when the worker's snapshot arrives.
    conversation: {
      ...conversation,
      rowGeneration: FIRST_ROW_GENERATION,
      rows: conversation.rows.slice(-ROWS_MAX),
    },
    presence: { ...presence, typing: [], traceSubscribers: [] },
  };
}

function beforeConnecting({ mailbox, ...status }: PeerStatus): PeerStatus {
  const members = status.members.map((entry) => {
    const { isHeardOnlyByOthers: _, ...member } = entry;
    return member;
  });
  const relays = mailbox?.relays.map(({ url }) => ({ url, state: 'connecting' as const })) ?? [];
  return {
    ...disconnectedStatus(status),
    members,
    progress: null,
    synchronising: false,
    ...(mailbox && {
      mailbox: { ...mailbox, relays, ...(mailbox.state === 'on' && { isFetching: true }) },
    }),
  };
}
