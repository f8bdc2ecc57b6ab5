/** Why a run fails, in sentences that name the peers and the moment. */
import type { PeerId } from '../model.ts';
import type { FailureFacts } from '../trace/events.ts';
import type { Delivery, OrderViolation } from '../trace/order-checker.ts';
import type { JudgeEvent } from './lines.ts';
import { clipped, excerpt, peersNamed, quoted, seconds } from './wording.ts';

export const RULES = {
  1: 'Once the faults are over, every running peer names the highest running id.',
  2: 'A number has one text, a text has one number, and somebody has written it.',
  3: 'A process delivers 1, 2, 3, … without a gap.',
  4: 'A text whose write was answered is never lost.',
} as const;

/** The ways in which a program doesn't keep to the lines. */
export type Misbehaviour =
  | 'unstarted'
  | 'malformed'
  | 'ended'
  | 'silent'
  | 'flood'
  | 'unrepeatable';

export interface Failure {
  readonly at: number;
  /** Null for a misbehaviour. */
  readonly rule: keyof typeof RULES | null;
  /** Shrinking keeps it. */
  readonly kind: OrderViolation['kind'] | 'wrong-leader' | 'lost' | Misbehaviour;
  readonly peers: readonly PeerId[];
  readonly text: string;
}

/** A failure with the facts of its sentence, from which the page words it in other languages. */
export interface ExplainedFailure extends Failure {
  readonly facts: FailureFacts;
}

export function orderFailure(violation: OrderViolation): ExplainedFailure {
  const brief = ({ at, peer, seq, text }: Delivery) => ({ at, peer, seq, text: excerpt(text) });
  const delivery = brief(violation.delivery);
  const facts =
    'earlier' in violation
      ? { ...violation, delivery, earlier: brief(violation.earlier) }
      : { ...violation, delivery };
  return { ...describeViolation(violation), facts };
}

function describeViolation(violation: OrderViolation): Failure {
  const { at, peer, seq, text } = violation.delivery;
  const { kind } = violation;
  const deed = `At ${seconds(at)}, peer ${peer} delivered ${quoted(text)} as number ${seq}`;
  if (violation.kind === 'unwritten')
    return { at, rule: 2, kind, peers: [peer], text: `${deed}, but nobody had written that.` };
  if (violation.kind === 'out-of-turn') {
    const { due, isFirst } = violation;
    const wanted =
      isFirst && due > 1
        ? `its first number after a restart must be from 1 to ${due}`
        : `number ${due} was due`;
    const hint = !isFirst && seq < due ? ' A process delivers each number only once.' : '';
    return { at, rule: 3, kind, peers: [peer], text: `${deed}, but ${wanted}.${hint}` };
  }
  const { earlier } = violation;
  const before = `At ${seconds(earlier.at)}, peer ${earlier.peer} had delivered ${quoted(earlier.text)} as number ${earlier.seq}.`;
  return {
    at,
    rule: 2,
    kind,
    peers: [...new Set([peer, earlier.peer])],
    text: `${deed}. ${before}`,
  };
}

export function leaderFailure(
  { at, calmSince }: { readonly at: number; readonly calmSince: number },
  peer: PeerId,
  { leader: named, namedAt }: { readonly leader: PeerId | null; readonly namedAt: number },
  highest: PeerId,
): ExplainedFailure {
  const name = named === null ? 'no leader' : `${named} as the leader`;
  const text = `At ${seconds(at)}, peer ${peer} named ${name}${namedAt < at ? `, as it had since ${seconds(namedAt)}` : ''}. The highest running id was ${highest}. No peer had started or crashed since ${seconds(calmSince)}, and the network was whole.`;
  const facts = { kind: 'wrong-leader', peer, named, namedAt, highest, calmSince } as const;
  return { at, rule: 1, kind: 'wrong-leader', peers: [peer], text, facts };
}

export function lossFailure(
  at: number,
  write: { readonly at: number; readonly peer: PeerId; readonly text: string },
  peers: readonly PeerId[],
): ExplainedFailure {
  const text = `At ${seconds(at)}, 10 s after the last fault or write, ${peersNamed(peers)} had not delivered ${quoted(write.text)}. The user of peer ${write.peer} had written it at ${seconds(write.at)}.`;
  return { at, rule: 4, kind: 'lost', peers, text, facts: { kind: 'lost', write } };
}

/** `deed` continues "The program …", and ends with the remedy. */
export function misbehaviour(
  kind: Misbehaviour,
  { event, peer }: { readonly event: JudgeEvent; readonly peer: PeerId },
  deed: string,
): ExplainedFailure {
  const json = excerpt(JSON.stringify(event));
  const moment = `At ${seconds(event.now)}, peer ${peer} got the event ${json}\n`;
  const text = `${kind === 'unstarted' ? '' : moment}The program ${deed}`;
  const facts = {
    kind: 'misbehaviour',
    how: kind,
    peer,
    event: json,
    deed: clipped(`The program ${deed}`),
  } as const;
  return { at: event.now, rule: null, kind, peers: [peer], text, facts };
}
