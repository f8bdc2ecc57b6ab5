/** A message's bookmark: the menu item that toggles it, and the mark on a bookmarked message. */
import { Bookmark, BookmarkX } from 'lucide-react';
import { t } from '../../../shared/i18n/texts.ts';
import { BOOKMARKS_MAX } from '../../../shared/ipc/overview.ts';
import type { MessageId } from '../../../shared/model.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { MenuItem } from '../../ui/menu/menu-item.tsx';
import './bookmark.css';

export function BookmarkItem({ messageId }: { readonly messageId: MessageId }) {
  const { bookmarkMessage, showWarning } = useActions();
  const isBookmarked = useChat(({ bookmarks }) => bookmarks.has(messageId));
  const Icon = isBookmarked ? BookmarkX : Bookmark;
  async function toggle(): Promise<void> {
    if (!(await bookmarkMessage({ message: messageId, isOn: !isBookmarked })))
      showWarning(t.bookmarks.full(BOOKMARKS_MAX));
  }
  return (
    <MenuItem
      Icon={Icon}
      label={isBookmarked ? t.bookmarks.remove : t.bookmarks.add}
      onClick={() => void toggle()}
    />
  );
}

export function BookmarkSign() {
  return (
    <p className="row-bookmarked" title={t.bookmarks.hint}>
      <Bookmark size={12} fill="currentColor" aria-hidden />
      {t.bookmarks.mark}
    </p>
  );
}
