/** The taps that make, check and end this device's passkey. */
import { useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { err } from '../../../shared/util/result.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { useActions, useChat } from '../../store/store-context.tsx';

export function usePasskey() {
  const actions = useActions();
  const userName = useChat(({ app }) => app.recovery?.passkey?.userName);
  const { problem, run } = useCommand();
  const [isUnsupported, setUnsupported] = useState(false);

  async function ask(request: 'setUpPasskey' | 'checkPasskey') {
    const { problems } = t.recovery.passkey;
    if (userName === undefined) return err({ message: problems.noClub });
    const webauthn = await import('./webauthn.ts').catch(() => null);
    if (webauthn === null) return err({ message: problems.unreachable });
    const used = await (request === 'setUpPasskey'
      ? webauthn.createPasskey(userName)
      : webauthn.readPasskey());
    setUnsupported(!used.ok && used.error.kind === 'unsupported');
    if (!used.ok) return used;
    const { isBackedUp, isBackupEligible, output } = used.value;
    return actions[request]({ isBackedUp, isBackupEligible, output });
  }

  return {
    isUnsupported,
    problem,
    make: (): void => void run(() => ask('setUpPasskey')),
    check: (): void => void run(() => ask('checkPasskey')),
    end: (onEnded?: () => void): void => void run(actions.endPasskey, onEnded),
  };
}
