/** English texts about a program that the judge runs, and about a broken order. `program-de.ts` has the same keys. */
import { grammarOf } from '../../shared/i18n/grammar.ts';
import { RULES } from '../../shared/judge/failure.ts';
import type { OrderViolation } from '../../shared/trace/order-checker.ts';
import type { Turn } from '../../shared/trace/program.ts';
import { type NameOf, receiversByType, typeOf } from './program-parts.ts';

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
      return `${name} gets ${typeOf(cause.frame) || `a ${UNTYPED}`} from ${nameOf(cause.frame.from)}.`;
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
    deeds.push(`sends ${type || `a ${UNTYPED}`} to ${and(receivers.map(nameOf))}`);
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

export const programEnglish = {
  untyped: UNTYPED,
  tellTurn,
  tellViolation,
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
  quiet: (ms: number): string => `${(ms / 1_000).toFixed(1)} s with nothing new`,
  timer: (name: string) => `timer ${name}`,
  stores: 'stores',
  disks: 'Disks',
  emptyDisk: 'Nothing is stored.',
  shortened: 'The recording has only the beginning of this:',
  legend: { delivered: 'delivered', wrong: 'breaks the order', again: 'delivered twice' },
  times: (count: number) => `delivered ${count} times`,
  sides: { textbook: 'Textbook Bully', lockstep: 'Lockstep', label: 'Whose run is told' },
};

export type ProgramTexts = typeof programEnglish;
