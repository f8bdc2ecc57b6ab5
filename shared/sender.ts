/** Who a message is from: its author, or a program that has posted through its author's peer. Pure. */
import { t } from './i18n/texts.ts';
import type { PersonKey } from './model.ts';
import { sanitizeLine } from './util/sanitize-line.ts';

/** A row, a payload, or a message that has one of them in a field of its own. */
type Posted = object & {
  readonly program?: string | undefined;
  readonly isByProgram?: true;
  readonly content?: object;
  readonly payload?: object;
};

/** Undefined for a person's message. Empty for a program's that is deleted or hidden, because the name goes with the text. */
export function programOf(message: Posted): string | undefined {
  const { isByProgram, program } = (message.content ?? message.payload ?? message) as Posted;
  return isByProgram ? '' : program;
}

/** Whether this person has written the message. What a program posts through their peer is not theirs. */
export function isWrittenBy(
  message: Posted & { readonly author: PersonKey },
  person: PersonKey | null,
): boolean {
  return message.author === person && programOf(message) === undefined;
}

/** The name above a message. A program's begins with its mark, so that a name that is cut off can't pass for a member's. */
export function senderLabelOf(message: Posted, authorName: string): string {
  const program = programOf(message);
  if (program === '') return t.message.program.unnamed(authorName);
  return program === undefined
    ? authorName
    : t.message.program.label(sanitizeLine(program), authorName);
}
