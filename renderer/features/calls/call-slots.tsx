/** What every window has of calls: the button, and the place where the rest loads. */
import { Phone } from 'lucide-react';
import { lazy, useEffect } from 'react';
import { create } from 'zustand';
import { t } from '../../../shared/i18n/texts.ts';
import type { Args } from '../../../shared/ipc/requests.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { callRequests, isCommandEnabled } from '../../store/ui-commands.ts';
import { IconButton } from '../../ui/icon-button.tsx';
import { OnDemand } from '../../ui/on-demand.tsx';
import { allowRingtoneAtFirstTap, allowWakeLock } from './tap-grants.ts';

const CallBar = lazy(async () => ({ default: (await import('./call-bar.tsx')).CallBar }));

/** The user's first call, while it waits for their yes. */
export const useFirstCall = create<{ readonly asked: Args<'startCall'> | null }>(() => ({
  asked: null,
}));

export function useStartCall(): (args: Args<'startCall'>) => void {
  const { startCall } = useActions();
  const isAsked = useChat(
    ({ app }) => app.settings.knowsCalls !== true && app.capabilities.records,
  );
  return (args) => {
    allowWakeLock();
    if (isAsked) useFirstCall.setState({ asked: args });
    else void startCall(args);
  };
}

export function CallButton() {
  const start = useStartCall();
  const group = useChat((state) => (isCommandEnabled(state, 'call') ? state.app.selected : null));
  if (group === null) return null;
  return (
    <IconButton
      Icon={Phone}
      label={t.calls.start}
      onClick={() => start({ group, mustExist: false })}
    />
  );
}

export function CallSlot() {
  const start = useStartCall();
  useEffect(() => callRequests.subscribe(start));
  // A cached screen has the calls of an earlier visit.
  const hasCalls = useChat(({ app, isCached }) => app.calls !== undefined && !isCached);
  const isAsking = useFirstCall(({ asked }) => asked !== null);
  useEffect(allowRingtoneAtFirstTap, []);
  if (!hasCalls && !isAsking) return null;
  return (
    <OnDemand>
      <CallBar />
    </OnDemand>
  );
}
