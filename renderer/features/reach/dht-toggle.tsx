/** This device's switch for the DHT alone, with a note on what it reveals. */
import { useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { ToggleField } from '../../ui/toggle.tsx';

export function DhtToggle() {
  const { setNatTraversal } = useActions();
  const reachability = useChat((state) => state.status?.natTraversal ?? 'off');
  const { isBusy, problem, run } = useCommand();
  const [pendingChoice, setPendingChoice] = useState(false);

  function toggle(isOn: boolean): void {
    setPendingChoice(isOn);
    void run(() => setNatTraversal({ isOn }));
  }

  const state = isBusy ? '' : t.invite.reachability[reachability];
  return (
    <div>
      <ToggleField
        label={t.invite.natTraversal}
        hint={t.invite.natTraversalHint}
        checked={isBusy ? pendingChoice : reachability !== 'off'}
        disabled={isBusy}
        onChange={toggle}
      />
      {state !== '' && (
        <p className="dialog-note" role="status">
          {state}
        </p>
      )}
      {problem !== null && <p role="alert">{problem}</p>}
    </div>
  );
}
