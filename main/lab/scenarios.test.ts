import { expect, test, vi } from 'vitest';
import { Scenarios } from './scenarios.ts';

test('a scenario waits until every peer’s vote is final', async () => {
  const [act, all] = [vi.fn(), [1, 2, 3]];
  const scenarios = new Scenarios({ act, members: () => all, isUp: () => true, mend: () => {} });
  const report = async (event) => {
    for (const id of all) scenarios.onTraceEvent(id, event);
    scenarios.checkAwaited();
  };
  const standing = { established: true, leader: 3 };
  const played = scenarios.play('leader-dies');
  await report({ kind: 'stands', standing: { ...standing, voters: [1, 3] } });
  await report({ kind: 'logs', cells: [{ seq: 9, content: { kind: 'voters' } }] });
  await report({ kind: 'stands', standing: { ...standing, voters: all } });
  expect(act).not.toHaveBeenCalled();
  await report({ kind: 'finds-final', seq: 9 });
  await played;
  expect(act.mock.calls).toEqual([[{ kind: 'kill', peer: 3 }]]);
});
