/** Gets a passkey's PRF output. No server verifies an assertion, so the challenge protects nothing. */
import { t } from '../../../shared/i18n/texts.ts';
import { PRF_BYTES, type PasskeyView } from '../../../shared/ipc/recovery.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';

/** ES256, EdDSA and RS256, as COSE numbers them. */
const ALGORITHMS = [-7, -8, -257];
const encode = (text: string): Uint8Array<ArrayBuffer> => new TextEncoder().encode(text);
/** Another input would give each stored file another id and key. */
const extensions = { prf: { eval: { first: encode('lockstep recovery') } } };

type Problem = 'declined' | 'unsupported';
type Output = Result<Uint8Array, { readonly kind: Problem; readonly message: string }>;

function failure(kind: Problem): Output {
  return err({ kind, message: t.recovery.passkey.problems[kind] });
}

/** A browser doesn't tell whether the user has cancelled, or has no passkey. */
function refusal({ name }: Error): Output {
  return failure(name === 'NotSupportedError' ? 'unsupported' : 'declined');
}

function challenge(): Uint8Array<ArrayBuffer> {
  return crypto.getRandomValues(new Uint8Array(PRF_BYTES));
}

function outputOf(credential: Credential | null): Output {
  const first = (credential as PublicKeyCredential).getClientExtensionResults().prf?.results?.first;
  // Some password managers return a plain array.
  const bytes = new Uint8Array((first ?? new ArrayBuffer(0)) as ArrayBuffer);
  return bytes.length === PRF_BYTES ? ok(bytes) : failure('unsupported');
}

/** Without an id, the user picks one of the site's passkeys. */
export function readPasskey(id?: ArrayBuffer): Promise<Output> {
  const allowCredentials = id === undefined ? [] : [{ type: 'public-key', id } as const];
  return navigator.credentials
    .get({
      publicKey: {
        challenge: challenge(),
        allowCredentials,
        userVerification: 'required',
        extensions,
      },
    })
    .then(outputOf, refusal);
}

export function createPasskey({ id, name }: PasskeyView['user']): Promise<Output> {
  const publicKey: PublicKeyCredentialCreationOptions = {
    challenge: challenge(),
    rp: { name: location.hostname },
    user: { id: encode(id), name, displayName: name },
    pubKeyCredParams: ALGORITHMS.map((alg) => ({ type: 'public-key', alg })),
    authenticatorSelection: { residentKey: 'required', userVerification: 'required' },
    extensions,
  };
  return navigator.credentials.create({ publicKey }).then((created) => {
    const [credential, output] = [created as PublicKeyCredential, outputOf(created)];
    // Some authenticators give the output only in an assertion.
    if (output.ok || credential.getClientExtensionResults().prf?.enabled === false) return output;
    return readPasskey(credential.rawId);
  }, refusal);
}
