/** Traces of judged runs, for the playground's tests and for the README's picture. */
import type { Program } from '../../../shared/judge/in-process.ts';
import type { Answer, JudgeEvent } from '../../../shared/judge/lines.ts';
import type { Plan } from '../../../shared/judge/plan.ts';
import { Run } from '../../../shared/judge/run.ts';
import { TextbookPeer } from '../../../shared/judge/textbook-peer.ts';
import type { TraceEvent } from '../../../shared/trace/events.ts';

/** The leader is cut off, and both sides write. */
export const SPLIT: Plan = {
  stage: 'partition',
  seed: 1,
  peers: [1, 2, 3],
  steps: [
    { at: 5_500, action: { kind: 'split', apart: [3], forMs: 3_000 } },
    { at: 6_215, action: { kind: 'write', peer: 3, text: 'tea' } },
    { at: 6_270, action: { kind: 'write', peer: 1, text: 'coffee' } },
  ],
};

/** The lines of a student who looks for a mistake in the election and in the numbers. */
function debuggingLines(event: JudgeEvent, { deliver, leader }: Answer): string {
  if (deliver) return `leader=${leader}, seq=${deliver[0]?.seq}\n`;
  if (event.event !== 'timer' || event.name === 'beat') return '';
  return event.name === 'win' ? 'no OK came\n' : 'the leader is silent\n';
}

export function judgedRun(
  plan: Plan = SPLIT,
  start: () => Program = () => new TextbookPeer(),
  print = debuggingLines,
): TraceEvent[] {
  const events: TraceEvent[] = [];
  const run = new Run(plan, { onTrace: (event) => void events.push(event) });
  const programs = new Map<number, Program>();
  for (let question = run.next(); question !== null; question = run.next()) {
    const { event, peer } = question;
    if (event.event === 'start') programs.set(peer, start());
    const answer = programs.get(peer)!.handle(structuredClone(event));
    run.print(print(event, answer));
    run.answer(JSON.stringify(answer));
  }
  return events;
}
