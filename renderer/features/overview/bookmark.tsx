/** A message's bookmark: the menu item that toggles it, and the mark on a saved message. */
import { Bookmark, BookmarkX } from 'lucide-react';
import { t } from '../../../shared/i18n/texts.ts';
import { BOOKMARKS_MAX } from '../../../shared/ipc/overview.ts';
import type { MessageId } from '../../../shared/model.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { MenuItem } from '../../ui/menu-item.tsx';
import './bookmark.css';

export function BookmarkItem({ message }: { readonly message: MessageId }) {
  const { bookmarkMessage, report } = useActions();
  const isSaved = useChat(({ saved }) => saved.has(message));
  const Icon = isSaved ? BookmarkX : Bookmark;
  async function toggle(): Promise<void> {
    if (!(await bookmarkMessage({ message, isOn: !isSaved }))) report(t.saved.full(BOOKMARKS_MAX));
  }
  return (
    <MenuItem
      Icon={Icon}
      label={isSaved ? t.saved.remove : t.saved.add}
      onClick={() => void toggle()}
    />
  );
}

export function SavedMark({ message }: { readonly message: MessageId }) {
  const isSaved = useChat(({ saved }) => saved.has(message));
  if (!isSaved) return null;
  return (
    <p className="row-saved" title={t.saved.hint}>
      <Bookmark size={12} fill="currentColor" aria-hidden />
      {t.saved.mark}
    </p>
  );
}
