/**
 * Search-as-you-type over the whole conversation. The focus stays in the input: Enter and the arrow keys step through
 * the hits, and the conversation scrolls to each. Escape closes the search and restores the scroll position.
 */
import { CalendarDays, X } from 'lucide-react';
import { type KeyboardEvent, lazy, type RefObject, useEffect, useId, useMemo } from 'react';
import { readerTextOf } from '../../../shared/i18n/event-text.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { isFormerMember } from '../../../shared/model.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import type { ArchiveSearchResult } from '../../../shared/view/archive-hits.ts';
import { plainHitOf } from '../../../shared/view/plain-hit.ts';
import { parseSearch } from '../../../shared/view/search-text.ts';
import { useModalFocus } from '../../hooks/use-modal-focus.ts';
import { describeRow } from '../../store/conversation/rows.ts';
import { authorName, canSendToGroup, isSelfPerson, senderName } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { shownTopic, topicById, topicsIn } from '../../store/topics.ts';
import { formatFull, formatShortDay } from '../../text/dates.ts';
import { excerptOf } from '../../text/excerpt.ts';
import { isoDateOf } from '../../text/month.ts';
import { Button } from '../../ui/button.tsx';
import { Calendar } from '../../ui/calendar.tsx';
import { ComboboxOption } from '../../ui/combobox-option.tsx';
import { IconButton } from '../../ui/icon-button.tsx';
import { OnDemand } from '../../ui/on-demand.tsx';
import { PopoverButton } from '../../ui/popover-button.tsx';
import { useArchiveHits } from '../archive/use-archive-hits.ts';
import { describeList } from '../lists/list-summary.ts';
import { useHidesProtocolDetails } from '../../ui/touch/use-hides-protocol-details.ts';
import type { AnyHit } from './new-hits.ts';
import { authorQuery, type Search, topicQuery, useSearch } from './use-search.ts';
import './search-panel.css';
import { useToday } from '../../hooks/use-today.ts';

const ArchiveHits = lazy(async () => ({
  default: (await import('../archive/archive-hits.tsx')).ArchiveHits,
}));

export function SearchPanel(props: {
  /** The panel is above the conversation, for lack of room beside it. */
  readonly above: boolean;
}) {
  const { endSearch, goBack } = useActions();
  const searchRequest = useChat((state) => state.searchRequest);
  const search = useSearch();
  const { at, hits, query, result, setQuery } = search;
  const field = useModalFocus<HTMLInputElement>(true);
  const id = useId();
  const today = useToday();
  const archived = useArchiveHits(query);

  useEffect(() => {
    const wanted = searchRequest?.query ?? null;
    if (wanted !== null) setQuery(wanted);
    field.current?.focus();
    // Select an old query so that typing replaces it; a prefilled query is continued instead.
    if (wanted === null) field.current?.select();
  }, [field, searchRequest, setQuery]);

  function onKeyDown(event: KeyboardEvent): void {
    // The calendar gets these keys first.
    const isInCalendar =
      event.target instanceof Element && event.target.closest('.calendar') !== null;
    if (isInCalendar) return;
    if (event.key === 'Escape') {
      if (search.hasJumped()) goBack();
      endSearch();
    }
    const by = event.target === field.current ? stepBy(event) : 0;
    if (by === 0) return;
    event.preventDefault();
    search.step(by);
  }

  return (
    <div
      className="search"
      role="search"
      aria-label={t.common.search}
      data-above={props.above}
      onKeyDown={onKeyDown}
    >
      <div className="search-head">
        <input
          ref={field}
          className="search-field"
          type="text"
          role="combobox"
          aria-label={t.commands.search}
          aria-autocomplete="list"
          aria-expanded={hits.length > 0}
          aria-controls={`${id}-hits`}
          aria-activedescendant={at === -1 ? undefined : `${id}-${at}`}
          placeholder={t.common.search}
          autoComplete="off"
          spellCheck={false}
          value={query}
          onChange={(event) => search.setQuery(event.target.value)}
        />
        {/* Jumps to a day's first message. A date can also be typed as a query. */}
        <PopoverButton
          Icon={CalendarDays}
          label={t.search.toDay}
          popupClassName="menu"
          side="bottom"
          field={field}
        >
          {(close) => (
            <Calendar
              today={today}
              onChoose={(day) => {
                search.searchAndJump(isoDateOf(day));
                close();
              }}
            />
          )}
        </PopoverButton>
        <IconButton Icon={X} label={t.search.end} title={t.search.endHint} onClick={endSearch} />
      </div>
      <p className="search-count" role="status">
        {result === null ? '' : describeResult(result, hits.length, archived.result)}
      </p>
      {result !== null && <AllGroupsButton query={query} />}
      {result === null && <Hints setQuery={setQuery} field={field} />}
      <Hits id={id} search={search} />
      {archived.result !== null && (
        <OnDemand>
          <ArchiveHits {...archived} result={archived.result} />
        </OnDemand>
      )}
    </div>
  );
}

/** Continues the search in the group list. */
function AllGroupsButton({ query }: { readonly query: string }) {
  const { endSearch, setGroupListSearch } = useActions();
  const hasOthers = useChat(({ app }) => app.groups.length > 1);
  if (!hasOthers) return null;
  return (
    <Button
      look="link"
      className="search-everywhere"
      onClick={() => {
        endSearch();
        setGroupListSearch({ query, isFocusRequested: true });
      }}
    >
      {t.allGroups.search}
    </Button>
  );
}

function Hits({ id, search }: { readonly id: string; readonly search: Search }) {
  const { hits } = search;
  return (
    <div
      className="search-hits"
      id={`${id}-hits`}
      role="listbox"
      aria-label={t.search.found}
      hidden={hits.length === 0}
      onScroll={({ currentTarget: list }) => {
        if (list.scrollHeight - list.scrollTop < 2 * list.clientHeight) search.findOlder();
      }}
    >
      {hits.map((hit, index) => (
        <HitLine
          key={hit.row.id}
          id={`${id}-${index}`}
          hit={hit}
          query={search.query}
          isShown={index === search.at}
          onChoose={search.show}
        />
      ))}
    </div>
  );
}

/** The direction in which a key steps through the hits, which are sorted newest first. */
function stepBy({ key, shiftKey }: KeyboardEvent): 1 | -1 | 0 {
  if (key === 'ArrowUp' || (key === 'Enter' && shiftKey)) return -1;
  return key === 'ArrowDown' || key === 'Enter' ? 1 : 0;
}

function describeResult(
  result: NonNullable<Search['result']>,
  hits: number,
  archived: ArchiveSearchResult | null,
): string {
  const { hasOlder, isComplete } = result;
  const nothing = archived === null ? t.search.nothing : t.archive.nothingNewer;
  const found = hasOlder ? t.search.newestHits(hits) : t.search.hits(hits);
  const older = isComplete ? '' : ` ${t.search.stillReading}`;
  return `${hits === 0 ? nothing : found}${older}`;
}

function HitLine(props: {
  readonly id: string;
  readonly hit: AnyHit;
  readonly query: string;
  readonly isShown: boolean;
  readonly onChoose: (hit: AnyHit) => void;
}) {
  const { hit, id, isShown } = props;
  const { writtenAt } = hit.row;
  const author = useChat(({ status }) => senderName(status, hit.row));
  const canSend = useChat(({ status }) => canSendToGroup(status));
  const topic = useChat((state) => topicById(state, hit.row.topic)?.name);
  const place = describePlace(topic, hit.row.staysInThread === true);
  const hidesProtocolDetails = useHidesProtocolDetails();
  const today = useToday();
  return (
    <ComboboxOption id={id} className="hit" isChosen={isShown} onChoose={() => props.onChoose(hit)}>
      <span className="hit-head">
        <bdi className="hit-author truncate">{author}</bdi>
        <time title={formatFull(writtenAt)}>{formatShortDay(writtenAt, today)}</time>
        {!hidesProtocolDetails && (
          <span className="hit-number mono">
            {'seq' in hit.row ? `#${hit.row.seq}` : !canSend && t.states.unsendable.place}
          </span>
        )}
      </span>
      {place !== '' && <span className="hit-topic truncate">{place}</span>}
      <HitText hit={hit} query={props.query} />
      {hit.row.kind === 'text' && hit.row.list && (
        <span className="hit-head">{describeList(hit.row.list)}</span>
      )}
    </ComboboxOption>
  );
}

/** Empty for a message in the conversation that has no topic. */
function describePlace(topic: string | undefined, isInThread: boolean): string {
  if (topic === undefined) return isInThread ? t.thread.title : '';
  return (isInThread ? t.thread.inTopic : t.topics.exported)(sanitizeLine(topic));
}

function HitText(props: { readonly hit: AnyHit; readonly query: string }) {
  const { marks, row } = props.hit;
  const words = useChat((state) => (row.kind === 'text' ? '' : describeRow(state.status, row)));
  const plain = useMemo(
    () =>
      row.kind === 'text'
        ? plainHitOf(row, marks, parseSearch(props.query), readerTextOf(row))
        : null,
    [marks, props.query, row],
  );
  if (plain === null) return <span className="hit-text">{words}</span>;
  return (
    <span className="hit-text" dir="auto">
      {excerptOf(plain.text, plain.marks).map(({ isMarked, text }, index) =>
        isMarked ? <mark key={index}>{text}</mark> : text,
      )}
    </span>
  );
}

/** Search syntax hints, shown while the query is empty. A click inserts one. */
function Hints(props: {
  readonly field: RefObject<HTMLInputElement | null>;
  readonly setQuery: (query: string) => void;
}) {
  function choose(query: string): void {
    props.setQuery(`${query} `);
    props.field.current?.focus();
  }

  const exampleName = useChat(({ status }) => {
    const other = status?.members.find(
      (member) => !isSelfPerson(status, member.key) && !isFormerMember(member),
    );
    return authorName(status, other?.key ?? status?.key ?? '');
  });
  const person = { query: authorQuery(exampleName), finds: t.search.wroteBy(exampleName) };
  const topic = useChat((state) => (shownTopic(state) ?? topicsIn(state)[0])?.name);
  const topics = topic === undefined ? [] : [{ query: topicQuery(topic), finds: t.topics.finds }];
  return (
    <ul className="search-hints">
      {[person, ...topics, ...Object.values(t.search.hints)].map(({ finds, query }) => (
        <li key={query}>
          <button type="button" onClick={() => choose(query)}>
            <span className="search-hint">{query}</span>
            {finds}
          </button>
        </li>
      ))}
    </ul>
  );
}
