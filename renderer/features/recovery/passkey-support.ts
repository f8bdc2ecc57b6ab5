/** Whether this page can use passkeys. Only making one shows whether it has the PRF extension. */
import { useEffect, useState } from 'react';
import { useChat } from '../../store/store-context.tsx';

/** WebAuthn needs a secure context, and a host name that is no IP address. */
export function allowsPasskeys(): boolean {
  return 'PublicKeyCredential' in globalThis && !/^[\d.]+$|^\[/.test(location.hostname);
}

/** The club's server would keep the file, and this device has a keychain with a screen lock. */
export function useCanMakePasskey(): boolean {
  const hasServer = useChat(({ app }) => app.recovery?.passkey !== undefined);
  const [hasKeychain, setHasKeychain] = useState(false);
  useEffect(() => {
    if (hasServer && allowsPasskeys())
      PublicKeyCredential.isUserVerifyingPlatformAuthenticatorAvailable().then(
        setHasKeychain,
        () => undefined,
      );
  }, [hasServer]);
  return hasServer && hasKeychain;
}
