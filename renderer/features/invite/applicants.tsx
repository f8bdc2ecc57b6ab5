/** The banner for the people who wait with a link that asks, in any of the user's groups. */
import { useMemo, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Banner } from '../../ui/banner.tsx';
import { Button } from '../../ui/button.tsx';
import { useTopDialog } from '../../ui/top-dialog.ts';
import { Requests, type ShownRequest } from './invite-requests.tsx';

/** Such a request may wait for days, so it can be put off: until another comes, *Invite* is opened, or the app starts again. */
export function ApplicantNotice() {
  const { answerApplicants } = useActions();
  const groups = useChat(({ app }) => app.groups);
  const isInviting = useChat(({ dialog }) => dialog?.kind === 'invite');
  const dialog = useTopDialog();
  const [putOff, setPutOff] = useState<readonly string[]>([]);
  const [problem, setProblem] = useState<string | null>(null);
  const pending = useMemo(
    () =>
      groups.flatMap(({ applicants = [], ref }) =>
        applicants.map(({ key, message, name }) => ({
          id: key,
          group: ref,
          name: sanitizeLine(name),
          message: sanitizeLine(message),
        })),
      ),
    [groups],
  );
  if (pending.every(({ id }) => !isInviting && putOff.includes(id))) return null;

  async function answer(requests: readonly ShownRequest<string>[], isAccepted: boolean) {
    const answerIn = (group: GroupRef) => {
      const applicants = requests.filter((one) => one.group === group).map(({ id }) => id);
      return answerApplicants({ group, applicants, isAccepted });
    };
    const outcomes = await Promise.all(
      [...new Set(requests.map(({ group }) => group))].map(answerIn),
    );
    const [error] = outcomes.flatMap((outcome) => (outcome.ok ? [] : outcome.error));
    // Another admin was quicker, and the card goes by itself.
    setProblem(error === undefined || error.reason === 'unknown-request' ? null : error.message);
  }

  const notice = (
    <Requests
      pending={pending}
      hint={() => problem ?? t.nearby.unproven}
      onAnswer={(requests, isAccepted) => void answer(requests, isAccepted)}
    >
      {!isInviting && (
        <Button onClick={() => setPutOff(pending.map(({ id }) => id))}>{t.nearby.later}</Button>
      )}
    </Requests>
  );
  return (
    <Banner kind="applicants" dialog={isInviting ? dialog : null}>
      {notice}
    </Banner>
  );
}
