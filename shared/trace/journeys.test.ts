import { InteractiveRun } from '../sim/interactive.ts';
import { TraceTimeline } from './timeline.ts';
import { expect, test } from 'vitest';

test('a message whose first number is truncated becomes final only at its second', () => {
  const picture = new TraceTimeline();
  const play = new InteractiveRun({ seed: 7, names: ['Ada', 'Ben', 'Cleo'] }, picture.apply);
  play.runTo(1_500);
  play.act({ kind: 'split', sides: [[0, 1], [2]] });
  play.act({ kind: 'say', host: 2, text: 'can you hear me?' });
  play.runTo(4_000);
  play.act({ kind: 'say', host: 1, text: 'we go on' });
  play.runTo(5_000);
  play.act({ kind: 'split', sides: [[0, 1, 2]] });
  play.runTo(9_000);
  const [inVain, other] = picture.journeys.all;
  expect([inVain?.text, other?.text]).toEqual(['can you hear me?', 'we go on']);
  expect(inVain?.seq).toBeGreaterThan(other?.seq ?? Infinity);
  const numbered = inVain?.steps.filter(({ kind }) => kind === 'numbered');
  expect(numbered?.map(({ peer }) => peer)).toEqual([3, 2]);
  expect(inVain?.steps.at(-1)?.kind).toBe('final');
  expect(inVain?.steps.at(-1)?.at).toBeGreaterThan(5_000);
});
