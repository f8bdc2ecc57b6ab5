/** The archive viewer, with a search field and a month picker. */
import { ChevronDown, ChevronUp } from 'lucide-react';
import { useCallback, useEffect, useMemo, useState } from 'react';
import type { ArchivedMessage } from '../../../shared/archive/archive.ts';
import { searchArchive } from '../../../shared/archive/search.ts';
import type { ReaderDeps } from '../../../shared/archive/streams.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { isEmptySearch, parseSearch } from '../../../shared/view/search-text.ts';
import { IconButton } from '../../ui/icon-button.tsx';
import { Select } from '../../ui/select.tsx';
import { ArchiveList, type ArchiveScrollTarget, threadStartOf } from './archive-list.tsx';
import { formatLocal } from './describe.ts';
import { useTask } from './use-task.ts';

/** More months than any real export spans. A crafted archive with more gets no month picker. */
const MONTHS_MAX = 400;

/** A message that the group's search has found. */
export interface OpeningHit {
  readonly position: number;
  readonly query: string;
}

export function ArchiveReader(props: {
  readonly messages: readonly ArchivedMessage[];
  readonly hit: OpeningHit | undefined;
}) {
  const { hit, messages } = props;
  const [query, setQuery] = useState(hit?.query ?? '');
  /** The opening hit stays in view until the user changes the query. */
  const [isQueryTyped, setQueryTyped] = useState(false);
  const [destination, setDestination] = useState<ArchiveScrollTarget>({
    index: hit?.position ?? messages.length - 1,
    isHit: hit !== undefined,
  });
  const [month, setMonth] = useState(monthOf(messages[threadStartOf(messages, destination.index)]));
  const search = useMemo(() => parseSearch(query), [query]);
  const isSearching = !isEmptySearch(search);
  const found = useTask(
    useCallback(
      ({ pause }: ReaderDeps) =>
        isSearching ? searchArchive(messages, search, pause) : Promise.resolve([]),
      [isSearching, messages, search],
    ),
  );
  const hits = found.kind === 'done' ? found.value : null;
  useEffect(() => {
    if (isQueryTyped && hits?.[0] !== undefined) setDestination({ index: hits[0], isHit: true });
  }, [hits, isQueryTyped]);
  const at = destination.isHit ? (hits?.indexOf(destination.index) ?? -1) : -1;
  const count = hits?.length ?? 0;
  const hitText = count === 0 ? t.archive.noHit : t.archive.hit(Math.max(at, 0) + 1, count);
  function step(by: 1 | -1): void {
    const index = hits?.at(at === -1 ? 0 : (at + by) % hits.length);
    if (index !== undefined) setDestination({ index, isHit: true });
  }
  return (
    <>
      <div className="archive-tools">
        <input
          type="search"
          className="search-field"
          aria-label={t.archive.search}
          placeholder={t.archive.search}
          value={query}
          onChange={({ target }) => {
            setQuery(target.value);
            setQueryTyped(true);
          }}
          onKeyDown={({ key, shiftKey }) => {
            if (key === 'Enter') step(shiftKey ? -1 : 1);
          }}
        />
        {isSearching && (
          <>
            <span className="archive-hits" role="status">
              {hits === null ? t.archive.searching : hitText}
            </span>
            <IconButton Icon={ChevronUp} label={t.archive.previousHit} onClick={() => step(-1)} />
            <IconButton Icon={ChevronDown} label={t.archive.nextHit} onClick={() => step(1)} />
          </>
        )}
        {!isSearching && <MonthPicker messages={messages} month={month} onGo={setDestination} />}
      </div>
      <ArchiveList
        messages={messages}
        search={search}
        destination={destination}
        onGo={setDestination}
        onScroll={(index) => setMonth(monthOf(messages[threadStartOf(messages, index)]))}
      />
    </>
  );
}

function MonthPicker(props: {
  readonly messages: readonly ArchivedMessage[];
  readonly month: string;
  readonly onGo: (destination: ArchiveScrollTarget) => void;
}) {
  const { messages } = props;
  const starts = useMemo(() => {
    const firsts = new Map<string, number>();
    for (const [index, message] of messages.entries()) {
      if (message.isReply !== true && !firsts.has(monthOf(message)))
        firsts.set(monthOf(message), index);
    }
    return firsts;
  }, [messages]);
  if (starts.size < 2 || starts.size > MONTHS_MAX) return null;
  return (
    <Select
      label={t.archive.month}
      isInSentence
      chosen={props.month}
      choices={[...starts.keys()].toSorted()}
      describe={(month) => formatLocal(`${month}-01 00:00`, 'month')}
      onChoose={(month) => props.onGo({ index: starts.get(month) ?? 0, isHit: false })}
    />
  );
}

function monthOf(message: ArchivedMessage | undefined): string {
  return message?.time.slice(0, 7) ?? '';
}
