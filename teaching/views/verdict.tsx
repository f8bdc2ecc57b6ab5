/** Shows the invariant checkers' verdict, with message counts. */
import { type TraceTimeline, checkResultAt } from '../../shared/trace/timeline.ts';
import { texts } from '../i18n/index.ts';

/** Renders nothing without a verdict: no checkers run for a real group. */
export function CheckBadge(props: { readonly timeline: TraceTimeline; readonly at: number }) {
  const result = checkResultAt(props.timeline, props.at);
  if (result === undefined) return null;
  const { broken, final, open } = result;
  const { verdict } = texts;
  return (
    <p className="verdict" role="status" data-well={broken === null} title={broken ?? undefined}>
      <strong>{broken === null ? `✓ ${verdict.well}` : `✗ ${verdict.broken}`}</strong> ·{' '}
      {verdict.counts(final, open)}
    </p>
  );
}
