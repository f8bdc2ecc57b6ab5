/** A run of the simulator as a page: the playground with a recording in it. */
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { root } from '../../scripts/lib/paths.mjs';
import type { TraceEvent } from '../../shared/trace/events.ts';
import { serializeRecording } from '../../shared/trace/recording.ts';

/** Writes the page into a folder of its own. Returns where it is. */
export function writeRecording(name: string, facts: readonly TraceEvent[]): string {
  const page = readFileSync(join(root, 'dist', 'playground', 'index.html'), 'utf8');
  // In a page, `<` could end the script.
  const lines = serializeRecording(facts).replaceAll('<', String.raw`\u003c`);
  const recording = `<script type="application/json" id="recording">${lines}</script>`;
  const file = join(
    mkdtempSync(join(tmpdir(), 'lockstep-recording-')),
    `${name.replaceAll(/\W+/g, '-')}.html`,
  );
  writeFileSync(
    file,
    page.replace('<div id="root">', () => `${recording}<div id="root">`),
  );
  return file;
}
