/** What was under way in a release is finished, and what only one device knew is still known. See testdata/README.md. */
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { TestApp } from '../../main/user/devices/testing/apps.ts';
import { invitersAt, peerIn, untilChatting } from '../../main/user/direct/testing/chats.ts';
import { answerInvitation, keyIn, peopleViewOf } from '../../main/user/people/testing/people.ts';
import { finalTexts } from '../../main/peer/mailbox/scenarios/testing/world.ts';
import { copyOfFolder, startPeer, until, valueOf } from '../../main/peer/testing/peers.ts';
import { startTestRelay } from '../../main/server/testing/test-relay.ts';
import { sleep } from '../../main/util/clock.ts';
import { windowNamesOf } from '../../shared/names.ts';
import { HOUR_MS } from '../../shared/util/durations.ts';
import { listAt } from '../../shared/view/series.ts';
import { lookUp } from '../host/dht.ts';
import { memoryTransport } from '../host/transport.ts';
import { openJournal } from '../year/cuts/page.ts';
import { mailboxAt, setClockAfter } from './fixtures/frozen-mailbox.ts';
import { frozenRelay } from './fixtures/frozen-relay.ts';
import { frozenData, releasesSince, toldIn } from './releases.ts';

describe.each(releasesSince('2a780de3d'))('of %s', (release) => {
  function thaw(kind: string, afterMs = HOUR_MS) {
    const frozen = frozenData(release, kind);
    setClockAfter(frozen, afterMs);
    const open = (name: string) => TestApp.open(name, {}, join(frozen, name.toLowerCase()));
    return { frozen, open, ...toldIn(frozen) };
  }

  const rowsAt = (app: TestApp) => app.group('Club').snapshot().conversation.rows;

  test('an app that is alone has its drafts, labels, block, bookmark, series and call', async () => {
    const { call, keys, open, question, rude, series, topics } = thaw('everyday');
    const ada = await open('Ada');
    await until(() => expect(ada.texts('Club')).toContain('I have it.'));
    const { ref: group } = ada.group('Club');
    expect(ada.card('Club')).toMatchObject({
      description: 'We row on Tuesdays.',
      blocked: [keys.thomas],
      notificationLevel: 'calls',
    });
    const labels = windowNamesOf(ada.group('Club').lastStatus.members);
    expect([labels.get(keys.thomas), labels.get(keys.tom)]).toEqual(['Thomas', 'Tom (2)']);
    expect(rowsAt(ada)).toContainEqual(expect.objectContaining({ kind: 'call', ...call }));
    expect(rowsAt(ada).find(({ id }) => id === rude).kind).toBe('erased');

    const { list } = await peerIn(ada, 'Club').lists.resultOf(series);
    expect([1, 2, 3].map((number) => listAt(list, number))).toMatchObject([
      { event: { start: Date.UTC(2127, 0, 7, 17), place: 'Pier' } },
      { event: { start: Date.UTC(2127, 0, 15, 17), place: 'Island' } },
      { event: { isCancelled: true } },
    ]);
    expect(listAt(list, 2).options[0].by).toEqual([keys.tom]);

    const shownIn = async (topic: string) => {
      await ada.request('selectTopic', { group, topic });
      return ada.request('getSnapshot', { group });
    };
    expect(await shownIn(topics.boats)).toMatchObject({
      draft: 'The oars are',
      draftTarget: { kind: 'reply', message: question },
      bookmarks: [question],
    });
    expect(await shownIn(topics.trips)).toMatchObject({
      draft: 'In May we',
      draftTarget: null,
      topicUnread: { muted: { [topics.trips]: true } },
    });
  });

  test('each unanswered tap happens once', async () => {
    const { keys, open, question } = thaw('everyday');
    const [ada, tom] = [await open('Ada'), await open('Tom'), await open('Tablet')];
    openJournal({ folder: ada.root }, ada);
    await until(() => {
      const texts = ['Who has the key?', 'I have it.', 'It is under the mat.'];
      expect(tom.texts('Club').slice(-3)).toEqual(texts);
      expect(rowsAt(tom).find(({ id }) => id === question)).toMatchObject({
        author: keys.tom,
        reactions: [{ emoji: '👍', by: [keyIn(ada, 'Club')] }],
      });
    });
    const { draft } = await ada.request('getSnapshot', { group: ada.group('Club').ref });
    expect(draft).toBe('And the');
  });

  test('linked devices keep their shared choices, and one that was off gets the newer ones', async () => {
    const { keys, open, topics } = thaw('everyday');
    const tablet = await open('Tablet');
    const choicesAt = (app: TestApp) => ({
      ...app.session.view().settings,
      ...app.card('Club'),
      muted: app.group('Club').snapshot().topicUnread?.muted,
    });
    const shared = { readReceipts: false, blocked: [keys.thomas], muted: { [topics.trips]: true } };
    const before = { ...shared, typingIndicators: true, notificationLevel: null };
    await until(() => expect(choicesAt(tablet)).toMatchObject(before));

    const [ada] = [await open('Ada'), await open('Tom')];
    const after = { ...shared, typingIndicators: false, notificationLevel: 'calls' };
    for (const app of [tablet, ada]) await until(() => expect(choicesAt(app)).toMatchObject(after));
  });

  test('a guest who has asked still waits for an answer, and a declined one is not listed', async () => {
    const { open } = thaw('everyday');
    const [ada] = [await open('Ada'), await open('Tom'), await open('Tablet')];
    await until(() => expect(ada.card('Club').applicants).toMatchObject([{ name: 'Mia' }]));
    const { applicants, ref: group } = ada.card('Club');
    const answer = { group, applicants: [applicants[0].key], isAccepted: true };
    valueOf(await ada.request('answerApplicants', answer));
    await until(() => expect(ada.card('Club').applicants ?? []).toEqual([]));
  });

  test('the waiting jobs of every kind are done', async () => {
    const { open } = thaw('jobs');
    const [ada, ben, cleo] = [await open('Ada'), await open('Ben'), await open('Cleo')];
    valueOf(await answerInvitation(cleo, ['Chess']));
    await until(() => {
      expect(ada.groupNames).toEqual(['Ben', 'Board', 'Chess', 'Choir', 'Cleo', 'Club']);
      expect(ben.people('Club')).not.toContain('Eva');
      const dan = ben.status('Club').members.filter(({ name }) => name === 'Dan');
      expect(dan).toMatchObject([{ retired: true }]);
      expect(ben.people('Band')).toEqual(['Ben', 'Cleo']);
      expect(ben.people('Board')).toEqual(['Ada', 'Ben']);
      expect(ada.people('Chess')).toEqual(['Ada', 'Cleo']);
      expect(invitersAt(ben)).toEqual(['Ada']);
      // Ada is no admin of the choir, so she has told Ben of Dan's lost device.
      expect(peopleViewOf(ben).warnings).toHaveLength(1);
    });
    await cleo.say('Ada', 'Hello');
    await untilChatting(ada, cleo, ['Hello']);
  });

  test('the held fragments of a letter are completed by the last one', async () => {
    const { frozen } = thaw('held', 60_000);
    const mailbox = mailboxAt(await frozenRelay(frozen));
    const { peer } = await startPeer(1, { data: copyOfFolder(join(frozen, 'ben')), mailbox });
    await until(async () => expect(await finalTexts(peer)).toEqual(['la'.repeat(25_000)]));
  });

  test('a member is announced under the DHT key that follows from the group’s secret', async () => {
    const { after, before, frozen } = thaw('dht');
    const self = { host: '192.0.2.1', isKilled: () => false };
    const createTransport = (dht) => memoryTransport(self, () => null, dht);
    await startPeer(2, { data: copyOfFolder(join(frozen, 'ada')), createTransport });
    await until(() => expect([before, after].map(lookUp)).toEqual([null, self.host]));
  });

  test('a reminder is not given again, until its event is moved', async () => {
    const { frozen, message, schedule } = thaw('reminder', 60_000);
    const relay = await startTestRelay();
    onTestFinished(relay.close);
    const { events, peer } = await startPeer(1, {
      data: copyOfFolder(join(frozen, 'ada')),
      mailbox: mailboxAt(relay),
      reminderLead: () => 1,
      pushTransport: null,
    });
    const reminders = () => events.filter(({ kind }) => kind === 'reminder');
    await sleep(120_000);
    expect(reminders()).toEqual([]);
    const start = schedule.start + 1_000;
    valueOf(await peer.lists.moveEvent({ message, schedule: { ...schedule, start } }));
    await sleep(120_000);
    expect(reminders()).toMatchObject([{ message, start }]);
  });
});
