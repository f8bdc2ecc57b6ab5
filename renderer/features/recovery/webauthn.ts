/** Gets a passkey's PRF output and flags. No server verifies an assertion, so the challenge protects nothing. */
import { t } from '../../../shared/i18n/texts.ts';
import { PRF_BYTES } from '../../../shared/ipc/recovery.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { formatDateTime } from '../../text/dates.ts';

/** ES256, EdDSA and RS256, as COSE numbers them. */
const ALGORITHMS = [-7, -8, -257];
const encode = (text: string): Uint8Array<ArrayBuffer> => new TextEncoder().encode(text);
/** Another input would give each stored file another id and key. */
const extensions = { prf: { eval: { first: encode('lockstep recovery') } } };
/** In the authenticator data, the flags follow the hash of the relying party's id. */
const FLAGS_AT = 32;
const BACKUP_ELIGIBLE = 1 << 3;
const BACKED_UP = 1 << 4;
/** What the specification recommends. */
const USER_HANDLE_BYTES = 64;

export interface UsedPasskey {
  readonly output: Uint8Array;
  readonly isBackupEligible: boolean;
  readonly isBackedUp: boolean;
  /** Another device has answered: a phone by QR code, or a security key. */
  readonly isCrossPlatform: boolean;
}

type Problem = 'declined' | 'unsupported';
type Output = Result<UsedPasskey, { readonly kind: Problem; readonly message: string }>;

function failure(kind: Problem): Output {
  return err({ kind, message: t.recovery.passkey.problems[kind] });
}

/** A browser doesn't tell whether the user has cancelled, or has no passkey. */
function refusal({ name }: Error): Output {
  return failure(name === 'NotSupportedError' ? 'unsupported' : 'declined');
}

function randomBytes(length: number): Uint8Array<ArrayBuffer> {
  return crypto.getRandomValues(new Uint8Array(length));
}

/** Undefined if a password manager's answer to `create` lacks the method. An assertion always has the data. */
function flagsOf({ response }: PublicKeyCredential): number | undefined {
  const given = response as Partial<
    AuthenticatorAssertionResponse & AuthenticatorAttestationResponse
  >;
  const data = given.authenticatorData ?? given.getAuthenticatorData?.();
  return data && new Uint8Array(data)[FLAGS_AT];
}

function outputOf(answer: Credential | null): Output {
  if (answer === null) return failure('declined');
  const credential = answer as PublicKeyCredential;
  const first = credential.getClientExtensionResults().prf?.results?.first;
  // Some password managers return a plain array.
  const output = new Uint8Array((first ?? new ArrayBuffer(0)) as ArrayBuffer);
  const flags = flagsOf(credential);
  if (output.length !== PRF_BYTES || flags === undefined) return failure('unsupported');
  const isCrossPlatform = credential.authenticatorAttachment === 'cross-platform';
  return ok({
    output,
    isBackupEligible: (flags & BACKUP_ELIGIBLE) !== 0,
    isBackedUp: (flags & BACKED_UP) !== 0,
    isCrossPlatform,
  });
}

/** Without an id, the user picks one of the site's passkeys. */
export function readPasskey(id?: ArrayBuffer): Promise<Output> {
  const allowCredentials = id === undefined ? [] : [{ type: 'public-key', id } as const];
  return navigator.credentials
    .get({
      publicKey: {
        challenge: randomBytes(PRF_BYTES),
        allowCredentials,
        userVerification: 'required',
        extensions,
      },
    })
    .then(outputOf, refusal);
}

export function createPasskey(userName: string): Promise<Output> {
  // The keychain lists each of the user's passkeys under this name.
  const name = `${userName} (${formatDateTime(Date.now())})`;
  const publicKey: PublicKeyCredentialCreationOptions = {
    challenge: randomBytes(PRF_BYTES),
    rp: { name: location.hostname },
    // A keychain replaces the passkey that has the same user handle, on all its devices.
    user: { id: randomBytes(USER_HANDLE_BYTES), name, displayName: name },
    pubKeyCredParams: ALGORITHMS.map((alg) => ({ type: 'public-key', alg })),
    authenticatorSelection: {
      // Through a QR code, iOS 18.0 to 18.3 would give an output that the iPhone itself never gives.
      authenticatorAttachment: 'platform',
      residentKey: 'required',
      requireResidentKey: true,
      // The output differs without verification.
      userVerification: 'required',
    },
    extensions,
  };
  return navigator.credentials.create({ publicKey }).then((created) => {
    const [credential, output] = [created as PublicKeyCredential | null, outputOf(created)];
    if (output.ok || credential === null) return output;
    // Some authenticators give the output only in an assertion.
    const lacksPrf = credential.getClientExtensionResults().prf?.enabled === false;
    return lacksPrf ? output : readPasskey(credential.rawId);
  }, refusal);
}
