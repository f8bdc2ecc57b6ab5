/** `lockstep send`, `lockstep hook` and `--program`, with real processes. */
import { spawnSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { temporaryFolder } from '../../main/peer/testing/peers.ts';
import { has } from '../../main/platform/testing/needs.ts';
import { hasFeature, LIMITATION } from '../../shared/features.ts';
import { freePort } from '../free-port.ts';
import { twoRelays } from './fixtures/mailbox.ts';
import { runSubcommand } from './fixtures/subcommand.ts';
import { PeerProcess } from './peer-process.ts';

function setUp() {
  const home = temporaryFolder();
  const start = (id: number, ...more: string[]) => {
    const args = ['--json', '--data', join(home, `${id}`), '--id', `${id}`, '--port', '0', ...more];
    const peer = new PeerProcess({ home, args });
    onTestFinished(async () => void (await peer.kill()));
    return peer;
  };
  const run = (id: number, args: string[], input?: string) =>
    runSubcommand(args.toSpliced(1, 0, '--data', join(home, `${id}`)), input);
  return { home, run, start };
}

async function quit(peer: PeerProcess) {
  peer.send({ cmd: 'quit' });
  await peer.until('its end', () => peer.exit);
}

const hasVoters = (peer: PeerProcess, ...ids: number[]) =>
  peer.statusWhere(
    `the voters ${ids.join()}`,
    ({ established, lists }) => established && JSON.stringify(lists) === JSON.stringify([ids]),
  );

async function commit(peer: PeerProcess, text: string) {
  await peer.say({ cmd: 'send', text });
  await peer.until(`"${text}" is final`, () => peer.texts().includes(text));
}

/** Ada has the id 2, and the program the id 1. */
async function adaAndProgram(...options: string[]) {
  const group = setUp();
  const ada = group.start(2, '--name', 'Ada', ...options);
  await ada.event('ready');
  const program = group.start(1, '--program', '--invite', await ada.invite(), ...options);
  if (options.includes('--vote')) await hasVoters(ada, 1, 2);
  await ada.until('both features', () => ada.final.filter((one) => 'features' in one).length === 2);
  return { ...group, ada, program };
}

const textsOf = (peer: PeerProcess) => peer.final.flatMap(({ text }) => text ?? []);

test('a program with the highest id never votes, and the group goes on when it is killed', async () => {
  const { run, start } = setUp();
  const ada = start(1);
  await ada.event('ready');
  const program = start(2, '--program', '--name', 'CI', '--invite', await ada.invite());
  await commit(program, 'The build has begun');
  await program.kill();
  await commit(ada, 'Who takes the last seat?');
  expect((await run(2, ['send', 'The build has failed'])).code).toBe(0);
  await commit(start(2), 'The next build has begun');
  await commit(ada, 'Good');
  expect(ada.final.filter(({ voters }) => voters?.some(({ id }) => id === 2))).toEqual([]);
  // One record for all three runs.
  expect(ada.final.filter(({ belonging }) => belonging === 'learner')).toHaveLength(1);
  const { members } = await ada.status();
  expect(members[1]).toMatchObject({ name: 'CI', voter: false });
  expect(members[1]).not.toHaveProperty('learner');
});

test('a program keeps its --vote until --no-vote, and then hands over', async () => {
  const { start } = setUp();
  const ada = start(1);
  await ada.event('ready');
  let program = start(2, '--program', '--vote', '--invite', await ada.invite());
  await hasVoters(ada, 1, 2);
  await quit(program);
  await hasVoters(ada, 1);
  program = start(2);
  await hasVoters(ada, 1, 2);
  await commit(program, 'I lead');
  await program.kill();
  await ada.say({ cmd: 'send', text: 'Anybody there?' });
  program = start(2, '--no-vote');
  await hasVoters(ada, 1);
  await program.kill();
  await commit(ada, 'Now I do');
  expect(ada.texts()).toEqual(['I lead', 'Anybody there?', 'Now I do']);
});

test('a program that founds a group numbers its messages until a computer has joined', async () => {
  const { start } = setUp();
  const program = start(2, '--program');
  await commit(program, 'Alone');
  const ada = start(1, '--invite', await program.invite());
  await hasVoters(ada, 1);
  await commit(program, 'Together');
  await program.kill();
  await commit(ada, 'Without it');
});

test.each([
  ['JSON', ['--json'], (file, text) => JSON.stringify({ cmd: 'send', file, text })],
  ['terminal', [], (file, text) => (file === undefined ? text : `/send ${file}`)],
])('%s lines keep their order up to the end of the input', async (_, options, lineOf) => {
  const { home, start } = setUp();
  const [large, small] = [join(home, 'large.txt'), join(home, 'small.txt')];
  writeFileSync(large, 'x'.repeat(5_000_000));
  writeFileSync(small, 'x');
  const texts = Array.from({ length: 3_000 }, (_, n) => `Text ${n}`);
  const lines = [lineOf(large), lineOf(small), ...texts.map((text) => lineOf(undefined, text))];
  const args = [...options, '--data', join(home, '1'), '--id', '1', '--port', '0'];
  const piped = new PeerProcess({ home, args });
  onTestFinished(async () => void (await piped.kill()));
  piped.child.stdin.end(lines.join('\n'));
  expect((await piped.ended()).code).toBe(0);
  const { entries } = await start(1).ask({ cmd: 'history', limit: 4_000 });
  const read = entries.flatMap(({ file, text }) => file?.name ?? text ?? []);
  expect(read).toEqual(['large.txt', 'small.txt', ...texts]);
});

test('send posts once with or without a running peer, prints no history, and takes no vote', async () => {
  const { ada, home, program, run } = await adaAndProgram();
  await ada.say({ cmd: 'send', text: 'private' });
  const sent = { code: 0, stdout: 'Sent.\n', stderr: '' };
  expect(await run(1, ['send', '--topic', 'Builds'], '\u001b[31mred\u001b[0m\r\nline\r\n')).toEqual(
    {
      ...sent,
      stderr: 'The group had no topic "Builds", so it was opened.\n',
    },
  );
  await quit(program);
  await ada.statusWhere('one voter', ({ voters }) => voters.length === 1);
  const before = ada.final.length;

  writeFileSync(join(home, 'report.txt'), 'x'.repeat(300_000));
  const all = await Promise.all([
    run(1, ['send', '--topic', '#builds', '--format', 'code', 'first']),
    run(1, ['send', '--', '- second']),
    run(1, ['send'], 'a  1\nb  2\n'),
    run(1, ['send', '--file', join(home, 'report.txt'), 'third']),
  ]);
  expect(all).toEqual([sent, sent, sent, sent]);
  const { members, topics } = await ada.status();
  expect(textsOf(ada).toSorted()).toEqual([
    '- second',
    '```\na  1\nb  2\n```',
    '```\nfirst\n```',
    'private',
    'red\nline',
    'third',
  ]);
  expect(topics).toHaveLength(1);
  expect(ada.final.find(({ text }) => text === 'red\nline').topic).toBe(topics[0].id);
  await ada.event('file', ({ here }) => here === 300_000);
  expect(ada.final.slice(before).filter(({ kind }) => kind !== 'message')).toEqual([]);
  expect(members.map(({ features }) => hasFeature(features, LIMITATION.program))).toEqual([
    true,
    false,
  ]);
});

test('send keeps a message that nobody has, and gives back the vote of a killed run', async () => {
  const { ada, program, run, start } = await adaAndProgram('--vote');
  await Promise.all([program.kill(), ada.kill()]);
  expect(await run(1, ['send', '--wait', '1', 'alone'])).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('The message is kept'),
  });
  const back = start(2);
  await back.event('ready');
  expect((await run(1, ['send', 'together'])).code).toBe(0);
  await back.say({ cmd: 'send', text: 'afterwards' });
  await expect.poll(() => textsOf(back)).toEqual(['alone', 'together', 'afterwards']);
});

test('send outlasts the peer that has stored its message', async () => {
  const { ada, program, run, start } = await adaAndProgram('--vote');
  await quit(ada);
  const sending = run(1, ['send', 'once']);
  await expect.poll(() => textsOf(program)).toEqual(['once']);
  await program.kill();
  const back = start(2);
  expect((await sending).code).toBe(0);
  await expect.poll(() => textsOf(back)).toEqual(['once']);
});

test('a relay is enough for send, but not for a file that no server takes', async () => {
  const relays = (await twoRelays()).flatMap(({ url }) => ['--mailbox', url]);
  const { ada, home, program, run, start } = await adaAndProgram(...relays);
  await program.statusWhere('the mailbox', ({ mailbox }) => mailbox?.unposted === 0);
  await quit(program);
  await quit(ada);
  expect((await run(1, ['send', ...relays, 'by mail'])).code).toBe(0);
  writeFileSync(join(home, 'report.txt'), 'figures');
  const withFile = ['send', ...relays, '--wait', '2', '--file', join(home, 'report.txt'), 'file'];
  expect((await run(1, withFile)).stderr).toContain('The message is kept');
  const back = start(2, ...relays);
  await expect.poll(() => textsOf(back)).toEqual(['by mail', 'file']);
});

test.runIf(has('root, ip and network namespaces'))(
  'send hands over a file that is hidden from the peer, and leaves no copy',
  async () => {
    const { home, run } = setUp();
    const [data, hidden] = [join(home, '1'), temporaryFolder()];
    writeFileSync(join(hidden, 'report.txt'), 'figures');
    // As systemd does for `ProtectHome` and `PrivateTmp`.
    const wrap = [
      'unshare',
      '--mount',
      'sh',
      '-c',
      'mount -t tmpfs none "$0" && exec "$@"',
      hidden,
    ];
    const args = ['--json', '--data', data, '--id', '1', '--port', '0'];
    const peer = new PeerProcess({ home, args, wrap });
    onTestFinished(async () => void (await peer.kill()));
    await peer.event('ready');
    mkdirSync(join(data, 'sending-abandoned'));
    utimesSync(join(data, 'sending-abandoned'), 0, 0);
    const send = (name: string) =>
      run(1, ['send', '--wait', '0', '--file', join(hidden, name), name]);
    expect((await send('missing.txt')).stderr).toContain('Not sent: there is no file');
    expect((await send('report.txt')).stderr).not.toContain('Not sent');
    const { file } = await peer.until('the file', () => peer.final.find((one) => one.file));
    expect(file).toMatchObject({ name: 'report.txt', size: 7 });
    expect(readdirSync(data).filter((name) => name.startsWith('sending-'))).toEqual([]);
  },
);

test('send names the cause of bad input, and founds no group', async () => {
  const { home, run } = setUp();
  const refusals = [
    [['send', 'hi'], '', 1, 'has no peer'],
    [['send'], ' \n', 2, 'no text'],
    [['send'], Buffer.from('Grüße', 'latin1'), 2, 'not UTF-8'],
    [['send'], 'x'.repeat(70_000), 2, '--file'],
    [['send', '--wait', 'soon', 'hi'], '', 2, '--wait'],
    [['send', '--format', 'html', 'hi'], '', 2, '--format'],
    [['send', '- item'], '', 2, 'Put --'],
    [['hook', 'add', ' '], '', 2, 'name is empty'],
  ];
  for (const [args, input, code, cause] of refusals)
    expect(await run(1, args, input)).toEqual({
      code,
      stdout: '',
      stderr: expect.stringContaining(cause),
    });
  expect(existsSync(join(home, '1'))).toBe(false);
});

test('a hook answers like Slack, and what it has accepted survives a kill', async () => {
  const { home, run, start } = setUp();
  const pages = ['--pages', `127.0.0.1:${await freePort()}`];
  const first = start(1, ...pages);
  await first.event('ready');
  const add = async (...args: string[]) => (await run(1, ['hook', 'add', ...args])).stdout.trim();
  const post = async (url: string, body: BodyInit) => {
    const answer = await fetch(url, { method: 'POST', body, duplex: 'half' });
    const retry = answer.headers.get('retry-after');
    return `${answer.status} ${await answer.text()}${retry === null ? '' : ` after ${retry}`}`;
  };
  const ci = await add('CI', '--topic', 'Builds');
  const multipart = new FormData();
  multipart.set('payload', '{"text":""}');
  expect(await post(ci, multipart)).toBe('400 no_text');
  expect((await run(1, ['hook', 'add', 'CI'])).stderr).toContain('already');
  await first.say({ cmd: 'rename-topic', topic: 'Builds', name: 'Nightly' });
  const posing = { text: '*hi* @all', username: 'Ada', channel: '#other' };
  expect(await post(ci, new URLSearchParams({ payload: JSON.stringify(posing) }))).toBe('200 ok');
  await first.kill();

  const other = await add('Other');
  expect((await run(1, ['hook', 'list'])).stdout).toBe('CI\tNightly\nOther\n');
  const secrets = [ci, other].flatMap((url) => ['-e', url.split('/').at(-1)]);
  expect(spawnSync('grep', ['-r', ...secrets, home]).status).toBe(1);
  const peer = start(1, ...pages);
  const { topics } = await peer.statusWhere('a quorum', ({ established }) => established);
  await peer.statusWhere('no pending message', ({ pending }) => pending === 0);
  const { entries } = await peer.ask({ cmd: 'history' });
  const [kept, ...more] = entries.filter(({ text }) => text !== null);
  expect([kept, more]).toMatchObject([
    { text: '**hi** @all', program: 'CI', topic: topics[0].id },
    [],
  ]);
  expect(kept).not.toHaveProperty('mentions');
  expect(entries.filter((entry) => 'features' in entry)).toHaveLength(1);

  const text = (length: number) => JSON.stringify({ text: 'x'.repeat(length) });
  expect(await post(ci, '{"text":')).toBe('400 invalid_payload');
  expect(await post(ci, '{}')).toBe('400 no_text');
  expect(await post(`${ci}0`, text(1))).toBe('404 no_service');
  for (const suffix of ['/', '/token']) expect(await post(ci + suffix, text(1))).toBe('200 ok');
  expect(await post(ci, text(3_000_000))).toBe('200 ok');
  await peer.until('the cut text', () => textsOf(peer).at(-1)?.endsWith('for one message.'));
  expect(await post(ci, text(5_000_000))).toBe('413 payload_too_large');
  expect(await post(ci, new Blob([text(60_000)]).stream())).toBe('200 ok');
  let [answer, accepted] = ['', -1];
  for (; accepted < 500 && !answer.startsWith('4'); accepted++) answer = await post(other, text(1));
  expect(answer).toBe('429 rate_limited after 1');
  expect(accepted).toBeGreaterThanOrEqual(60);
  // The limit is asked before a body is parsed.
  expect(await post(other, '{'.repeat(250_000))).toBe('429 rate_limited after 16');
  await peer.say({ cmd: 'close-topic', topic: 'Nightly' });
  expect(await post(ci, text(1))).toBe('410 channel_is_archived');
  expect((await run(1, ['hook', 'remove', 'CI'])).code).toBe(0);
  expect(await post(ci, text(1))).toBe('404 no_service');
  expect(readFileSync(join(home, '1', 'programs.json'), 'utf8')).not.toContain('"CI"');
});
