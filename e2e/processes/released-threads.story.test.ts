/** A release's threads, read marks and changed series, its log with a hole, and its begun join. See testdata/README.md. */
import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { expectFile } from '../../main/peer/mailbox/scenarios/testing/blobs.ts';
import { copyOfFolder, startPeer, until } from '../../main/peer/testing/peers.ts';
import { startTestRelay } from '../../main/server/testing/test-relay.ts';
import { TestApp } from '../../main/user/devices/testing/apps.ts';
import { peerIn } from '../../main/user/direct/testing/chats.ts';
import { parseText } from '../../shared/markup/parse-text.ts';
import { DAY_MS, HOUR_MS } from '../../shared/util/durations.ts';
import { listAt } from '../../shared/view/series.ts';
import { HeadlessGroup } from '../stories/headless-group.ts';
import { mailboxAt, setClockAfter } from './fixtures/frozen-mailbox.ts';
import { frozenData, releasesSince, toldIn } from './releases.ts';

describe.each(releasesSince('72161344e'))('of %s', (release) => {
  function thaw(kind: string, afterMs = HOUR_MS) {
    const frozen = frozenData(release, kind);
    setClockAfter(frozen, afterMs);
    return { frozen, ...toldIn(frozen) };
  }

  async function openAda(root: string) {
    const ada = await TestApp.open('Ada', {}, root);
    await until(() => expect(ada.texts('Club')).toContain('Good night.'));
    return { ada, group: ada.group('Club').ref, peer: peerIn(ada, 'Club') };
  }

  test('texts, files and lists are in their topics and threads, with their spoilers and bullets', async () => {
    const { files, frozen, ring, roots, styled, topics } = thaw('threads');
    const { ada, group, peer } = await openAda(join(frozen, 'ada'));
    const rows = (topic?: string) => ada.request('loadRows', { group, from: 1, limit: 500, topic });
    const textsIn = (all) => all.flatMap(({ text }) => text ?? []);
    const thread = (message: string) =>
      ada.request('loadRows', { group, thread: message, from: 2, limit: 9 }).then(textsIn);
    expect(textsIn(await rows(topics.boats))).toEqual([
      'Who paints?',
      'The colour',
      'Which boat?',
      'The paint is dry.',
    ]);
    expect(await thread(roots.read)).toEqual(['The brush', 'I paint.']);
    expect(await thread(roots.unread)).toEqual(['I mend.']);
    await expectFile(peer, files[0], Buffer.from('Blue'));
    await expectFile(peer, files[1], Buffer.from('Wide'));
    const all = await rows();
    expect(all).toContainEqual(expect.objectContaining({ kind: 'call', ...ring }));
    expect(parseText(all.find(({ id }) => id === styled).text)).toMatchObject([
      { children: ['The winner is ', { tag: 'spoiler', children: ['Ben'] }, '.'] },
      { tag: 'item', children: ['• oars'] },
      { tag: 'item', children: ['• ropes'] },
    ]);
  });

  test('a series has its standing answer and an admin’s changes, and a withdrawn request stays so', async () => {
    const { frozen, keys, series } = thaw('threads');
    const { ada, peer } = await openAda(join(frozen, 'ada'));
    const { list } = await peer.lists.resultOf(series);
    expect([1, 2, 3].map((number) => listAt(list, number))).toMatchObject([
      { event: { place: 'Pier' }, options: [{ by: [] }, {}, {}] },
      { event: { start: Date.UTC(2127, 0, 15, 17), place: 'Island' } },
      { event: { place: 'Pier' }, options: [{ by: [keys.ada] }, {}, {}] },
    ]);
    expect(list.event.rule).toMatchObject({ every: 'week', last: 3 });
    expect(ada.card('Club').description).toBe('We row on Tuesdays.');
    expect(ada.status('Club').applicants ?? []).toEqual([]);
  });

  test('what was read in topics and threads is read, and the rest is not', async () => {
    const { frozen, roots, topics } = thaw('threads');
    const { ada } = await openAda(join(frozen, 'ada'));
    // “Good night.” and both answers in one thread are unread, and so is the text in the muted topic.
    await until(() =>
      expect(ada.card('Club')).toMatchObject({ unread: 3, unreadThreads: [roots.unread] }),
    );
    expect(ada.group('Club').snapshot().topicUnread?.unread).toEqual({ [topics.trips]: 1 });
  });

  test('a safety check is still known, and gives no shield', async () => {
    const { compared, frozen } = thaw('threads');
    const { ada } = await openAda(join(frozen, 'ada'));
    const group = ada.group('Club');
    expect(compared).not.toEqual([]);
    expect(group.openGroup.verification.getSafetyNumber().hasListCheck).toBe(true);
    expect(group.snapshot().comparisons).toEqual([]);
  });

  test('without user.db, the spare list brings the group back with its choices', async () => {
    const { frozen, topics } = thaw('threads');
    const root = copyOfFolder(join(frozen, 'ada'));
    rmSync(join(root, 'user.db'));
    const { ada } = await openAda(root);
    expect(ada.group('Club').snapshot().topicUnread?.muted).toEqual({ [topics.trips]: true });
  });

  test('a hole is still one, and a member fills it', async () => {
    const { frozen, seq } = thaw('hole');
    const group = new HeadlessGroup();
    for (const id of [1, 2]) cpSync(join(frozen, `${id}`), group.dataOf(id), { recursive: true });
    const ada = await group.start(2);
    const { entries } = await ada.ask({ cmd: 'history' });
    expect(entries.filter(({ hole }) => hole)).toMatchObject([{ seq }]);
    await group.start(1);
    await ada.reaches({ healing: 'done' });
    const texts = ['Before the hole', 'In the hole', 'After the hole', 'The end'];
    expect(await group.agreedTexts()).toEqual(texts);
  });

  test.each([
    [1, undefined],
    [30, true],
  ])('on day %i after a join began, its welcome may have expired: %s', async (days, mayBe) => {
    const { frozen } = thaw('admitted', days * DAY_MS);
    const relay = await startTestRelay();
    onTestFinished(relay.close);
    const data = copyOfFolder(join(frozen, 'ben'));
    const { peer } = await startPeer(1, { data, mailbox: mailboxAt(relay) });
    await until(() => expect(peer.status().mailbox?.isUnanswered).toBe(true));
    expect(peer.status().mailbox.mayLackExpiredMail).toBe(mayBe);
  });
});
