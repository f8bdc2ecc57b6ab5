/** The part of an event's head that a series adds: its rule, the buttons to other dates, and the cancelled dates before the next one. */
import { ChevronLeft, ChevronRight, Repeat } from 'lucide-react';
import { zoneMsAt } from '../../../shared/i18n/date-formats.ts';
import { describeEventDay, describeRule } from '../../../shared/i18n/event-text.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { type ChangedSeries, comingOccurrences, neighbourOf } from '../../../shared/view/series.ts';
import { useMinute } from '../../hooks/use-today.ts';
import './series-line.css';

/** Further ones are counted. */
const CANCELLED_MAX = 3;

export function SeriesLine(props: {
  readonly series: ChangedSeries;
  /** The one that is shown. */
  readonly occurrence: number;
  readonly isTabbable: boolean;
  readonly onStep: (occurrence: number) => void;
}) {
  const { occurrence, series } = props;
  const now = useMinute();
  const coming = comingOccurrences(series, now, zoneMsAt(now));
  const skipped = series.isCancelled ? [] : coming.slice(0, -1);
  const days = skipped.slice(0, CANCELLED_MAX).map((one) => describeEventDay(one));
  if (skipped.length > CANCELLED_MAX) days.push(t.lists.more(skipped.length - CANCELLED_MAX));
  const stepButton = (step: 1 | -1) => {
    const to = neighbourOf(series, occurrence, step);
    const Icon = step === 1 ? ChevronRight : ChevronLeft;
    return (
      <button
        type="button"
        aria-label={step === 1 ? t.events.series.later : t.events.series.earlier}
        // A disabled button would lose the focus.
        aria-disabled={to === null}
        tabIndex={props.isTabbable ? 0 : -1}
        onClick={() => to !== null && props.onStep(to.occurrence)}
      >
        <Icon size={16} aria-hidden />
      </button>
    );
  };
  return (
    <>
      <Repeat size={16} aria-hidden />
      <div className="series-line">
        <p>{describeRule(series, 'here')}</p>
        {stepButton(-1)}
        {stepButton(1)}
      </div>
      {days.length > 0 && (
        <p className="series-cancelled">{t.events.notices.cancelled(days.join('; '))}</p>
      )}
    </>
  );
}
