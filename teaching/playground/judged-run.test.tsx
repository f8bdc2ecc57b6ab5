/** The page of a run that the judge has made of a program, and the verdict on recordings. */
import { act, cleanup, render, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, test } from 'vitest';
import type { Answer, JudgeEvent } from '../../shared/judge/lines.ts';
import type { Plan } from '../../shared/judge/plan.ts';
import { InteractiveRun } from '../../shared/sim/interactive.ts';
import type { TraceEvent } from '../../shared/trace/events.ts';
import { serializeRecording, timelineFromRecording } from '../../shared/trace/recording.ts';
import { setTeachingLanguage, texts } from '../i18n/index.ts';
import { LogRows } from '../views/logs.tsx';
import { SideTabs } from '../views/side-tabs.tsx';
import { CheckBadge } from '../views/verdict.tsx';
import { session } from './page-session.ts';
import { RecordingCard } from './recording-card.tsx';
import { judgedRun, SPLIT } from './testing/judged-run.ts';

afterEach(() => {
  cleanup();
  setTeachingLanguage('en');
});

const timelineOf = (events: readonly TraceEvent[]) =>
  timelineFromRecording(serializeRecording(events))!;

/** The verdicts at the start and at the end of a recording. */
function verdictsOn(recording: string): (string | null)[] {
  const timeline = timelineFromRecording(recording)!;
  return [1_500, timeline.until].map(
    (at) => render(<CheckBadge timeline={timeline} at={at} />).container.textContent,
  );
}

test('a failed run opens at its moment with the judge’s words, and leads back there', async () => {
  const timeline = timelineOf(judgedRun());
  const { at, text } = timeline.failure!;
  session.showRecording(timeline);
  expect(session.store.getState()).toMatchObject({ at, isPlaying: false, run: { since: 0 } });
  render(<RecordingCard />);
  within(screen.getByRole('region', { name: 'Rule 2 is broken' })).getByText(text);
  act(() => session.go(0));
  await userEvent.click(screen.getByRole('button', { name: texts.program.toFault }));
  expect(session.store.getState().at).toBe(at);
});

test('heartbeats are quiet, and a second election is not', () => {
  const crash = { kind: 'crash', peer: 3, forMs: 1_500, lossPercent: 0 } as const;
  const steps = [5_500, 7_500].map((at) => ({ at, action: crash }));
  const { frames } = timelineOf(judgedRun({ ...SPLIT, steps }));
  const ofType = (type: string) =>
    frames.filter(({ content }) => content.kind === 'foreign' && content.type === type);
  const beats = ofType('HEARTBEAT');
  expect(beats.filter(({ isQuiet }) => isQuiet).length).toBeGreaterThan(0.85 * beats.length);
  const elections = ofType('ELECTION').filter(({ sentAt }) => sentAt > 7_500);
  expect(new Set(elections.map(({ isQuiet }) => isQuiet))).toEqual(new Set([false]));
});

test('a debugging line stands with its event, and one that comes with every heartbeat is told once', () => {
  const print = (event: JudgeEvent): string =>
    event.event === 'timer' ? `<b>${event.name}</b> ${event.now}` : '';
  const timeline = timelineOf(judgedRun(SPLIT, undefined, print));
  render(<SideTabs timeline={timeline} since={0} at={timeline.until} onGo={() => {}} />);
  const sentence = screen.getAllByRole('button', { name: /Peer 2’s timer “win” fires/ }).at(-1)!;
  expect(sentence.querySelector('samp')?.textContent).toMatch(/^<b>win<\/b> 6\d{3}$/);
  const beats = timeline.turns.filter(({ prints }) => prints[0]?.includes('beat'));
  expect(beats.length).toBeGreaterThan(25);
  expect(screen.getAllByText(/<b>beat/).length).toBeLessThan(8);
});

test.for(['en', 'de'] as const)(
  'nothing about Lockstep is said of a program, in %s',
  async (language) => {
    setTeachingLanguage(language);
    const silent = judgedRun({ ...SPLIT, steps: [] }, () => ({ handle: () => ({}) }));
    for (const timeline of [silent, judgedRun()].map(timelineOf)) {
      const props = { timeline, at: timeline.until };
      const { container } = render(
        <>
          <SideTabs {...props} since={0} onGo={() => {}} />
          <LogRows {...props} />
        </>,
      );
      expect(container.textContent).not.toMatch(/quorum|epoch|final|endgültig|group|Gruppe/i);
      expect(within(container).getAllByRole('tab')).toHaveLength(2);
      await userEvent.click(within(container).getByRole('tab', { name: texts.program.disks }));
    }
    const disks = [...document.querySelectorAll('.disk')].slice(-2).map((disk) => disk.textContent);
    expect(disks).toEqual(['Peer 2log ["coffee"]pending []', 'Peer 3pending []log ["tea"]']);
  },
);

test('the logs show a delivery that is repeated after a restart, and one that breaks the order', () => {
  const plan: Plan = {
    ...SPLIT,
    steps: [
      { at: 400, action: { kind: 'write', peer: 1, text: 'tea' } },
      { at: 500, action: { kind: 'crash', peer: 1, forMs: 100, lossPercent: 0 } },
    ],
  };
  const handle = (event: JudgeEvent): Answer => {
    const seqs = event.event === 'write' ? [1] : event.now === 600 ? [1, 9] : [];
    return { deliver: seqs.map((seq) => ({ seq, text: 'tea' })) };
  };
  const timeline = timelineOf(judgedRun(plan, () => ({ handle })));
  render(<LogRows timeline={timeline} at={timeline.until} />);
  screen.getByTitle('#1 tea: delivered 2 times');
  screen.getByTitle('#9 tea: breaks the order');
});

test('a program gets no tick, also without the judge’s word', () => {
  const withoutFailure = (events: TraceEvent[]): string =>
    serializeRecording(events.filter(({ kind }) => kind !== 'fails'));
  expect(verdictsOn(withoutFailure(judgedRun()))).toEqual(Array(2).fill('✗ Two final orders'));
  const losesAll = judgedRun(SPLIT, () => ({ handle: () => ({ leader: 3 }) }));
  expect(verdictsOn(withoutFailure(losesAll)).join()).not.toContain('✓');
});

test('a changed final text overrules the recorded verdict', () => {
  const events: TraceEvent[] = [];
  const run = new InteractiveRun({ seed: 1, names: ['A', 'B'] }, (e) => void events.push(e));
  run.runTo(1_600);
  run.act({ kind: 'say', host: 0, text: 'tea' });
  run.runTo(3_000);
  const recording = serializeRecording(events);
  expect(verdictsOn(recording).at(-1)).toContain('✓ One order');
  const changed = recording.replace(/("kind":"logs".*)"tea"/, '$1"beer"');
  expect(verdictsOn(changed)).toEqual(Array(2).fill(`✗ ${texts.verdict.broken}`));
});
