/** A date picker for days up to today. Arrow keys move by day, Page Up and Page Down by month. */
import { ChevronLeft, ChevronRight } from 'lucide-react';
import { type KeyboardEvent, useEffect, useRef, useState } from 'react';
import { t } from '../../shared/i18n/texts.ts';
import { formatDay, formatMonth, formatWeekday } from '../text/dates.ts';
import { daysAfter, isSameMonth, monthsAfter, weeksAround } from '../text/month.ts';
import { IconButton } from './icon-button.tsx';
import './calendar.css';

export function Calendar(props: {
  /** Start of the current day, milliseconds since 1970. */
  readonly today: number;
  /** Called with the start of the chosen day. */
  readonly onChoose: (day: number) => void;
}) {
  const { onChoose, today } = props;
  const [reached, setReached] = useState({ day: today, isByKey: true });
  const { day, isByKey } = reached;
  const button = useRef<HTMLButtonElement>(null);
  const weeks = weeksAround(day);
  const go = (to: number, byKey: boolean) =>
    setReached({ day: Math.min(to, today), isByKey: byKey });

  // Move the focus to the day selected by keyboard.
  useEffect(() => {
    if (isByKey) button.current?.focus();
  }, [day, isByKey]);

  function onKeyDown(event: KeyboardEvent): void {
    const to = dayForKey(event.key, day);
    if (to === undefined) return;
    event.preventDefault();
    go(to, true);
  }

  return (
    <div className="calendar">
      <Head day={day} today={today} onTurn={(to) => go(to, false)} />
      {/* A grid, since arrow keys reach each cell. */}
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-element-to-interactive-role */}
      <table role="grid" aria-label={formatMonth(day)} onKeyDown={onKeyDown}>
        <thead>
          <tr>
            {weeks[0]?.map((each) => (
              <th key={each} scope="col">
                {formatWeekday(each)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {weeks.map((week) => (
            <tr key={week[0]}>
              {week.map((each) => (
                <td key={each}>
                  {isSameMonth(each, day) && (
                    <button
                      ref={each === day ? button : undefined}
                      type="button"
                      className="calendar-day"
                      tabIndex={each === day ? 0 : -1}
                      aria-label={formatDay(each, today)}
                      aria-current={each === today ? 'date' : undefined}
                      disabled={each > today}
                      onClick={() => onChoose(each)}
                    >
                      {new Date(each).getDate()}
                    </button>
                  )}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** The month's name between the previous and next buttons. */
function Head(props: {
  readonly day: number;
  readonly today: number;
  readonly onTurn: (day: number) => void;
}) {
  const { day, onTurn, today } = props;
  const isNewest = isSameMonth(day, today);
  return (
    <header className="calendar-head">
      <IconButton
        Icon={ChevronLeft}
        label={t.search.monthBefore}
        title={undefined}
        onClick={() => onTurn(monthsAfter(day, -1))}
      />
      <strong role="status">{formatMonth(day)}</strong>
      <IconButton
        Icon={ChevronRight}
        label={t.search.monthAfter}
        title={undefined}
        // Not `disabled`: the focus would be lost at the last month.
        aria-disabled={isNewest}
        onClick={() => {
          if (!isNewest) onTurn(monthsAfter(day, 1));
        }}
      />
    </header>
  );
}

/** The day to which a key moves; undefined for other keys. */
function dayForKey(key: string, day: number): number | undefined {
  const week = weeksAround(day).find((days) => days.includes(day));
  const targets: Record<string, number | undefined> = {
    ArrowLeft: daysAfter(day, -1),
    ArrowRight: daysAfter(day, 1),
    ArrowUp: daysAfter(day, -7),
    ArrowDown: daysAfter(day, 7),
    PageUp: monthsAfter(day, -1),
    PageDown: monthsAfter(day, 1),
    Home: week?.[0],
    End: week?.at(-1),
  };
  return targets[key];
}
