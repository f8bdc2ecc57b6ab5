/** Catch-up over a slow path, where a batch takes longer than the initial timeout. */
import { ScriptedCluster } from '../../sim/scripted.ts';
import { defaultConfig } from '../config.ts';
import { expect, test } from 'vitest';

/** Delivers each frame from a source to peer 2 after `ms`, one after the other, until peer 2 has `seq`. */
function trickle(stage: ScriptedCluster, ms: number, seq: number): number {
  const entries = { kind: 'entries', from: 1, to: 2 } as const;
  let arrives = Infinity;
  const begun = stage.now;
  while (stage.replica(2).inspect().commitIndex < seq && stage.now < begun + 300_000) {
    stage.run(10);
    if (stage.held.length > 0 && arrives === Infinity) arrives = stage.now + ms;
    if (stage.now < arrives) continue;
    for (const frame of stage.takeHeld(entries, 1)) stage.arriveHeld(frame);
    arrives = Infinity;
  }
  return stage.now - begun;
}

test('a joining peer catches up although each batch takes twice the initial timeout', () => {
  const stage = new ScriptedCluster();
  stage.transcript.level = 'none';
  stage.config = { ...defaultConfig, tailEntries: 16, batchEntries: 16 };
  stage.found(1);
  stage.run(1_000);
  for (let i = 0; i < 160; i++) stage.send(1, `m${i}`, 10);
  stage.run(1_000);
  const batches = stage.replica(1).inspect().commitIndex / 16;
  stage.addRule('hold', { kind: 'entries', from: 1, to: 2 });
  stage.startPeer(2);
  const ms = 2 * defaultConfig.syncMs;
  expect(trickle(stage, ms, 160)).toBeLessThan((batches + 5) * ms);
});
