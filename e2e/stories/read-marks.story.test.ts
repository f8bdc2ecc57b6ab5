/** Random writing and reading in topics and threads. Both of Ben's devices must count what a model counts that has a flag for each message. */
import { expect, test } from 'vitest';
import { valueOf } from '../../main/peer/testing/peers.ts';
import { linkedApp } from '../../main/user/devices/testing/apps.ts';
import { meet, peerIn } from '../../main/user/direct/testing/chats.ts';
import { open } from '../../main/user/people/testing/people.ts';
import { readersOf } from '../../renderer/store/conversation/holders.ts';
import { NO_TOPIC } from '../../shared/read-marks.ts';
import { Random } from '../../shared/util/random.ts';
import { advance } from '../host/clock.ts';

const STEPS = 50;

interface Message {
  readonly id: string;
  readonly seq: number;
  readonly isByBen: boolean;
  readonly namesBen: boolean;
  readonly root?: Message;
  topic?: string;
  movedAt?: number;
  isDeleted?: boolean;
  isRead?: boolean;
  /** At some time nothing older was unread outside threads, so a move leaves it read. */
  isSettled?: boolean;
}

const isUnread = ({ isByBen, isDeleted, isRead }: Message) => !isByBen && !isDeleted && !isRead;

/** What Ben's devices should show. */
function expectedOf(messages: readonly Message[], muted: ReadonlySet<string>) {
  const isFollowed = ({ root, seq }: Message) =>
    root.isByBen ||
    messages
      .filter((one) => (one.root ?? one) === root && one.seq <= seq && !one.isDeleted)
      .some(({ isByBen, namesBen }) => isByBen || namesBen);
  const unread = messages.filter((one) => isUnread(one) && (!one.root || isFollowed(one)));
  const important = unread.filter(({ namesBen, root }) => namesBen || root);
  const [byTopic, mentioned, lines] = [{}, {}, {}];
  for (const message of unread) {
    const { topic } = message.root ?? message;
    if (topic) byTopic[topic] = (byTopic[topic] ?? 0) + 1;
    if (topic && message.namesBen) mentioned[topic] = true;
  }
  for (const message of important) {
    const { id } = message.namesBen
      ? message
      : important.find(({ namesBen, root }) => !namesBen && root === message.root);
    lines[id] = (lines[id] ?? 0) + 1;
  }
  return {
    unread: unread.filter((one) => important.includes(one) || !muted.has(one.topic)).length,
    mentions: important.length,
    threads: new Set(important.flatMap(({ root }) => root?.id ?? [])),
    byTopic,
    mentioned,
    lines,
  };
}

async function shownBy(app) {
  const { mentions, unread, unreadThreads } = app.card('Club');
  const { mentioned, unread: byTopic } = app.group('Club').topicUnread;
  const { messages } = await app.session.listings.getMentions({ limit: STEPS });
  const lines = Object.fromEntries(
    messages.flatMap((one) => (one.unread ? [[one.id, one.unread]] : [])),
  );
  return { unread, mentions, threads: new Set(unreadThreads), byTopic, mentioned, lines };
}

test.each([2, 3])(
  'every count and the list of mentions follow the model (seed %i)',
  async (seed) => {
    const random = new Random(seed);
    const oneOf = (all) => all[random.below(all.length)];
    const [ada, ben] = await open('Ada', 'Ben');
    await meet('Club', ada, ben);
    const devices = [ben, await linkedApp('Tablet', ben)];
    const topics = [];
    for (const name of ['Trip', 'Food', 'Boats'])
      topics.push(valueOf(await peerIn(ada, 'Club').topics.getOrCreateTopic({ name })));
    await advance(3_000);
    const [messages, muted]: [Message[], Set<string>] = [[], new Set()];
    const commit = () => ada.status('Club').commit;
    const rowsOf = (ids) => ada.group('Club').openGroup.queries.findMessages({ messages: ids });
    const roots = () => messages.filter(({ root }) => !root);
    const live = (all) => all.filter(({ isDeleted }) => !isDeleted);
    const authorOf = ({ isByBen }) => peerIn(isByBen ? ben : ada, 'Club');
    const read = (isCovered) => {
      for (const message of messages) message.isRead ||= isCovered(message);
    };

    async function write(root?: Message) {
      const isByBen = random.below(6) === 0;
      const namesBen = !isByBen && random.below(4) === 0;
      const topic = root ? root.topic : oneOf([undefined, ...topics]);
      const place = { topic, ...(root && { thread: root.id, isThreadOnly: true }) };
      const text = namesBen ? '@Ben, look' : 'Look';
      const id = valueOf(await authorOf({ isByBen }).messages.sendText({ text, ...place }));
      await advance(300);
      messages.push({ id, seq: (await rowsOf([id]))[0].seq, isByBen, namesBen, root, topic });
    }
    const answer = () => write(oneOf(live(roots()).slice(-4)));
    async function move() {
      const [message, topic] = [oneOf(live(roots())), oneOf([undefined, ...topics])];
      if (!message || message.topic === topic) return;
      valueOf(
        await authorOf(message).topics.moveMessage({ message: message.id, topic: topic ?? null }),
      );
      await advance(300);
      Object.assign(message, { topic, movedAt: commit(), isRead: message.isSettled });
    }
    async function erase() {
      const message = oneOf(live(messages));
      if (!message) return;
      valueOf(await authorOf(message).messages.deleteMessage({ message: message.id }));
      message.isDeleted = true;
    }
    async function mute(state) {
      const topic = oneOf(topics);
      const isMuted = !muted.delete(topic);
      if (isMuted) muted.add(topic);
      await state.setTopicLevel({ topic, level: isMuted ? 'calls' : null });
    }
    function readTopic(state) {
      const topic = oneOf(topics);
      state.markRead({ topic, seq: commit() });
      read((one) => !one.root && one.topic === topic);
    }
    function readThread(state) {
      const last = oneOf(messages.filter(({ root }) => root));
      if (!last) return;
      state.markThreadRead({ thread: last.root.id, seq: last.seq, pending: [] });
      read(({ root, seq }) => root === last.root && seq <= last.seq);
    }
    async function jump(state) {
      const rows = live(roots()).filter(({ topic }) => !muted.has(topic));
      const screen = rows.slice(random.below(rows.length + 1)).slice(0, 2);
      if (screen.length === 0) return;
      const { seq } = screen.at(-1);
      const shown = Object.fromEntries(screen.map(({ topic }) => [topic ?? NO_TOPIC, seq]));
      await state.markPartlyRead({ seq, shown });
      read(
        (one) => !one.root && (one.topic ?? NO_TOPIC) in shown && (one.movedAt ?? one.seq) <= seq,
      );
    }
    function readAll(state) {
      if (random.below(3) > 0) return;
      state.markAllRead();
      read(() => true);
    }

    const post = () => write();
    const writes = [post, post, post, post, answer, answer, answer, answer, move, erase];
    const acts = [...writes, mute, readTopic, readThread, jump, readAll];
    for (let step = 0; step < STEPS; step++) {
      const act = oneOf(acts);
      await act(oneOf(devices).group('Club').readTracker.state);
      await advance(1_200);
      const oldest = roots().find(isUnread)?.seq ?? Infinity;
      for (const message of messages) message.isSettled ||= message.seq < oldest;
      const expected = expectedOf(messages, muted);
      for (const device of devices)
        expect(await shownBy(device), `step ${step}, ${act.name}, ${device.name}`).toEqual(
          expected,
        );
      const atAda = { deliveries: [], ...ada.group('Club').snapshot() };
      const rows = await rowsOf(messages.filter(isUnread).map(({ id }) => id));
      expect(
        rows.flatMap((row) => readersOf(atAda, row)),
        `step ${step}, ${act.name}`,
      ).toEqual([]);
    }
  },
);
