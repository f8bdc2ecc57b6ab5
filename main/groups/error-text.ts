/**
 * Translates a peer's errors into localised text for the user. The peer's own messages are English, for logs and
 * programs. Pure.
 */
import { fatalErrorTextOf } from '../../shared/i18n/fatal-error-text.ts';
import { t } from '../../shared/i18n/texts.ts';
import type { JoinFailureCause, PeerError, RejectionReason } from '../../shared/model.ts';
import { PINS_MAX } from '../../shared/record/group-info-limits.ts';
import { err, type Result } from '../../shared/util/result.ts';
import { UnreadableFileError } from '../peer/files/complete-file.ts';
import { hasDhtAddress } from '../util/addresses.ts';

/** The text for a warning from a running peer. */
export function warningText(error: PeerError): string {
  switch (error.code) {
    case 'UNREACHABLE':
      return unreachableText(error);
    case 'BLOCKED':
      return t.errors.blocked;
    case 'BROWSERS_FORBIDDEN':
      return t.browser.forbidden;
    case 'INCOMPLETE':
      return fatalErrorText(error);
    case 'NO_ADDRESS':
      return t.errors.noAddress(error.about ?? '');
    case 'VERSION':
      return versionErrorText(error);
    case 'DAMAGED':
      return t.errors.damaged(error.about ?? '');
    case 'UNDELIVERED':
      return t.errors.undelivered;
    case 'CLOCK':
      return error.about === undefined ? t.errors.clock : t.errors.clockEndsInvite(error.about);
    default:
      // The app's own errors, such as the one after a sleep, are already localised.
      return error.message;
  }
}

function unreachableText({ about = '', joinFailure = 'silent' }: PeerError): string {
  return hasDhtAddress(about)
    ? t.errors.noAnswerOverInternet
    : t.errors.joinFailures[joinFailure](about);
}

/** Causes of a failed connection attempt, ordered by how likely a member is to answer at that address later, likeliest first. */
const BY_LIKELIHOOD: readonly JoinFailureCause[] = [
  'joining',
  'kept-away',
  'silent',
  'other-group',
  'no-peer',
  'own-address',
];

/**
 * Picks the address most likely to answer later. An invite lists all addresses of a computer, and some of them are
 * unreachable from any other network.
 */
export function mostPromisingOf(unreachable: Iterable<PeerError>): PeerError | undefined {
  const rankOf = ({ joinFailure = 'silent' }: PeerError): number =>
    BY_LIKELIHOOD.indexOf(joinFailure);
  return [...unreachable].toSorted((a, b) => rankOf(a) - rankOf(b))[0];
}

/** The text for a rejected command. */
export function rejectionText({ code, reason }: PeerError): string {
  if (reason !== undefined) return reasonText(reason);
  if (code === 'TOO_LONG') return t.errors.textTooLong;
  return code === 'BAD_COMMAND' ? t.errors.notPossible : t.errors.perhapsNotSent;
}

/** Replaces the message of a rejected command's error with the text for the user. */
export function localised<Value>(outcome: Result<Value, PeerError>): Result<Value, PeerError> {
  return outcome.ok ? outcome : err({ ...outcome.error, message: rejectionText(outcome.error) });
}

/** The text for an exception from reading or writing a file. The system's own messages stay as they are. */
export function fileErrorText(error: unknown): string {
  if (!(error instanceof UnreadableFileError)) return (error as Error).message;
  return error.reason === 'damaged' ? t.errors.fileDamaged : t.files.notHere;
}

/** A rejection by the app itself, rather than by the peer. `message` is worded for the user. */
export function notReady(message: string): Result<never, PeerError> {
  return err({ code: 'NOT_READY', message, fatal: false });
}

export function reasonText(reason: RejectionReason): string {
  const texts: Partial<Record<RejectionReason, string>> = {
    'text-too-long': t.errors.textTooLong,
    'name-too-long': t.form.nameTooLong,
    'name-invalid': t.errors.badName,
    'topic-name-taken': t.topics.taken,
    'topic-closed': t.topics.isClosed,
    'list-closed': t.errors.listClosed,
    'message-deleted': t.errors.messageDeleted,
    'not-admin': t.errors.notAdmin,
    'earlier-admin': t.errors.earlierAdmin,
    'info-restricted': t.groupInfo.adminsOnly,
    'too-many-pins': t.pins.tooMany(PINS_MAX),
    'still-joining': t.errors.stillJoining,
    'members-unconfirmed': t.fork.unconfirmed.refused,
    'not-listening': t.errors.notListening,
    'needed-for-quorum': t.errors.isNeeded,
    'write-failed': `${t.unsaved.refused} ${t.unsaved.remedies.other}`,
  };
  return texts[reason] ?? t.errors.notPossible;
}

/** The text for an incompatible peer, or for data written by a newer version. */
export function versionErrorText(error: PeerError): string {
  const { about = '', outdated } = error;
  if (outdated === undefined) return fatalErrorText(error);
  return outdated === 'this' ? t.errors.tooOldHere(about) : t.errors.tooOldThere(about);
}

/** The text for an error that keeps a group from opening. */
export function fatalErrorText(error: PeerError): string {
  const { title, body } = fatalErrorTextOf(error);
  return `${title}. ${body}`;
}
