/**
 * The line below the group's name, as a button that leads to the members. It shows that mail is loading, since the conversation would
 * otherwise look current.
 */
import type { ComponentProps } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupHealth } from '../../store/group-health.ts';
import { useChat } from '../../store/store-context.tsx';

export function HeaderSubtitle(
  props: ComponentProps<'button'> & { readonly health: GroupHealth | null },
) {
  const { children, health, ...rest } = props;
  const isFetching = useChat(({ status }) => status?.mailbox?.isFetching === true);
  return (
    <button
      type="button"
      className="header-here"
      data-tone={health?.tone}
      // The subtitle is empty while the group opens, and in a direct chat whose partner has not been seen.
      aria-label={health?.label ? undefined : t.people.title}
      {...rest}
    >
      {children}
      <span className="header-words">{isFetching ? t.mailbox.fetching : health?.label}</span>
    </button>
  );
}
