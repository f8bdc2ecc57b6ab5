/** The messages of all groups that match the query in the group list. */
import { useCallback } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { GROUP_HITS_MAX, type MessageListing as Listing } from '../../../shared/ipc/overview.ts';
import { useActions } from '../../store/store-context.tsx';
import { archiveDialogAt, describeUnsearched } from '../archive/use-archive-hits.ts';
import { MessageListingPanel } from './message-listing.tsx';
import { useListing } from './use-listing.ts';

export function GroupHits({ query }: { readonly query: string }) {
  const { openMessage, searchAllGroups } = useActions();
  const load = useCallback(
    (limit: number) => searchAllGroups({ query, limit }),
    [searchAllGroups, query],
  );
  const { isCurrent, listing, showMore } = useListing(load, GROUP_HITS_MAX);
  return (
    <div aria-busy={!isCurrent}>
      <p className="listing-note" role="status">
        {listing === null ? '' : describe(listing)}
      </p>
      {listing !== null && (
        <MessageListingPanel
          label={t.allGroups.messages}
          listing={listing}
          onMore={showMore}
          onChoose={({ archive, group, id }) =>
            openMessage(group, id, archive && archiveDialogAt(id, archive, query))
          }
        />
      )}
    </div>
  );
}

function describe({ hasMore, isComplete, messages: { length }, unsearched }: Listing): string {
  const found = hasMore ? t.search.newestHits(length) : t.search.hits(length);
  return [
    length === 0 ? t.allGroups.nothing : found,
    ...(hasMore && length === GROUP_HITS_MAX ? [t.allGroups.narrow] : []),
    ...(isComplete ? [] : [t.search.stillReading]),
    ...(unsearched ? describeUnsearched(unsearched) : []),
  ].join(' ');
}
