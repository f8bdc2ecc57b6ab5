/** The judge as students and lecturers use it: the built command, and real programs in a folder with a space. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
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
import { tarGzOf, zipOf } from '../../main/judge/testing/archives.ts';
import { ELECT_PEERS } from '../../main/judge/testing/elect-peers.ts';
import { has, needs } from '../../main/platform/testing/needs.ts';
import { findInPath, projectNode, root } from '../../scripts/lib/paths.mjs';
import { parseRecording } from '../../shared/trace/recording.ts';

const TOOLS = ['python3', 'go', 'javac', 'cc', 'c++', 'rustc'];
const canRun = has('Linux') && needs('Python, Go, Java, C++ and Rust', TOOLS.every(findInPath));
let folder;
/** A launcher in the PATH may take longer than Python itself. */
let python;

const ONE_RUN = ['--stage', 'elect', '--runs', '1'];

/** `preload` is a module that runs in the judge's process before the judge. */
function start(args, env = {}, preload = '') {
  const program = join(root, 'dist', 'server', 'cli.js');
  return spawn(
    projectNode,
    ['--import', `data:text/javascript,${encodeURIComponent(preload)}`, program, 'judge', ...args],
    {
      cwd: folder,
      env: { ...process.env, npm_lifecycle_event: '', PIDS: join(folder, 'pids'), ...env },
    },
  );
}

async function judge(args, env, preload) {
  const child = start(args, env, preload);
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

function rowsIn(out) {
  const csv = readFileSync(join(folder, out, 'points.csv'), 'utf8');
  return Papa.parse(csv, { skipEmptyLines: true }).data;
}

/** A folder for the PATH that has Python alone. */
function onlyPython() {
  const bin = mkdtempSync(join(folder, 'bin'));
  symlinkSync(python, join(bin, 'python3'));
  return bin;
}

/** A program that keeps to the lines, and does `slip` before each answer. */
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
        with open(os.environ["PIDS"], "a") as file: print(os.getpid(), subprocess.Popen(["sleep", "600"]).pid, file=file)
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
      ELECT_PEERS.python
        .replace(
          /print\(json.dumps\(\{(.*)\}\), flush/,
          String.raw`print("\ufeff" + json.dumps({"deliver": None, $1}), end="\r\n\r\n", flush`,
        )
        .replaceAll('\n', '\r\n'),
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
    [['./locked'], 'chmod +x ./locked'],
    [['--only', 'Ann', 'python3'], 'needs --class'],
    [['pyton'], 'There is no program "pyton"'],
    [['--stage', 'quorum', 'python3'], 'The stages are elect, failover'],
    [['--runs', '0', 'python3'], '--runs takes a whole number'],
    [['--starter', 'python'], 'peer.py exists already'],
    [['--class', 'nowhere'], 'nowhere'],
    [[], 'Name the program'],
  ])('explains the call %j', async (args, sentence) => {
    save('my peer.py', slipping(''));
    save('crlf.py', `#!${python}\r\n${slipping('')}`);
    writeFileSync(join(folder, 'locked'), `#!${python}\n`, { mode: 0o644 });
    const { code, errors, out } = await judge(args, { PATH: onlyPython() });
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
    save('class/007/work/PEER.py', ELECT_PEERS.python);
    save('class/007/__MACOSX/peer.py', '');
    save('class/=1+1/peer.py', HANGS_WITH_CHILD);
    save(
      'class/deep.py',
      slipping('', `print('{"store":' + '{"a":' * 50000 + '1' + '}' * 50001, flush=True)`),
    );
    save('class/Müller, Jörg.py', ELECT_PEERS.python);
    save('class/packed.zip', '');
    save('class/throws/peer.js', ELECT_PEERS.javaScript.replace('me = id', 'me = id.disk.log'));
    save('class/twice/v1/peer.py', 'a');
    save('class/twice/v2/peer.py', 'b');
    save('class/x killed.py', slipping('if not answer: os.kill(os.getpid(), 9)'));
    save('class/x links/peer.c', 'int parse(void);\nint main(void) { return parse(); }');
    save('class/x links/Makefile', 'LDLIBS = -lcjson');
    save('class/wrong go/peer.go', 'package main\nfunc main() { oops }');
    for (const language of ['python', 'go', 'typescript'])
      await judge(['--starter', language, '--out', `class/starter ${language}`]);
    const PIDS = join(folder, 'pids of the class');
    const { code, out } = await judge(['--class', 'class', ...ONE_RUN, '--out', 'points'], {
      PIDS,
    });
    expect(code).toBe(0);
    expect(out).toContain('9 submissions judged, and 4 not judged');
    const unelected = expect.stringContaining('named no leader');
    expect(rowsIn('points').map((row) => row.slice(0, 4))).toEqual([
      ['name', 'elect', 'points', 'remark'],
      ["'=1+1", '0', '0', expect.stringContaining('endless loop')],
      ["'007", '1', '1', ''],
      ['deep.py', '0', '0', expect.stringContaining('500 levels')],
      ['Müller, Jörg.py', '1', '1', ''],
      ['packed.zip', '', '', expect.stringMatching(/^Not judged: .*damaged/)],
      ['starter go', '0', '0', unelected],
      ['starter python', '0', '0', unelected],
      ['starter typescript', '0', '0', unelected],
      ['throws', '0', '0', expect.stringMatching(/says: \| peer\.js:4 .*TypeError: Cannot read/)],
      ['twice', '', '', expect.stringMatching(/^Not judged: .*ambiguous/)],
      ['wrong go', '0', '0', expect.stringContaining('undefined: oops')],
      ['x killed.py', '', '', expect.stringMatching(/^Not judged: .*memory/)],
      ['x links', '', '', expect.stringMatching(/^Not judged: .*library/)],
    ]);
    const grades = JSON.parse(readFileSync(join(folder, 'points', 'points.json'), 'utf8'));
    expect(grades[1]).toMatchObject({ name: '007', points: 1, notJudged: null });
    expect(grades[9].notJudged.reason).toBe('ambiguous');
    expect(
      readFileSync(join(folder, 'points', 'submissions', 'starter go', 'report.txt'), 'utf8'),
    ).toContain('Rule 1');
    const pids = readFileSync(PIDS, 'utf8').match(/\d+/g);
    await expect.poll(() => pids.filter(isRunning)).toEqual([]);

    const { repeat, text } = grades[5].stages[0].failure;
    const words = repeat.match(/'[^']*'|\S+/g).map((word) => word.replaceAll("'", ''));
    const again = await judge(['--out', 'points', ...words.slice(2)]);
    expect([again.code, again.out]).toEqual([1, expect.stringContaining(text)]);
    expect(rowsIn('points')).toHaveLength(14);
  });

  test('judges Moodle’s download in every language, and leaves no file behind', async () => {
    const { c, go, java, javaScript, python: script, rust, typeScript } = ELECT_PEERS;
    const handedIn = [
      [
        'hw.zip',
        await zipOf({ 'hw/peer.py': script, 'hw/old/peer.py': 'oops' }),
        'hw.zip.d/hw/peer.py',
      ],
      [
        'hw.tgz',
        tarGzOf({ 'peer.go': go, 'peer_test.go': 'oops', peer: '\0' }),
        'hw.tgz.d/peer.go',
      ],
      ['PEER.TS', typeScript],
      ['peer.js', javaScript],
      ['my peer.java', `\ufeff${java}`],
      ['hw.zip', await zipOf({ 'peer.c': c, 'scraps.c': 'oops' }), 'hw.zip.d/peer.c'],
      ['peer.cpp', c],
      ['my peer.rs', rust],
      [
        'hw.zip',
        await zipOf({ run: '#!/bin/sh\r\nexec "$PYTHON" code\r\n', code: script }),
        'hw.zip.d/run',
      ],
    ];
    const nameOf = (index) => `Bo Li_${101 + index}_assignsubmission_file`;
    const entries = handedIn.map(([file, content], index) => [
      `${nameOf(index)}/${String(file)}`,
      content,
    ]);
    save('moodle.zip', await zipOf(Object.fromEntries(entries)));
    const TMPDIR = mkdtempSync(join(folder, 'temporary '));
    await judge(['--class', 'moodle.zip', ...ONE_RUN, '--out', 'moodle'], {
      TMPDIR,
      PYTHON: python,
    });
    expect(rowsIn('moodle')).toEqual([
      ['name', 'elect', 'points', 'remark', 'student', 'id', 'program'],
      ...handedIn.map(([file, , program = file], index) => [
        nameOf(index),
        '1',
        '1',
        '',
        'Bo Li',
        String(101 + index),
        program,
      ]),
    ]);
    expect(readdirSync(TMPDIR).filter((name) => name.startsWith('lockstep'))).toEqual([]);
  });

  test('gives no 0 for a missing tool or its own failure, and judges a copy', async () => {
    save('modules/package.json', '{"type":"module"}');
    save('modules/class/a/peer.go', ELECT_PEERS.go);
    save('modules/class/b/peer.py', 'import a_library_of_hers');
    save(
      'modules/class/c/peer.py',
      ELECT_PEERS.python.replace('"body": {}', '"body": {"trap": 1}'),
    );
    save('modules/class/d/peer.js', ELECT_PEERS.javaScript);
    save('modules/class/e/peer.py', slipping('if not answer: import a_late_library'));
    const bug = `const { stringify } = JSON;
      JSON.stringify = (value, ...rest) => { if (value?.body?.trap) throw new Error('a bug'); return stringify(value, ...rest); };`;
    await judge(
      ['--class', 'modules/class', ...ONE_RUN, '--out', 'lacks'],
      { PATH: onlyPython() },
      bug,
    );
    expect(
      rowsIn('lacks')
        .slice(1)
        .map((row) => row.slice(2, 4)),
    ).toEqual([
      ['', 'Not judged: This computer has no "go".'],
      ['', expect.stringMatching(/^Not judged: .*a_library_of_hers/)],
      ['', 'Not judged: The judge itself has failed: Error: a bug'],
      ['1', ''],
      ['', expect.stringMatching(/^Not judged: .*a_late_library/)],
    ]);
  });

  test('runs the lecturer’s command where the file is that it names', async () => {
    save('given/Ann/hw.zip', await zipOf({ 'hw/code.txt': ELECT_PEERS.python }));
    save('given/Ann/report.pdf', '');
    await judge(['--class', 'given', ...ONE_RUN, '--out', 'own', '--', python, 'code.txt']);
    expect(rowsIn('own')[1].slice(0, 3)).toEqual(['Ann', '1', '1']);
  });

  test('runs TypeScript on the package’s Node if its own is too old', async () => {
    save('typed/peer.ts', ELECT_PEERS.typeScript);
    const old = `Object.defineProperty(process.features, 'typescript', { value: undefined }); process.execPath = '/nowhere/node';`;
    const { code } = await judge(
      [...ONE_RUN, '--', 'node', 'typed/peer.ts'],
      { PATH: onlyPython() },
      old,
    );
    expect(code).toBe(0);
  });
});
