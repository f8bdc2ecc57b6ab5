/** The requests to join, with the buttons that answer one or all of them. */
import { UserPlus } from 'lucide-react';
import { type FocusEvent, type ReactNode, type Ref, useEffect, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import { bidiIsolate } from '../../../shared/util/sanitize-line.ts';
import { useGrowingCount } from '../../hooks/use-growing-count.ts';
import { useUnseen } from '../../hooks/use-unseen.ts';
import { useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { useReturnFocus } from '../../ui/return-focus.ts';
import { useTopDialog } from '../../ui/top-dialog.ts';
import './nearby.css';

/** After any change the list takes no answer for this long: that answer was meant for what stood there before. */
const ARMING_MS = 500;

const CARDS_PER_FRAME = 40;

/** A request by address has a number to compare; one with a link may have a first message. */
export type JoinRequest = { readonly group: GroupRef; readonly name: string } & (
  | { readonly by: 'address'; readonly id: number; readonly number: string }
  | { readonly by: 'link'; readonly id: string; readonly message: string }
);

/**
 * Under the pointer or the keyboard's focus the list stands still: an ended request keeps its place, and new ones wait behind a button. The
 * answers for all work only once every row has been on screen.
 */
export function RequestList(props: {
  readonly pending: readonly JoinRequest[];
  /** Shown in place of the hint. */
  readonly problem: string | null;
  readonly onAnswer: (requests: readonly JoinRequest[], isAccepted: boolean) => void;
  /** Further buttons. */
  readonly children?: ReactNode;
}) {
  const { children, onAnswer, pending, problem } = props;
  const groups = useChat((state) => state.app.groups);
  const passingOn = groups.filter((card) => card.needsAdminsYes).map(({ ref }) => ref);
  const [held, setHeld] = useState(pending);
  const [isHovered, setHovered] = useState(false);
  const [isFocused, setFocused] = useState(false);
  if (!isHovered && !isFocused && held !== pending) setHeld(pending);
  const shown = isHovered || isFocused ? held : pending;
  useReturnFocus();
  const { isUnseen, refOf } = useUnseen();
  const unseen = shown.length > 1 ? shown.filter((request) => isUnseen(rowIdOf(request))) : [];
  const shownIds = shown.map(({ id }) => id).join();
  const isArmed = useIsSettled(shownIds);
  const isArmedForAll = useIsSettled(`${shownIds} ${unseen.length}`) && unseen.length === 0;
  const mountedCount = useGrowingCount(shown.length, CARDS_PER_FRAME);
  const [first] = shown;
  if (first === undefined) return null;
  const pendingIds = new Set(pending.map(({ id }) => id));
  const pendingAmong = (requests: typeof pending): typeof pending =>
    requests.filter(({ id }) => pendingIds.has(id));
  const answerFor = (requests: typeof pending): ((isAccepted: boolean) => void) | null => {
    const open = isArmed ? pendingAmong(requests) : [];
    return open.length === 0 ? null : (isAccepted) => onAnswer(open, isAccepted);
  };
  const groupOf = ({ group }: JoinRequest): string =>
    groups.find(({ ref }) => ref === group)?.name ?? '';
  const isPassedOn = ({ group }: JoinRequest): boolean => passingOn.includes(group);
  const isOneGroup = shown.every(({ group }) => group === first.group);
  const hiddenCount = pending.length - pendingAmong(shown).length;
  const isOne = shown.length === 1;
  return (
    <section
      className="notice notice-news requests"
      aria-label={t.nearby.requests}
      tabIndex={-1}
      data-transient
      onPointerEnter={() => setHovered(true)}
      onPointerLeave={() => setHovered(false)}
      onFocus={({ target }) => setFocused(target.matches(':focus-visible'))}
      onBlur={(event) => setFocused(isFocused && staysWithin(event))}
    >
      <UserPlus size={20} aria-hidden />
      <div className="request-words" role={isOne ? 'alert' : 'status'}>
        <strong>
          {isOne
            ? t.nearby.wantsIn(bidiIsolate(nameOf(first)), groupOf(first))
            : t.nearby.wantIn(shown.length, isOneGroup ? groupOf(first) : '')}
        </strong>{' '}
        <p>{problem ?? hintFor(shown, shown.some(isPassedOn))}</p>
        {hiddenCount > 0 && (
          <Button
            look="link"
            onClick={({ currentTarget }) => {
              // This button is about to unmount.
              if (isFocused) currentTarget.closest('section')?.focus();
              setHeld(pending);
            }}
          >
            {t.nearby.showMore(hiddenCount)}
          </Button>
        )}
      </div>
      {isOne ? (
        <>
          {first.by === 'address' && <strong className="request-number">{first.number}</strong>}
          {first.by === 'link' && <FirstMessage text={first.message} />}
        </>
      ) : (
        <ul className="request-list">
          {shown.slice(0, mountedCount).map((request) => (
            <li key={rowIdOf(request)}>
              <RowWords request={request} group={isOneGroup ? null : groupOf(request)} />
              <Answers
                onAnswer={answerFor([request])}
                look="plain"
                passesOn={isPassedOn(request)}
                describedBy={rowIdOf(request)}
                ref={refOf(rowIdOf(request))}
              />
            </li>
          ))}
        </ul>
      )}
      <Answers
        onAnswer={isArmedForAll ? answerFor(shown) : null}
        look="primary"
        isForAll={!isOne}
        passesOn={shown.every(isPassedOn)}
        unseen={unseen}
      >
        {children}
      </Answers>
    </section>
  );
}

/** Whether `value` has been the same for {@link ARMING_MS}. */
function useIsSettled(value: string): boolean {
  const [settled, setSettled] = useState<string | null>(null);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(value), ARMING_MS);
    return () => clearTimeout(timer);
  }, [value]);
  return settled === value;
}

function hintFor(requests: readonly JoinRequest[], passesOn: boolean): string {
  if (passesOn) return `${hintFor(requests, false)} ${t.nearby.adminsDecide}`;
  if (requests.every(({ by }) => by === 'link')) return t.nearby.unproven;
  if (requests.some(({ by }) => by === 'link')) return t.nearby.compareSome;
  return requests.length === 1 ? t.nearby.compare : t.nearby.compareAll;
}

/** The id of the element with the request's name. */
function rowIdOf({ group, id }: JoinRequest): string {
  return `request-${group}-${id}`;
}

/** Moves the request's row to the top of the list. Of a row that is higher than the list, it shows the buttons. */
function scrollTo(request: JoinRequest): void {
  const row = document.getElementById(rowIdOf(request))?.parentElement;
  const list = row?.parentElement;
  if (!row || !list) return;
  list.scrollTop += row.getBoundingClientRect().top - list.getBoundingClientRect().top;
  row.lastElementChild?.scrollIntoView({ block: 'nearest' });
}

function RowWords({
  group,
  request,
}: {
  readonly request: JoinRequest;
  readonly group: string | null;
}) {
  return (
    <>
      {request.by === 'address' && <strong>{request.number}</strong>}
      <span className="truncate" id={rowIdOf(request)} title={request.name}>
        <bdi>{nameOf(request)}</bdi>
        {group !== null && <bdi className="field-hint">{group}</bdi>}
        {request.by === 'link' && <FirstMessage text={request.message} />}
      </span>
    </>
  );
}

function FirstMessage({ text }: { readonly text: string }) {
  if (text === '') return null;
  return (
    <q className="request-message" dir="auto">
      {text}
    </q>
  );
}

function staysWithin({ currentTarget, relatedTarget }: FocusEvent): boolean {
  return currentTarget.contains(relatedTarget);
}

function nameOf({ name }: JoinRequest): string {
  return name.trim() || t.common.somebody;
}

function Answers(props: {
  /** Null while it takes no answer. */
  readonly onAnswer: ((isAccepted: boolean) => void) | null;
  readonly children?: ReactNode;
  readonly look: 'primary' | 'plain';
  readonly isForAll?: boolean;
  /** A yes only passes the request on to the admins. */
  readonly passesOn: boolean;
  /** While there are any, the first button scrolls to them. */
  readonly unseen?: readonly JoinRequest[];
  readonly describedBy?: string;
  readonly ref?: Ref<HTMLDivElement>;
}) {
  const { children, describedBy, isForAll = false, look, onAnswer, ref, unseen = [] } = props;
  const [nextUnseen] = unseen;
  const dialog = useTopDialog();
  const answer = (isAccepted: boolean): void => {
    if (onAnswer === null) return;
    // The focused button is about to unmount.
    dialog?.focus();
    onAnswer(isAccepted);
  };
  // A `disabled` button would lose the focus.
  const common = { 'aria-disabled': onAnswer === null, 'aria-describedby': describedBy };
  return (
    <div ref={ref} className="request-answers">
      {nextUnseen === undefined ? (
        <Button {...common} look={look} onClick={() => answer(true)}>
          {props.passesOn ? t.nearby.passOn : isForAll ? t.nearby.letAllIn : t.nearby.letIn}
        </Button>
      ) : (
        <Button look={look} onClick={() => scrollTo(nextUnseen)}>
          {t.nearby.showMore(unseen.length)}
        </Button>
      )}
      <Button {...common} onClick={() => answer(false)}>
        {isForAll ? t.nearby.declineAll : t.nearby.decline}
      </Button>
      {children}
    </div>
  );
}
