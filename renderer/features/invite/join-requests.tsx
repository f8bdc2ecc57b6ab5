/** The banner for everybody who waits to be let into one of the user's groups: by its address, or with a link that asks. */
import { lazy, useEffect, useMemo, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Banner } from '../../ui/banner.tsx';
import { Button } from '../../ui/button.tsx';
import { OnDemand } from '../../ui/on-demand.tsx';
import { useTopDialog } from '../../ui/top-dialog.ts';
import type { JoinRequest } from './request-list.tsx';

const RequestList = lazy(async () => ({
  default: (await import('./request-list.tsx')).RequestList,
}));

/**
 * A person who asks by address is waiting at their screen, so the banner is then urgent, and renders inside any modal dialog. A request with
 * a link may wait for days, so it can be put off: until another comes, *Invite* is opened, or the app starts again.
 */
export function JoinRequestNotice() {
  const { answerApplicants, answerInviteRequests } = useActions();
  const incoming = useChat(({ app }) => app.nearby.incomingRequests);
  const groups = useChat(({ app }) => app.groups);
  const isInviting = useChat(({ dialog }) => dialog?.kind === 'invite');
  const dialog = useTopDialog();
  const [putOff, setPutOff] = useState<readonly JoinRequest['id'][]>([]);
  const [problem, setProblem] = useState<string | null>(null);
  useReportInviting();
  const pending = useMemo(() => {
    const byLink = groups.flatMap(({ applicants = [], ref }) =>
      applicants.map(({ key, message, name }) => ({
        by: 'link' as const,
        id: key,
        group: ref,
        name: sanitizeLine(name),
        message: sanitizeLine(message),
      })),
    );
    const isPutOff = !isInviting && byLink.every(({ id }) => putOff.includes(id));
    const byAddress = incoming.map((request) => ({ ...request, by: 'address' as const }));
    return [...byAddress, ...(isPutOff ? [] : byLink)];
  }, [groups, incoming, isInviting, putOff]);
  if (pending.length === 0) return null;

  async function answer(requests: readonly JoinRequest[], isAccepted: boolean): Promise<void> {
    const byAddress = requests.filter((one) => one.by === 'address').map(({ id }) => id);
    if (byAddress.length > 0) void answerInviteRequests({ requests: byAddress, isAccepted });
    const byLink = requests.filter((one) => one.by === 'link');
    const answerIn = (group: GroupRef) => {
      const applicants = byLink.filter((one) => one.group === group).map(({ id }) => id);
      return answerApplicants({ group, applicants, isAccepted });
    };
    const outcomes = await Promise.all(
      [...new Set(byLink.map(({ group }) => group))].map(answerIn),
    );
    const [error] = outcomes.flatMap((outcome) => (outcome.ok ? [] : outcome.error));
    // Another admin was quicker, and the card goes by itself.
    setProblem(error === undefined || error.reason === 'unknown-request' ? null : error.message);
  }

  const isUrgent = incoming.length > 0;
  return (
    <Banner
      kind={isUrgent ? 'invite-request' : 'applicants'}
      dialog={isUrgent || isInviting ? dialog : null}
    >
      <OnDemand>
        <RequestList
          pending={pending}
          problem={problem}
          onAnswer={(requests, isAccepted) => void answer(requests, isAccepted)}
        >
          {!isUrgent && !isInviting && (
            <Button onClick={() => setPutOff(pending.map(({ id }) => id))}>{t.nearby.later}</Button>
          )}
        </RequestList>
      </OnDemand>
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
