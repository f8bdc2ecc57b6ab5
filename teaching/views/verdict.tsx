/** Shows the verdict on a run. Its events overrule what the checkers have recorded about it. */
import { type TraceTimeline, checkResultAt } from '../../shared/trace/timeline.ts';
import { texts } from '../i18n/index.ts';

interface Props {
  readonly timeline: TraceTimeline;
  readonly at: number;
  /** A fault counts only from its moment on, so that a lesson does not give its end away. */
  readonly hidesFuture?: boolean;
}

interface Verdict {
  /** Null if the events neither show a fault nor can rule one out. */
  readonly isWell: boolean | null;
  readonly words: string;
  readonly counts?: string;
  readonly reason?: string | undefined;
}

/** Renders nothing without a verdict: no checkers run for a real group. */
export function CheckBadge(props: Props) {
  const verdict = verdictOf(props);
  if (verdict === null) return null;
  const { counts, isWell, reason, words } = verdict;
  return (
    <p className="verdict" role="status" data-well={isWell} title={reason}>
      {isWell === null ? words : <strong>{`${isWell ? '✓' : '✗'} ${words}`}</strong>}
      {counts !== undefined && ` · ${counts}`}
    </p>
  );
}

function verdictOf({ at, hidesFuture = false, timeline }: Props): Verdict | null {
  const { program, verdict } = texts;
  const { failure, isProgram, nameOf, violation } = timeline;
  if (failure !== null) return { isWell: false, words: program.failed(failure.rule) };
  if (violation !== null && (!hidesFuture || violation.delivery.at <= at)) {
    const words = violation.kind === 'two-texts' ? program.twoOrders : verdict.broken;
    return { isWell: false, words, reason: program.tellViolation(violation, nameOf) };
  }
  if (isProgram) return { isWell: null, words: program.noConflict };
  const result = checkResultAt(timeline, at);
  if (result === undefined) return null;
  const { broken, final, open } = result;
  const counts = verdict.counts(final, open);
  if (broken === null) return { isWell: true, words: verdict.well, counts };
  return { isWell: false, words: verdict.broken, counts, reason: broken };
}
