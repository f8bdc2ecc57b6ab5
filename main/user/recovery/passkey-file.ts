/**
 * The recovery file of a passkey. The passkey's PRF output replaces the six words, and a club server the disk. HKDF derives the file's id,
 * a sealing key, a signing key and the file's X25519 key. A device keeps the first three, so it can replace the file without the passkey.
 * Each entry is also sealed for the fourth, so a device's storage reveals no invite.
 */
import { httpRequest, type HttpOutcome, type HttpRequest } from '#platform/http';
import { hkdf } from '@noble/hashes/hkdf.js';
import { sha256 } from '@noble/hashes/sha2.js';
import * as v from 'valibot';
import { integer } from '../../../shared/ipc/schemas.ts';
import { RECOVERY_PATH } from '../../../shared/mailbox/club-server.ts';
import { TIME_MAX } from '../../../shared/model.ts';
import { KEY_BYTES } from '../../../shared/protocol/wire/key.ts';
import { encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import { base64Of, bytesOfBase64 } from '../../../shared/util/base64.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { type Identity, identityFromPrivateKey } from '../../peer/keys/identity.ts';
import { parseDeviceLink } from '../../peer/keys/invite.ts';
import {
  encodeStoredFile,
  signVoucher,
  STORED_FILE_BYTES_MAX,
  type StoredFile,
  verifyStoredFile,
} from '../../peer/keys/stored-file.ts';
import { openWithKey, sealWithKey } from '../../peer/sealing/envelope.ts';
import { bytesOfHex, hexOf } from '../../util/bytes.ts';
import { Alarm, wallNow } from '../../util/clock.ts';
import { decodeNote, encodeNote } from '../common/note-format.ts';
import type { KnownRecoveryFile, PasskeyState } from './recovery-file-store.ts';
import type { RecoveryContent, RecoveryEntry } from './recovery-file.ts';
import { openRecoveryNote, sealRecoveryNote } from './recovery-note.ts';

/** The content is padded to this, or to a power of two above it, so that its size doesn't count the user's groups. */
const PADDED_BYTES_MIN = 64 * 1_024;
const SPACE = 0x20;
const TIMEOUT_MS = 20_000;
/** A restored device begins this far ahead, so that the server refuses the earlier device's versions. */
const TAKEOVER_STEP = 1_000_000;

const contentSchema = v.object({
  madeAt: integer(0, TIME_MAX),
  entries: v.array(v.object({ sealed: v.pipe(v.string(), v.base64()), title: v.string() })),
});

type Keys = Pick<PasskeyState, 'id' | 'origin' | 'sealingKey' | 'signingKey'>;
type Miss = 'missing' | 'unreachable';

/** `secret` is the file's X25519 private key, hex. */
export function newPasskey(
  output: Uint8Array,
  origin: string,
  storedVersion = 0,
): { readonly passkey: PasskeyState; readonly secret: string } {
  const derive = (use: string): string =>
    hexOf(hkdf(sha256, output, undefined, encodeUtf8(`lockstep passkey ${use}`), KEY_BYTES));
  const keys = { id: derive('id'), sealingKey: derive('sealing'), signingKey: derive('signing') };
  // The clock keeps it ahead also of versions that a restored server has lost.
  const version = Math.max(storedVersion + TAKEOVER_STEP, Math.floor(wallNow()));
  return { passkey: { ...keys, origin, version, entries: {} }, secret: derive('box') };
}

function signerOf({ signingKey }: Keys): Identity {
  return identityFromPrivateKey(bytesOfHex(signingKey));
}

/** Adds or replaces a group's entry. `box` is the file's X25519 public key. */
export function withEntry(
  passkey: PasskeyState,
  box: string,
  entry: RecoveryEntry,
  relays?: readonly string[],
): PasskeyState {
  const link = parseDeviceLink(entry.link);
  if (!link.ok) return passkey;
  const { invite, privateKey } = link.value.bearerInvite;
  const version = passkey.version + 1;
  const stored = {
    since: version,
    sealed: base64Of(sealRecoveryNote(entry, box)),
    title: entry.title,
    invite: invite.key,
    voucher: signVoucher(privateKey, passkey.id, signerOf(passkey).publicKey),
    relays,
  };
  return { ...passkey, version, entries: { ...passkey.entries, [entry.group]: stored } };
}

async function request(
  { id, origin }: Keys,
  options: Pick<HttpRequest, 'body' | 'headers' | 'method'>,
): Promise<HttpOutcome> {
  const abort = new AbortController();
  const timeout = new Alarm(() => abort.abort());
  timeout.within(TIMEOUT_MS);
  const outcome = await httpRequest({
    ...options,
    url: origin + RECOVERY_PATH + id,
    // It is the page's own origin.
    isPublicOnly: false,
    responseBytesMax: STORED_FILE_BYTES_MAX,
    signal: abort.signal,
    onData: () => undefined,
  });
  timeout.clear();
  return outcome;
}

/** A file that this passkey has not signed counts as missing. */
export async function download(keys: Keys): Promise<Result<StoredFile, Miss>> {
  const answer = await request(keys, { method: 'GET', headers: {} });
  if (typeof answer === 'string' || ![200, 404].includes(answer.status)) return err('unreachable');
  const file = verifyStoredFile(keys.id, answer.body);
  return file?.publicKey === signerOf(keys).publicKey ? ok(file) : err('missing');
}

/** `vouching` is the entry of the server's own group. Only a {@link download} tells whether it has worked. */
export async function upload(
  { madeAt }: KnownRecoveryFile,
  passkey: PasskeyState,
  vouching: Pick<StoredFile, 'invite' | 'voucher'>,
  pass: string,
): Promise<void> {
  const entries = Object.values(passkey.entries).map(({ sealed, title }) => ({ sealed, title }));
  const json = encodeNote({ madeAt, entries });
  const length = Math.max(PADDED_BYTES_MIN, 2 ** Math.ceil(Math.log2(json.length)));
  const padded = new Uint8Array(length).fill(SPACE);
  padded.set(json);
  const sealed = sealWithKey(bytesOfHex(passkey.sealingKey), padded);
  const file = { ...vouching, sealed, version: passkey.version };
  const body = encodeStoredFile(passkey.id, signerOf(passkey), file);
  await request(passkey, { method: 'PUT', headers: { authorization: `Bearer ${pass}` }, body });
}

/** `passkey` is the state with which this device would go on writing the file. */
export async function openPasskeyFile(
  output: Uint8Array,
  origin: string,
): Promise<Result<RecoveryContent & { readonly passkey: PasskeyState }, Miss>> {
  const stored = await download(newPasskey(output, origin).passkey);
  if (!stored.ok) return stored;
  const { passkey, secret } = newPasskey(output, origin, stored.value.version);
  const plain = openWithKey(bytesOfHex(passkey.sealingKey), stored.value.sealed);
  const content = plain && decodeNote(contentSchema, plain);
  if (content === null) return err('missing');
  const groups = content.entries.flatMap(({ sealed, title }) => {
    const entry = openRecoveryNote(bytesOfBase64(sealed), bytesOfHex(secret));
    return entry === null ? [] : { ...entry, title };
  });
  return ok({ madeAt: content.madeAt, secret, groups, passkey });
}
