/** The user's mentions and unread threads in all groups, the unread ones first. */
import { AtSign } from 'lucide-react';
import { useCallback } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { GROUP_HITS_MAX } from '../../../shared/ipc/overview.ts';
import { unreadMentionsIn } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { MessageListingPanel } from './message-listing.tsx';
import { useListing } from './use-listing.ts';

export function MentionsDialog({ onClose }: { readonly onClose: () => void }) {
  const { getMentions, openMessage } = useActions();
  const unread = useChat(unreadMentionsIn);
  // oxlint-disable-next-line react/exhaustive-deps -- Reading changes the list, and no group reports that as an event.
  const load = useCallback((limit: number) => getMentions({ limit }), [getMentions, unread]);
  const { listing, showMore } = useListing(load, GROUP_HITS_MAX);
  const isEmpty = listing?.messages.length === 0 && listing.unreadable.length === 0;
  return (
    <Dialog title={t.commands.mentions} onClose={onClose}>
      <div className="bookmarks">
        {listing?.isComplete === false && <p className="listing-note">{t.search.stillReading}</p>}
        {isEmpty && listing.isComplete && (
          <p className="bookmarks-nothing">
            <AtSign size={32} aria-hidden />
            {t.mentions.nothing}
          </p>
        )}
        {listing !== null && (
          <MessageListingPanel
            label={t.commands.mentions}
            listing={listing}
            onMore={showMore}
            onChoose={({ group, id }) => {
              onClose();
              openMessage(group, id);
            }}
          />
        )}
      </div>
    </Dialog>
  );
}
