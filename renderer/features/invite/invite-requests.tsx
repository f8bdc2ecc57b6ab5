/** The banner for the people who ask to join any of the user's groups. */
import { UserPlus } from 'lucide-react';
import { useEffect, useState } from 'react';
import { createPortal } from 'react-dom';
import { t } from '../../../shared/i18n/texts.ts';
import type { IncomingRequest } from '../../../shared/ipc/contract.ts';
import { bidiIsolate } from '../../../shared/util/sanitize-line.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Banner } from '../../ui/banner.tsx';
import { Button } from '../../ui/button.tsx';
import { useTopDialog } from '../../ui/top-dialog.ts';
import './nearby.css';

/** After any change the list takes no answer for this long: that answer was meant for what stood there before. */
const ARMING_MS = 500;

/** Renders inside the topmost modal dialog, since everything outside is inert. */
export function InviteRequestNotice() {
  const pending = useChat((state) => state.app.nearby.incomingRequests);
  const dialog = useTopDialog();
  useReportInviting();
  if (pending.length === 0) return null;
  const notice = <Requests pending={pending} />;
  return (
    <Banner kind="invite-request">{dialog === null ? notice : createPortal(notice, dialog)}</Banner>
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

/** Under the pointer the list stands still: an ended request keeps its place, and new ones wait behind a button. */
function Requests({ pending }: { readonly pending: readonly IncomingRequest[] }) {
  const groups = useChat((state) => state.app.groups);
  const [held, setHeld] = useState<readonly IncomingRequest[] | null>(null);
  const shown = held ?? pending;
  const shownIds = shown.map(({ id }) => id).join();
  const [armedIds, setArmedIds] = useState('');
  const isArmed = armedIds === shownIds;
  useEffect(() => {
    const timer = setTimeout(() => setArmedIds(shownIds), ARMING_MS);
    return () => clearTimeout(timer);
  }, [shownIds]);
  const [first] = shown;
  if (first === undefined) return null;
  const pendingAmong = (requests: readonly IncomingRequest[]): number[] =>
    requests.map(({ id }) => id).filter((id) => pending.some((request) => request.id === id));
  const answerable = (requests: readonly IncomingRequest[]): number[] =>
    isArmed ? pendingAmong(requests) : [];
  const groupOf = ({ group }: IncomingRequest): string =>
    groups.find(({ ref }) => ref === group)?.name ?? '';
  const isOneGroup = shown.every(({ group }) => group === first.group);
  const hiddenCount = pending.length - pendingAmong(shown).length;
  return (
    <section
      className="notice notice-prompt requests"
      aria-label={t.nearby.requests}
      onPointerEnter={() => setHeld(shown)}
      onPointerLeave={() => setHeld(null)}
    >
      <UserPlus size={20} aria-hidden />
      {shown.length === 1 ? (
        <>
          <p role="alert">
            <strong>{t.nearby.wantsIn(bidiIsolate(nameOf(first)), groupOf(first))}</strong>{' '}
            {t.nearby.compare}
          </p>
          <strong className="request-number">{first.number}</strong>
          <Answers key={first.id} ids={answerable(shown)} look="primary" />
        </>
      ) : (
        <>
          <p role="status">
            <strong>{t.nearby.wantIn(shown.length, isOneGroup ? groupOf(first) : '')}</strong>{' '}
            {t.nearby.compareAll}
          </p>
          <Answers ids={answerable(shown)} look="primary" isForAll />
          <ul className="request-list">
            {shown.map((request) => (
              <li key={request.id}>
                <strong>{request.number}</strong>
                <span className="truncate" id={`request-${request.id}`} title={request.name}>
                  <bdi>{nameOf(request)}</bdi>
                  {!isOneGroup && <bdi className="field-hint">{groupOf(request)}</bdi>}
                </span>
                <Answers
                  ids={answerable([request])}
                  look="plain"
                  describedBy={`request-${request.id}`}
                />
              </li>
            ))}
          </ul>
        </>
      )}
      {hiddenCount > 0 && (
        <Button className="requests-more" onClick={() => setHeld(pending)}>
          {t.nearby.showMore(hiddenCount)}
        </Button>
      )}
    </section>
  );
}

function nameOf({ name }: IncomingRequest): string {
  return name.trim() || t.common.somebody;
}

function Answers(props: {
  readonly ids: number[];
  readonly look: 'primary' | 'plain';
  readonly isForAll?: boolean;
  readonly describedBy?: string;
}) {
  const { describedBy, ids, isForAll = false, look } = props;
  const { answerInviteRequests } = useActions();
  const dialog = useTopDialog();
  const answer = (isAccepted: boolean): void => {
    // The focused button is about to unmount.
    dialog?.focus();
    void answerInviteRequests({ requests: ids, isAccepted });
  };
  const common = { disabled: ids.length === 0, 'aria-describedby': describedBy };
  return (
    <div className="request-answers">
      <Button {...common} look={look} onClick={() => answer(true)}>
        {isForAll ? t.nearby.letAllIn : t.nearby.letIn}
      </Button>
      <Button {...common} onClick={() => answer(false)}>
        {isForAll ? t.nearby.declineAll : t.nearby.decline}
      </Button>
    </div>
  );
}
