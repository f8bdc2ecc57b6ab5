/**
 * Data folders of released versions open without loss. The fixtures never change: e2e/processes/make-fixtures.ts adds
 * those of a new release.
 */
import type { Entry } from '../../../shared/protocol/types.ts';
import { payloadOf } from '../../../shared/record/payload.ts';
import { ok } from '../../../shared/util/result.ts';
import { createLogger } from '../../platform/logger.ts';
import { unpacked } from '../../platform/testing/tarballs.ts';
import { openPeer } from '../assembly/peer.ts';
import { atStoredPorts } from '../network/testing/stored-ports.ts';
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, expect, test } from 'vitest';

let folder = '';

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'lockstep-fixture-'));
});

afterEach(() => rmSync(folder, { recursive: true }));

/** A message's text, or else the kind of the entry. */
function wordsOf({ body, kind }: Entry): string {
  if (kind !== 'message') return kind;
  const payload = payloadOf(body);
  if ('text' in payload) return payload.text;
  if ('name' in payload) return payload.name;
  return payload.kind === 'reaction' ? payload.emoji : payload.kind;
}

/** Opens a copy of a folder or a tarball in testdata/, and reads everything in it. */
async function contentsOf(name: string) {
  const plain = new URL(`testdata/${name}`, import.meta.url);
  const frozen = existsSync(plain)
    ? fileURLToPath(plain)
    : unpacked(new URL(`${plain.href}.tar.gz`));
  cpSync(frozen, folder, { recursive: true });
  const opened = await openPeer(
    {
      data: folder,
      id: null,
      host: null,
      port: 0,
      seeds: [],
      inviteLink: null,
      code: null,
      name: null,
      createTransport: atStoredPorts(),
      inviteStore: { put: () => Promise.resolve(ok(null)), newest: () => Promise.resolve([]) },
      logger: createLogger({ level: 'silent' }),
    },
    () => undefined,
  );
  if (!opened.ok) throw new Error(opened.error.message);
  const peer = opened.value;
  const { id, groupName, members } = peer.status();
  // Both at one moment: a sole voter elects itself, and makes the waiting messages final.
  const waiting = peer.history.pending();
  const history = await peer.history.entries(1, 100);
  await peer.close();
  return { names: [id, groupName, ...members.map((member) => member.name)], history, waiting };
}

test('the data folder of e07d30d opens', async () => {
  const { names, history, waiting } = await contentsOf('e07d30d');
  expect(names).toEqual([1, 'Lake weekend', 'Ada', 'Ben']);
  expect(history.map(wordsOf)).toEqual([
    ...['voters', 'leader', 'voters', 'erased', 'deletion', 'Who is coming? 🛶'],
    ...['Ben', 'I am, @Ada.', '👍', 'Who is coming on Friday?', 'Lake weekend'],
  ]);
  expect(waiting).toMatchObject([{ payload: { text: 'Until Friday, then.' } }]);
});

const PACKED = Array.from({ length: 20 }, (_, i) => `Packed item ${i + 1}`);

test.each([
  ['5cbec3fa', 1, ['Until Friday, then.']],
  // These messages are only in the journal.
  ['5cbec3fa-killed', 2, PACKED],
  ['74bf3fa6', 1, ['Until Friday, then.']],
  ['74bf3fa6-killed', 2, PACKED],
  ['93946768', 1, ['Until Friday, then.']],
  ['93946768-killed', 2, PACKED],
  ['28ed89e6', 1, ['Until Friday, then.']],
  ['28ed89e6-killed', 2, PACKED],
  ['36bebdaa5', 1, ['Until Friday, then.']],
  ['36bebdaa5-killed', 2, PACKED],
  ['cff1efbd2', 1, ['Until Friday, then.']],
  ['cff1efbd2-killed', 2, PACKED],
  ['d2b2d5906', 1, ['Until Friday, then.']],
  ['d2b2d5906-killed', 2, PACKED],
  ['2a780de3d', 1, ['Until Friday, then.']],
  ['2a780de3d-killed', 2, PACKED],
  ['72161344e', 1, ['Until Friday, then.']],
  ['72161344e-killed', 2, PACKED],
])('the data folder %s has all that its peer reported', async (name, id, lastTexts) => {
  const { names, history, waiting } = await contentsOf(name);
  const told = JSON.parse(readFileSync(join(folder, 'told.json'), 'utf8')) as Record<
    'hashes' | 'accepted',
    string[]
  >;
  expect(names).toEqual([id, 'Lake weekend', 'Ada', 'Ben']);
  const hashes = history.map(({ hash }) => Buffer.from(hash).toString('hex'));
  // A killed peer may not have persisted its last commit index, or may lead again and have added entries.
  expect(hashes.slice(0, told.hashes.length)).toEqual(told.hashes.slice(0, hashes.length));
  const held = [...history, ...waiting].map((message) => message.id);
  expect(told.accepted.filter((message) => !held.includes(message))).toEqual([]);
  const words = [
    ...history.map(wordsOf),
    ...waiting.map(({ payload }) => ('text' in payload ? payload.text : payload.kind)),
  ].filter((word) => word !== 'leader' && word !== 'features');
  expect(words).toEqual(
    expect.arrayContaining(['erased', 'I am, @Ada.', '👍', 'Who drives?', 'The route']),
  );
  expect(words.slice(-lastTexts.length)).toEqual(lastTexts);
});
