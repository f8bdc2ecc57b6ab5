/** The terminal's commands for lists and topics, and the lines that it prints for their records. */
import { describeRule, eventListOf } from '../../../shared/i18n/event-text.ts';
import type { PeerError, PersonKey, SendOutcome, TopicView } from '../../../shared/model.ts';
import {
  type List,
  type ListRef,
  type ListStyle,
  type NewOption,
  LIST_PRESETS,
} from '../../../shared/record/list.ts';
import { INTERVALS, type Rule, type Schedule } from '../../../shared/record/schedule.ts';
import { findTopicByName } from '../../../shared/record/directories/topic-directory.ts';
import { resultLines } from '../../../shared/i18n/row-text.ts';
import type { TerminalCommand } from '../../../shared/terminal-commands.ts';
import { ok, type Result } from '../../../shared/util/result.ts';
import { parseIsoSchedule } from '../../export/iso-schedule.ts';
import { NO_LIST, targetIn } from '../../peer/commands/list-commands.ts';
import { badCommand } from '../../peer/command-errors.ts';
import { NO_TOPIC, type TopicRef } from '../../peer/commands/topic-commands.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import { onList } from '../list-target.ts';
import { errorLine, type Lines, parseTarget, report, usageError } from './command.ts';
import { printable } from './status-lines.ts';

export const LIST_AND_TOPIC_HELP = `  /poll QUESTION | A | B   a poll; /list has one seat for each option, and "A =4" gives it four
  /task QUESTION     something that one person takes; /queue is a line of raised hands
  /event TITLE | START[/END] [| PLACE]   START is like 2027-03-27 18:00[-20:00], or a day; "TITLE =8" has eight seats
  /weekly, /fortnightly, /monthly   like /event, for a series; "START until 2027-06-30" gives it an end
                     a monthly START may be followed by "by weekday", "by last-weekday" or "by last-day"
  /end-series #SEQ   cancels its next date and all later ones; "#SEQ on 2027-03-30" names a date, also in the commands below
  /move-event #SEQ START[/END] [| PLACE]   gives it another time and place; /cancel-event #SEQ cancels it
  /pick #SEQ [N]     puts you on option N of that list (1); /unpick takes you off
  /pick-every-time #SEQ [N]   does that for all coming dates of a series; /unpick-every-time ends it
  /result #SEQ       who is on that list
  /option #SEQ TEXT  adds an option to that list of yours; /close #SEQ closes the list
  /topic [NAME]      what you write goes into that topic from now on, or into none; /topics lists them
  /move #SEQ [NAME]  moves that message to a topic, or out of all
  /rename-topic NAME, /close-topic, /reopen-topic   for the topic that you write in
  /announce-topic    only admins write in that topic, and it notifies like a mention; /reopen-topic ends that
`;

const MESSAGE_COMMANDS: readonly TerminalCommand[] = [
  '/pick',
  '/unpick',
  '/pick-every-time',
  '/unpick-every-time',
  '/result',
  '/option',
  '/close',
  '/move',
  '/move-event',
  '/cancel-event',
  '/end-series',
];
const EVENT_COMMANDS: ReadonlyMap<TerminalCommand, Rule['every'] | undefined> = new Map([
  ['/event', undefined],
  ['/weekly', 'week'],
  ['/fortnightly', 'fortnight'],
  ['/monthly', 'month'],
]);
const TOPIC_COMMANDS: readonly TerminalCommand[] = [
  '/topic',
  '/topics',
  '/rename-topic',
  '/close-topic',
  '/reopen-topic',
  '/announce-topic',
];

/** Runs the commands for lists and topics, and remembers the topic that the user writes in. */
export class TerminalListsAndTopics {
  /** Returns a person's display name. */
  readonly #nameOf: (who: PersonKey) => string;
  #topic: TopicRef | undefined;

  constructor(nameOf: (who: PersonKey) => string) {
    this.#nameOf = nameOf;
  }

  /** The topic that the user's messages are sent to. */
  get topic(): TopicRef | undefined {
    return this.#topic;
  }

  /** Runs a list or topic command; null for any other command. */
  runCommand(peer: Peer, name: TerminalCommand, argument: string): Promise<Lines> | null {
    const style = name.slice(1);
    if (Object.hasOwn(LIST_PRESETS, style))
      return report(this.#sendList(peer, style as ListStyle, argument));
    if (EVENT_COMMANDS.has(name))
      return report(this.#sendEvent(peer, argument, EVENT_COMMANDS.get(name)));
    if (MESSAGE_COMMANDS.includes(name)) return this.#runMessageCommand(peer, name, argument);
    return TOPIC_COMMANDS.includes(name) ? this.#runTopicCommand(peer, name, argument) : null;
  }

  /** The lines printed below a list's question: each option with the people who picked it. */
  linesOf(list: List): readonly string[] {
    return resultLines(list, this.#nameOf).map((line) => `    ${printable(line)}`);
  }

  async #sendList({ messages }: Peer, style: ListStyle, argument: string): Promise<SendOutcome> {
    const { hasLabels, isSingle, seats } = LIST_PRESETS[style];
    const [text = '', ...labels] = hasLabels
      ? argument.split('|').map((part) => part.trim())
      : [argument, ''];
    if (labels.length === 0)
      return badCommand(
        'invalid-argument',
        `/${style} takes a question and options, with a | before each`,
      );
    const options = labels.map((typed) => parseOption(typed, seats));
    return messages.sendList({ text, style, isSingle, options, topic: this.#topic });
  }

  async #sendEvent(
    { messages }: Peer,
    argument: string,
    every: Rule['every'] | undefined,
  ): Promise<SendOutcome> {
    const [title = '', ...rest] = argument.split('|');
    const { label: text, seats } = parseOption(title.trim(), 0);
    const schedule = parseSchedule(rest.join('|'), every);
    if (!schedule.ok) return schedule;
    return messages.sendList({
      ...eventListOf(seats),
      text,
      schedule: schedule.value,
      topic: this.#topic,
    });
  }

  async #runMessageCommand(peer: Peer, name: string, argument: string): Promise<Lines> {
    const { lists, topics } = peer;
    const [entry, words] = await parseTarget(peer, argument);
    if (entry === null) return usageError(`${name} takes the number of a message`);
    const message = entry.id;
    const [, date, afterDate = ''] = /^on\s+(\d\S*)\s*(.*)$/su.exec(words) ?? [];
    const rest = date === undefined || name === '/move' || name === '/option' ? words : afterDate;
    const topic = this.#topic;
    const run = (command: (list: ListRef) => Promise<SendOutcome>): Promise<Lines> =>
      report(onList(peer, { message, date }, command, name === '/end-series' ? 'from' : 'on'));
    if (name === '/close') return report(lists.closeList({ message }));
    if (name === '/cancel-event' || name === '/end-series') {
      // A mistyped date must not cancel the next one.
      if (rest !== '') return usageError(`${name} takes #SEQ, and for a series "on 2027-03-30"`);
      return run((list) =>
        lists.cancelEvent({ ...list, topic, endsSeries: name === '/end-series' }),
      );
    }
    if (name === '/move-event') {
      const schedule = parseSchedule(rest);
      return schedule.ok
        ? run((list) => lists.moveEvent({ ...list, schedule: schedule.value, topic }))
        : [errorLine(schedule.error)];
    }
    if (name === '/move')
      return report(topics.moveMessage({ message, topic: rest === '' ? null : { name: rest } }));
    if (name.startsWith('/pick') || name.startsWith('/unpick')) {
      if (!/^\d*$/.test(rest)) return usageError(`${name} takes the number of an option`);
      const pick = { option: rest === '' ? 1 : Number(rest), isOn: name.startsWith('/pick') };
      if (!name.endsWith('-every-time'))
        return run((list) => lists.checkedPick({ ...list, ...pick }));
      return date === undefined
        ? report(lists.pickEveryTime({ message, ...pick }))
        : usageError(`${name} takes no date: it holds from now on`);
    }
    const result = await lists.resultOf(message);
    if (result === null) return [errorLine(NO_LIST.error)];
    if (name === '/result') {
      const found = await onList(peer, { message, date }, ({ occurrence }) =>
        Promise.resolve(ok(targetIn(result.list, occurrence) ?? result.list)),
      );
      if (!found.ok) return [errorLine(found.error)];
      const title = [
        result.text,
        result.list.event && describeRule(result.list.event, 'here'),
      ].filter(Boolean);
      return [`-- ${printable(title.join(' · '))}`, ...this.linesOf(found.value)];
    }
    if (rest === '') return usageError('/option takes the words of the option');
    return report(
      lists.addOption({ message, ...parseOption(rest, result.list.options.at(-1)?.seats ?? 0) }),
    );
  }

  async #runTopicCommand(peer: Peer, name: string, argument: string): Promise<Lines> {
    const { topics = [] } = peer.status();
    if (name === '/topics')
      return topics.length === 0 ? ['-- no topics; /topic NAME begins one'] : topics.map(topicLine);
    if (name === '/topic') {
      this.#topic =
        argument === '' ? undefined : (findTopicByName(topics, argument)?.id ?? { name: argument });
      return [`-- you write in ${argument === '' ? 'no topic' : printable(argument)}`];
    }
    const currentTopic = this.#topic;
    if (name === '/announce-topic' && currentTopic !== undefined)
      return report(peer.topics.reserveForAnnouncements({ topic: currentTopic }));
    const topic =
      typeof currentTopic === 'object'
        ? findTopicByName(topics, currentTopic.name)?.id
        : currentTopic;
    if (topic === undefined)
      return currentTopic === undefined
        ? usageError('choose a topic with /topic first')
        : [errorLine(NO_TOPIC.error)];
    // Remember the topic by id, because its name may change.
    this.#topic = topic;
    if (name === '/rename-topic') return report(peer.topics.renameTopic({ topic, name: argument }));
    return report(peer.topics.closeTopic({ topic, isClosed: name === '/close-topic' }));
  }
}

/** Parses an option such as `Ann’s car =4`. */
function parseOption(typed: string, defaultSeats: number): NewOption {
  const [, label = typed, seats = defaultSeats] = /^(.*\S)\s+=(\d{1,9})$/.exec(typed) ?? [];
  return { label, seats: Number(seats) };
}

/** Parses `START[/END] [| PLACE]`, or `DAY 18:00-20:00 [| PLACE]`. A dash after a time is never an offset from UTC. The times of a series may end with `until DAY`, and before that those of a monthly one with `by weekday` or the like. */
export function parseSchedule(typed: string, every?: Rule['every']): Result<Schedule, PeerError> {
  const [when = '', ...place] = typed.split('|');
  const [first = '', lastDay] = every === undefined ? [when] : when.trim().split(/\s+until\s+/i);
  const [times = '', by] = every === 'month' ? first.split(/\s+by\s+/i) : [first];
  const interval = by === undefined ? every : INTERVALS.find((one) => one === `month-${by}`);
  if (by !== undefined && interval === undefined)
    return badCommand('invalid-argument', 'months go by weekday, last-weekday or last-day');
  const [, day, from = '', to = ''] =
    /^(\S+) (\d\d:\d\d) *[-–/] *(\d\d:\d\d)$/.exec(times.trim()) ?? [];
  const until = to === '00:00' ? '24:00' : to;
  const moments =
    from < until
      ? [`${day} ${from}`, `${day} ${until}`]
      : times.split('/').map((time) => time.trim());
  if (moments.some((moment) => /:[\d.,]+ *[-–]/.test(moment)))
    return badCommand(
      'invalid-argument',
      'write local times, as 2027-03-27 18:00-20:00 or 2027-03-27 22:00/2027-03-28 02:00',
    );
  const skipped = moments.find(isSkippedByClocks);
  if (skipped !== undefined)
    return badCommand('invalid-argument', `there is no ${skipped}: the clocks go forward`);
  const [start = '', ...end] = moments;
  return parseIsoSchedule({
    start,
    end: end.join('/') || null,
    place: place.join('|').trim(),
    every: interval,
    until: lastDay,
  });
}

function isSkippedByClocks(moment: string): boolean {
  const [, day, time = ''] = /^([\d-]+)[T ]((?!24)\d\d:\d\d)[\d:.,]*$/i.exec(moment) ?? [];
  const date = new Date(`${day}T${time}`);
  return !Number.isNaN(date.getTime()) && !date.toTimeString().startsWith(time);
}

function topicLine({ isClosed, isForAnnouncements, name }: TopicView): string {
  const state = isForAnnouncements === true ? ' (announcements)' : isClosed ? ' (closed)' : '';
  return `-- ${printable(name)}${state}`;
}
