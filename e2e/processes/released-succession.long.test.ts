/** Released peers in a group whose voter is restored, and whose vote moves twice. No two peers are ever online together, so all goes by mail. */
import { expect, onTestFinished, test } from 'vitest';
import { APP_FOUNDER_ID } from '../../shared/model.ts';
import { Cluster } from './cluster.ts';
import { backUp, restore } from './fixtures/backup.ts';
import { leaves, mailboxOf, reads, twoRelays } from './fixtures/mailbox.ts';
import { injectWait } from './injected-wait.ts';
import type { PeerProcess } from './peer-process.ts';
import { released } from './releases.ts';

const [ADA, BEN, CLEO, NEWER, OLDER] = [APP_FOUNDER_ID, 4, 3, 2, 1];

// The releases declare it in the same words.
injectWait('MISSING_MS', 100);

/** Waits until this text is final. Its hash covers all earlier entries. */
async function numberOf(peer: PeerProcess, text: string): Promise<{ hash: string; seq: number }> {
  const { hash, seq } = await peer.until(`“${text}” is final`, () =>
    peer.final.find((entry) => entry.text === text),
  );
  return { hash, seq };
}

test(
  'peers of 93946768 and 28ed89e6 stay through a restore, a handover and a takeover; the older learns of its removal',
  { timeout: 400_000 },
  async () => {
    const group = new Cluster((await twoRelays()).flatMap(({ url }) => ['--mailbox', url]));
    onTestFinished(() => group.close());
    const [older, newer] = [released('93946768'), released('28ed89e6')];
    const optionsOf = (id: number, joinBy: readonly string[]) => ({
      ...(id === OLDER && older),
      ...(id === NEWER && newer),
      joinBy,
    });
    const open = (id: number, joinBy: readonly string[] = []) =>
      group.startPeer(id, [], optionsOf(id, joinBy));
    const keyOf = async (id: number) => (await group.peer(id).event('ready')).key;

    /** The released peers follow the running peer's fork, the newer one unasked, and all get the same numbers. */
    async function comeAlongWith(id: number): Promise<void> {
      const [question, answer] = [`who follows ${id}?`, `I follow ${id}`];
      const forker = group.peer(id);
      await forker.statusWhere('it alone votes', ({ voters }) => voters.join() === String(id));
      await leaves(forker, question);
      const asked = await open(OLDER);
      expect(await asked.event('gone-on')).toMatchObject({ by: await keyOf(id), isHere: false });
      asked.send({ cmd: 'come-along' });
      await reads(asked, question);
      await leaves(asked, answer);
      expect(await numberOf(await open(NEWER), question)).toEqual(await numberOf(forker, question));
      await leaves(group.peer(NEWER), `so do I, ${id}`);
      // At a second fork the release cuts its log back to the first one, and so needs this visit's refill.
      const number = await numberOf(await open(id), answer);
      await numberOf(group.peer(id), `so do I, ${id}`);
      await group.peer(id).quit();
      expect(await numberOf(await open(OLDER), answer)).toEqual(number);
      await group.peer(OLDER).quit();
    }

    let ada = await open(ADA);
    await ada.statusWhere('the mailbox is on', (status) => mailboxOf(status)?.state === 'on');
    const invite = ['--invite', await ada.invite()];
    await ada.quit();
    for (const id of [BEN, CLEO, NEWER, OLDER]) {
      const asking = group.spawnPeer(id, [], optionsOf(id, invite));
      group.peers.set(id, asking);
      await asking.statusWhere('the request waits', (s) => mailboxOf(s)?.isRequestPosted === true);
      await asking.quit();
    }
    ada = await open(ADA);
    await ada.statusWhere('all are admitted', ({ members }) => members.length === 5);
    await leaves(ada, 'welcome');
    for (const id of [BEN, CLEO, NEWER, OLDER]) {
      await numberOf(await open(id, invite), 'welcome');
      await leaves(group.peer(id), `hello from ${id}`);
    }

    ada = await open(ADA);
    await reads(ada, ...[BEN, CLEO, NEWER, OLDER].map((id) => `hello from ${id}`));
    await backUp(group, ADA);
    await leaves(ada, 'after the backup');
    const lost = await numberOf(await open(OLDER), 'after the backup');
    await group.peer(OLDER).quit();
    await restore(group, ADA);
    ada = await open(ADA);
    expect(await numberOf(ada, 'after the backup')).toEqual(lost);
    await leaves(ada, 'restored');
    expect(ada.texts()).not.toContain('restored');
    for (const id of [BEN, CLEO, NEWER, OLDER]) {
      await reads(await open(id), 'restored');
      await leaves(group.peer(id), `${id} is still here`);
    }

    ada = await open(ADA);
    await numberOf(ada, `${OLDER} is still here`);
    await ada.say({ cmd: 'admin', member: await keyOf(BEN) });
    ada.send({ cmd: 'leave' });
    await ada.ended();
    await open(BEN);
    await comeAlongWith(BEN);

    const ben = await open(BEN);
    await ben.say({ cmd: 'admin', member: await keyOf(CLEO) });
    await leaves(ben, 'Cleo is an admin');
    let cleo = await open(CLEO);
    await numberOf(cleo, 'Cleo is an admin');
    cleo.send({ cmd: 'go-on' });
    await comeAlongWith(CLEO);

    cleo = await open(CLEO);
    await group.allFinal([await cleo.say({ cmd: 'remove', member: await keyOf(OLDER) })]);
    await cleo.quit();
    const removed = group.spawnPeer(OLDER, [], optionsOf(OLDER, []));
    group.peers.set(OLDER, removed);
    await removed.event('error', ({ code }) => code === 'REMOVED');
    expect(await removed.ended()).toMatchObject({ code: 1 });
  },
);
