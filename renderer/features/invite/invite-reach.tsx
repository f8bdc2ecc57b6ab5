/** From where people can join a group: what keeps them out, and the switch for those who are elsewhere. */
import { LoaderCircle } from 'lucide-react';
import { useState } from 'react';
import type { Friends } from '../../../shared/ipc/contract.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Option } from '../../ui/toggle.tsx';

/** Nobody on another computer can join with the link. */
export function OnlyThisComputer({ isOffline }: { readonly isOffline: boolean }) {
  return <p className="dialog-note">{isOffline ? t.invite.offline : t.invite.local}</p>;
}

/** People elsewhere can't join yet, or not in this network. It goes away by itself when they can. */
export function NotElsewhere({ isBlocked }: { readonly isBlocked: boolean }) {
  if (isBlocked) {
    return (
      <p className="dialog-note" role="status">
        {t.invite.reachability.blocked}
      </p>
    );
  }
  return <UnderWay friends="elsewhere" />;
}

/** There will be an invitation in a moment. */
export function UnderWay({ friends }: { readonly friends: Friends | null }) {
  return (
    <p className="invite-seeking" role="status">
      <LoaderCircle className="spinner" size={16} aria-hidden />
      {friends === 'elsewhere' ? t.invite.reachability.seeking : t.invite.making}
    </p>
  );
}

/** Lets people join from wherever they are, and says what that shows of this computer. */
export function Elsewhere() {
  const { reachAnywhere } = useActions();
  const reachability = useChat((state) => state.status?.anywhere ?? 'off');
  const [asked, setAsked] = useState<boolean | null>(null);
  const [error, setError] = useState('');

  async function ask(isOn: boolean): Promise<void> {
    setAsked(isOn);
    const answer = await reachAnywhere({ isOn });
    setAsked(null);
    setError(answer.ok ? '' : answer.error.message);
  }

  const state = asked === null ? t.invite.reachability[reachability] : '';
  return (
    <div>
      <Option
        words={t.invite.anywhere}
        hint={t.invite.anywhereHint}
        checked={asked ?? reachability !== 'off'}
        disabled={asked !== null}
        onChange={(isOn) => void ask(isOn)}
      />
      {state !== '' && (
        <p className="dialog-note" role="status">
          {state}
        </p>
      )}
      {error !== '' && <p role="alert">{error}</p>}
    </div>
  );
}
