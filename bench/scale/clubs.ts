/** Generates an app's data root with one group that has many topics, or many series. */
import { join } from 'node:path';
import { eventListOf } from '../../shared/i18n/event-text.ts';
import type { MessageId, TopicId } from '../../shared/model.ts';
import { encodeValue } from '../../shared/record/record-types.ts';
import * as types from '../../shared/record/record-types.ts';
import { must } from '../../shared/util/assert.ts';
import { DAY_MS, HOUR_MS } from '../../shared/util/durations.ts';
import { type FillGroup, makeManyGroups } from '../people/many-groups.ts';
import { scratchFolder } from '../scratch.ts';

/** With the user. */
const MEMBERS = 5;
const TEXTS_PER_TOPIC = 10;
const WEEK_MS = 7 * DAY_MS;
/** Of each series. The last two are still to come. */
const DATES = 52;
const ZONES = ['Europe/Berlin', 'America/New_York'] as const;

async function makeClub(fill: FillGroup): Promise<string> {
  const root = join(scratchFolder(), 'app');
  await makeManyGroups(root, { people: MEMBERS - 1, sizes: [MEMBERS - 1], chats: 0, fill });
  return root;
}

export function topicIdOf(n: number): TopicId {
  return n.toString(16).padStart(16, '0');
}

/** Every topic has unread texts. */
export function makeTopics(count: number): Promise<string> {
  const topics = Array.from({ length: count }, (_, n) => topicIdOf(n));
  return makeClub((write, [user, other]) => {
    for (const [n, topic] of topics.entries())
      write(must(user, 'a user'), [
        [types.TOPIC, encodeValue(types.TOPIC, { topic, verb: 'open', name: `Topic ${n}` })],
      ]);
    for (let round = 0; round < TEXTS_PER_TOPIC; round++)
      for (const topic of topics)
        write(must(other, 'a member'), [
          [types.TOPIC_ASSIGNMENT, encodeValue(types.TOPIC_ASSIGNMENT, { topic })],
          [types.TEXT, Buffer.from(`Text ${round} of a topic`)],
        ]);
  });
}

/** Weekly series with three seats, in two zones. Every member has answered for every date. */
export async function makeSeries(count: number): Promise<{ root: string; series: MessageId[] }> {
  const series: MessageId[] = [];
  const firstStart = Date.now() - (DATES - 2) * WEEK_MS + 4 * HOUR_MS;
  const root = await makeClub((write, members) => {
    const user = must(members[0], 'a user');
    for (let n = 0; n < count; n++) {
      const content = encodeValue(types.LIST, { text: `Training ${n}`, list: eventListOf(3) });
      const message = must(write(user, [[types.LIST, content]])[0], 'an id');
      const rule = { every: 'week', zone: ZONES[n % 2] ?? 'UTC', last: null } as const;
      const start = firstStart + (n % 7) * DAY_MS;
      const schedule = { isAllDay: false, start, end: null, place: '', rule };
      const change = { message, schedule, isCancelled: false, notice: null };
      write(user, [[types.SCHEDULE, encodeValue(types.SCHEDULE, change)]]);
      series.push(message);
    }
    for (let occurrence = 1; occurrence <= DATES; occurrence++)
      for (const message of series)
        for (const member of members) {
          const pick = encodeValue(types.LIST_PICK, { message, occurrence, option: 1, isOn: true });
          write(member, [[types.LIST_PICK, pick]], firstStart + (occurrence - 3) * WEEK_MS);
        }
  });
  return { root, series };
}

/** The number of the next date of each series. */
export const NEXT_DATE = DATES - 1;
