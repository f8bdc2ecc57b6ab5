/** The row above the group list: the search in all groups, and the buttons for the mentions and the saved messages. */
import { AtSign, Bookmark, Search, X } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { parseJoinText } from '../../../shared/invites/join-text.ts';
import { LINE_LENGTH_MAX } from '../../../shared/ipc/schemas.ts';
import { useTooltipWithShortcut } from '../../hooks/use-shortcuts.ts';
import { unreadMentionsIn } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { IconButton } from '../../ui/icon-button.tsx';
import { useBackGesture } from '../../ui/touch/back-stack.ts';

export function GroupListSearch() {
  const { openLink, run, setGroupListSearch } = useActions();
  const { isFocusRequested, query } = useChat((state) => state.groupListSearch);
  const field = useRef<HTMLInputElement>(null);
  const tooltipWithShortcut = useTooltipWithShortcut();
  const clear = (): void => setGroupListSearch({ query: '' });
  useBackGesture(query !== '', clear);
  useEffect(() => {
    if (!isFocusRequested) return;
    // Deferred, because a list that opens as an overlay takes the focus itself.
    queueMicrotask(() => {
      field.current?.focus();
      field.current?.select();
      setGroupListSearch({ isFocusRequested: false });
    });
  }, [isFocusRequested, setGroupListSearch]);
  return (
    <div className="groups-tools">
      <div className="groups-search">
        <Search size={16} aria-hidden />
        <input
          ref={field}
          type="search"
          aria-label={t.allGroups.search}
          title={tooltipWithShortcut(t.allGroups.search, 'search-all')}
          placeholder={t.allGroups.search}
          autoComplete="off"
          spellCheck={false}
          maxLength={LINE_LENGTH_MAX}
          onPaste={(event) => {
            const found = parseJoinText(event.clipboardData.getData('text/plain'));
            if (!('link' in found) || !found.link.ok) return;
            event.preventDefault();
            void openLink({ url: found.link.value.link });
          }}
          value={query}
          onChange={({ target }) => setGroupListSearch({ query: target.value })}
          onKeyDown={(event) => {
            if (event.key !== 'Escape' || query === '') return;
            // This Escape only clears the query. Stop it, so that closing an overlay takes a second Escape.
            event.stopPropagation();
            clear();
          }}
        />
        {query !== '' && (
          <IconButton
            Icon={X}
            size={16}
            label={t.allGroups.clear}
            title={undefined}
            onClick={() => {
              clear();
              field.current?.focus();
            }}
          />
        )}
      </div>
      <MentionsButton />
      <IconButton Icon={Bookmark} label={t.bookmarks.title} onClick={() => run('bookmarks')} />
    </div>
  );
}

const MENTIONS_SHOWN_MAX = 99;

function MentionsButton() {
  const { run } = useActions();
  const count = useChat(unreadMentionsIn);
  const title = t.commands.mentions;
  return (
    <span className="groups-mentions">
      <IconButton
        Icon={AtSign}
        label={count === 0 ? title : `${title}, ${count} ${t.groups.newAloud}`}
        onClick={() => run('mentions')}
      />
      {count > 0 && (
        <span className="group-unread" aria-hidden>
          {count > MENTIONS_SHOWN_MAX ? `${MENTIONS_SHOWN_MAX}+` : count}
        </span>
      )}
    </span>
  );
}
