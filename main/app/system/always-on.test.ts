/** When always-on mode blocks system sleep. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { isDischarging, SleepBlocker } from './always-on.ts';

afterEach(() => vi.useRealTimers());

test('sleep is blocked while the setting is on and the computer is on mains power', () => {
  vi.useFakeTimers();
  let [isWanted, isOnBattery] = [false, false];
  const blocks = new Set<number>();
  const wakefulness = new SleepBlocker({
    blocker: {
      start: () => {
        blocks.add(blocks.size + 1);
        return blocks.size;
      },
      stop: (id) => blocks.delete(id),
    },
    isWanted: () => isWanted,
    isOnBattery: () => isOnBattery,
  });
  wakefulness.applySettings();
  expect(blocks.size).toBe(0);
  isWanted = true;
  wakefulness.applySettings();
  wakefulness.applySettings();
  expect(blocks.size).toBe(1);
  isOnBattery = true;
  vi.advanceTimersByTime(60_000);
  expect(blocks.size).toBe(0);
  isOnBattery = false;
  vi.advanceTimersByTime(60_000);
  expect(blocks.size).toBe(1);
  isWanted = false;
  wakefulness.applySettings();
  expect([blocks.size, vi.getTimerCount()]).toEqual([0, 0]);
});

test.each([
  [true, { BAT0: { status: 'Discharging' }, AC: { online: '0' } }],
  [false, { BAT0: { status: 'Charging' }, AC: { online: '1' } }],
  [false, { mouse: { status: 'Discharging', scope: 'Device' } }],
  [false, {}],
])('a Linux computer runs on its battery: %j with %j', (expected, supplies) => {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-power-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [supply, facts] of Object.entries(supplies)) {
    mkdirSync(join(folder, supply));
    for (const [fact, value] of Object.entries(facts)) {
      writeFileSync(join(folder, supply, fact), `${value}\n`);
    }
  }
  expect(isDischarging(folder)).toBe(expected);
});
