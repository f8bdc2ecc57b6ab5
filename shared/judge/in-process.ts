/** Runs a plan on programs that are objects in this process, as the playground and the tests do. */
import type { PeerId } from '../model.ts';
import { must } from '../util/assert.ts';
import type { Answer, JudgeEvent } from './lines.ts';
import type { Plan } from './plan.ts';
import { type Outcome, Run, type RunOptions } from './run.ts';

/** One process of a peer. */
export interface Program {
  handle(event: JudgeEvent): Answer;
}

export function playInProcess(plan: Plan, start: () => Program, options?: RunOptions): Outcome {
  const run = new Run(plan, options);
  const programs = new Map<PeerId, Program>();
  for (let question = run.next(); question !== null; question = run.next()) {
    const { event, peer } = question;
    if (event.event === 'start') programs.set(peer, start());
    // Both ways go through JSON, so that programs share no object, as if they were processes.
    const copy = JSON.parse(JSON.stringify(event)) as JudgeEvent;
    run.answer(JSON.stringify(must(programs.get(peer), 'the peer has started').handle(copy)));
  }
  return run.outcome;
}
