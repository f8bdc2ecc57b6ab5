/** What the user has typed into the form of a journalled request, as lines for a draft. */
import { describeEventTime } from '../../../shared/i18n/event-text.ts';
import { type Args, checkArgs, type RequestName } from '../../../shared/ipc/requests.ts';
import type { Schedule } from '../../../shared/record/schedule.ts';
import type { Entry } from './tap-entries.ts';

const LINES: { readonly [Name in RequestName]?: (args: Args<Name>) => readonly string[] } = {
  sendList: ({ options, schedule, text }) => [
    text,
    ...(schedule ? linesOf(schedule) : options.map(({ label }) => label)),
  ],
  addOption: ({ label }) => [label],
  moveEvent: ({ schedule }) => linesOf(schedule),
  setGroupDescription: ({ text }) => [text],
};

function linesOf(schedule: Schedule): readonly string[] {
  return [describeEventTime(schedule, 'anywhere'), schedule.place];
}

/** Empty if the request has no such form, or its arguments are invalid. */
export function typedTextOf({ args, name }: Entry): string {
  const lines = checkArgs(name, args).ok ? (LINES[name]?.(args as never) ?? []) : [];
  return lines.filter((line) => line !== '').join('\n');
}
