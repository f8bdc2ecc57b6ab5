/** A member's join date and last message, which help to identify members with the same name. */
import { useCallback } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { PersonKey } from '../../../shared/model.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { Row } from '../../../shared/view/row.ts';
import { messageSummaryOf } from '../../../shared/i18n/row-text.ts';
import { isShown } from '../../../shared/view/concealment.ts';
import { useAsyncValue } from '../../hooks/use-async-value.ts';
import { lastMessage } from '../../store/conversation/references.ts';
import { selectBlocks, authorName, personEntryOf } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { formatSince } from '../../text/dates.ts';
import { messagePreviewOf } from '../../text/preview.ts';
import { authorQuery } from '../search/use-search.ts';
import { useToday } from '../../hooks/use-today.ts';
import { isWrittenBy } from '../../../shared/sender.ts';

/** Number of search hits scanned for the member's last message: a search by name also matches longer names. */
const SEARCH_HITS_MAX = 100;

interface Activity {
  /** Join time, milliseconds since 1970; null while unknown. */
  readonly joinedAt: number | null;
  readonly last: Row | null;
}

export function PersonActivity({ who }: { readonly who: PersonKey }) {
  const name = useChat(({ status }) => authorName(status, who));
  const { joinedAt = null, last } = useActivity(who, name) ?? {};
  const conversation = useChat((state) => state.conversation);
  // The search finds only final messages.
  const blocks = useChat(useShallow(selectBlocks));
  const pending = lastMessage(
    conversation,
    (message) => isWrittenBy(message, who) && message.seq === null && isShown(message, blocks),
  );
  const lastContent = pending?.content ?? last;
  const writtenAt = (pending ?? last)?.writtenAt ?? 0;
  const today = useToday();
  return (
    <>
      {joinedAt !== null && <p>{t.person.joined(name, formatSince(joinedAt, today))}</p>}
      {lastContent?.kind === 'text' && (
        <p>
          {t.person.wroteLast(
            formatSince(writtenAt, today),
            messagePreviewOf(messageSummaryOf(lastContent)),
          )}
        </p>
      )}
    </>
  );
}

function useActivity(who: PersonKey, name: string): Activity | null {
  const { findRowIndex, loadRows, search } = useActions();
  const joined = useChat(({ status }) => {
    const member = personEntryOf(status, who);
    return member?.admissionSeq ?? member?.joinSeq;
  });
  const load = useCallback(async (): Promise<Activity> => {
    const { hits } = await search({
      query: authorQuery(name),
      before: null,
      limit: SEARCH_HITS_MAX,
    });
    const last = hits.find(({ row }) => isWrittenBy(row, who))?.row ?? null;
    const from = joined === undefined ? null : await findRowIndex({ seq: joined });
    const [row] = from === null ? [] : await loadRows({ from, limit: 1 });
    const joinedAt = row?.seq === joined ? (row?.writtenAt ?? null) : null;
    return { joinedAt, last };
  }, [findRowIndex, joined, loadRows, name, search, who]);
  return useAsyncValue(load);
}
