/** A run of the simulator as a page: the playground with a recording in it. */
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { root } from '../../scripts/lib/paths.mjs';
import type { TraceEvent } from '../../shared/trace/events.ts';
import { pageWithRecording } from '../../shared/trace/recording.ts';

/** Writes the page into a folder of its own. Returns where it is. */
export function writeRecording(name: string, facts: readonly TraceEvent[]): string {
  const page = readFileSync(join(root, 'dist', 'playground', 'index.html'), 'utf8');
  const file = join(
    mkdtempSync(join(tmpdir(), 'lockstep-recording-')),
    `${name.replaceAll(/\W+/g, '-')}.html`,
  );
  writeFileSync(file, pageWithRecording(page, facts));
  return file;
}
