/** From the event form's fields to a calendar file, which an independent parser reads back. */
import ICAL from 'ical.js';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { calendarFileName } from '../../../shared/files/names.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { wallTimeOf } from '../../../shared/util/zones.ts';
import { regularSchedule } from '../../../shared/view/recurrence.ts';
import { occurrenceOf } from '../../../shared/view/series.ts';
import { calendarFileOf } from './calendar-file.ts';
import { zoneBlockOf } from './calendar-zone.ts';
import { draftOf, intervalOf, validateRule, validateSchedule } from './event-draft.ts';

const ID = '01890a5d-ac96-774b-bcce-b302099a8057';
const { form } = t.events;

beforeEach(() => void vi.stubEnv('TZ', 'Europe/Berlin'));
afterEach(() => void vi.unstubAllEnvs().unstubAllGlobals());

function typed(start, end = '', part = {}) {
  const moment = ([date, time = '']) => ({ date, time });
  return validateSchedule({
    isAllDay: false,
    start: moment(start.split(' ')),
    end: moment(end.split(' ')),
    place: '',
    ...part,
  });
}

function readBack(part, title = 'Tour', agenda = '') {
  const event = { ...typed('2027-03-27 18:00').value, isCancelled: false, sequence: 0, ...part };
  const { text } = calendarFileOf(ID, title, event, agenda);
  for (const line of text.split('\r\n')) {
    expect(line).not.toMatch(/[\p{Cc}\p{Surrogate}]/u);
    expect(Buffer.byteLength(line)).toBeLessThanOrEqual(75);
  }
  expect(text).not.toMatch(/END:VALARM\r\n(?!END:VEVENT)/);
  const events = ICAL.Component.fromString(text).getAllSubcomponents();
  expect(events).toHaveLength(1);
  const fieldsOf = (component) =>
    Object.fromEntries(
      component.getAllProperties().map((one) => [one.name, String(one.getFirstValue())]),
    );
  return { ...fieldsOf(events[0]), alarms: events[0].getAllSubcomponents().map(fieldsOf) };
}

test('an event keeps its local times across the change to summer time', () => {
  expect(readBack(typed('2027-03-27 18:00', '2027-03-28 18:00').value)).toMatchObject({
    dtstart: '2027-03-27T17:00:00Z',
    dtend: '2027-03-28T16:00:00Z',
    alarms: [{ action: 'DISPLAY', trigger: '-PT1H' }],
  });
});

test.each(['Europe/Berlin', 'Pacific/Kiritimati', 'Pacific/Pago_Pago'])(
  'an all-day event keeps its days in %s',
  (zone) => {
    vi.stubEnv('TZ', zone);
    for (const [last, dtend] of [
      ['', '2027-03-28'],
      ['2027-03-28', '2027-03-29'],
    ]) {
      const { value } = typed('2027-03-27', last, { isAllDay: true });
      expect(readBack(value)).toMatchObject({ dtstart: '2027-03-27', dtend });
      expect(validateSchedule(draftOf(value)).value).toEqual(value);
    }
  },
);

test('an end at 00:00 is the midnight after the start', () => {
  expect(typed('2027-03-28 01:00', ' 00:00').value?.end).toBe(Date.parse('2027-03-29T00:00+02:00'));
});

test('a changed event keeps its UID', () => {
  expect([{}, { sequence: 2, isCancelled: true }].map((part) => readBack(part))).toMatchObject([
    { uid: ID, sequence: '0', status: 'CONFIRMED' },
    { uid: ID, sequence: '2', status: 'CANCELLED', summary: 'Cancelled: Tour', alarms: [] },
  ]);
});

test.each([
  'a, b; c: "d"',
  'C:\\new\\, \\',
  'a\r\nEND:VEVENT\rBEGIN:VEVENT\n b',
  'Grüße 🛶 湖'.repeat(30),
])('users’ text stays text (%#)', (text) => {
  const same = text.replaceAll(/\r\n?/g, '\n');
  expect(readBack({ place: text }, `\0${text}`, `\0${text}`)).toMatchObject({
    description: same,
    summary: same,
    location: same,
    alarms: [{ description: same }],
  });
});

test('a page on plain http makes the file too', () => {
  vi.stubGlobal('crypto', {});
  expect(readBack({}).uid).toBe(ID);
});

test.each([
  ['../../a/b?', 'a b_.ics'],
  ['NUL', '_NUL.ics'],
  ['\u202e.\n', 'event.ics'],
  ['ü'.repeat(300), `${'ü'.repeat(50)}.ics`],
])('the file’s name is safe (%#)', (title, name) => {
  expect(calendarFileName(title)).toBe(name);
});

test.each([
  ['', '', form.noDate],
  ['2027-03-27', '', form.noStartTime],
  ['2027-03-27 18:00', '2027-03-28', form.noEndTime],
  ['2027-03-27 18:00', ' 02:00', form.noEndDate],
  ['2027-03-27 18:00', '2027-03-27 17:59', form.endsEarly],
  ['2027-03-28 02:30', '', form.skippedTime('02:30')],
  ['2027-03-28 01:00', ' 02:00', form.skippedTime('02:00')],
  ['0027-03-27 18:00', '', form.wrongYear],
])('from “%s” to “%s” is refused', (start, end, message) => {
  expect(typed(start, end)).toEqual({ ok: false, error: { message } });
});

test('an untouched time stays in the hour that occurs twice', () => {
  const before = {
    isAllDay: false,
    start: Date.parse('2027-10-31T02:30+01:00'),
    end: null,
    place: '',
  };
  expect(validateSchedule(draftOf(before), before).value).toEqual(before);
});

test.for([
  ['week', '2027-03-16 18:00', '2027-03-16 20:00', '2027-11-30', 'Europe/Berlin'],
  ['fortnight', '2027-02-01 00:30', '', '', 'America/New_York'],
  ['month', '2027-01-31 23:00', '2027-02-01 01:00', '2028-03-31', 'Australia/Sydney'],
  ['week', '2027-03-16', '2027-03-17', '2027-06-01', 'Asia/Calcutta'],
])('a parser reads the dates of a series every %s from %s', ([every, start, end, until, zone]) => {
  vi.stubEnv('TZ', zone);
  const isAllDay = !start.includes(' ');
  const series = validateRule({ every, until }, typed(start, end, { isAllDay }).value).value;
  const [third, fifth] = [3, 5].map((number) => regularSchedule(series, number));
  const moved = { ...fifth, start: fifth.start + DAY_MS, end: null };
  const exceptions = {
    3: { isCancelled: true, schedule: third },
    5: { isCancelled: false, schedule: moved },
  };
  const event = { ...series, exceptions, isCancelled: false, sequence: 2 };
  vi.stubEnv('TZ', 'Pacific/Honolulu');
  const file = ICAL.Component.fromString(calendarFileOf(ID, 'Training', event).text);
  const parsed = new ICAL.Event(file.getFirstSubcomponent('vevent'));
  const timeOf = (time) => (time.isDate ? Date.parse(time.toString()) : time.toUnixTime() * 1_000);
  const read = [];
  for (const dates = parsed.iterator(); read.length < 40 && dates.next();) {
    const { endDate, startDate } = parsed.getOccurrenceDetails(dates.last);
    read.push([timeOf(startDate), timeOf(endDate) - (isAllDay ? DAY_MS : 0)]);
  }
  const own = Array.from({ length: 41 }, (_, index) => occurrenceOf(event, index + 1))
    .filter((one) => one?.isCancelled === false)
    .map((one) => [one.start, one.end ?? one.start]);
  expect(own.length).toBeGreaterThan(7);
  expect(read).toEqual(own);
});

test.each([
  'Europe/Berlin',
  'Asia/Jerusalem',
  'America/Winnipeg',
  'Africa/Casablanca',
  'Africa/Cairo',
  'Asia/Kathmandu',
])('a parser reads this engine’s offsets from the rules of %s', (zone) => {
  const [from, to] = [Date.parse('2022-01-01T12:00Z'), Date.parse('2039-01-01')];
  const parsed = new ICAL.Timezone(ICAL.Component.fromString(zoneBlockOf(zone, from, to)));
  const wrong = [];
  for (let time = from; time < to; time += 3 * DAY_MS) {
    const wall = new Date(wallTimeOf(time, zone));
    if (parsed.utcOffset(ICAL.Time.fromJSDate(wall, true)) * 1_000 !== wall.getTime() - time)
      wrong.push(wall);
  }
  expect(wrong).toEqual([]);
});

test.each([
  ['Europe/Berlin', ['BYMONTH=3;BYDAY=-1SU', 'BYMONTH=10;BYDAY=-1SU']],
  [
    'Asia/Jerusalem',
    ['BYMONTH=3;BYDAY=FR;BYMONTHDAY=23,24,25,26,27,28,29', 'BYMONTH=10;BYDAY=-1SU'],
  ],
])('%s has two yearly rules without an end', (zone, rules) => {
  const block = zoneBlockOf(zone, Date.parse('2027-01-01'), Date.parse('2039-01-01'));
  expect(block.match(/(?<=^RRULE:FREQ=YEARLY;).*/gm)).toEqual(rules);
});

test('a series on the 31st excludes the last days of shorter months, which Outlook would take', () => {
  const first = typed('2027-01-31', '', { isAllDay: true }).value;
  const series = validateRule({ every: 'month', until: '2027-06-30' }, first).value;
  const { text } = calendarFileOf(ID, 'Rent', { ...series, isCancelled: false, sequence: 0 });
  expect(text.match(/(?<=^EXDATE;VALUE=DATE:).*/gm)).toEqual(['20270228', '20270430']);
});

test.each([
  ['month-last-weekday', '2027-01-12', 'month-weekday'],
  ['month-weekday', '2027-01-29', 'month-last-weekday'],
  ['month-last-day', '2027-01-12', 'month'],
  ['month-weekday', '', 'month'],
])('with another start date, %s on “%s” becomes %s', (every, date, expected) => {
  expect(intervalOf({ every, start: { date } })).toBe(expected);
});
