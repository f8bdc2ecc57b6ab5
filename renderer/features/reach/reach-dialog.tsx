/** Where the group works, each member's way out, and under “Advanced” the DHT and the mailbox. */
import { useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { useCapabilities } from '../../hooks/use-capabilities.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { ToggleField } from '../../ui/toggle.tsx';
import { MailboxSettings } from '../mailbox/mailbox-settings.tsx';
import { explainMailbox, hasClubRelay } from '../mailbox/use-mailbox.ts';
import { DhtToggle } from './dht-toggle.tsx';
import { ReachLine } from './reach-line.tsx';
import { Uninformed } from './uninformed.tsx';
import { mayChooseReach, useReachCommand } from './use-reach.ts';
import { isMailboxAvailable, reachOf } from '../../store/reach.ts';

export function ReachDialog({ onClose }: { readonly onClose: () => void }) {
  const status = useChat((state) => state.status);
  const mayChoose = useChat(mayChooseReach);
  const explained = useChat(explainMailbox);
  const { listens, relays } = useCapabilities();
  const hasMailbox = useChat(isMailboxAvailable) && status?.mailbox !== undefined;
  const isOut = status?.staysOut === true;
  const [startsOpen] = useState(isOut && !listens);
  const [yes, no] = [useReachCommand(), useReachCommand()];
  if (status === null) return null;
  const isLocal = reachOf(status) === 'local';
  const isClub = hasClubRelay({ status });
  return (
    <Dialog title={t.reach.title} onClose={onClose}>
      <ReachLine command={yes} />
      {reachOf(status) === 'anywhere' && (
        <p>{isClub ? `${explained} ${t.mailbox.club.sees}` : t.reach.reveals}</p>
      )}
      <Uninformed />
      {listens && (!isLocal || isOut) && <StayOutToggle isOut={isOut} hint={t.reach.stayOutHint} />}
      {mayChoose && listens && !isLocal && (
        <div className="reach-line">
          <Button aria-disabled={no.isBusy} onClick={() => no.choose(false)}>
            {t.reach.no}
          </Button>
          <p className="field-hint">{no.problem ?? t.reach.noHint}</p>
        </div>
      )}
      <details className="reach-advanced" open={startsOpen}>
        <summary>{t.reach.advanced}</summary>
        <div>
          {/* A browser relies on the mailbox, so its switch is out of the way. A club's page has no other way at all. */}
          {!listens && (isOut || (hasMailbox && relays !== 'club')) && (
            <StayOutToggle
              isOut={isOut}
              hint={`${t.reach.stayOutHint} ${t.reach.stayOutInBrowser}`}
            />
          )}
          {listens && !isOut && status.direct === undefined && <DhtToggle />}
          <MailboxSettings status={status} />
        </div>
      </details>
    </Dialog>
  );
}

function StayOutToggle({ hint, isOut }: { readonly isOut: boolean; readonly hint: string }) {
  const { setStaysOut } = useActions();
  const { problem, run } = useCommand();
  return (
    <>
      <ToggleField
        label={t.reach.stayOut}
        hint={hint}
        checked={isOut}
        onChange={(checked) => void run(() => setStaysOut({ isOut: checked }))}
      />
      {problem !== null && <p role="alert">{problem}</p>}
    </>
  );
}
