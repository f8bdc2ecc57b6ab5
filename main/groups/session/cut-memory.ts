/**
 * A repair, or following a fork, cuts the log, and its messages come back under other numbers. This remembers by message id what the user
 * had before: what they had read, and their seats.
 */
import { titleOfOccurrence } from '../../../shared/i18n/event-text.ts';
import type { ListNotice } from '../../../shared/ipc/contract.ts';
import type { MessageId, PersonKey } from '../../../shared/model.ts';
import { highest } from '../../../shared/read-marks.ts';
import { isCurrentList } from '../../../shared/view/events.ts';
import type { Row } from '../../../shared/view/row.ts';
import { seatedIn } from '../../../shared/view/seats.ts';
import { listAt, pickedListsOf } from '../../../shared/view/series.ts';
import { wallNow } from '../../util/clock.ts';
import type { SessionContext } from '../session-context.ts';
import type { GroupSettings } from '../settings/settings-schema.ts';

/** As many as *Lists* shows. */
const LISTS_MAX = 100;

type Place = NonNullable<GroupSettings['placesBeforeCut']>[number];

/** Call while the conversation is still open. What an earlier cut has left is kept, since a repair may cut several times. */
export async function rememberBeforeCut(
  context: SessionContext,
  selfPerson: PersonKey,
): Promise<void> {
  const { conversation } = context;
  if (conversation === null) return;
  const upTo = Math.min(context.groupSettings?.readTo ?? 0, conversation.unread.allTopicsReadTo);
  const [read, open] = await Promise.all([
    conversation.query({ kind: 'newest-by-author', upTo }),
    conversation.query({ kind: 'lists', limit: LISTS_MAX }),
  ]);
  const lists = await conversation.query({ kind: 'find', ids: open.map(({ id }) => id) });
  const { placesBeforeCut = [], readBeforeCut } = context.groupSettings ?? {};
  const isNew = ({ id }: Row): boolean => placesBeforeCut.every(({ message }) => message !== id);
  context.updateSettingsNow({
    readBeforeCut: highest(read, readBeforeCut),
    placesBeforeCut: [
      ...placesBeforeCut,
      ...lists.filter(isNew).flatMap((row) => placesIn(row, selfPerson)),
    ],
  });
}

/** The options with a limit that the user has picked. */
function placesIn(row: Row, selfPerson: PersonKey): readonly Place[] {
  const lists = row.kind === 'text' && row.list ? pickedListsOf(row.list) : [];
  return lists
    .filter((list) => isCurrentList(list, wallNow()))
    .flatMap(({ event, options }) =>
      options
        .filter(({ by, seats }) => seats > 0 && by.includes(selfPerson))
        .map((option) => ({
          message: row.id,
          ...(event?.occurrence && { occurrence: event.occurrence }),
          option: option.number,
          isSeated: seatedIn(option).includes(selfPerson),
        })),
    );
}

/** Once nothing about the remembered lists is pending, returns the news of the user's seats, and forgets the old ones. */
export async function takeSeatNews(
  context: SessionContext,
  selfPerson: PersonKey,
): Promise<readonly ListNotice[]> {
  const { conversation } = context;
  const places = context.groupSettings?.placesBeforeCut;
  if (conversation === null || places === undefined) return [];
  if (conversation.allTopics.seq < (context.lastStatus?.commit ?? 0)) return [];
  const ids = new Set<MessageId>(places.map(({ message }) => message));
  const isOpen = conversation.pending.some(
    ({ id, isDetached, payload }) =>
      isDetached !== true && (ids.has(id) || ('message' in payload && ids.has(payload.message))),
  );
  if (isOpen) return [];
  context.updateSettingsLater({ placesBeforeCut: undefined });
  const rows = await conversation.query({ kind: 'find', ids: [...ids] });
  const changes = places.flatMap(({ isSeated, message, occurrence, option: number }) => {
    const row = rows.find(({ id }) => id === message);
    const list = (row?.kind === 'text' && row.list && listAt(row.list, occurrence)) || undefined;
    const option = list?.options.find((one) => one.number === number);
    if (row?.kind !== 'text' || list === undefined || option === undefined) return [];
    // If an open list lacks the user altogether, the user has withdrawn.
    const hasWithdrawn = !list.isClosed && !option.by.includes(selfPerson);
    if (hasWithdrawn || seatedIn(option).includes(selfPerson) === isSeated) return [];
    const label = list.event === undefined ? option.label : '';
    const question = titleOfOccurrence(row.text, list);
    return [{ message, seq: row.seq, question, label, isLost: isSeated }];
  });
  // The window shows only the last notice, so that is the one about all lost seats.
  const lost = changes.filter(({ isLost }) => isLost);
  return [...changes.filter(({ isLost }) => !isLost), ...lost.slice(0, 1)].map(
    ({ isLost, label, ...list }) => ({
      ...list,
      event: isLost
        ? { kind: 'unseated', label, more: lost.length - 1 }
        : { kind: 'seated', label },
    }),
  );
}
