import { expect, test, vi } from 'vitest';
import { Scenarios } from './scenarios.ts';

const [all, standing] = [[1, 2, 3], { established: true, leader: 3 }];

function lab() {
  const act = vi.fn();
  const scenarios = new Scenarios({ act, members: () => all, isUp: () => true, mend: () => {} });
  const report = async (event) => {
    for (const id of all) scenarios.onTraceEvent(id, event);
    scenarios.checkAwaited();
  };
  return { act, report, scenarios };
}

test('a scenario waits until every peer’s vote is final', async () => {
  const { act, report, scenarios } = lab();
  const played = scenarios.play('leader-dies');
  await report({ kind: 'stands', standing: { ...standing, voters: [1, 3] } });
  await report({ kind: 'logs', cells: [{ seq: 9, content: { kind: 'voters' } }] });
  await report({ kind: 'stands', standing: { ...standing, voters: all } });
  expect(act).not.toHaveBeenCalled();
  await report({ kind: 'finds-final', seq: 9 });
  await played;
  expect(act.mock.calls).toEqual([[{ kind: 'kill', peer: 3 }]]);
});

test('a scenario that is chosen during start-up comes after the first message', async () => {
  const { act, report, scenarios } = lab();
  void scenarios.open();
  const played = scenarios.play('leader-dies');
  await report({ kind: 'stands', standing: { ...standing, voters: all } });
  await vi.waitFor(() => expect(act).toHaveBeenCalledOnce());
  await report({ kind: 'logs', cells: [{ seq: 9, content: { kind: 'message' } }] });
  await report({ kind: 'finds-final', seq: 9 });
  await played;
  expect(act.mock.calls.map(([{ kind }]) => kind)).toEqual(['say', 'kill']);
});
