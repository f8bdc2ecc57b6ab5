/** A verdict as text for people. */
import { RULES } from '../../shared/judge/failure.ts';
import { counted, seconds } from '../../shared/judge/wording.ts';
import type { ReportedFailure, StageVerdict, Verdict } from './verdict.ts';

const STORY_LINES_MAX = 20;

/** A student mends one failure at a time, so only the first is told in full. */
export function describeStage(
  { failure, runs, stage }: StageVerdict,
  isFirstFailure: boolean,
): string {
  const name = stage.padEnd(10);
  if (failure === null) return `✓ ${name} passes ${counted(runs, 'run')}`;
  const { diagram, repeat, rule, seed } = failure;
  const head = `✗ ${name} ${rule === null ? 'the program is unusable' : `breaks rule ${rule}`} in run ${runs}, with seed ${seed}`;
  if (!isFirstFailure) return head;
  const paragraphs = [
    `${rule === null ? '' : `Rule ${rule}: ${RULES[rule]}\n`}${failure.text}`,
    describeStory(failure),
    `${diagram === null ? '' : `See it:    ${diagram}\n`}Repeat it: ${repeat}`,
  ];
  return `${head}\n\n${paragraphs.join('\n\n').replaceAll(/^(?=.)/gm, '    ')}\n`;
}

function describeStory({ faults, peerCount, story, writes }: ReportedFailure): string {
  if (story.length === 0)
    return `This happens with ${peerCount} peers, without any fault or write.`;
  const lines = story
    .slice(-STORY_LINES_MAX)
    .map(({ at, text }) => `${seconds(at).padStart(10)}  ${text}`);
  const head = `This happens with ${peerCount} peers, ${counted(faults, 'fault')} and ${counted(writes, 'write')}:`;
  return [head, ...(story.length > lines.length ? ['         …'] : []), ...lines].join('\n');
}

export function describeEnd({ error, points, stages }: Verdict): string {
  if (error !== null) return error;
  const rest = stages.some(({ result }) => result === 'skipped')
    ? ' The later stages were not run.'
    : '';
  return `${points} of ${counted(stages.length, 'stage')} passed.${rest}`;
}

/** All that the terminal shows of a verdict, with every failure in full. */
export function describeVerdict(verdict: Verdict): string {
  const judged = verdict.stages.filter(({ result }) => result !== 'skipped');
  return `${[...judged.map((stage) => describeStage(stage, true)), describeEnd(verdict)].join('\n')}\n`;
}
