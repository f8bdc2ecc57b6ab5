/**
 * Compares each sentence of the story with the trace, over the tour and random runs. `STORY_SEEDS=500` tries more runs.
 */
import { expect, test } from 'vitest';
import type { PeerId } from '../../shared/model.ts';
import { InteractiveRun } from '../../shared/sim/interactive.ts';
import type { Operation, SimAction } from '../../shared/sim/operations.ts';
import type { TraceEvent } from '../../shared/trace/events.ts';
import { type NarrativeItem, endOf, narrativeItemAt } from '../../shared/trace/narrative.ts';
import { TraceTimeline } from '../../shared/trace/timeline.ts';
import { Random } from '../../shared/util/random.ts';
import { teachingGerman } from '../i18n/de.ts';
import { teachingEnglish } from '../i18n/en.ts';
import { judgedRun } from './testing/judged-run.ts';
import { crash, tour } from './tour.ts';

const SEEDS = Number(process.env['STORY_SEEDS'] ?? 5);

type EventOf<Kind> = Extract<TraceEvent, { kind: Kind }>;

function traceOf(peers: number, seed: number, acts: readonly Operation[]): TraceEvent[] {
  const trace: TraceEvent[] = [];
  const names = teachingEnglish.names.slice(0, peers);
  const run = new InteractiveRun({ seed, names }, (event) => void trace.push(event));
  for (const { act, at } of acts) {
    run.runTo(at);
    run.act(act);
  }
  run.runTo(run.now + 2_000);
  return trace;
}

function lessonTrace({ before, peers, seed, since, tries }: ReturnType<typeof tour>[number]) {
  const acts = tries.flatMap((attempt, index) =>
    attempt.kind === 'do' ? attempt.acts.map((act) => ({ at: since + 2_000 * index, act })) : [],
  );
  return traceOf(peers, seed, [...before, ...acts]);
}

function randomTrace(seed: number): TraceEvent[] {
  const random = new Random(seed);
  const hosts = Array.from({ length: random.pick([2, 3, 4, 5, 5]) }, (_, host) => host);
  let at = 1_500;
  const acts = Array.from({ length: 14 }, (_, index): Operation => {
    const host = random.chance(0.4) ? hosts.length - 1 : random.pick(hosts);
    const b = random.pick(hosts.filter((other) => other !== host));
    const far = hosts.filter((other) => other !== b && (other === host || random.chance(0.3)));
    const say = { kind: 'say', host: b, text: `text ${index}` } as const;
    at += random.unit() * random.pick([50, 300, 1_500]);
    const act = random.pick<SimAction>([
      say,
      say,
      crash(host),
      { kind: 'start', host },
      { kind: random.pick(['pause', 'resume', 'resume'] as const), host },
      { kind: random.pick(['cut', 'mend'] as const), a: host, b },
      { kind: 'split', sides: [hosts.filter((other) => !far.includes(other)), far] },
      { kind: 'split', sides: [hosts] },
    ]);
    return { at, act };
  });
  return traceOf(hosts.length, seed, acts);
}

function timelineOf(trace: readonly TraceEvent[]): TraceTimeline {
  const timeline = new TraceTimeline();
  for (const event of trace) timeline.apply(event);
  return timeline;
}

/** Reads the raw events up to an item's last one, without the timeline. */
class Past {
  readonly #events: readonly TraceEvent[];

  constructor(events: readonly TraceEvent[]) {
    this.#events = events;
  }

  all<Kind extends TraceEvent['kind']>(kind: Kind, peer?: PeerId): EventOf<Kind>[] {
    return this.#events.filter(
      (event): event is EventOf<Kind> =>
        event.kind === kind && (peer === undefined || ('peer' in event && event.peer === peer)),
    );
  }

  status(peer: PeerId): EventOf<'stands'>['standing'] | undefined {
    return this.all('stands', peer).at(-1)?.standing;
  }

  /** The contents of the frames that have arrived on this link. */
  got(from: PeerId, to: PeerId): EventOf<'sent'>['content'][] {
    const arrived = new Set(this.all('arrived').map(({ frame }) => frame));
    return this.all('sent')
      .filter((sent) => sent.from === from && sent.to === to && arrived.has(sent.frame))
      .map(({ content }) => content);
  }

  /** The text that the peer has last logged with this number, and whether that write is on its disk. */
  entry(peer: PeerId, seq: number): { text: string | null; isStored: boolean } {
    const write = this.#events.findLast(
      (event) =>
        (event.kind === 'logs' || event.kind === 'begins') &&
        event.peer === peer &&
        cellsOf(event).some((cell) => cell.seq === seq),
    ) as EventOf<'logs' | 'begins'> | undefined;
    if (write === undefined) return { text: null, isStored: false };
    const { content } = cellsOf(write).find((cell) => cell.seq === seq)!;
    const isStored =
      write.kind === 'begins' ||
      this.all('stores', peer).some(({ at, upTo }) => at >= write.at && upTo >= write.write);
    return { text: content.kind === 'message' ? content.message.text : null, isStored };
  }
}

const cellsOf = (event: EventOf<'logs' | 'begins'>) =>
  event.kind === 'logs' ? event.cells : event.log;

/** The kind of the one event that these items tell of. */
const EVENT_KINDS = {
  wrote: 'writes',
  ended: 'ends',
  joined: 'begins',
  began: 'begins',
  froze: 'freezes',
  thawed: 'thaws',
} as const;

/** Whether what the item says has happened within its span, and what it says of a state holds at the span's end. */
function isTrue(item: NarrativeItem, past: Past): boolean {
  const { events } = item;
  const [first] = events;
  const sends = (kind: string, links: readonly (readonly PeerId[])[]): boolean =>
    events.map((e) => e.kind === 'sent' && [e.content.kind, e.from, e.to]).join() ===
    links.map((link) => [kind, ...link]).join();
  const status = 'peer' in item ? past.status(item.peer) : undefined;
  switch (item.kind) {
    case 'silence':
      return item.silences.every(
        ({ about, peer }, index) =>
          past.all('stands', peer).includes(events[index] as EventOf<'stands'>) &&
          past.status(peer)?.suspects.includes(about),
      );
    case 'stood':
      return sends(
        'election',
        item.bids.flatMap(({ asked, peer }) => asked.map((to) => [peer, to])),
      );
    case 'outranked':
      return (
        sends(
          'answer',
          item.others.map((to) => [item.by, to]),
        ) && item.others.every((to) => to < item.by)
      );
    case 'refused':
      return sends(
        'refuse',
        item.by.map((from) => [from, item.peer]),
      );
    case 'prepared':
      return (
        events.every(
          (e) => e.kind === 'sent' && e.content.kind === 'prepare' && e.from === item.peer,
        ) &&
        item.supporters.every((id) =>
          past.got(id, item.peer).some(({ kind }) => kind === 'support'),
        )
      );
    case 'led': {
      const hasPromised = (id: PeerId): boolean =>
        past
          .got(id, item.peer)
          .some((c) => c.kind === 'promise' && c.epoch[0] === status?.epoch[0]);
      const isElected =
        item.promisedBy.every(hasPromised) && 2 * (item.promisedBy.length + 1) >= item.voters;
      return status?.role === 'leader' && status.established && (item.isAgain || isElected);
    }
    case 'led-for-now':
    case 'unheard':
      return status?.role === 'leader' && !status.established;
    case 'followed':
      return status?.leader === item.leader && status.established === item.established;
    case 'detoured':
      return status?.leader === item.leader && status.suspects.includes(item.leader);
    case 'held-back':
      return status?.breaks === item.breaks && item.peer > item.leader;
    case 'numbered':
      return (
        status?.role === 'leader' &&
        item.messages.every(({ seq, text }) => past.entry(item.peer, seq).text === text)
      );
    case 'final':
      return (
        (item.holders.length === 0 || 2 * item.holders.length >= item.voters) &&
        item.messages.every(
          ({ seq, text }) =>
            first?.kind === 'finds-final' &&
            seq <= first.seq &&
            item.holders
              .map((id) => past.entry(id, seq))
              .every((e) => e.isStored && e.text === text),
        )
      );
    case 'placed':
      return (
        first?.kind === 'places' &&
        first.place === item.place &&
        status?.established === false &&
        (item.seq === null || past.entry(item.peer, item.seq).text === item.text)
      );
    case 'withdrew':
      return (
        first?.kind === 'logs' && item.messages.every(({ seq }) => seq > (first.after ?? Infinity))
      );
    case 'caught-up':
      return (
        first?.kind === 'arrived' &&
        past.got(item.from, item.peer).at(-1)?.kind === 'entries' &&
        item.messages.every(({ seq, text }) =>
          past
            .got(item.from, item.peer)
            .some(
              (c) =>
                c.kind === 'entries' &&
                c.cells.some(
                  (cell) =>
                    cell.seq === seq &&
                    cell.content.kind === 'message' &&
                    cell.content.message.text === text,
                ),
            ),
        )
      );
    case 'split':
      return (
        [item.before, item.sides].join(';') ===
        [past.all('splits').at(-2)?.sides ?? [], past.all('splits').at(-1)?.sides].join(';')
      );
    case 'treated':
      return (
        events.length === (item.isBoth ? 2 : 1) &&
        events.every((e) => e.kind === 'treats' && e.how === item.how)
      );
    case 'handled':
      return (
        endOf(item) === item.at &&
        events.filter(({ kind }) => kind === 'sent').length === item.turn.sent.length &&
        events.filter(({ kind }) => kind === 'delivers').length === item.turn.delivered.length
      );
    case 'voters-changed':
      return first?.kind === 'finds-final';
    case 'lost':
    case 'noted':
    case 'failed':
      return first?.kind === { lost: 'lost', noted: 'notes', failed: 'fails' }[item.kind];
    default:
      return first?.kind === EVENT_KINDS[item.kind] && first.peer === item.peer;
  }
}

/** The sentences that are false at their time, or stand before an event that an earlier sentence tells of. */
function falseSentences(trace: readonly TraceEvent[]): string[] {
  const { nameOf, narrative } = timelineOf(trace);
  const places = new Map(trace.map((event, place) => [event, place]));
  expect(narrative.length).toBeGreaterThan(5);
  return narrative.flatMap((whole, index) => {
    const before = narrative[index - 1];
    // A program's answer is one step, and the judge may fail it halfway.
    const previous = before?.events.at(before.kind === 'handled' ? 0 : -1);
    const isInOrder =
      previous === undefined || places.get(previous)! <= places.get(whole.events[0]!)!;
    // The playhead may stand at any event of the span.
    return [...new Set(whole.events.map(({ at }) => at))].flatMap((at) => {
      const item = narrativeItemAt(whole, at);
      const past = new Past(trace.slice(0, places.get(item.events.at(-1)!)! + 1));
      const isRight =
        isInOrder && item.at === item.events[0]?.at && endOf(item) === at && isTrue(item, past);
      return isRight ? [] : [`${item.at} to ${at}: ${teachingEnglish.tell(item, nameOf)}`];
    });
  });
}

test.for(tour())('each sentence of the lesson $id is true at its time', (lesson) => {
  expect(falseSentences(lessonTrace(lesson))).toEqual([]);
});

test('each sentence about a judged run is true at its time', () => {
  expect(falseSentences(judgedRun())).toEqual([]);
});

test.for(Array.from({ length: SEEDS }, (_, index) => index + 1))(
  'each sentence about the random run %i is true at its time',
  (seed) => {
    expect(falseSentences(randomTrace(seed))).toEqual([]);
  },
);

function toldOf(trace: readonly TraceEvent[], texts = teachingEnglish): string[] {
  const { nameOf, narrative } = timelineOf(trace);
  return narrative.map((item) => texts.tell(item, nameOf));
}

test('a numbered message that gets a place for now is told with its number', () => {
  const lesson = tour().find(({ id }) => id === 'quorum')!;
  expect(toldOf(lessonTrace(lesson)).at(-1)).toBe(
    'Without a quorum, #4 can’t become final. So Cleo gives “anybody here?” place 1 among the messages that wait, for now.',
  );
});

test('reconnecting one of two peers is not told as a new split', () => {
  const trace = traceOf(4, 1, [
    {
      at: 1_500,
      act: {
        kind: 'split',
        sides: [
          [0, 1],
          [2, 3],
        ],
      },
    },
    { at: 1_600, act: { kind: 'split', sides: [[0, 1, 2], [3]] } },
  ]);
  expect(toldOf(trace)).toContain(
    'Cleo is back on the side of Ada and Ben. The network is still split, now into Ada, Ben and Cleo | Dina.',
  );
  expect(toldOf(trace, teachingGerman).filter((told) => told.includes('zerfällt'))).toHaveLength(1);
});
