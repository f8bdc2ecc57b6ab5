/** A program writes many commands at once: they share the disk's reads and the signatures, and keep their order and their answers. */
import { expect, test } from 'vitest';
import { decodeRecord } from '../../shared/record/record.ts';
import { until } from '../../main/peer/testing/peers.ts';
import { HeadlessGroup, type HeadlessRun } from './headless-group.ts';

const COUNT = 100;

/** Resolves with the answers in the commands' order, once every accepted one is final. */
async function atOnce(peer: HeadlessRun, commands: readonly object[]) {
  const [from, refs] = [peer.events.length, commands.map((_, n) => `at once ${n}`)];
  for (const [n, command] of commands.entries()) peer.send({ ...command, ref: refs[n] });
  return await until(() => {
    const events = peer.events.slice(from);
    const answers = refs.map((ref) => events.find((one) => one.ref === ref) ?? expect.fail(ref));
    const accepted = answers.flatMap(({ event, message }) => (event === 'accepted' ? message : []));
    const finals = events.flatMap(({ event, message }) => (event === 'final' ? message : []));
    expect(finals.filter((id) => accepted.includes(id))).toEqual(accepted);
    return answers;
  });
}

test.each<[string, number, (message: string, poll: string, n: number) => object]>([
  ['replies', 2, (re) => ({ cmd: 'send', text: 'Yes', re })],
  ['reactions', 2, (message) => ({ cmd: 'react', message, emoji: '👍' })],
  ['edits', 2, (message) => ({ cmd: 'edit', message, text: 'Edited' })],
  ['picks', 2, (_, message, n) => ({ cmd: 'pick', message, option: 1 + (n % 2) })],
  ['deletions', 2, (message) => ({ cmd: 'delete', message })],
  ['an admin’s deletions', 1, (message) => ({ cmd: 'delete', message })],
])('%s share their signatures', async (_, id, commandFor) => {
  const group = await HeadlessGroup.of([1, 2]);
  const poll = await group.commit(2, { cmd: 'list', text: 'When?', options: ['Now', 'Later'] });
  const texts = Array.from({ length: COUNT }, (_, n) => ({ cmd: 'send', text: `Text ${n}` }));
  const sent = await atOnce(group.peer(2), texts);
  await group.settled();
  const run = group.peer(id);
  const commands = sent.map(({ message }, n) => commandFor(message, poll, n));
  const signatures = new Set();
  for (const { event, message } of await atOnce(run, commands)) {
    expect(event).toBe('accepted');
    signatures.add(
      decodeRecord((await run.peer.history.find(message)).body).proof.signature.join(),
    );
  }
  expect(signatures.size).toBeLessThan(COUNT / 5);
});

test('each command sees what those before it have done', async () => {
  const group = await HeadlessGroup.of([1, 2]);
  const poll = await group.commit(2, { cmd: 'list', text: 'When?', options: ['Now', 'Later'] });
  const message = await group.commit(2, 'a-first-secret');
  const answers = await atOnce(group.peer(2), [
    { cmd: 'edit', message, text: 'a-second-secret' },
    { cmd: 'pick', message: poll, option: 1 },
    { cmd: 'pick', message: poll, option: 3 },
    { cmd: 'pick', message: poll, option: 2 },
    { cmd: 'send', text: 'In between' },
    { cmd: 'delete', message },
    { cmd: 'edit', message, text: 'a-third-secret' },
  ]);
  expect(answers.flatMap(({ event }, n) => (event === 'error' ? n : []))).toEqual([2, 6]);
  const secrets = ['a-first-secret', 'a-second-secret', 'a-third-secret'];
  await until(() => expect(secrets.flatMap((text) => group.holdersOf(text))).toEqual([]));
  const { options } = await group.peer(2).ask({ cmd: 'result', message: poll });
  expect(options.map(({ seated }) => seated.length)).toEqual([0, 1]);
});
