/** Random moves, cancellations and ends of a series. The card, the JSON interface and a parser of the calendar file must name the dates of a plain model. */
import ICAL from 'ical.js';
import { expect, test } from 'vitest';
import { calendarFileOf } from '../../renderer/features/lists/calendar-file.ts';
import { describeRule, describeScheduleChange } from '../../shared/i18n/event-text.ts';
import { DAY_MS, HOUR_MS } from '../../shared/util/durations.ts';
import { Random } from '../../shared/util/random.ts';
import { instantOf } from '../../shared/util/zones.ts';
import { listAt, neighbourOf, presentListOf } from '../../shared/view/series.ts';
import { HeadlessGroup } from './headless-group.ts';

/** Libraries have bundled outdated rules for the last three. Lord Howe changes its clocks by half an hour, and Santiago at midnight. */
const ZONES = [
  'Europe/Berlin',
  'America/Santiago',
  'Australia/Lord_Howe',
  'Pacific/Kiritimati',
  'America/Winnipeg',
  'America/Inuvik',
  'Asia/Jerusalem',
];
const DATES = 12;
const STEPS = 10;

const dayOfMonth = (day) => new Date(day).getUTCDate();
const isInWeeks = (day, first, weeks) => (day - first) % (weeks * 7 * DAY_MS) === 0;
/** Whether a series that begins on `first` has a date on `day`. */
const RULES = {
  week: (day, first) => isInWeeks(day, first, 1),
  fortnight: (day, first) => isInWeeks(day, first, 2),
  month: (day, first) => dayOfMonth(day) === dayOfMonth(first),
  'month-weekday': (day, first) =>
    isInWeeks(day, first, 1) &&
    dayOfMonth(day) <= 28 &&
    Math.ceil(dayOfMonth(day) / 7) === Math.ceil(dayOfMonth(first) / 7),
  'month-last-weekday': (day, first) =>
    isInWeeks(day, first, 1) && dayOfMonth(day + 7 * DAY_MS) <= 7,
  'month-last-day': (day) => dayOfMonth(day + DAY_MS) === 1,
};
/** The hours of start and end; null for whole days. The nights meet clock changes. */
const HOURS = [[18, 20], [22, 30], [2.5, 5], [0, 4], null];

const isoDay = (day) => new Date(day).toISOString().slice(0, 10);

/** The fields of a command for a date, and the times that it must have. */
function timesOf(day, hours, zone) {
  if (hours === null)
    return { day, typed: { start: isoDay(day), end: isoDay(day) }, times: [day, day] };
  const walls = hours.map((hour) => day + hour * HOUR_MS);
  const [start, end] = walls.map((wall) => new Date(wall).toISOString().slice(0, 16));
  return { day, typed: { start, end }, times: walls.map((wall) => instantOf(wall, zone)) };
}

/** A day near a month's end in spring or autumn, when the clocks change, on which the rule can begin. */
function drawFirstDay(random, every) {
  let day = Date.UTC(
    new Date().getUTCFullYear() + 1,
    random.pick([2, 8, 9]),
    random.between(8, 31),
  );
  const isWeekly = every === 'week' || every === 'fortnight';
  const weekday = random.pick([0, 5, 6]);
  while (isWeekly ? new Date(day).getUTCDay() !== weekday : !RULES[every](day, day)) day += DAY_MS;
  return day;
}

/** What the card shows, from its first date on, by its arrow to later dates. */
function datesOnCard(list, before) {
  let number = presentListOf(list, Date.now()).event.occurrence;
  for (let one; (one = neighbourOf(list.event, number, -1));) number = one.occurrence;
  const dates = [];
  for (; number !== undefined; number = neighbourOf(list.event, number, 1)?.occurrence) {
    const { event, options } = listAt(list, number);
    if (event.start >= before) break;
    dates.push([event.start, event.end, event.isCancelled, options[0].by]);
  }
  return dates;
}

function datesInFile(event, before) {
  const file = ICAL.Component.fromString(calendarFileOf('id', 'Choir', event).text);
  const parsed = new ICAL.Event(file.getFirstSubcomponent('vevent'));
  const timeOf = (time) => (time.isDate ? Date.parse(time.toString()) : time.toUnixTime() * 1_000);
  const dates = [];
  for (const regular = parsed.iterator(); dates.length < 2 * DATES && regular.next();) {
    const { endDate, item, startDate } = parsed.getOccurrenceDetails(regular.last);
    if (item.component.getFirstPropertyValue('status') === 'CANCELLED') break;
    dates.push([timeOf(startDate), timeOf(endDate) - (endDate.isDate ? DAY_MS : 0)]);
  }
  return dates.filter(([start]) => start < before).sort(([a], [b]) => a - b);
}

async function changeAtRandom(group, random, zone, every) {
  const first = drawFirstDay(random, every);
  const hours = random.pick(HOURS);
  const days = [];
  for (let day = first; days.length <= DATES; day += DAY_MS)
    if (RULES[every](day, first)) days.push(day);
  // The model has the dates before this day. A series without an end has more.
  const beyond = days.pop();
  const before = timesOf(beyond, hours, zone).times[0];
  let dates = days.map((day) => ({ ...timesOf(day, hours, zone), isCancelled: false, by: [] }));
  let hasEnd = random.chance(0.5);
  const until = hasEnd ? isoDay(beyond - DAY_MS) : random.pick([undefined, '9999-12-31']);
  const told = [{ cmd: 'list', text: 'Choir', ...dates[0].typed, every, zone, until }];
  const message = await group.commit(2, told[0]);
  const act = async (id, command) => {
    told.push(command);
    await group.commit(id, { ...command, message });
    await group.settled();
  };
  const check = async (hasJustEnded) => {
    const story = told.map((command) => JSON.stringify(command)).join('\n');
    const reader = group.peer(random.pick([1, 2]));
    const { list } = await reader.peer.lists.resultOf(message);
    const expected = dates.map(({ by, isCancelled, times }) => [...times, isCancelled, by]);
    const open = dates.filter(({ isCancelled }) => !isCancelled);
    expect(datesOnCard(list, hasEnd ? Infinity : before), story).toEqual(expected);
    expect(datesInFile(list.event, hasEnd ? Infinity : before), story).toEqual(
      open.map(({ times }) => times),
    );
    const last = hasEnd ? (open.at(-1) ?? dates.at(-1)).day : null;
    for (const [at, { day }] of dates.entries()) {
      const result = await reader.ask({ cmd: 'result', message, date: isoDay(day) });
      const { cancelled, end, options, start } = result;
      const read = [Date.parse(start), Date.parse(end), cancelled, options?.[0].seated];
      expect(read, story).toEqual(expected[at]);
      expect(result, story).toMatchObject({ date: isoDay(day), until: last && isoDay(last) });
    }
    if (!hasJustEnded) return;
    const named = new RegExp(`\\b${dayOfMonth(last)}\\b`);
    expect(describeRule(list.event, 'anywhere'), story).toMatch(named);
    const notice = describeScheduleChange(list.event.changes.at(-1), list.event, 'anywhere');
    expect(notice, story).toMatch(named);
    const { schedules } = reader.all('final').findLast((entry) => 'schedules' in entry);
    expect(schedules, story).toMatchObject({ message, every, zone, until: isoDay(last) });
  };
  await group.settled();
  for (let step = 0; step < STEPS && dates.some(({ isCancelled }) => !isCancelled); step++) {
    const chosen = random.pick(dates.filter(({ isCancelled }) => !isCancelled));
    const date = isoDay(chosen.day);
    // Peer 1 is the admin, and peer 2 the author.
    const id = random.pick([1, 2]);
    const { key } = group.peer(id).status;
    const kind = random.pick(['move', 'move', 'move', 'move', 'pick', 'pick', 'cancel', 'end']);
    if (kind === 'move') {
      let day = chosen.day;
      while (dates.some((one) => one.day === day))
        day = first + random.between(-9, (beyond - first) / DAY_MS - 3) * DAY_MS;
      Object.assign(chosen, timesOf(day, random.pick(HOURS), zone));
      dates.sort((a, b) => a.day - b.day);
      await act(id, { cmd: 'move-event', date, ...chosen.typed });
    } else if (kind === 'pick') {
      chosen.by = [...new Set([...chosen.by, key])];
      await act(id, { cmd: 'pick', date });
    } else if (kind === 'cancel') {
      chosen.isCancelled = true;
      await act(id, { cmd: 'cancel-event', date });
    } else {
      const staying = dates.filter(({ day }) => day < chosen.day);
      if (staying.every(({ isCancelled }) => isCancelled)) continue;
      [dates, hasEnd] = [staying, true];
      await act(id, { cmd: 'end-series', date });
      await check(true);
    }
  }
  await check(false);
}

test.each(ZONES)('all name the same dates in %s, and their seats stay', async (zone) => {
  const random = new Random(Number(process.env['LOCKSTEP_SEED'] ?? 1) + ZONES.indexOf(zone));
  const group = await HeadlessGroup.of([1, 2]);
  const monthly = Object.keys(RULES).slice(1);
  for (const every of ['week', monthly[ZONES.indexOf(zone) % monthly.length]])
    await changeAtRandom(group, random, zone, every);
});

test('an end from the day that a date was moved away from keeps the dates before that day', async () => {
  const group = await HeadlessGroup.of([1]);
  const series = { cmd: 'list', text: 'Choir', start: '2127-01-07', every: 'week' };
  const message = await group.commit(1, series);
  await group.commit(1, { cmd: 'move-event', message, date: '2127-01-28', start: '2127-01-16' });
  await group.commit(1, { cmd: 'end-series', message, date: '2127-01-28' });
  await group.settled();
  expect(await group.peer(1).ask({ cmd: 'result', message })).toMatchObject({
    until: '2127-01-21',
  });
});

test('an admin’s end outlasts a restart, has no place, and its notice is deleted with the series', async () => {
  const group = await HeadlessGroup.of([1, 2]);
  const series = { cmd: 'list', text: 'Choir', start: '2127-01-07', every: 'week' };
  const message = await group.commit(2, { ...series, place: 'Vestry' });
  await group.settled();
  await group.commit(1, { cmd: 'end-series', message, date: '2127-01-21' });
  await group.settled();
  await group.kill();
  for (const run of await group.restart(1, 2))
    await expect
      .poll(() => run.ask({ cmd: 'result', message }))
      .toMatchObject({ until: '2127-01-14', place: 'Vestry' });
  await group.commit(2, { cmd: 'delete', message });
  await expect.poll(() => group.agreedTexts()).toEqual([]);
  await group.kill();
  expect(group.holdersOf('Vestry')).toEqual([]);
});
