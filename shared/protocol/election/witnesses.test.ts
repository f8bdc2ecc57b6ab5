/** Verdicts among peers that differ: other intervals, and a voter that is wrong. testdata/pace has the ordinary cases. */
import { ScriptedCluster } from '../../sim/scripted.ts';
import { expect, test } from 'vitest';

/** 5 leads. `retell` rewrites the testimony of each heartbeat. */
function group({ retell = (_from, _to, testimony) => testimony, deputyMs = 250 } = {}) {
  const stage = new (class extends ScriptedCluster {
    stepReplica(host, input) {
      if (input.kind !== 'frame' || input.frame.kind !== 'heartbeat')
        return super.stepReplica(host, input);
      const testimony = retell(input.from, host.id, input.frame.testimony);
      super.stepReplica(host, { ...input, frame: { ...input.frame, testimony } });
    }
  })();
  stage.transcript.level = 'none';
  const { config } = stage;
  stage.found(5);
  for (const id of [1, 2, 3, 4]) {
    stage.config = { ...config, heartbeatMs: id === 4 ? deputyMs : 250 };
    stage.startPeer(id);
  }
  stage.run(5_100);
  stage.transcript.level = 'roles';
  return stage;
}

const changesOfRole = (stage) =>
  stage.transcript.takeLines().filter((line) => /leader|leads|follows/.test(line));

/** The leader announces a burst, and then nothing of it reaches these peers. */
function stall(stage, ids, ms) {
  stage.addRule('hold', { kind: 'accept', from: 5, to: null });
  stage.send(5, 'm1', 50_000);
  stage.run(10);
  for (const to of ids) stage.addRule('hold', { kind: 'heartbeat', from: 5, to });
  stage.run(ms);
}

test("one voter's false report of a dead link deposes nobody", () => {
  const lie = (told) => ({ ...told, links: { ...told.links, missedMs: 60_000 } });
  const stage = group({ retell: (from, _to, told) => (from === 4 ? lie(told) : told) });
  stage.run(30_000);
  expect(changesOfRole(stage)).toEqual([]);
});

test('a deputy with a short interval allows a leader as much as any other', () => {
  const stage = group({ deputyMs: 50 });
  stall(stage, [1, 2, 3, 4], 800);
  // Its own timeout is short, but that concerns only itself.
  expect(changesOfRole(stage).filter((line) => !line.startsWith('4 '))).toEqual([]);
});

test.each([5, 2])("one voter's false verdict on %i changes nothing in an idle group", (about) => {
  const stage = group({
    retell: (from, _to, told) => (from === 4 ? { ...told, purpose: 'verdict', about } : told),
    deputyMs: 100,
  });
  stage.run(30_000);
  expect(changesOfRole(stage)).toEqual([]);
});
