/** Which file of a submission is judged. */
import { expect, test } from 'vitest';
import { chooseProgram } from './choose-program.ts';
import { languageOf } from './languages.ts';

const STARTER = 'import sys\nfor line in sys.stdin: pass\n';
const [PY, PY2] = ['sys.stdin # mine', 'sys.stdin # another'];
const [JS, C] = ['process.stdin', 'int main(void) {}'];

function choose(texts: Record<string, string>, omissions: string[] = []) {
  const sources = Object.entries(texts).flatMap(([path, text]) => {
    const language = languageOf(path);
    return language ? [{ path, text, language }] : [];
  });
  return chooseProgram({ files: Object.keys(texts), omissions, sources }, [STARTER]);
}

test.each([
  ['peer.py', { 'first/peer.py': PY2, 'peer.py': PY }],
  ['new/peer.py', { 'new/peer.py': PY, 'old/peer.py': PY2 }],
  ['peer.py', { 'peer (1).py': PY2, 'peer.py': PY, 'peer_v1.py': PY2 }],
  ['Alt.zip.d/peer.py', { 'Alt.zip.d/peer.py': PY, 'Alt.zip.d/plot.py': 'plot()' }],
  ['bully.py', { 'peer.py': `\ufeff${STARTER.replaceAll('\n', '\r\n')}`, 'bully.py': PY }],
  [
    'src/Peer.java',
    { 'peer.py': STARTER, 'src/Peer.java': 'void main(', 'src/Log.java': 'class Log' },
  ],
  ['peer.py', { 'peer.py': STARTER, 'report.pdf': '' }],
  ['src/peer.ts', { 'peer.js': JS, 'peer.d.ts': JS, 'src/peer.ts': `${JS}!` }],
  ['peer.c', { peer: '', 'peer.c': C, 'peer.o': '' }],
  ['main.c', { 'main.c': C, 'peer.c': 'void elect() {}' }],
  ['main.py', { 'main.py': `from peer import Peer\n${PY}`, 'peer.py': 'class Peer' }],
  ['peer.py', { 'peer.py': 'import lines', 'lines.py': PY, 'test_peer.py': 'import peer' }],
  ['app.js', { 'app.js': "require('./lib/io')", 'lib/io.js': JS }],
  ['Alt/peer.py', { 'Alt/peer.py': PY, 'plot.py': 'plot()' }],
  ['run', { run: 'ruby peer.rb', 'peer.rb': '', 'peer.py': PY }],
  ['peer.py', { 'run.sh': 'npm run judge', 'peer.py': PY }],
  ['run.sh', { 'run.sh': 'ruby peer.rb', 'peer.rb': '' }],
  ['a/peer.py', { 'a/peer.py': PY, 'b/peer.py': `${PY}\r\n` }],
])('chooses %s among %j', (path, texts) => {
  expect(choose(texts).value?.main.path).toBe(path);
});

test.each([
  ['ambiguous', { 'v1/peer.py': PY, 'v2/peer.py': PY2 }],
  ['ambiguous', { 'peer.py': PY, 'peer.go': 'func main() {}' }],
  ['ambiguous', { 'peer.py': PY, 'peer~2.py': PY2 }],
  ['ambiguous', { 'peer.py': PY, 'bully.py': `import peer\n${PY}` }],
  ['ambiguous', { 'peer.py': STARTER, 'Bully.kt': '' }],
  ['ambiguous', { 'plot.py': 'plot()', 'peer.py.txt': PY }],
  ['no-program', { 'peer.rb': '', 'report.pdf': '' }],
])('does not judge, as %s: %j', (reason, texts) => {
  expect(choose(texts).error?.reason).toBe(reason);
});

test('an archive that stays closed matters only if the program may be in it', () => {
  const closed = ['work.rar is closed.'];
  expect(choose({ 'peer.py': PY }, closed).ok).toBe(true);
  for (const texts of [{}, { 'peer.py': STARTER }, { 'old/peer.py': PY }])
    expect(choose(texts, closed).error).toEqual({ reason: 'unreadable', text: closed[0] });
});

test('compiles a library in C with a program in C++', () => {
  const { companions } = choose({ 'peer.cpp': C, 'cJSON.c': 'a' }).value;
  expect(companions.map(({ path }) => path)).toEqual(['cJSON.c']);
});

test('compiles the other sources with the main file, but no test and no copy', () => {
  const texts = {
    'peer.c': C,
    'log.c': 'a',
    'lib/json.c': 'b',
    'log copy.c': 'c',
    'log_test.c': 'd',
  };
  const { companions } = choose({ ...texts, 'v1/peer.c': `${C};`, 'v1/disk.c': 'e' }).value;
  expect(companions.map(({ path }) => path).sort()).toEqual(['lib/json.c', 'log.c']);
});

test('remembers a source that only looks like a copy, and a file that may be a later version', () => {
  const pathsOf = (sources) => sources.map(({ path }) => path);
  expect(pathsOf(choose({ 'peer.c': C, 'log_copy.c': 'a' }).value.spares)).toEqual(['log_copy.c']);
  const texts = { 'peer.py': PY, 'peer_final.py': PY2, 'peer (1).py': PY, 'old/peer.py': PY2 };
  expect(pathsOf(choose(texts).value.versions)).toEqual(['peer_final.py']);
});
