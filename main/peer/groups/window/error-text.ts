/**
 * Translates a peer's errors into localised text for the user. The peer's own messages are English, for logs and
 * programs. Pure.
 */
import type { JoinFailureCause, NodeError } from '../../../../shared/model.ts';
import { groupEndingText } from '../../../../shared/i18n/endings.ts';
import { t } from '../../../../shared/i18n/texts.ts';
import { hasDhtAddress } from '../../network/addresses.ts';

/** The text for a warning from a running peer. */
export function warningText(error: NodeError): string {
  switch (error.code) {
    case 'UNREACHABLE':
      return unreachableWords(error);
    case 'BLOCKED':
      return t.errors.blocked;
    case 'INCOMPLETE':
      return fatalErrorText(error);
    case 'NO_ADDRESS':
      return t.errors.noAddress(error.about ?? '');
    case 'VERSION':
      return versionErrorText(error);
    case 'DIVERGED':
      return t.errors.leftOut;
    case 'CLOCK':
      return error.about === undefined ? t.errors.clock : t.errors.clockEndsInvite(error.about);
    default:
      // The app's own errors, such as the one after a sleep, are already localised.
      return error.message;
  }
}

function unreachableWords({ about = '', deadEnd = 'silent' }: NodeError): string {
  return hasDhtAddress(about) ? t.errors.nobodyElsewhere : t.errors.deadEnds[deadEnd](about);
}

/** Kinds of failed dial, ordered by how likely a member is to answer there later. */
const HOPES: readonly JoinFailureCause[] = ['joining', 'silent', 'others', 'no-peer', 'itself'];

/**
 * Picks the address most likely to answer later. An invite lists all addresses of a computer, and some of them are
 * unreachable from any other network.
 */
export function mostPromisingOf(unreachable: Iterable<NodeError>): NodeError | undefined {
  const hopeFor = ({ deadEnd = 'silent' }: NodeError): number => HOPES.indexOf(deadEnd);
  return [...unreachable].toSorted((a, b) => hopeFor(a) - hopeFor(b))[0];
}

/** The text for a rejected command. */
export function refusalText({ code, message }: NodeError): string {
  if (code === 'TOO_LONG' || message.startsWith('the text is too long'))
    return t.errors.textTooLong;
  if (code !== 'BAD_COMMAND') return t.errors.perhapsNotSent;
  if (message.startsWith('without them')) return t.errors.isNeeded;
  if (message.startsWith('another topic')) return t.topics.taken;
  if (message.startsWith('that topic is closed')) return t.topics.isClosed;
  return nameErrorText(message) ?? t.errors.notPossible;
}

/** The text for an invalid name (see `nameError`); null if the message is about something else. */
export function nameErrorText(message: string): string | null {
  if (message.startsWith('the name is longer')) return t.form.nameTooLong;
  return message.startsWith('the name') ? t.errors.badName : null;
}

/** The text for an incompatible peer, or for data written by a newer version. */
export function versionErrorText(error: NodeError): string {
  const { about = '', outdated } = error;
  if (outdated === undefined) return fatalErrorText(error);
  return outdated === 'this' ? t.errors.tooOldHere(about) : t.errors.tooOldThere(about);
}

/** The text for an error that keeps a group from opening. */
export function fatalErrorText(error: NodeError): string {
  const { title, words } = groupEndingText(error);
  return `${title}. ${words}`;
}
