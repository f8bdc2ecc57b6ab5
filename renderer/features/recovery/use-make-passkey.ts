/** The tap that makes a passkey, and hands its output to the recovery service. */
import { useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { err } from '../../../shared/util/result.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { useActions, useChat } from '../../store/store-context.tsx';

export function useMakePasskey() {
  const { setUpPasskey } = useActions();
  const user = useChat(({ app }) => app.recovery?.passkey?.user);
  const { problem, run } = useCommand();
  const [isUnsupported, setUnsupported] = useState(false);

  async function create() {
    const { problems } = t.recovery.passkey;
    if (user === undefined) return err({ message: problems.noClub });
    const webauthn = await import('./webauthn.ts').catch(() => null);
    if (webauthn === null) return err({ message: problems.unreachable });
    const output = await webauthn.createPasskey(user);
    setUnsupported(!output.ok && output.error.kind === 'unsupported');
    return output.ok ? setUpPasskey({ output: output.value }) : output;
  }

  return { isUnsupported, problem, make: (): void => void run(create) };
}
