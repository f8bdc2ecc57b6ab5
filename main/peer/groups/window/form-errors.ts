/**
 * Turns what a node says when it can't start into an error at the field of the form that mends it, in
 * words that say what to do there. It decides which failures a form can mend at all; the others end
 * the group on this machine until somebody acts outside the window. Pure.
 */
import type { FormError, FormField, Identity } from '../../../../shared/ipc/contract.ts';
import type { FatalCode, NodeError, WarningCode } from '../../../../shared/model.ts';
import { t } from '../../../../shared/i18n/texts.ts';
import { endingWords, nameWords, versionWords } from './error-text.ts';

/** What a person filled in, as far as the error depends on it. */
export interface Asked {
  /** Joining through an invite link rather than through a seed address. */
  readonly byInvite: boolean;
  /** A code was typed. */
  readonly withCode: boolean;
  /** Opening a group that this machine knows: there is no form to mend. */
  readonly known: boolean;
}

/** The values that an error may name. */
type Where = Pick<Identity, 'id' | 'host' | 'port'>;

/** Failures that no field can mend: the data, the disk, or another process is in the way. */
const endings: ReadonlySet<FatalCode | WarningCode> = new Set([
  'DATA_IN_USE',
  'ID_IN_USE',
  'ID_MISMATCH',
  'CORRUPT',
  'DISK',
  'INCOMPLETE',
]);

/** Whether this failure at start ends the group here instead of going back to the form. */
export function isEnding(error: NodeError): boolean {
  return endings.has(error.code);
}

/** The error at its field. `freePort` is offered when the chosen port is taken. */
export function formErrorFor(
  error: NodeError,
  identity: Where,
  asked: Asked,
  freePort: number | null,
): FormError {
  const [field, message] = placeAndWords(error, identity, asked);
  const offer = error.code === 'PORT_IN_USE' && freePort !== null ? { freePort } : {};
  return { field: asked.known ? null : field, code: error.code, message, ...offer };
}

function placeAndWords(
  error: NodeError,
  { id, port, host }: Where,
  { byInvite, withCode }: Asked,
): readonly [FormField, string] {
  const through = byInvite ? 'invite' : 'seed';
  switch (error.code) {
    case 'PORT_IN_USE':
      return ['port', t.form.portInUse(port)];
    case 'ID_TAKEN':
      return ['id', t.form.idTaken(id)];
    case 'INVITE_USED':
      return byInvite ? ['invite', t.form.inviteUsed] : ['code', t.form.codeUsed];
    case 'INVITE_EXPIRED':
      return byInvite ? ['invite', expiredWords(error)] : ['code', t.form.codeWrong];
    case 'INVITE_REVOKED':
      return byInvite ? ['invite', t.form.inviteRevoked] : ['code', t.form.codeWrong];
    case 'NOT_INVITED':
      if (byInvite) return ['invite', t.form.inviteOutdated];
      return ['code', withCode ? t.form.codeWrong : t.form.codeUnknown];
    case 'VERSION':
      return [through, versionWords(error)];
    case 'BAD_OPTION':
      return badOption(error.message, host, through);
    default:
      return [null, endingWords(error)];
  }
}

/** The node says when the invite ended, if this computer's clock confirms it. */
function expiredWords({ about }: NodeError): string {
  const over = about === undefined ? t.form.inviteExpired : t.form.inviteEndedAt(Date.parse(about));
  return `${over} ${t.form.inviteByWrongClock}`;
}

/** The node names what it could not use; only listening depends on the machine and passes the form. */
function badOption(
  message: string,
  host: string,
  through: 'invite' | 'seed',
): readonly [FormField, string] {
  if (message.startsWith('cannot listen')) {
    const isReserved = message.includes('EACCES');
    return isReserved ? ['port', t.form.portReserved] : ['host', t.form.hostElsewhere(host)];
  }
  if (message.includes('the code')) return ['code', t.form.codeBroken];
  if (message.startsWith('an invite link begins')) return ['invite', t.invitation.none];
  if (message.includes('invite link')) return ['invite', t.invitation.damaged];
  const name = nameWords(message);
  if (name !== null) return [null, name];
  if (/has no valid (host|port|id)|is not HOST:PORT/.test(message))
    return [through, t.form.addressWrong];
  const { makeWritable, title } = t.failures.data;
  if (message.startsWith('The data folder')) return [null, `${title}. ${makeWritable}`];
  // Only the command line leads here, and it speaks English.
  return [null, message];
}
