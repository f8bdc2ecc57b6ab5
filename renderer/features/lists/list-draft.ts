/** Parsing and validation for the list form. Pure. */
import {
  type ListStyle,
  LIST_STYLES,
  type NewOption,
  SEATS_MAX,
  listOptionProblem,
} from '../../../shared/record/list.ts';
import { asciiDigits } from '../../../shared/util/digits.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { OptionDraft } from '../../store/chat-state.ts';

/** Parses a slash command such as `/poll Where do we eat?`; null for any other text. */
export function parseListCommand(
  text: string,
): { readonly kind: ListStyle | 'event'; readonly question: string } | null {
  const [, name, question = ''] = /^\/(\w+)\s+(.*)$/.exec(text) ?? [];
  const kind = ([...LIST_STYLES, 'event'] as const).find((style) => style === name?.toLowerCase());
  return kind === undefined ? null : { kind, question };
}

export function blankOption(seats: number): OptionDraft {
  return { label: '', seats: seats === 0 ? '' : String(seats) };
}

/** Validates the options; with `hasLabels`, unlabelled ones are dropped. The error is user-facing text. */
export function validateOptions(
  typed: readonly OptionDraft[],
  hasLabels: boolean,
): Result<readonly NewOption[], { readonly message: string }> {
  const filled = typed
    .map(({ label, seats }) => ({
      label: label.replaceAll(/[\s\p{Cc}]+/gu, ' ').trim(),
      seats: asciiDigits(seats).trim(),
    }))
    .filter(({ label }) => !hasLabels || label !== '');
  if (filled.length === 0) return err({ message: t.lists.form.noOptions });
  if (new Set(filled.map(({ label }) => label)).size < filled.length)
    return err({ message: t.lists.form.twice });
  const isNumber = (seats: string): boolean =>
    /^\d+$/.test(seats) && Number(seats) >= 1 && Number(seats) <= SEATS_MAX;
  if (filled.some(({ seats }) => seats !== '' && !isNumber(seats)))
    return err({ message: t.lists.form.wrongSeats(SEATS_MAX) });
  const options = filled.map(({ label, seats }) => ({ label, seats: Number(seats) }));
  return options.every((option) => listOptionProblem(option) === null)
    ? ok(options)
    : err({ message: t.lists.form.tooLong });
}
