/** Shows the invariant checkers' verdict, with message counts. */
import { memo } from 'react';
import type { CheckResult } from '../../shared/trace/events.ts';
import { texts } from '../i18n/index.ts';

/** Renders nothing without a verdict: no checkers run for a real group. */
export const CheckBadge = memo(function Verdict(props: {
  readonly checkResult: CheckResult | undefined;
}) {
  if (props.checkResult === undefined) return null;
  const { broken, final, open } = props.checkResult;
  const { verdict } = texts;
  return (
    <p className="verdict" role="status" data-well={broken === null} title={broken ?? undefined}>
      <strong>{broken === null ? `✓ ${verdict.well}` : `✗ ${verdict.broken}`}</strong> ·{' '}
      {verdict.counts(final, open)}
    </p>
  );
});
