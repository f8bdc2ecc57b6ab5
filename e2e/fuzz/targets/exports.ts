/** Fuzzes export verification with tampered exports. Only a truncated export may still verify. */
import { encodeVoters } from '../../../shared/protocol/wire/codec.ts';
import { TEXT } from '../../../shared/record/record-types.ts';
import { LineSplitter } from '../../../main/platform/line-splitter.ts';
import { exportEntryLine } from '../../../main/export/json.ts';
import { ExportVerifier } from '../../../main/export/verifier.ts';
import { identityFromPrivateKey } from '../../../main/peer/keys/identity.ts';
import { Author, logOf } from '../../../main/peer/storage/testing/conversation.ts';
import { assertInvariant, type FuzzInput, inputOf, type FuzzTarget } from '../fuzz-target.ts';
import { mutatedInputs } from '../mutate.ts';

const group = new Uint8Array(16).fill(7);
const ada = new Author(group, identityFromPrivateKey(new Uint8Array(32).fill(1)));
const member = { id: 1, key: ada.key, name: 'Ada', address: '127.0.0.1:6001' };
const lines = logOf(group, [
  {
    id: '01a3185c-5000-7000-8000-000000000001',
    author: ada.key,
    after: null,
    sentAt: 1_800_000_000_000,
    kind: 'voters',
    body: encodeVoters([member]),
  },
  ...['Who is coming?', 'I am. 🛶', 'Until Friday'].map((text) =>
    ada.write(TEXT, Buffer.from(text)),
  ),
]).map((entry) => exportEntryLine(entry));
const head = `{"format":"lockstep-conversation","version":1,"group":"${'07'.repeat(16)}","entries":[`;
const valid = `${head}\n${lines.join(',\n')}\n]}\n`;

const words = [
  ...'{ } [ ] , " : null \n \r\n ]} {}'.split(' '),
  '"text":"',
  '"body":"',
  '__proto__',
];

export function exportedFiles(): FuzzTarget {
  const draw = mutatedInputs({ valid: [inputOf(valid)], words });
  return { draw, check: verify, shortRuns: 3_000, limitMs: 100 };
}

function verify(input: FuzzInput): void {
  const verifier = new ExportVerifier();
  const read: string[] = [];
  const cutter = new LineSplitter(
    (line) => {
      read.push(line.replace(/,$/, ''));
      verifier.feed(line);
    },
    (why) => verifier.feed(why),
  );
  for (const piece of input) cutter.feed(Buffer.from(piece));
  cutter.end();
  const verdict = verifier.end();
  if (!verdict.ok) {
    assertInvariant(verdict.error !== '', 'refused without a reason');
    return;
  }
  const { seq, unsigned } = verdict.value;
  const entries = read.filter((line) => line !== '').slice(1, -1);
  assertInvariant(unsigned.length === 0, 'a signature does not hold, and the chain does');
  assertInvariant(entries.length === seq, `${entries.length} lines for ${seq} entries`);
  assertInvariant(
    entries.join('\n') === lines.slice(0, seq).join('\n'),
    'a change was not noticed',
  );
}
