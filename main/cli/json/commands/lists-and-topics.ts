/** JSON commands for lists (polls, sign-up sheets) and topics. Each may read from disk, so later commands wait for it. */
import * as v from 'valibot';
import { eventListOf } from '../../../../shared/i18n/event-text.ts';
import type { PeerError, SendOutcome, TopicId } from '../../../../shared/model.ts';
import {
  LIST_PRESETS,
  LIST_STYLES,
  type List,
  type ListRef,
  type NewList,
} from '../../../../shared/record/list.ts';
import { INTERVALS } from '../../../../shared/record/schedule.ts';
import { findTopicByName } from '../../../../shared/record/directories/topic-directory.ts';
import { ok, type Result } from '../../../../shared/util/result.ts';
import { isSeries } from '../../../../shared/view/recurrence.ts';
import { seatedIn, waitingListOf } from '../../../../shared/view/seats.ts';
import { dayIn } from '../../../../shared/view/series.ts';
import { isoDayOf, isoScheduleOf, parseIsoSchedule } from '../../../export/iso-schedule.ts';
import { badCommand } from '../../../peer/command-errors.ts';
import { NO_LIST, NO_OCCURRENCE, targetIn } from '../../../peer/commands/list-commands.ts';
import { NO_TOPIC } from '../../../peer/commands/topic-commands.ts';
import type { Peer } from '../../../peer/assembly/peer.ts';
import { onList } from '../../list-target.ts';
import {
  blockingCommand,
  batchedCommand,
  type JsonCommandTable,
  type JsonCommandContext,
} from './command.ts';
import { message, MISSING, on, topicRefOf } from './fields.ts';

const text = v.pipe(
  v.string('is a text'),
  v.regex(/^\P{Surrogate}*$/u, 'is not well-formed Unicode'),
);
const integer = v.pipe(v.number('is a whole number'), v.integer('is a whole number'));
const flag = v.boolean('is true or false');
const newOption = v.union(
  [text, v.object({ label: text, seats: v.optional(integer) })],
  'has texts, or objects with a "label" and "seats"',
);

const endAndPlace = { end: v.nullish(text), place: v.nullish(text) };

/** A list, and for a series the day of one occurrence. */
const target = { message, date: v.optional(text) };

const newList = v.object(
  {
    text,
    topic: v.optional(text),
    single: v.optional(flag),
    look: v.optional(v.picklist(LIST_STYLES, `is one of ${LIST_STYLES.join(', ')}`), 'poll'),
    options: v.optional(v.array(newOption, 'is a list')),
    start: v.optional(text),
    ...endAndPlace,
    every: v.optional(v.picklist(INTERVALS, `is one of ${INTERVALS.join(', ')}`)),
    until: v.nullish(text),
    zone: v.optional(text),
    seats: v.optional(integer),
  },
  MISSING,
);

export function jsonListAndTopicCommands(): JsonCommandTable {
  return {
    list: blockingCommand(newList, sendList),
    pick: batchedCommand(
      v.object({ ...target, option: v.optional(integer, 1), on }, MISSING),
      ({ on, option, ...fields }, { peer }) =>
        onList(peer, fields, (list) =>
          peer.lists.prepareCheckedPick({ ...list, option, isOn: on }),
        ),
    ),
    'pick-every-time': blockingCommand(
      v.object({ message, option: v.optional(integer, 1), on }, MISSING),
      ({ on, ...fields }, { peer }) => peer.lists.pickEveryTime({ ...fields, isOn: on }),
    ),
    'add-option': blockingCommand(
      v.object({ message, label: text, seats: v.optional(integer, 0) }, MISSING),
      (fields, { peer }) => peer.lists.addOption(fields),
    ),
    'close-list': blockingCommand(v.object({ message }, MISSING), (fields, { peer }) =>
      peer.lists.closeList(fields),
    ),
    'move-event': blockingCommand(
      v.object({ ...target, start: text, ...endAndPlace }, MISSING),
      (fields, { peer }) =>
        onList(peer, fields, async (list) => {
          const series = (await peer.lists.outlineOf(list.message))?.event;
          const schedule = parseIsoSchedule(fields, series?.rule?.zone);
          return schedule.ok
            ? peer.lists.moveEvent({ ...list, schedule: schedule.value })
            : schedule;
        }),
    ),
    'cancel-event': blockingCommand(v.object(target, MISSING), (fields, { peer }) =>
      onList(peer, fields, (list) => peer.lists.cancelEvent(list)),
    ),
    'end-series': blockingCommand(v.object(target, MISSING), (fields, { peer }) =>
      onList(peer, fields, (list) => peer.lists.cancelEvent({ ...list, endsSeries: true }), 'from'),
    ),
    result: blockingCommand(v.object(target, MISSING), (fields, context) =>
      onList(context.peer, fields, (list) => replyWithResult(list, context)),
    ),
    move: batchedCommand(
      v.object({ message, topic: v.nullable(text) }, MISSING),
      ({ message, topic }, { peer }) =>
        peer.topics.prepareMove({
          message,
          topic: topic === null ? null : topicRefOf(peer, topic),
        }),
    ),
    'rename-topic': blockingCommand(
      v.object({ topic: text, name: text }, MISSING),
      async (fields, { peer }) => {
        const topic = knownTopic(peer, fields.topic);
        if (topic === undefined) return NO_TOPIC;
        return peer.topics.renameTopic({ topic, name: fields.name });
      },
    ),
    'announce-topic': blockingCommand(v.object({ topic: text }, MISSING), ({ topic }, { peer }) =>
      peer.topics.reserveForAnnouncements({ topic: topicRefOf(peer, topic) }),
    ),
    'close-topic': blockingCommand(
      v.object({ topic: text, on }, MISSING),
      async (fields, { peer }) => {
        const topic = knownTopic(peer, fields.topic);
        if (topic === undefined) return NO_TOPIC;
        return peer.topics.closeTopic({ topic, isClosed: fields.on });
      },
    ),
  };
}

async function sendList(
  fields: v.InferOutput<typeof newList>,
  { peer }: JsonCommandContext,
): Promise<SendOutcome> {
  const { end, every, place, single, start, text, topic } = fields;
  if (start === undefined && typeof (end ?? place) === 'string')
    return badCommand('invalid-argument', '"end" and "place" need a "start"');
  if (start === undefined && every !== undefined)
    return badCommand('invalid-argument', '"every" needs a "start"');
  const schedule = start === undefined ? ok(undefined) : parseIsoSchedule({ ...fields, start });
  if (!schedule.ok) return schedule;
  const list = listOf(fields);
  return peer.messages.sendList({
    ...list,
    isSingle: single ?? list.isSingle,
    schedule: schedule.value,
    text,
    topic: topic === undefined ? topic : topicRefOf(peer, topic),
  });
}

function listOf(fields: v.InferOutput<typeof newList>): NewList {
  const { look: style, options, start } = fields;
  const { hasLabels, isSingle, seats } = LIST_PRESETS[style];
  if (start !== undefined && options === undefined && hasLabels)
    return eventListOf(fields.seats ?? 0);
  const listOptions = (options ?? (hasLabels ? [] : [''])).map((option) =>
    typeof option === 'string'
      ? { label: option, seats }
      : { label: option.label, seats: option.seats ?? seats },
  );
  return { style, isSingle, options: listOptions };
}

function knownTopic(peer: Peer, idOrName: string): TopicId | undefined {
  const { topics = [] } = peer.status();
  return (topics.find(({ id }) => id === idOrName) ?? findTopicByName(topics, idOrName))?.id;
}

async function replyWithResult(
  { message, occurrence }: ListRef,
  { events, peer, correlationId }: JsonCommandContext,
): Promise<Result<null, PeerError>> {
  // Of a series, only the picks on one date are read.
  const outline = await peer.lists.resultOf(message, 'outline');
  const wanted =
    occurrence ?? (outline ? targetIn(outline.list, undefined) : null)?.event?.occurrence;
  const result = await peer.lists.resultOf(message, wanted);
  if (result === null) return NO_LIST;
  const { seq, text } = result;
  const list = targetIn(result.list, wanted);
  if (list === null) return NO_OCCURRENCE;
  const options = list.options.map((option) => {
    const { label, number, seats } = option;
    return { number, label, seats, seated: seatedIn(option), line: waitingListOf(option) };
  });
  const event = list.event && { ...isoScheduleOf(list.event), cancelled: list.event.isCancelled };
  const series = seriesFields(result.list, list);
  events.reply(
    'result',
    { message, seq, text, closed: list.isClosed, options, ...event, ...series },
    correlationId,
  );
  return ok(null);
}

function seriesFields({ event: series }: List, { event }: List): object {
  if (!isSeries(series) || event === undefined) return {};
  const { every, until, zone } = isoScheduleOf(series);
  return { every, until, zone, occurrence: event.occurrence, date: isoDayOf(dayIn(series, event)) };
}
