/** The terminal interface of real peers: in a pseudo-terminal, and fed by a pipe. */
import { spawn, spawnSync } from 'node:child_process';
import { closeSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { describe, expect, test } from 'vitest';
import { has, needs } from '../../main/platform/testing/needs.ts';
import { findInPath } from '../../scripts/lib/paths.mjs';
import { home, start, startAlone, startCluster, startOn } from './fixtures/headless-contract.ts';
import { freePort } from '../free-port.ts';
import { sampleOf } from '../setup/sample.ts';
import { cliPath } from './peer-process.ts';
import { TerminalPeer } from './terminal-peer.ts';

const hasTmux = needs('tmux', findInPath('tmux') !== null);

// No list of this machine's names has `0x7f000001`, which the system resolves to 127.0.0.1.
test.runIf(hasTmux).each(['127.0.0.1', 'localhost', '0x7f000001', hostname()])(
  'joining one’s own address as %s says so, and founds no group',
  async (host) => {
    const port = String(await freePort());
    const ada = new TerminalPeer(120, '--id', '1', '--port', port, '--seed', `${host}:${port}`);
    await ada.shows(`That is this computer: ${host}:${port}`);
    expect(ada.screen()).not.toContain('started the group');
  },
);

describe.runIf(hasTmux).each(sampleOf([40, 120], 1))('at %i columns', (columns) => {
  const PROMPT = 'Ada (follower)> ';

  /** Ada at a terminal is the admin, and Ben leads. */
  async function pair() {
    const ada = new TerminalPeer(columns, '--id', '1', '--name', 'Ada');
    await ada.shows('Ada (leader)>');
    ada.type('/invite\r');
    await ada.shows('this computer only');
    const [link] = /lockstep:\S+/.exec(ada.screen());
    const ben = start('--json', '--id', '2', '--port', '0', '--name', 'Ben', '--invite', link);
    await ada.shows('-- Ben leads\n');
    return { ada, ben };
  }

  test('each message and each leader has one line, whatever is being typed', async () => {
    const { ada, ben } = await pair();
    const expected = ['# -- Ben joined'];
    // Wrapped, exactly one row, wide characters, and taller than the screen.
    for (const [n, words] of [
      'tent '.repeat(30),
      'x'.repeat(columns - PROMPT.length - 1),
      '山'.repeat(70),
      'y'.repeat(3_000),
    ].entries()) {
      ada.type(`${words}${n}`);
      await ada.shows(new RegExp(`${n}$`));
      for (const key of ['End', 'Home']) {
        ada.press(key);
        await ben.say({ cmd: 'send', text: `${key} ${n}` });
        await ada.shows(`Ben: ${key} ${n}\n${PROMPT}`);
        expected.push(`# Ben: ${key} ${n}`);
      }
      ada.type('!\r');
      await ada.shows(new RegExp(`#\\d+ Ada: !.*${n}\n.*>$`));
      expected.push(`# Ada: !${words}${n}`);
    }
    const lines = ada.screen().split('0.0.0.0.\n')[1].replaceAll(/^#\d+/gm, '#').split('\n');
    expect(lines.filter((line) => line === '-- Ben leads')).toHaveLength(1);
    // A busy machine also shows pending messages and slow elections.
    expect(lines.filter((line) => !/^(#…|--) /.test(line))).toEqual([...expected, PROMPT.trim()]);
    ada.type('/log 99\r');
    await ada.shows(/let somebody in[^]*Ben leads, epoch/);
    await ben.quit();
    await ada.shows('-- Ben is away');
  });

  test('a paste is one message, paths are a shell’s, and the last admin names a successor', async () => {
    const { ada, ben } = await pair();
    for (const mode of ['unmarked', 'marked']) {
      ada.paste(`/quit\n${mode}\n`, mode);
      await ada.shows(`${PROMPT}/quit↵${mode}↵`);
      ada.press('Enter');
      await ben.until('the paste', () => ben.texts().includes(`/quit\n${mode}`));
    }
    ada.paste('/quit', 'marked');
    ada.press('Enter');
    await ben.until('the pasted command', () => ben.texts().includes('/quit'));

    writeFileSync(join(ada.home, 'seating plan'), 'Round table');
    ada.type('/send ~/seating\\ plan\r');
    await ada.shows('Ada: [seating plan,');

    ada.type('/leave\r');
    await ada.shows('/leave NAME\n-- members: Ben');
    ada.type('/leave Cleo\r');
    await ada.shows('nobody here is called Cleo');
    ada.type('/leave Ben\r');
    await ben.statusWhere('Ben has taken over', ({ members }) =>
      members.every(({ admin, departed, name }) => (name === 'Ben' ? admin : departed)),
    );
    await expect.poll(() => ada.hasEnded()).toBe(true);
  });
});

test('piped commands finish before the peer ends, and a failed transfer sets the exit code', async () => {
  const founder = startAlone();
  await founder.event('ready');
  async function pipe(input: string, ...args: string[]) {
    const peer = start('--id', '2', '--port', '0', ...args);
    peer.child.stdin.end(input);
    return { code: (await peer.ended()).code, output: peer.garbage.join('\n') };
  }
  writeFileSync(join(home, 'minutes'), 'In May');
  expect(await pipe('/send minutes\n', '--invite', await founder.invite())).toMatchObject({
    code: 0,
  });
  const { seq } = await founder.until('the file', () => founder.final.find(({ file }) => file));
  expect(await pipe(`/save #${seq} 'a copy'\n/quit\n`)).toMatchObject({ code: 0 });
  expect(readFileSync(join(home, 'a copy'), 'utf8')).toBe('In May');
  expect(await pipe('/send agenda\n')).toEqual({
    code: 1,
    output: expect.stringContaining('there is no file agenda'),
  });
  await founder.kill();
  expect((await pipe('/go-on anyway\n')).output.match(/listens at/g)).toHaveLength(2);
});

test('from a pipe it prints messages with numbers, answers commands, leaves by /quit', async () => {
  const peer = start('--id', '1', '--port', '0', '--name', 'Ada');
  const printed = (): string => peer.garbage.join('\n');
  await peer.until('ready', () => printed().includes('listens at'));
  // The peer writes its features record by itself, as soon as it leads.
  await peer.until('its record', () => printed().includes('#3 -- Ada runs protocol'));
  peer.sendRaw('hello there\n');
  await peer.until('final', () => printed().includes('#4 Ada: hello there'));
  peer.sendRaw('/status\n/peers\n/history 2\n/invite\n/help\n/nonsense\n');
  await peer.until('an answer to each', () => printed().includes('/nonsense'));
  await peer.until('history', () => printed().match(/#4 Ada: hello there/g)?.length === 2);
  expect(printed()).toMatch(/peer 1, leader; peer 1 \(Ada\) leads; epoch 1; a quorum is up/);
  expect(printed()).toContain('no other peer was met yet');
  await peer.until('a link', () => printed().includes('lockstep://join?'));
  expect(printed()).toContain('works on this computer only');
  expect(printed()).toContain('/history [N]');
  peer.sendRaw('\u001b[31mred\u0007 \u202egnp\n');
  await peer.until('no control characters', () =>
    printed().includes('Ada: \ufffd[31mred\ufffd \ufffdgnp'),
  );
  peer.sendRaw('/quit\n');
  // For `/nonsense`.
  expect((await peer.ended()).code).toBe(1);
});

const TWO_LINES = 'Six\r\nGrüße\r\n';

test.each([
  ['UTF-16', Buffer.from(`\ufeff${TWO_LINES}`, 'utf16le'), [], 1],
  ['UTF-16 without its mark', Buffer.from('Six\nSeven\n', 'utf16le'), [], 1],
  ['Latin-1', Buffer.from(TWO_LINES, 'latin1'), [], 1],
  ['a line that is too long for a message', `${'x'.repeat(200_000)}\nSix\n`, ['Six'], 1],
  ['lone CRs and two byte order marks', '\ufeffSix\r\ufeffGrüße\r', ['Six', 'Grüße'], 0],
])('from a pipe with %s, the exit code says whether all was sent', async (_, input, sent, code) => {
  const peer = start('--id', '1', '--port', '0');
  peer.child.stdin.end(input);
  expect((await peer.ended()).code).toBe(code);
  expect(peer.garbage.flatMap((line) => /^#\d+ peer_1: (.*)/.exec(line)?.[1] ?? [])).toEqual(sent);
});

test('a file is refused whole, however late its first invalid byte, and empty variables are unset ones', () => {
  const path = join(home, 'lines');
  writeFileSync(path, Buffer.from(`${'Six\n'.repeat(20_000)}Grüße\n`, 'latin1'));
  const input = openSync(path, 'r');
  const args = [cliPath, '--id', '1', '--port', '0', '--data', join(home, 'file')];
  const { status, stdout } = spawnSync(process.execPath, args, {
    env: { ...process.env, LOCKSTEP_HOME: home, LOCKSTEP_INVITE: '', LOCKSTEP_DEVICE_LINK: '' },
    stdio: [input, 'pipe', 'pipe'],
    encoding: 'utf8',
  });
  closeSync(input);
  expect([status, stdout.includes('not UTF-8'), stdout.includes('Six')]).toEqual([1, true, false]);
});

test('piped input is sent before the end', async () => {
  const peer = start('--id', '1', '--port', '0');
  peer.child.stdin?.end('hi\n');
  expect((await peer.ended()).code).toBe(0);
  expect(peer.garbage.join('\n')).toContain('#3 peer_1: hi');
});

test.runIf(has('Linux'))('in a terminal an error is printed once, as plain text', async () => {
  const invite = await startAlone().invite();
  const command = `"${process.execPath}" "${cliPath}" --id 1 --port 0 --data "${home}/same-id"`;
  const terminal = spawn('script', ['--quiet', '--command', command, '/dev/null'], {
    env: { ...process.env, LOCKSTEP_HOME: home, LOCKSTEP_INVITE: invite },
  });
  const printed = await text(terminal.stdout);
  expect(printed.match(/belongs to someone else/g)).toHaveLength(1);
  expect(printed).not.toContain('{');
});

test('a message that is not final is marked, and printed again when it is', async () => {
  const cluster = await startCluster(3);
  // Persisting the second message also persists that the first one, and the voter set of all three, are final.
  for (const text of ['one', 'two']) {
    cluster.peer(1).send({ cmd: 'send', text });
    await cluster.peer(1).until('final', () => cluster.peer(1).texts().includes(text));
  }
  await Promise.all([1, 2, 3].map((id) => cluster.peer(id).kill()));
  const port = String(cluster.portOf(1));
  const args = ['--id', '1', '--data', cluster.dataOf(1), '--port', port];
  const peer = startOn(cluster.home, ...args);
  const printed = (): string => peer.garbage.join('\n');
  await peer.until('ready', () => printed().includes('listens at'));
  peer.sendRaw('is anybody there?\n');
  await peer.until('shown', () => printed().includes('peer_1: is anybody there? (not final'));
  expect(printed()).toContain('peer_1 leads without a quorum');
  peer.sendRaw('/status\n');
  await peer.until('who is needed', () =>
    printed().includes(
      'no quorum: by the voters known here, messages become final when peer 2 or 3 is back',
    ),
  );
  cluster.peers.delete(1);
  await cluster.startPeer(2);
  await peer.until('final', () => /^#\d+ peer_1: is anybody there\?$/m.test(printed()));
});
