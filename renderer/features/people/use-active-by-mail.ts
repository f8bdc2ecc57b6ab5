/** Members without a connection who have just read, written or voted by mail. They are shown as online. */
import { useMemo } from 'react';
import type { PersonKey } from '../../../shared/model.ts';
import { activeByMailAt, peopleOf } from '../../store/selectors.ts';
import { useChat } from '../../store/store-context.tsx';
import { useJustNowCount } from '../conversation/conversation-hooks.ts';

export function useActiveByMail(): readonly PersonKey[] {
  const presence = useChat((state) => state.presence);
  const status = useChat((state) => state.status);
  const newestFirst = useMemo(() => {
    const offline = status?.mailbox === undefined ? [] : peopleOf(status).offline;
    return offline
      .map(({ key }) => ({ key, at: activeByMailAt({ presence, status }, key) }))
      .sort((a, b) => b.at - a.at);
  }, [presence, status]);
  const count = useJustNowCount(newestFirst.map(({ at }) => at));
  return newestFirst.slice(0, count).map(({ key }) => key);
}
