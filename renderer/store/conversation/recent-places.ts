/**
 * The places that the user has left last. Going back to one shows its rows in the tap, before the snapshot arrives. A place is dropped at
 * the first event that may concern it, so nothing outdated is shown, such as a deleted text. A place with a message that will
 * disappear is not kept, since that may be due before any event says so. Pure.
 */
import type { GroupRef, RendererEvent } from '../../../shared/ipc/contract.ts';
import { passesFilter, type Row } from '../../../shared/view/row.ts';
import type { ChatState } from '../chat-state.ts';
import type { Place } from '../composer/place.ts';
import { type ConversationState, finalRowAt, PAGE_SIZE, rowFilterOf } from './conversation.ts';

/** Five earlier places, and the current one. */
const RECENT_PLACES_MAX = 6;

/** The fields that all places of a group share. */
type GroupFields = Pick<
  ChatState,
  | 'bookmarks'
  | 'comparisons'
  | 'deliveries'
  | 'phase'
  | 'presence'
  | 'reminders'
  | 'status'
  | 'topicUnread'
>;

export interface RecentPlace extends Pick<ChatState, 'conversation' | 'files' | 'referencedRows'> {
  readonly group: GroupRef;
  readonly groupFields: GroupFields;
  /** Such a place is loaded anew, since its unread divider may have moved. */
  readonly hasUnread: boolean;
}

/** The recent places once the user has left the conversation or the thread of `state`. */
export function recentPlacesWith(
  recent: readonly RecentPlace[],
  state: ChatState,
  conversation: ConversationState | null,
): readonly RecentPlace[] {
  const { app, attention, destination, files, isCached, referencedRows } = state;
  const { bookmarks, comparisons, deliveries, phase, presence, reminders, status, topicUnread } =
    state;
  const group = app.selected;
  if (group === null || conversation === null || phase.kind !== 'open') return recent;
  if (destination !== null || isCached) return recent;
  const groupFields = {
    bookmarks,
    comparisons,
    deliveries,
    phase,
    presence,
    reminders,
    status,
    topicUnread,
  };
  const hasUnread = conversation.thread === undefined && attention.unreadCount > 0;
  const left = { group, groupFields, conversation, files, referencedRows, hasUnread };
  const others = recent.filter((other) => !isAt(other, { ...conversation, group }));
  const rows = [...conversation.pages.values(), conversation.pending, [...referencedRows.values()]];
  if (rows.some((some) => some.some((row) => row?.expiresAt !== undefined))) return others;
  return [left, ...others].slice(0, RECENT_PLACES_MAX);
}

function isAt({ conversation, group }: RecentPlace, place: Place): boolean {
  const { thread, topic } = conversation;
  return group === place.group && thread === place.thread && topic === place.topic;
}

/** The fields that show a recent place again; null if it has to be loaded. */
export function recallPlace(state: ChatState, place: Place) {
  const { app, recentPlaces } = state;
  const recent = recentPlaces.find((one) => isAt(one, place));
  if (recent === undefined || recent.hasUnread) return null;
  const { conversation, group, referencedRows } = recent;
  const files = group === app.selected ? new Map([...recent.files, ...state.files]) : recent.files;
  const lastLeft =
    group === app.selected ? undefined : recentPlaces.find((one) => one.group === group);
  const recalled: ConversationState = { ...conversation, isRecalled: true };
  return { ...lastLeft?.groupFields, conversation: recalled, files, referencedRows };
}

/** Lets a recalled place keep its rows and its list if nothing has happened in it, so that no row is rendered again. */
export function reconciled(shown: ConversationState, loaded: ConversationState): ConversationState {
  const printOf = (one: ConversationState): string =>
    JSON.stringify([rowFilterOf(one), one.seq, one.rowCount]);
  if (shown.isRecalled !== true || printOf(shown) !== printOf(loaded)) return loaded;
  // An erasure that is not final changes a row, but no seq.
  const differs = (row: Row | undefined): boolean => {
    const kept = row && finalRowAt(shown, row.rowIndex);
    return kept !== undefined && (kept.id !== row?.id || kept.kind !== row.kind);
  };
  if ([...loaded.pages.values()].some((rows) => rows.some(differs))) return loaded;
  const { latestTimeByPage, listId, pages, unconfirmedPages, viewport } = shown;
  return { ...loaded, latestTimeByPage, listId, pages, unconfirmedPages, viewport };
}

/** The recent places that an event leaves as they are; the same array if that is all of them. */
export function recentPlacesAfter(
  { app, recentPlaces }: ChatState,
  event: Extract<RendererEvent, { readonly group: GroupRef }>,
): readonly RecentPlace[] {
  const after = recentPlaces.flatMap((recent) => {
    if (recent.group !== event.group) return recent;
    return (event.group === app.selected && placeAfter(recent, event)) || [];
  });
  return recentPlaces.every((recent, at) => recent === after[at]) ? recentPlaces : after;
}

/** Keeps the place only if the event adds messages to other places, or changes no message. */
function placeAfter(recent: RecentPlace, event: RendererEvent): RecentPlace | null {
  const { conversation, referencedRows } = recent;
  const isElsewhere = (row: Parameters<typeof passesFilter>[1]): boolean =>
    !passesFilter(rowFilterOf(conversation), row) && !referencedRows.has(row.id ?? '');
  if (event.kind === 'message-durable' || event.kind === 'message-pending') {
    const isHarmless = [event.payload]
      .flat()
      .every(({ id, payload, topic }) =>
        payload.kind === 'text'
          ? (payload.thread ?? payload.replyTo) === undefined && isElsewhere({ id, topic })
          : payload.kind === 'topic-assignment',
      );
    return isHarmless ? recent : null;
  }
  if (event.kind === 'topics-changed') return event.payload.muted === undefined ? recent : null;
  if (event.kind === 'phase-changed' || event.kind === 'group-changed') return null;
  if (event.kind !== 'rows-changed') return recent;
  const { elsewhere = [], rowGeneration, rows, seq } = event.payload;
  // A switch of topic sends the newest rows again, unchanged.
  if (seq === conversation.seq && rowGeneration > conversation.rowGeneration)
    return { ...recent, conversation: { ...conversation, rowGeneration } };
  const changed = [...rows, ...elsewhere];
  // A large change leaves out some of its rows.
  const isHarmless =
    seq >= conversation.seq &&
    changed.length < PAGE_SIZE &&
    changed.every((row) => row.seq > conversation.seq && isElsewhere(row));
  return isHarmless ? { ...recent, conversation: { ...conversation, seq } } : null;
}
