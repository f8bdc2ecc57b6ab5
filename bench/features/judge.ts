/**
 * `npx node bench/features/judge.ts [PYTHON]` (after `npm run build`): times each stage of the judge with its defaults, on the peer in Python
 * that passes all six, and compares that with the simulated time. The judge's own start is included.
 */
import { execFileSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { projectNode, root } from '../../scripts/lib/paths.mjs';
import { STAGES } from '../../shared/judge/plan.ts';
import { scratchFolder } from '../scratch.ts';

const python = process.argv[2] ?? 'python3';
const cwd = scratchFolder();

function judge(...args: readonly string[]): string {
  const program = join(root, 'dist', 'server', 'cli.js');
  return execFileSync(projectNode, [program, 'judge', ...args], {
    cwd,
    encoding: 'utf8',
    stdio: 'pipe',
  });
}

function print(name: string, simulated: number, real: number): void {
  console.log(
    `${name}: ${simulated.toFixed(0)} s in ${real.toFixed(1)} s, ${(simulated / real).toFixed(0)} times real time`,
  );
}

judge('--starter', 'python');
cpSync(join(root, 'main', 'judge', 'answers'), cwd, { recursive: true });
const total = { simulated: 0, real: 0 };
for (const stage of STAGES) {
  const began = performance.now();
  const verdict = JSON.parse(judge('--json', '--stage', stage, '--', python, 'quorum.py')) as {
    readonly stages: readonly [{ readonly simulatedSeconds: number }];
  };
  const real = (performance.now() - began) / 1_000;
  const simulated = verdict.stages[0].simulatedSeconds;
  print(stage, simulated, real);
  total.simulated += simulated;
  total.real += real;
}
print('all', total.simulated, total.real);
