/** English texts about a program that the judge runs, and about a broken order. `program-de.ts` has the same keys. */
import { grammarOf } from '../../shared/i18n/grammar.ts';
import { RULES } from '../../shared/judge/failure.ts';
import { counted, seconds } from '../../shared/judge/wording.ts';
import type { TracedFailure } from '../../shared/trace/events.ts';
import type { OrderViolation } from '../../shared/trace/order-checker.ts';
import type { Turn } from '../../shared/trace/program.ts';
import type { Routine } from '../../shared/trace/routine.ts';
import type { TimerChange, WaitingTimer } from '../../shared/trace/timers.ts';
import { type FailureText, type NameOf, receiversByType, typeOf } from './program-parts.ts';

const { and } = grammarOf('en-GB');
const UNTYPED = 'message';

function tellCause({ cause, peer }: Turn, nameOf: NameOf): string {
  const name = nameOf(peer);
  switch (cause.kind) {
    case 'start':
      return `${name} starts.`;
    case 'restart':
      return `${name} starts again, with what it has stored.`;
    case 'write':
      return `${name} writes “${cause.text}”.`;
    case 'timer':
      return `${name}’s timer “${cause.name}” fires.`;
    case 'message':
      return `${name} gets ${typeOf(cause.frame) || `a ${UNTYPED}`} from ${cause.frame.from === peer ? 'itself' : nameOf(cause.frame.from)}.`;
  }
}

function tellTurn(turn: Turn, nameOf: NameOf): string {
  const { delivered, named, peer } = turn;
  const deeds = [];
  if (named === null) deeds.push('names no leader');
  else if (named !== undefined)
    deeds.push(`names ${named === peer ? 'itself' : nameOf(named)} as the leader`);
  if (delivered.length > 0)
    deeds.push(`delivers ${and(delivered.map(({ seq, text }) => `#${seq} “${text}”`))}`);
  for (const [type, receivers] of receiversByType(turn))
    deeds.push(
      `sends ${type || `a ${UNTYPED}`} to ${and(receivers.map((id) => (id === peer ? 'itself' : nameOf(id))))}`,
    );
  const cause = tellCause(turn, nameOf);
  return deeds.length === 0 ? cause : `${cause} ${nameOf(peer)} ${and(deeds)}.`;
}

function tellViolation(violation: OrderViolation, nameOf: NameOf): string {
  const { peer, seq, text } = violation.delivery;
  const has = `${nameOf(peer)} has “${text}” as the final number ${seq}`;
  if (violation.kind === 'unwritten') return `${has}, but that text was not written.`;
  if (violation.kind === 'out-of-turn') return `${has}, but number ${violation.due} was due.`;
  const { earlier } = violation;
  return `${has}, but ${nameOf(earlier.peer)} has “${earlier.text}” as number ${earlier.seq}.`;
}

function timerChange(change: TimerChange): string {
  if (change.kind === 'cancelled') return `cancels timer ${change.name}`;
  return `${change.kind === 'set' ? 'sets' : 'resets'} timer ${change.name}: ${change.delayMs} ms`;
}

/** The parts of a fold's label. */
function fold(ms: number, { debuggingLines, fired, messages, timerChanges }: Routine): string[] {
  const parts = [
    ...[...messages].map(([type, count]) => `${count} × ${type || UNTYPED}`),
    ...(debuggingLines > 0 ? [counted(debuggingLines, 'debugging line')] : []),
    ...[...fired].map(([name, count]) => `${count} × timer ${name} fires`),
    ...(timerChanges > 0 ? [counted(timerChanges, 'timer change')] : []),
  ];
  const time = `${(ms / 1_000).toFixed(1)} s`;
  return parts.length === 0 ? [`${time} pass`] : [`${time} of repetitions`, ...parts];
}

export const programEnglish = {
  untyped: UNTYPED,
  tellTurn,
  tellViolation,
  /** Null if the judge's own text is to be shown. */
  tellFailure: (_failure: TracedFailure): FailureText | null => null,
  failed: (rule: number | null): string =>
    rule === null ? 'The judge can’t use the program' : `Rule ${rule} is broken`,
  rules: RULES as Readonly<Record<number, string>>,
  toFault: 'Go to that moment',
  clickHint: 'Press an arrow to see its message. Scroll up, or step back, to see what led here.',
  involved: 'involved in the failure',
  twoOrders: 'Two final orders',
  /** The events show no more than this: whether the program has passed is the judge's word. */
  noConflict: 'No conflicting deliveries so far',
  namesNobody: 'names no leader',
  periodic: 'periodic',
  periodicHint: 'The same message on the same link, at regular intervals',
  typeHint: (type: string) => `Messages of the type ${type}`,
  fold,
  timer: (name: string) => `timer ${name} fires`,
  timerChange,
  waitingTimers: 'Timers that wait at that moment',
  waitingTimer: ({ due, name, setAt }: WaitingTimer): string =>
    `“${name}”, set at ${seconds(setAt)}, due at ${seconds(due)}`,
  noTimer: 'none',
  moreLines: (count: number) => `and ${count} more`,
  stores: 'stores',
  disks: 'Disks',
  emptyDisk: 'Nothing is stored.',
  shortened: 'The recording has only the beginning of this:',
  legend: { delivered: 'delivered', wrong: 'breaks the order', again: 'delivered twice' },
  times: (count: number) => `delivered ${count} times`,
  sides: { textbook: 'Textbook Bully', lockstep: 'Lockstep', label: 'Whose run is told' },
};

export type ProgramTexts = typeof programEnglish;
