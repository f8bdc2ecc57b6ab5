/** A weekly training for a whole year, in a club whose members live in two zones. */
import { presentListHere } from '../../renderer/features/lists/list-summary.ts';
import { authorName } from '../../renderer/store/selectors.ts';
import { describeEventTime, eventListOf } from '../../shared/i18n/event-text.ts';
import type { MessageId } from '../../shared/model.ts';
import { DEFAULT_LEAD_HOURS } from '../../shared/reminders.ts';
import { DAY_MS, HOUR_MS } from '../../shared/util/durations.ts';
import { instantOf, wallTimeOf } from '../../shared/util/zones.ts';
import { seatedIn } from '../../shared/view/seats.ts';
import { advance } from '../host/clock.ts';
import { accepted, groupOf } from './actions.ts';
import type { App } from './app.ts';
import type { Club, Device } from './club.ts';
import { textsOf } from './screen.ts';
import { closeAll, open, stay, VISIT_SECONDS } from './visits.ts';

const SEATS = 6;
const ZONE = 'Europe/Berlin';
/** It has no daylight saving, so the training moves by an hour there. */
const OTHER_ZONE = 'Asia/Tokyo';
/** The weeks in which people come. In the others nobody acts. */
const BUSY_WEEKS = [2, 20, 50];

const REMINDING_MS = 3 * 60_000;

/** The club needs a server, and two members more than seats. `organiser` makes the series, and never comes. */
export async function trainForAYear(club: Club, organiser: Device): Promise<void> {
  const members = club.active.filter((device) => device !== organiser);
  const visit = async (device: Device, act?: (app: App) => Promise<unknown>): Promise<void> => {
    const before = process.env['TZ'];
    process.env['TZ'] = zoneOf(club, device);
    const app = open(device);
    await stay(club, VISIT_SECONDS);
    await act?.(app);
    await stay(club);
    await closeAll(club);
    if (before === undefined) delete process.env['TZ'];
    else process.env['TZ'] = before;
  };
  const firstWall = (Math.floor(wallTimeOf(Date.now(), ZONE) / DAY_MS) + 2) * DAY_MS + 18 * HOUR_MS;
  let message: MessageId = '';
  await visit(organiser, async (app) => {
    const rule = { every: 'week', zone: ZONE, last: null } as const;
    const schedule = {
      isAllDay: false,
      start: instantOf(firstWall, ZONE),
      end: null,
      place: '',
      rule,
    };
    const group = groupOf(organiser);
    message = accepted(
      await app.ask('sendList', { group, text: 'Training', ...eventListOf(SEATS), schedule }),
    );
  });
  const shownOn = ({ screen }: Device) => {
    const list = textsOf(screen).find(({ id }) => id === message)?.finalList;
    return list && presentListHere(list, Date.now());
  };
  const pick = (device: Device, option: number): Promise<void> =>
    visit(device, async (app) => {
      const occurrence = shownOn(device)?.event?.occurrence;
      accepted(
        await app.ask('pick', { group: groupOf(device), message, occurrence, option, isOn: true }),
      );
    });
  const timesInOtherZone = new Set<string>();
  for (const week of BUSY_WEEKS) {
    const start = instantOf(firstWall + (week - 1) * 7 * DAY_MS, ZONE);
    const commit = club.server?.status?.commit;
    await club.pass(start - DAY_MS - Date.now());
    if (club.server?.status?.commit !== commit)
      club.report('series: the log has grown while nobody acted');
    for (const device of members) await pick(device, 1);
    const [leaver = organiser, ...guests] = members;
    await pick(leaver, 3);
    const expected = guests.slice(0, SEATS);
    for (const device of club.active)
      await visit(device, () => {
        const { event, options: [going] = [] } = shownOn(device) ?? {};
        const seated =
          going && seatedIn(going).map((who) => authorName(device.screen?.status ?? null, who));
        if (seated?.join() !== expected.map(({ owner }) => owner.name).join())
          club.report(
            `series: in week ${week} ${device.name} shows the seats of ${seated?.join()}`,
          );
        const [time = ''] = /\d\d?:\d\d/.exec(event ? describeEventTime(event, 'here') : '') ?? [];
        if (zoneOf(club, device) === OTHER_ZONE) timesInOtherZone.add(time.padStart(5, '0'));
        else if (time !== '18:00' || event?.occurrence !== week)
          club.report(`series: in week ${week} ${device.name} shows ${time}`);
        return Promise.resolve();
      });
    club.server?.pushed.splice(0);
    for (const hours of [DEFAULT_LEAD_HOURS, 1]) {
      await club.pass(start - hours * HOUR_MS - Date.now());
      await advance(REMINDING_MS);
    }
    const endpoints = expected.map(({ pushTarget }) => pushTarget?.endpoint ?? '');
    if (club.server?.pushed.toSorted().join() !== endpoints.toSorted().join())
      club.report(`series: in week ${week} the reminders went to ${club.server?.pushed.join()}`);
  }
  if ([...timesInOtherZone].sort().join() !== '01:00,02:00')
    club.report(`series: in ${OTHER_ZONE} it was at ${[...timesInOtherZone].join()}`);
}

function zoneOf(club: Club, device: Device): string {
  return club.active.indexOf(device) % 2 === 0 ? ZONE : OTHER_ZONE;
}
