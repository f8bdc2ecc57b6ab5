/** The section *Privacy* of the group info. Each row decides by itself what it shows. */
import { useId } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { maySetTimer } from '../../store/group-info.ts';
import { canSendToGroup, isAdmin } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { isCommandEnabled } from '../../store/ui-commands.ts';
import { Button } from '../../ui/button.tsx';
import { FieldError } from '../../ui/field-error.tsx';
import { ToggleField } from '../../ui/toggle.tsx';

export function PrivacySection() {
  const id = useId();
  return (
    <section className="privacy-section" aria-labelledby={id}>
      <h3 className="field-label" id={id}>
        {t.groupInfo.privacy}
      </h3>
      <TimerRow />
      <InviteRestrictionToggle />
      <SafetyCheckButton />
    </section>
  );
}

function TimerRow() {
  const { run } = useActions();
  const lifetime = useChat(({ status }) => status?.lifetime ?? 0);
  const maySet = useChat(({ status }) => maySetTimer(status));
  return (
    <div className="privacy-row">
      <div>
        <p>{t.timer.title}</p>
        <p className="info-small">{t.timer.state(lifetime)}</p>
      </div>
      {maySet && <Button onClick={() => run('disappear')}>{t.timer.change}</Button>}
    </div>
  );
}

function InviteRestrictionToggle() {
  const { restrictInvites } = useActions();
  const status = useChat((state) => state.status);
  const { problem, run } = useCommand();
  if (status === null || status.direct !== undefined) return null;
  const isOn = status.invitesRestricted === true;
  return (
    <>
      <ToggleField
        label={t.groupInfo.restrictInvites}
        hint={isOn ? t.groupInfo.invitesRestricted : t.groupInfo.invitesOpen}
        checked={isOn}
        disabled={!isAdmin(status) || !canSendToGroup(status)}
        onChange={(wanted) => void run(() => restrictInvites({ isOn: wanted }))}
      />
      <FieldError message={problem} />
    </>
  );
}

function SafetyCheckButton() {
  const { run } = useActions();
  const isOffered = useChat((state) => isCommandEnabled(state, 'safety-number'));
  return isOffered && <Button onClick={() => run('safety-number')}>{t.people.compare}</Button>;
}
