/**
 * A time zone as an iCalendar VTIMEZONE (RFC 5545). Its rules are derived from this engine's zone data, from which the card has its times too:
 * the bundled rules of a library are older in some zones. Loaded on demand.
 */
import { DAY_MS } from '../../../shared/util/durations.ts';
import { wallTimeOf } from '../../../shared/util/zones.ts';
import { dayOfMonth, wallAfter, weekOfMonth } from '../../../shared/view/recurrence.ts';

const MINUTE_MS = 60_000;
/** No zone changes its clocks twice within this time. */
const SCAN_STEP_MS = 7 * DAY_MS;
/** Two changes by one yearly rule are less far apart than this. */
const YEAR_MS_MAX = 372 * DAY_MS;

/** A clock change, with the offsets from UTC before and after it. */
interface Transition {
  readonly at: number;
  readonly before: number;
  readonly after: number;
}

/** The transitions that one yearly rule gives, in order. */
type Observance = [Transition, ...Transition[]];

/** “20270327T180000”. */
export function stampOf(time: number): string {
  return new Date(time).toISOString().replaceAll(/[:-]|\..*/g, '');
}

/** The weekday of a wall time, as BYDAY names it. */
export function weekdayOf(wall: number): string {
  return new Date(wall).toUTCString().slice(0, 2).toUpperCase();
}

/** Exact between the two times. Rules that hold at `to` go on after it. */
export function zoneBlockOf(zone: string, from: number, to: number): string {
  const transitions = transitionsOf(zone, from - YEAR_MS_MAX, to);
  if ((transitions[0]?.at ?? Infinity) > from) {
    const offset = wallTimeOf(from, zone) - from;
    transitions.unshift({ at: -offset, before: offset, after: offset });
  }
  const observances: Observance[] = [];
  for (const transition of transitions) {
    const continued = observances.find((one) => yearlyRuleOf([...one, transition]) !== null);
    if (continued === undefined) observances.push([transition]);
    else continued.push(transition);
  }
  const lines = observances.flatMap((observance) => linesOf(observance, to));
  return ['BEGIN:VTIMEZONE', `TZID:${zone}`, ...lines, 'END:VTIMEZONE'].join('\r\n');
}

function transitionsOf(zone: string, from: number, to: number): Transition[] {
  const offsetAt = (time: number): number => wallTimeOf(time, zone) - time;
  const transitions: Transition[] = [];
  let before = offsetAt(from);
  for (let time = from - (from % MINUTE_MS); time < to; time += SCAN_STEP_MS) {
    const after = offsetAt(time + SCAN_STEP_MS);
    if (after === before) continue;
    let [early, late] = [time, time + SCAN_STEP_MS];
    while (late - early > MINUTE_MS) {
      const middle = early + Math.floor((late - early) / 2 / MINUTE_MS) * MINUTE_MS;
      if (offsetAt(middle) === before) early = middle;
      else late = middle;
    }
    transitions.push({ at: late, before, after });
    before = after;
  }
  return transitions;
}

/** Null unless the transitions come in successive years, in the same week of a month, on the same weekday and at the same time. */
function yearlyRuleOf(transitions: Observance): string | null {
  const [first] = transitions;
  const start = new Date(first.at + first.before);
  const weekday = weekdayOf(start.getTime());
  const walls = transitions.map(({ at, before }) => at + before);
  const isAlike = transitions.every(({ after, at, before }, index) => {
    const date = new Date(at + before);
    return (
      after === first.after &&
      before === first.before &&
      (at - first.at) % (7 * DAY_MS) === 0 &&
      date.getUTCMonth() === start.getUTCMonth() &&
      date.getUTCFullYear() === start.getUTCFullYear() + index
    );
  });
  if (!isAlike) return null;
  const rule = `FREQ=YEARLY;BYMONTH=${start.getUTCMonth() + 1};BYDAY=`;
  if (walls.every((wall) => wallAfter(wall, 'month-last-weekday', 0) === wall))
    return `${rule}-1${weekday}`;
  const week = weekOfMonth(start.getTime());
  if (walls.every((wall) => weekOfMonth(wall) === week)) return `${rule}${week}${weekday}`;
  const earliest = Math.min(...walls.map(dayOfMonth));
  const days = Array.from({ length: 7 }, (_, index) => earliest + index).filter((day) => day <= 31);
  return walls.every((wall) => days.includes(dayOfMonth(wall)))
    ? `${rule}${weekday};BYMONTHDAY=${days.join()}`
    : null;
}

function linesOf(observance: Observance, to: number): readonly string[] {
  const [{ after, at, before }] = observance;
  const last = observance.at(-1)?.at ?? at;
  const kind = after > before ? 'DAYLIGHT' : 'STANDARD';
  const until = last > to - YEAR_MS_MAX ? '' : `;UNTIL=${stampOf(last)}Z`;
  const rule = `RRULE:${yearlyRuleOf(observance)}${until}`;
  const offsetOf = (ms: number): string =>
    (ms < 0 ? '-' : '+') + stampOf(Math.abs(ms)).slice(9, 13);
  return [
    `BEGIN:${kind}`,
    `DTSTART:${stampOf(at + before)}`,
    `TZOFFSETFROM:${offsetOf(before)}`,
    `TZOFFSETTO:${offsetOf(after)}`,
    // A line has at most 75 bytes.
    ...(observance.length > 1 ? [rule.replace(/^.{75}(?=.)/, '$&\r\n ')] : []),
    `END:${kind}`,
  ];
}
