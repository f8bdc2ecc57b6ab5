/** Whether this page can use passkeys. Only making one shows whether it has the PRF extension. */
import { useEffect, useState } from 'react';
import { useChat } from '../../store/store-context.tsx';

/** WebAuthn needs a secure context, and a host name that is no IP address. */
export function allowsPasskeys(): boolean {
  return 'PublicKeyCredential' in globalThis && !/^[\d.]+$|^\[/.test(location.hostname);
}

/** The club's server would keep the file, and this device has a keychain with a screen lock. Null until the browser has answered. */
export function useCanMakePasskey(): boolean | null {
  const hasServer = useChat(({ app }) => app.recovery?.passkey !== undefined);
  const isPossible = hasServer && allowsPasskeys();
  const [hasKeychain, setHasKeychain] = useState<boolean | null>(null);
  useEffect(() => {
    if (isPossible)
      PublicKeyCredential.isUserVerifyingPlatformAuthenticatorAvailable().then(setHasKeychain, () =>
        setHasKeychain(false),
      );
  }, [isPossible]);
  return isPossible && hasKeychain;
}
