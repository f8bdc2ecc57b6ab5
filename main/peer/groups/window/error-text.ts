/**
 * What a node says, in the words of the person at the window. The node itself speaks English, to logs and programs.
 * Pure.
 */
import type { DeadEnd, NodeError } from '../../../../shared/model.ts';
import { endingOf } from '../../../../shared/i18n/endings.ts';
import { t } from '../../../../shared/i18n/texts.ts';
import { isElsewhere } from '../../network/addresses.ts';

/** The words for something that a node reports while it runs. */
export function warningWords(error: NodeError): string {
  switch (error.code) {
    case 'UNREACHABLE':
      return unreachableWords(error);
    case 'BLOCKED':
      return t.errors.blocked;
    case 'INCOMPLETE':
      return endingWords(error);
    case 'NO_ADDRESS':
      return t.errors.noAddress(error.about ?? '');
    case 'VERSION':
      return versionWords(error);
    case 'DIVERGED':
      return t.errors.leftOut;
    case 'CLOCK':
      return error.about === undefined ? t.errors.clock : t.errors.clockEndsInvite(error.about);
    default:
      // Errors of the app itself, like the one after a sleep, have their words already.
      return error.message;
  }
}

function unreachableWords({ about = '', deadEnd = 'silent' }: NodeError): string {
  return isElsewhere(about) ? t.errors.nobodyElsewhere : t.errors.deadEnds[deadEnd](about);
}

/** Where somebody of the group may turn up after all, the likeliest first. */
const HOPES: readonly DeadEnd[] = ['joining', 'silent', 'others', 'no-peer', 'itself'];

/**
 * An invitation names all addresses of a computer, and some of them lead nowhere in every other network. So people are told
 * of the one that may answer yet.
 */
export function likeliestOf(unreachable: Iterable<NodeError>): NodeError | undefined {
  const hopeFor = ({ deadEnd = 'silent' }: NodeError): number => HOPES.indexOf(deadEnd);
  return [...unreachable].toSorted((a, b) => hopeFor(a) - hopeFor(b))[0];
}

/** Why a node has not done what it was asked to do. */
export function refusalWords({ code, message }: NodeError): string {
  if (code === 'TOO_LONG' || message.startsWith('the text is too long'))
    return t.errors.textTooLong;
  if (code !== 'BAD_COMMAND') return t.errors.perhapsNotSent;
  if (message.startsWith('without them')) return t.errors.isNeeded;
  if (message.startsWith('another topic')) return t.topics.taken;
  if (message.startsWith('that topic is closed')) return t.topics.isClosed;
  return nameWords(message) ?? t.errors.notPossible;
}

/** What is wrong with a name, if that is what the node says (`wrongName`); null if it is about something else. */
export function nameWords(message: string): string | null {
  if (message.startsWith('the name is longer')) return t.form.nameTooLong;
  return message.startsWith('the name') ? t.errors.badName : null;
}

/** Two programs do not understand each other, or this one does not understand the data of a newer one. */
export function versionWords(error: NodeError): string {
  const { about = '', outdated } = error;
  if (outdated === undefined) return endingWords(error);
  return outdated === 'this' ? t.errors.tooOldHere(about) : t.errors.tooOldThere(about);
}

/** Why a group can't be opened. */
export function endingWords(error: NodeError): string {
  const { title, words } = endingOf(error);
  return `${title}. ${words}`;
}
