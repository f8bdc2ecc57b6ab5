/** The judge as students and lecturers use it: the built command, and real programs in a folder with a space. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import Papa from 'papaparse';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { has, needs } from '../../main/platform/testing/needs.ts';
import { findInPath, projectNode, root } from '../../scripts/lib/paths.mjs';
import { parseRecording } from '../../shared/trace/recording.ts';

const canRun = has('Linux') && needs('Python and Go', ['python3', 'go'].every(findInPath));
let folder;
/** A launcher in the PATH may take longer than Python itself. */
let python;

function start(args, env = {}) {
  const program = join(root, 'dist', 'server', 'cli.js');
  return spawn(projectNode, [program, 'judge', ...args], {
    cwd: folder,
    env: { ...process.env, npm_lifecycle_event: '', ...env },
  });
}

async function judge(args, env) {
  const child = start(args, env);
  const [out, errors, [code]] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, 'close'),
  ]);
  return { code, out, errors };
}

function save(path, content) {
  mkdirSync(dirname(join(folder, path)), { recursive: true });
  writeFileSync(join(folder, path), content, { mode: 0o755 });
}

/** A program that passes `elect`, and does `slip` before each answer. */
function slipping(slip, print = 'print(json.dumps(answer), flush=True)') {
  return `import json, os, random, subprocess, sys, time
began = time.time()
for line in sys.stdin:
    event = json.loads(line)
    answer = {"leader": max(event["peers"]), "timers": {"t": 100}} if event["event"] == "start" else {}
    ${slip}
    ${print}
`;
}

const isRunning = (pid) =>
  /^\d+ \(.*\) [^Z]/.test(
    existsSync(`/proc/${pid}`) ? readFileSync(`/proc/${pid}/stat`, 'utf8') : '',
  );
const HANGS_WITH_CHILD = slipping(`
    if event["event"] == "timer":
        with open("pids", "a") as file: print(os.getpid(), subprocess.Popen(["sleep", "600"]).pid, file=file)
        while True: time.sleep(1)`);

describe.runIf(canRun)('the judge', () => {
  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'lockstep judge '));
    python = execFileSync('python3', ['-c', 'import sys; print(sys.executable)'], {
      encoding: 'utf8',
    }).trim();
    expect((await judge(['--starter', 'python'])).out).toContain(
      'lockstep judge --stage elect -- python3 peer.py',
    );
    cpSync(join(root, 'main', 'judge', 'answers'), folder, { recursive: true });
  });

  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  test('fails textbook Bully in a split alone, with the fewest steps, a diagram, and a command that repeats it', async () => {
    const { code, out } = await judge(['--json', '--runs', '2', '--', python, 'textbook.py']);
    const { points, stages } = JSON.parse(out);
    expect([code, points]).toEqual([1, 5]);
    const { failure } = stages[5];
    expect(failure).toMatchObject({ rule: 2, kind: 'two-texts', faults: 1, writes: 2 });
    const [, recording] = /id="recording">(.*?)<\/script>/s.exec(
      readFileSync(failure.diagram, 'utf8'),
    );
    const events = [...parseRecording(recording)];
    expect(events).toContainEqual(expect.objectContaining({ kind: 'fails', at: failure.at }));
    expect(events).toContainEqual(
      expect.objectContaining({ content: expect.objectContaining({ type: 'ELECTION' }) }),
    );
    const firstStart = events.findIndex(({ kind }) => kind === 'begins');
    expect(events[firstStart + 1]).toMatchObject({ kind: 'prints', text: 'election' });

    const again = await judge(failure.repeat.split(' ').slice(2));
    expect(again.out).toContain(failure.text);
    expect(again.out).toContain('This happens with 3 peers, 1 fault and 2 writes:');
  });

  test('passes a peer with a quorum', async () => {
    const { code, out } = await judge(['--stage', 'partition', '--runs', '4', python, 'quorum.py']);
    expect([code, out]).toEqual([0, '✓ partition  passes 4 runs\n1 of 1 stage passed.\n']);
  });

  test('takes CRLF, blank lines, a byte order mark and null for an empty list', async () => {
    save(
      'a folder/windows.py',
      slipping(
        'answer["send"] = None',
        String.raw`print("\ufeff" + json.dumps(answer), end="\r\n\r\n", flush=True)`,
      ).replaceAll('\n', '\r\n'),
    );
    expect(
      (await judge(['--stage', 'elect', '--runs', '1', '--', python, 'a folder/windows.py'])).code,
    ).toBe(0);
  });

  test.concurrent.each([
    [
      'no flush',
      slipping('', 'print(json.dumps(answer))'),
      /event \{"event":"start".*does not flush/s,
    ],
    ['no line break', slipping('', 'print("{}", end="", flush=True)'), /without a line break/],
    ['no answer', slipping('if not answer: continue'), /"event":"timer".*printed no answer/s],
    ['a debugging line', slipping('print("got", event["event"])'), /got start.*standard error/s],
    [
      'an exception',
      slipping('if not answer: event["body"]'),
      /"event":"timer".*exit code 1.*KeyError: 'body'/s,
    ],
    [
      'an endless loop',
      slipping('while not answer: print("round", file=sys.stderr); time.sleep(1)'),
      /"event":"timer".*endless loop.*\| round/s,
    ],
    [
      'chance',
      slipping('answer["store"] = {"luck": random.random()}'),
      /answered differently.*"luck".*unseeded chance/s,
    ],
    [
      'a real clock',
      slipping(
        'answer = {"timers": {"t": 1000}, "leader": 1 if time.time() - began > 1.9 else None}',
      ),
      /real clock/,
    ],
  ])('names the cause of %s', async (name, source, sentence) => {
    save(`${name}.py`, source);
    const { code, out } = await judge(['--runs', '1', '--out', name, '--', python, `${name}.py`], {
      PYTHONUNBUFFERED: '1',
    });
    expect(out).toMatch(sentence);
    expect(code).toBe(2);
  });

  test.each([
    [['python', 'peer.py'], 'This computer has no "python". Use "python3" in its place.'],
    [['python3 peer.py'], 'Leave out the quotes'],
    [['python3', 'my', 'peer.py'], 'The path "my peer.py" has a space. Put it in quotes.'],
    [['./crlf.py'], 'ends with CRLF'],
    [['peer.py'], 'Put "python3" before it'],
    [['pyton'], 'There is no program "pyton"'],
    [['--stage', 'quorum', 'python3'], 'The stages are elect, failover'],
    [['--runs', '0', 'python3'], '--runs takes a whole number'],
    [['--starter', 'python'], 'peer.py exists already'],
    [['--class', 'nowhere'], 'nowhere'],
    [[], 'Name the program'],
  ])('explains the call %j', async (args, sentence) => {
    save('my peer.py', slipping(''));
    save('crlf.py', `#!${python}\r\n${slipping('')}`);
    const bin = mkdtempSync(join(folder, 'bin'));
    symlinkSync(python, join(bin, 'python3'));
    const { code, errors, out } = await judge(args, { PATH: bin });
    expect(out + errors).toContain(sentence);
    expect(code).toBe(2);
  });

  test('leaves no process behind when it is interrupted', async () => {
    save('hangs.py', HANGS_WITH_CHILD);
    const child = start(['--', python, 'hangs.py']);
    const pids = () => readFileSync(join(folder, 'pids'), 'utf8').match(/\d+/g);
    await expect.poll(pids).not.toBeNull();
    child.kill('SIGINT');
    expect(await once(child, 'close')).toEqual([130, null]);
    await expect.poll(() => pids().filter(isRunning)).toEqual([]);
  });

  test('gives a class its points, whatever one submission does, and no starter passes', async () => {
    save('class/007/work/PEER.py', slipping(''));
    save('class/007/__MACOSX/peer.py', '');
    save('class/=1+1/peer.py', HANGS_WITH_CHILD);
    save('class/Müller, Jörg.py', slipping(''));
    save('class/packed.zip', '');
    save('class/wrong go/peer.go', 'package main\nfunc main() { oops }');
    for (const language of ['python', 'go', 'typescript'])
      await judge(['--starter', language, '--out', `class/starter ${language}`]);
    const PATH = `${dirname(python)}:${process.env.PATH}`;
    const { code } = await judge(
      ['--class', 'class', '--stage', 'elect', '--runs', '1', '--out', 'points'],
      { PATH },
    );
    expect(code).toBe(0);
    const csv = readFileSync(join(folder, 'points', 'points.csv'), 'utf8');
    const unelected = expect.stringContaining('named no leader');
    expect(Papa.parse(csv, { skipEmptyLines: true }).data).toEqual([
      ['name', 'elect', 'points', 'remark'],
      ["'=1+1", '0', '0', expect.stringContaining('endless loop')],
      ["'007", '1', '1', ''],
      ['Müller, Jörg.py', '1', '1', ''],
      ['packed.zip', '0', '0', expect.stringContaining('Unpack it')],
      ['starter go', '0', '0', unelected],
      ['starter python', '0', '0', unelected],
      ['starter typescript', '0', '0', unelected],
      ['wrong go', '0', '0', expect.stringContaining('undefined: oops')],
    ]);
    const grades = JSON.parse(readFileSync(join(folder, 'points', 'points.json'), 'utf8'));
    expect(grades[1]).toMatchObject({ name: '007', points: 1 });
    expect(
      readFileSync(join(folder, 'points', 'submissions', 'starter go', 'report.txt'), 'utf8'),
    ).toContain('Rule 1');
    const pids = readFileSync(join(folder, 'class', '=1+1', 'pids'), 'utf8').match(/\d+/g);
    await expect.poll(() => pids.filter(isRunning)).toEqual([]);
  });
});
