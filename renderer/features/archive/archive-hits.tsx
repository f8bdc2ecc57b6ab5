/** The search panel's hits in old chats. They stand apart, since nobody has signed their names, and each opens its archive. */
import { useId } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import type { ArchiveSearchResult } from '../../../shared/view/archive-hits.ts';
import { useToday } from '../../hooks/use-today.ts';
import { useActions } from '../../store/store-context.tsx';
import { formatFull, formatShortDay } from '../../text/dates.ts';
import { excerptOf } from '../../text/excerpt.ts';
import { Button } from '../../ui/button.tsx';
import { archiveDialogAt, type ArchiveHitsState, describeUnsearched } from './use-archive-hits.ts';
import './archive.css';

export function ArchiveHits(props: ArchiveHitsState & { readonly result: ArchiveSearchResult }) {
  const { findOlder, hasOlder, query } = props;
  const { hits, isComplete, unsearched } = props.result;
  const { openDialog } = useActions();
  const today = useToday();
  const heading = useId();
  const notes = [
    ...(hits.length > 0 ? [(hasOlder ? t.search.newestHits : t.search.hits)(hits.length)] : []),
    ...(isComplete ? [] : [t.search.stillReading]),
    ...describeUnsearched(unsearched),
  ];
  return (
    <section className="archive-found" aria-labelledby={heading}>
      <p className="search-count" role="status">
        <strong id={heading}>{t.archive.found}</strong>
        {t.archive.foundNotes(notes.join(' '))}
      </p>
      <div className="search-hits" hidden={hits.length === 0}>
        {hits.map(({ archive, author, id, marks, text, writtenAt }) => (
          <button
            key={`${id} ${archive.position}`}
            type="button"
            className="hit"
            onClick={() => openDialog(archiveDialogAt(id, archive, query))}
          >
            <span className="hit-head">
              {author !== '' && <bdi className="hit-author truncate">{sanitizeLine(author)}</bdi>}{' '}
              <time title={formatFull(writtenAt)}>{formatShortDay(writtenAt, today)}</time>{' '}
              <bdi className="hit-number truncate">{sanitizeLine(archive.title)}</bdi>
            </span>{' '}
            <span className="hit-text" dir="auto">
              {excerptOf(text, marks).map((part, index) =>
                part.isMarked ? <mark key={index}>{part.text}</mark> : part.text,
              )}
            </span>
          </button>
        ))}
        {findOlder !== null && <Button onClick={findOlder}>{t.allGroups.more}</Button>}
      </div>
    </section>
  );
}
