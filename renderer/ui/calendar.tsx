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
  const [cursor, setCursor] = useState({ day: today, isByKey: true });
  const { day, isByKey } = cursor;
  const button = useRef<HTMLButtonElement>(null);
  const weeks = weeksAround(day);
  const moveCursor = (to: number, byKey: boolean) =>
    setCursor({ day: Math.min(to, today), isByKey: byKey });

  // Move the focus to the day selected by keyboard.
  useEffect(() => {
    if (isByKey) button.current?.focus();
  }, [day, isByKey]);

  function onKeyDown(event: KeyboardEvent): void {
    const to = dayForKey(event.key, day);
    if (to === undefined) return;
    event.preventDefault();
    moveCursor(to, true);
  }

  return (
    <div className="calendar">
      <MonthHeader day={day} today={today} onChangeMonth={(to) => moveCursor(to, false)} />
      {/* A grid, since arrow keys reach each cell. */}
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-element-to-interactive-role */}
      <table role="grid" aria-label={formatMonth(day)} onKeyDown={onKeyDown}>
        <thead>
          <tr>
            {weeks[0]?.map((date) => (
              <th key={date} scope="col">
                {formatWeekday(date)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {weeks.map((week) => (
            <tr key={week[0]}>
              {week.map((date) => (
                <td key={date}>
                  {isSameMonth(date, day) && (
                    <button
                      ref={date === day ? button : undefined}
                      type="button"
                      className="calendar-day"
                      tabIndex={date === day ? 0 : -1}
                      aria-label={formatDay(date, today)}
                      aria-current={date === today ? 'date' : undefined}
                      disabled={date > today}
                      onClick={() => onChoose(date)}
                    >
                      {new Date(date).getDate()}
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
function MonthHeader(props: {
  readonly day: number;
  readonly today: number;
  readonly onChangeMonth: (day: number) => void;
}) {
  const { day, onChangeMonth, today } = props;
  const isNewest = isSameMonth(day, today);
  return (
    <header className="calendar-head">
      <IconButton
        Icon={ChevronLeft}
        label={t.search.monthBefore}
        title={undefined}
        onClick={() => onChangeMonth(monthsAfter(day, -1))}
      />
      <strong role="status">{formatMonth(day)}</strong>
      <IconButton
        Icon={ChevronRight}
        label={t.search.monthAfter}
        title={undefined}
        // Not `disabled`: the focus would be lost at the last month.
        aria-disabled={isNewest}
        onClick={() => {
          if (!isNewest) onChangeMonth(monthsAfter(day, 1));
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
