/** The saved messages of all groups, the last saved first. */
import { Bookmark, BookmarkX } from 'lucide-react';
import { useCallback, useRef } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { BOOKMARKS_MAX } from '../../../shared/ipc/overview.ts';
import { useActions } from '../../store/store-context.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { IconButton } from '../../ui/icon-button.tsx';
import { MessageListingPanel } from './message-listing.tsx';
import { useListing } from './use-listing.ts';

export function BookmarksDialog({ onClose }: { readonly onClose: () => void }) {
  const { bookmarkMessage, getBookmarks, openMessage } = useActions();
  const load = useCallback((limit: number) => getBookmarks({ limit }), [getBookmarks]);
  const { listing, showMore } = useListing(load, BOOKMARKS_MAX);
  const container = useRef<HTMLDivElement>(null);
  const isEmpty = listing?.messages.length === 0 && listing.unreadable.length === 0;
  return (
    <Dialog title={t.bookmarks.title} onClose={onClose}>
      <div ref={container} className="bookmarks">
        <p className="listing-note">{t.bookmarks.hint}</p>
        {listing?.isComplete === false && <p className="listing-note">{t.search.stillReading}</p>}
        {isEmpty && listing.isComplete && (
          <p className="bookmarks-nothing">
            <Bookmark size={32} aria-hidden />
            {t.bookmarks.nothing}
          </p>
        )}
        {listing !== null && (
          <MessageListingPanel
            label={t.bookmarks.title}
            listing={listing}
            onMore={showMore}
            onChoose={({ group, id }) => {
              onClose();
              openMessage(group, id);
            }}
            action={({ group, id }) => (
              <IconButton
                Icon={BookmarkX}
                label={t.bookmarks.remove}
                onClick={({ currentTarget }) => {
                  // Move the focus to a neighbouring line or to the dialog, because this button is about to unmount.
                  const line = currentTarget.closest('li');
                  const next = (
                    line?.nextElementSibling ?? line?.previousElementSibling
                  )?.querySelector('button');
                  (next ?? container.current?.closest('dialog'))?.focus();
                  void bookmarkMessage({ group, message: id, isOn: false });
                }}
              />
            )}
          />
        )}
      </div>
    </Dialog>
  );
}
