/** Textbook Bully under the splits and writes of a Lockstep run, for the lesson that compares the two. */
import { playInProcess } from '../../../shared/judge/in-process.ts';
import type { Step } from '../../../shared/judge/plan.ts';
import { TextbookPeer } from '../../../shared/judge/textbook-peer.ts';
import type { Operation } from '../../../shared/sim/operations.ts';
import type { TraceEvent } from '../../../shared/trace/events.ts';
import { type Lane, TraceTimeline } from '../../../shared/trace/timeline.ts';

/** The peers get the ids, names and colours of these lanes. */
export function textbookTimeline(
  lanes: readonly Lane[],
  acts: readonly Operation[],
): TraceTimeline {
  const timeline = new TraceTimeline();
  const onTrace = (event: TraceEvent): void => {
    if (event.kind === 'begins') {
      const { key, name } = lanes.find(({ id }) => id === event.peer) ?? event;
      timeline.apply({ ...event, key, name });
      // The page words the broken order itself, with the names and in its language.
    } else if (event.kind !== 'fails') timeline.apply(event);
  };
  const peers = lanes.map(({ id }) => id);
  const plan = { stage: 'partition', seed: 1, peers, steps: stepsOf(acts) } as const;
  playInProcess(plan, () => new TextbookPeer(), { onTrace, outlastsFailure: true });
  return timeline;
}

function stepsOf(acts: readonly Operation[]): Step[] {
  return acts.flatMap(({ act, at }): Step[] => {
    if (act.kind === 'say')
      return [{ at, action: { kind: 'write', peer: act.host + 1, text: act.text } }];
    const apart = act.kind === 'split' ? act.sides[1]?.map((host) => host + 1) : undefined;
    const repair = acts.find((later) => later.at > at && later.act.kind === 'split');
    if (apart === undefined || repair === undefined) return [];
    return [{ at, action: { kind: 'split', apart, forMs: repair.at - at } }];
  });
}
