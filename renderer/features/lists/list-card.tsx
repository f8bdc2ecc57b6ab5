/** A list's options, below its question. A click toggles the user's pick of an option. */
import { Check, Lock, Plus } from 'lucide-react';
import { type CSSProperties, type ReactNode, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { PersonKey } from '../../../shared/model.ts';
import { type List, type ListOption, OPTIONS_MAX } from '../../../shared/record/list.ts';
import { answerOf, optionLabelOf } from '../../../shared/i18n/event-text.ts';
import { describeCount } from '../../../shared/i18n/row-text.ts';
import { isSeries } from '../../../shared/view/recurrence.ts';
import { seatedIn, waitingListOf } from '../../../shared/view/seats.ts';
import { listAt, standingListAt } from '../../../shared/view/series.ts';
import { useMinute } from '../../hooks/use-today.ts';
import type { ShownText } from '../../store/conversation/rows.ts';
import { authorName, canSendToGroup, isSelfPerson } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { mayManage, mayReword } from '../../store/topics.ts';
import { MemberAvatar } from '../group-info/avatars.tsx';
import { EventActions, EventHead } from './event-parts.tsx';
import { EveryTime } from './every-time.tsx';
import { dependsOnOrder, isCurrentHere, presentListHere, summarisePick } from './list-summary.ts';
import { SeriesLine } from './series-line.tsx';
import './list-card.css';

/** Maximum number of avatars per option; further members are counted. */
const AVATARS_MAX = 12;
/** With more members than this, only avatars are shown, except in a queue. */
const NAMED_MAX = 4;

interface ListCardProps {
  readonly message: ShownText;
  readonly list: List;
  readonly selfPerson: PersonKey;
  /** Whether the card is in the tab order; if not, it is reached through its message. */
  readonly isTabbable: boolean;
}

/** A series shows one occurrence: the next one, or the one to which the user has stepped. */
export function ListCard(props: ListCardProps) {
  const { list: whole, message } = props;
  const now = useMinute();
  const [chosen, setChosen] = useState<number | null>(null);
  const series = whole.event;
  if (!isSeries(series)) return <SingleListCard {...props} />;
  const list = (chosen !== null && listAt(whole, chosen)) || presentListHere(whole, now);
  const occurrence = list.event?.occurrence ?? 1;
  const final = message.finalList;
  const finalList = final === whole ? list : final && (listAt(final, occurrence) ?? undefined);
  return (
    <SingleListCard {...props} list={list} message={{ ...message, finalList }} whole={whole}>
      <SeriesLine
        series={series}
        occurrence={occurrence}
        isTabbable={props.isTabbable}
        onStep={setChosen}
      />
    </SingleListCard>
  );
}

/** `children` go into an event's head. `whole` is the series, if the list is one of its occurrences. */
function SingleListCard(
  props: ListCardProps & { readonly children?: ReactNode; readonly whole?: List },
) {
  const { list, message, selfPerson, whole } = props;
  const { pick, showWarning } = useActions();
  const { event } = list;
  const now = useMinute();
  const hasEnded = event !== undefined && !isCurrentHere(list, now);
  /** The last clicked option, whose result is announced to screen readers. */
  const [clicked, setClicked] = useState<number | null>(null);
  const clickedOption = list.options.find(({ number }) => number === clicked);
  const announcement =
    clickedOption && summarisePick(selfPerson, clickedOption, list, message.finalList).words;

  async function toggle({ by, number }: ListOption): Promise<void> {
    // A standing pick would still put the user on the option, so they leave it by declining this date.
    const standing = whole && standingListAt(whole, event?.occurrence)?.options;
    const isHeld =
      by.includes(selfPerson) &&
      standing?.some((one) => one.number === number && one.by.includes(selfPerson)) === true;
    const declined = isHeld
      ? list.options.find((one) => answerOf(list, one) === 'declined')
      : undefined;
    const picked = await pick({
      message: message.id,
      ...(event?.occurrence !== undefined && { occurrence: event.occurrence }),
      option: declined?.number ?? number,
      isOn: declined !== undefined || !by.includes(selfPerson),
    });
    if (picked.ok) setClicked(number);
    else showWarning(picked.error.message);
  }

  return (
    <div className="seats" role="group" aria-label={kindOf(list)}>
      {event && (
        <EventHead event={event} hasEnded={hasEnded}>
          {props.children}
        </EventHead>
      )}
      <ul>
        {list.options.map((option) => (
          <li key={option.number}>
            <OptionButton
              {...props}
              option={option}
              hasEnded={hasEnded}
              onClick={() => void toggle(option)}
            />
          </li>
        ))}
      </ul>
      {whole && <EveryTime {...props} message={message.id} list={whole} />}
      <Footer {...props}>
        {event && <EventActions {...props} event={event} hasEnded={hasEnded} />}
      </Footer>
      <span className="sr-only" role="status">
        {announcement === '' ? t.lists.off : announcement}
      </span>
    </div>
  );
}

function kindOf({ event, style }: List): string {
  return event === undefined ? t.lists.styles[style] : t.events.name;
}

/** An option without a label, as in a task or a queue, is named after its action. */
export function labelOf(list: List, option: ListOption): string {
  return option.label === '' ? t.lists.take[list.style] : optionLabelOf(list, option);
}

function OptionButton(
  props: ListCardProps & {
    readonly option: ListOption;
    /** The list is an event that is cancelled or over. */
    readonly hasEnded: boolean;
    readonly onClick: () => void;
  },
) {
  const { hasEnded, list, message, option, selfPerson } = props;
  const isDisabled = useChat(({ status }) => !canSendToGroup(status)) || list.isClosed || hasEnded;
  const { isProvisional, words } = summarisePick(selfPerson, option, list, message.finalList);
  const isOn = option.by.includes(selfPerson);
  // If the order of picks doesn't matter, the check mark says enough, so the text about the user's pick is omitted.
  const ignoresOrder = !dependsOnOrder(list, option);
  const waitingList = waitingListOf(option);
  return (
    <button
      type="button"
      className="seat"
      style={{ '--share': fillRatioOf(list, option) } as CSSProperties}
      aria-pressed={isOn}
      data-single={list.isSingle}
      data-waits={waitingList.includes(selfPerson)}
      disabled={isDisabled}
      tabIndex={props.isTabbable ? 0 : -1}
      onClick={props.onClick}
    >
      <span className="seat-mark">{isOn && <Check size={12} strokeWidth={3} aria-hidden />}</span>
      <span className="seat-head">
        <bdi className="seat-label">{labelOf(list, option)}</bdi>{' '}
        <span className="seat-count">{describeCount(list, option)}</span>
      </span>{' '}
      {option.by.length > 0 && (
        <span className="seat-people">
          <Avatars people={seatedIn(option)} isOrdered={list.style === 'queue'} />
          {waitingList.length > 0 && <span className="seat-line"> {t.lists.inLine} </span>}
          <Avatars people={waitingList} isOrdered />
        </span>
      )}{' '}
      {words !== '' && !ignoresOrder && !hasEnded && (
        <span
          className="seat-standing"
          data-so-far={isProvisional}
          title={isProvisional ? t.lists.soFarHint : undefined}
        >
          {words}
        </span>
      )}
    </button>
  );
}

/** Fill ratio of an option's bar, 0 to 1: relative to its seats, or else to the most picked option. */
function fillRatioOf({ options }: List, { by, seats }: ListOption): number {
  if (seats > 0) return Math.min(1, by.length / seats);
  return options.length === 1
    ? 0
    : by.length / Math.max(1, ...options.map((option) => option.by.length));
}

/** Avatars, with names if there are few. `isOrdered`: the order matters. */
function Avatars(props: { readonly people: readonly PersonKey[]; readonly isOrdered: boolean }) {
  const { isOrdered, people } = props;
  const status = useChat((state) => state.status);
  const isCrowd = !isOrdered && people.length > NAMED_MAX;
  return (
    <>
      {people.slice(0, AVATARS_MAX).map((who, index) => {
        const name = authorName(status, who);
        return (
          <span key={who} className="seat-person" data-crowd={isCrowd} title={name}>
            {isOrdered && <span className="seat-place">{t.lists.place(index + 1)}</span>}
            <MemberAvatar who={who} size="small" />
            <bdi className={isCrowd ? 'sr-only' : 'truncate'}>{name} </bdi>
          </span>
        );
      })}
      {people.length > AVATARS_MAX && (
        <span className="seat-more">{t.lists.more(people.length - AVATARS_MAX)}</span>
      )}
    </>
  );
}

/** The card's footer: the list's kind and further actions. */
function Footer(props: ListCardProps & { readonly children: ReactNode }) {
  const { isTabbable, list } = props;
  const { author, id, content, finalList, topic } = props.message;
  const isEvent = list.event !== undefined;
  const { openDialog } = useActions();
  const isOpen = !list.isClosed;
  const mayClose = useChat(({ status }) => mayManage(status, author)) && isOpen && !isEvent;
  const isOwn =
    useChat(({ status }) => isSelfPerson(status, author)) && content.mayBeForged !== true;
  const hasLabels = list.options.every(({ label }) => label !== '');
  const isUnbarred = useChat(({ status }) => mayReword(status, topic));
  const mayAdd = mayClose && isOwn && isUnbarred && hasLabels && list.options.length < OPTIONS_MAX;
  // An open poll's count is obviously preliminary, so it needs no such label.
  const mayChangeOutcome = !isOpen || list.options.some((option) => dependsOnOrder(list, option));
  // An event's head shows what it is, and that it is cancelled.
  const showsKind = !isEvent || (!isOpen && !list.event.isCancelled);
  const button = (kind: 'add-option' | 'close-list' | 'list-result') =>
    ({
      type: 'button',
      tabIndex: isTabbable ? 0 : -1,
      onClick: () => openDialog({ kind, messageId: id, occurrence: list.event?.occurrence }),
    }) as const;
  const isFinal = list === finalList;
  // An open list keeps the label's room: any member's pick shows it for a moment, and no button may move under a finger.
  const soFar = mayChangeOutcome && (isOpen || !isFinal) && (
    <span className="seats-so-far" title={t.lists.soFarHint} aria-hidden={isFinal}>
      {t.lists.resultSoFar}
    </span>
  );
  return (
    <p className="seats-foot">
      {showsKind && (
        <span className="seats-notes">
          <span>
            {!isOpen && <Lock size={12} aria-hidden />}
            {kindOf(list)}
            {!isOpen && ` · ${t.lists.closed}`}
            {isOpen && list.options.length > 1 && ` · ${list.isSingle ? t.lists.one : t.lists.any}`}
          </span>
          {soFar}
        </span>
      )}
      {list.options.some(({ by }) => by.length > NAMED_MAX) && (
        <button {...button('list-result')}>{t.lists.showAll}</button>
      )}
      {mayAdd && (
        <button {...button('add-option')}>
          <Plus size={12} aria-hidden />
          {t.lists.addOption}
        </button>
      )}
      {mayClose && <button {...button('close-list')}>{t.lists.close}</button>}
      {props.children}
      {!showsKind && soFar}
    </p>
  );
}
