/** The guarantees hold in short schedules, with and without a Byzantine peer. */
import { realCore as core } from './core-under-test.ts';
import { addCoverage, Coverage } from './coverage.ts';
import { drawOptions, withByzantinePeer, withLearners, withMail } from './options.ts';
import { runSchedule } from './simulator.ts';
import { describe, expect, test } from 'vitest';

describe('a run', () => {
  test('keeps every guarantee, for forty seeds', () => {
    const failures = [];
    for (let seed = 1_000; seed < 1_040; seed++) {
      const { failure } = runSchedule(core, drawOptions(seed, 600));
      if (failure !== null) failures.push({ seed, failure });
    }
    expect(failures).toEqual([]);
  });

  test('keeps every guarantee with mail and learners, for forty seeds', () => {
    const failures = [];
    const sum = new Coverage();
    for (let seed = 1; seed <= 40; seed++) {
      const { failure, coverage } = runSchedule(
        core,
        withLearners(withMail(drawOptions(seed, 600))),
      );
      if (failure !== null) failures.push({ seed, failure });
      addCoverage(sum, coverage);
    }
    expect(failures).toEqual([]);
    const { detached, erased, forgedMail, frozen, convergedByMailOnly } = sum;
    expect(Math.min(detached, erased, forgedMail, frozen, convergedByMailOnly)).toBeGreaterThan(0);
  });

  test('keeps every guarantee for honest peers with one Byzantine peer, for a hundred seeds', () => {
    const failures = [];
    let lies = 0;
    for (let seed = 1; seed <= 100; seed++) {
      const { failure, coverage } = runSchedule(core, withByzantinePeer(drawOptions(seed, 100)));
      if (failure !== null) failures.push({ seed, failure });
      lies += coverage.lies;
    }
    expect(failures).toEqual([]);
    expect(lies).toBeGreaterThan(3_000);
  });
});
