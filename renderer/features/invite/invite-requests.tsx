/** The banner for the people who ask to join any of the user's groups. */
import { UserPlus } from 'lucide-react';
import { type FocusEvent, type ReactNode, useEffect, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import { bidiIsolate } from '../../../shared/util/sanitize-line.ts';
import { useGrowingCount } from '../../hooks/use-growing-count.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Banner } from '../../ui/banner.tsx';
import { Button } from '../../ui/button.tsx';
import { useReturnFocus } from '../../ui/return-focus.ts';
import { useTopDialog } from '../../ui/top-dialog.ts';
import './nearby.css';

/** After any change the list takes no answer for this long: that answer was meant for what stood there before. */
const ARMING_MS = 500;

const CARDS_PER_FRAME = 40;

/** Renders inside the topmost modal dialog, if there is one. */
export function InviteRequestNotice() {
  const pending = useChat((state) => state.app.nearby.incomingRequests);
  const { answerInviteRequests } = useActions();
  const dialog = useTopDialog();
  useReportInviting();
  if (pending.length === 0) return null;
  const notice = (
    <Requests
      pending={pending}
      hint={(isOne) => (isOne ? t.nearby.compare : t.nearby.compareAll)}
      onAnswer={(requests, isAccepted) =>
        void answerInviteRequests({ requests: requests.map(({ id }) => id), isAccepted })
      }
    />
  );
  return (
    <Banner kind="invite-request" dialog={dialog}>
      {notice}
    </Banner>
  );
}

/** Tells the main process for which group the invite dialog is open. */
function useReportInviting(): void {
  const { setInviting } = useActions();
  const to = useChat(({ app, dialog }) =>
    app.capabilities.listens && dialog?.kind === 'invite' ? app.selected : null,
  );
  useEffect(() => {
    if (to === null) return undefined;
    void setInviting({ to });
    return () => void setInviting({ to: null });
  }, [setInviting, to]);
}

/** A request without a link has a number to compare; one with a link may have a first message. */
export interface ShownRequest<Id> {
  readonly id: Id;
  readonly group: GroupRef;
  readonly name: string;
  readonly number?: string;
  readonly message?: string;
}

/** Under the pointer or the keyboard's focus the list stands still: an ended request keeps its place, and new ones wait behind a button. */
export function Requests<Id extends number | string>(props: {
  readonly pending: readonly ShownRequest<Id>[];
  readonly hint: (isOne: boolean) => string;
  readonly onAnswer: (requests: readonly ShownRequest<Id>[], isAccepted: boolean) => void;
  /** Further buttons. */
  readonly children?: ReactNode;
}) {
  const { children, hint, onAnswer, pending } = props;
  const groups = useChat((state) => state.app.groups);
  const [held, setHeld] = useState(pending);
  const [isHovered, setHovered] = useState(false);
  const [isFocused, setFocused] = useState(false);
  if (!isHovered && !isFocused && held !== pending) setHeld(pending);
  const shown = isHovered || isFocused ? held : pending;
  useReturnFocus();
  const shownIds = shown.map(({ id }) => id).join();
  const [armedIds, setArmedIds] = useState('');
  const isArmed = armedIds === shownIds;
  useEffect(() => {
    const timer = setTimeout(() => setArmedIds(shownIds), ARMING_MS);
    return () => clearTimeout(timer);
  }, [shownIds]);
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
  const groupOf = ({ group }: ShownRequest<Id>): string =>
    groups.find(({ ref }) => ref === group)?.name ?? '';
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
        <p>{hint(isOne)}</p>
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
          {first.number && <strong className="request-number">{first.number}</strong>}
          {first.message && <FirstMessage text={first.message} />}
        </>
      ) : (
        <ul className="request-list">
          {shown.slice(0, mountedCount).map((request) => (
            <li key={request.id}>
              {request.number && <strong>{request.number}</strong>}
              <span className="truncate" id={`request-${request.id}`} title={request.name}>
                <bdi>{nameOf(request)}</bdi>
                {!isOneGroup && <bdi className="field-hint">{groupOf(request)}</bdi>}
                {request.message && <FirstMessage text={request.message} />}
              </span>
              <Answers
                onAnswer={answerFor([request])}
                look="plain"
                describedBy={`request-${request.id}`}
              />
            </li>
          ))}
        </ul>
      )}
      <Answers onAnswer={answerFor(shown)} look="primary" isForAll={!isOne}>
        {children}
      </Answers>
    </section>
  );
}

function FirstMessage({ text }: { readonly text: string }) {
  return (
    <q className="request-message" dir="auto">
      {text}
    </q>
  );
}

function staysWithin({ currentTarget, relatedTarget }: FocusEvent): boolean {
  return currentTarget.contains(relatedTarget);
}

function nameOf({ name }: ShownRequest<unknown>): string {
  return name.trim() || t.common.somebody;
}

function Answers(props: {
  /** Null while it takes no answer. */
  readonly onAnswer: ((isAccepted: boolean) => void) | null;
  readonly children?: ReactNode;
  readonly look: 'primary' | 'plain';
  readonly isForAll?: boolean;
  readonly describedBy?: string;
}) {
  const { children, describedBy, isForAll = false, look, onAnswer } = props;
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
    <div className="request-answers">
      <Button {...common} look={look} onClick={() => answer(true)}>
        {isForAll ? t.nearby.letAllIn : t.nearby.letIn}
      </Button>
      <Button {...common} onClick={() => answer(false)}>
        {isForAll ? t.nearby.declineAll : t.nearby.decline}
      </Button>
      {children}
    </div>
  );
}
