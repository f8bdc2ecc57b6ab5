/** A message's bookmark: the menu item that toggles it, the menu that sets its reminder, and the mark on a bookmarked message. */
import { Menu } from '@base-ui/react/menu';
import { AlarmClock, Bookmark, BookmarkX } from 'lucide-react';
import { t } from '../../../shared/i18n/texts.ts';
import { BOOKMARKS_MAX } from '../../../shared/ipc/overview.ts';
import type { MessageId } from '../../../shared/model.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { MenuItem } from '../../ui/menu/menu-item.tsx';
import { Submenu } from '../../ui/menu/submenu.tsx';
import { useToday } from '../../hooks/use-today.ts';
import { formatUntil } from '../../text/dates.ts';
import { REMINDER_CHOICES, reminderTimeOf } from './reminder-times.ts';
import { useCapabilities } from '../../hooks/use-capabilities.ts';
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

/** Resolves once the reminder is stored, or the user is told why not. */
export function useRemind(message: MessageId): (at: number | null) => Promise<void> {
  const { remindOfMessage, showWarning } = useActions();
  return async (at) => {
    if (!(await remindOfMessage({ message, at }))) showWarning(t.bookmarks.full(BOOKMARKS_MAX));
  };
}

export function RemindMenu({ messageId }: { readonly messageId: MessageId }) {
  const { openDialog } = useActions();
  const remind = useRemind(messageId);
  const isSet = useChat(({ reminders }) => messageId in reminders);
  const { host } = useCapabilities();
  const texts = t.bookmarks.remind;
  return (
    <Submenu label={texts.title} icon={<AlarmClock size={16} aria-hidden />}>
      {REMINDER_CHOICES.map((choice) => (
        <Menu.Item
          key={choice}
          className="menu-item"
          onClick={() => void remind(reminderTimeOf(choice, Date.now()))}
        >
          {texts[choice]}
        </Menu.Item>
      ))}
      <Menu.Item
        className="menu-item"
        onClick={() => openDialog({ kind: 'reminder', message: messageId })}
      >
        {texts.atTime}
      </Menu.Item>
      {isSet && (
        <Menu.Item className="menu-item" onClick={() => void remind(null)}>
          {texts.cancel}
        </Menu.Item>
      )}
      {host !== 'desktop' && <p className="field-hint remind-note">{texts.hintInPage}</p>}
    </Submenu>
  );
}

export function BookmarkSign({ messageId }: { readonly messageId: MessageId }) {
  const remindsAt = useChat(({ reminders }) => reminders[messageId]);
  return (
    <p className="row-bookmarked" title={t.bookmarks.hint}>
      {remindsAt === undefined ? (
        <>
          <Bookmark size={12} fill="currentColor" aria-hidden />
          {t.bookmarks.mark}
        </>
      ) : (
        <ReminderTime at={remindsAt} />
      )}
    </p>
  );
}

export function ReminderTime({ at }: { readonly at: number }) {
  const today = useToday();
  return (
    <>
      <AlarmClock size={12} aria-hidden />
      {t.bookmarks.remind.mark(formatUntil(at, today))}
    </>
  );
}
