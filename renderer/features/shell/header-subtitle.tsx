/** The line below the group's name. It shows that mail is loading, since the conversation would otherwise look current. */
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupHealth } from '../../store/group-health.ts';
import { useChat } from '../../store/store-context.tsx';

export function HeaderSubtitle({ health }: { readonly health: GroupHealth | null }) {
  const isFetching = useChat(({ status }) => status?.mailbox?.isFetching === true);
  return <span className="header-words">{isFetching ? t.mailbox.fetching : health?.label}</span>;
}
