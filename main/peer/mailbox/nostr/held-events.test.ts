import { SILENT, temporaryFolder } from '../../testing/peers.ts';
import { HELD_EVENTS_FILE, HeldEvents } from './held-events.ts';
import { statSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const eventOf = (n: number, tag: string | null = null) => ({
  id: String(n).repeat(64),
  author: 'a'.repeat(64),
  createdAt: n * 1_000,
  tag,
  content: Uint8Array.of(n, n),
});

/** One run, which holds these events. Returns those that it has found. */
async function run(folder: string, ...events: ReturnType<typeof eventOf>[]) {
  const held = new HeldEvents(folder, SILENT);
  const found = await held.load();
  for (const event of events) held.hold(event);
  expect(await held.flush(() => Promise.resolve())).toBe(true);
  return found.map((event) =>
    Object.assign({}, event, { content: Uint8Array.from(event.content) }),
  );
}

test('a torn record costs only itself, and hides no later one', async () => {
  const folder = temporaryFolder();
  const [first, torn, later] = [eventOf(1, 'tag'), eventOf(2), eventOf(3)];
  await run(folder, first, torn);
  const file = join(folder, HELD_EVENTS_FILE);
  truncateSync(file, statSync(file).size - 1);
  expect(await run(folder, later)).toEqual([first]);
  expect(await run(folder)).toEqual([first, later]);
});
