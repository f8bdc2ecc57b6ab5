/**
 * What programs write to the headless peer (main/cli/README.md): damaged JSON lines, cut into reads at
 * random places. Each line that is not blank has exactly one answer, and each answer is one line of JSON.
 */
import { Writable } from 'node:stream';
import { LineSplitter } from '../../../main/platform/line-splitter.ts';
import { JsonInterface } from '../../../main/cli/json/json-interface.ts';
import { BufferedStdout } from '../../../main/cli/output.ts';
import type { Peer } from '../../../main/peer/assembly/peer.ts';
import { joiningStatus } from '../../../main/peer/idle-status.ts';
import type { SendOutcome } from '../../../shared/model.ts';
import { NO_RULINGS } from '../../../shared/view/fold.ts';
import { ok } from '../../../shared/util/result.ts';
import { chain, epoch, keyOf, messageOf } from '../../../shared/protocol/testing/entries.ts';
import { assertInvariant, type FuzzInput, inputOf, type FuzzTarget } from '../fuzz-target.ts';
import { mutatedInputs } from '../mutate.ts';

const valid = [
  inputOf('{"cmd":"admit","request":1,"on":false,"ref":2}\n'),
  inputOf('{"cmd":"send","text":"hi","ref":7}\n', '{"cmd":"status"}\n'),
  inputOf('{"cmd":"history","from":1,"limit":2,"ref":{"a":[1,null,"ö"]}}\n', '{"cmd":"quit"}\r\n'),
  inputOf('{"cmd":"name-self","name":"Ada"}\n', '{"cmd":"name-group","name":"Lake","ref":1}\n'),
  inputOf('{"cmd":"send","text":"\\ud83d\\ude00 \\"x\\"","ref":"a"}\n{"cmd":"history"}\n'),
];

const words = [
  ...'"ref": "cmd": "text": "from": "limit": "send" "history" "status" "quit" "__proto__":'.split(
    ' ',
  ),
  ...'{ } [ ] " , : \\ \\ud800 \\u0000 null true -0 1e999 0.5 [] {} \n \r \u2028 \ufeff'.split(' '),
  ...'9007199254740991 9007199254740992'.split(' '),
  ...['['.repeat(5_000), ']'.repeat(5_000), '{"a":'.repeat(3_000), 'x'.repeat(70_000)],
];

const entries = chain(epoch(1, 1), [[1, 2], 'leader', messageOf(1, 1), messageOf(2, 2)]);

export function commands(): FuzzTarget {
  return {
    draw: mutatedInputs({ valid, words }),
    check: checkLines,
    shortRuns: 4_000,
    limitMs: 500,
  };
}

async function checkLines(chunks: FuzzInput): Promise<void> {
  const written: Buffer[] = [];
  let quits = 0;
  const stdout = new Writable({
    write: (bytes: Buffer, _encoding, done) => {
      written.push(Buffer.from(bytes));
      done();
    },
  });
  const output = new BufferedStdout(stdout, () => undefined);
  const shown = new JsonInterface(output, {
    peer: () => peer,
    quit: () => void quits++,
    fork: () => false,
    inviteRequests: { pending: [], settle: () => false },
  });
  const peer = fakePeer(shown);
  const refuse = (message: string): void =>
    shown.showError({ code: 'BAD_COMMAND', message, fatal: false });
  const cutter = new LineSplitter((line) => shown.handleLine(line), refuse);
  for (const chunk of chunks) cutter.feed(Buffer.from(chunk));
  cutter.end();
  await shown.idle();
  await new Promise(setImmediate);
  await output.flushed(10_000);

  const answers = Buffer.concat(written).toString().split('\n').slice(0, -1);
  for (const answer of answers) {
    const { event } = JSON.parse(answer) as { event?: unknown };
    assertInvariant(
      typeof event === 'string',
      `an answer that is no event: ${answer.slice(0, 100)}`,
    );
  }
  const asked = linesOf(Buffer.concat(chunks)).filter((line) => line.trim() !== '').length;
  assertInvariant(
    answers.length + quits === asked,
    `${asked} lines, ${answers.length + quits} answers`,
  );
}

/** Splits on newline only, as the contract does. */
function linesOf(bytes: Buffer): readonly string[] {
  return bytes.toString().split('\n');
}

/** A stub peer that accepts every text and has a short log. */
function fakePeer(shown: JsonInterface): Peer {
  const author = keyOf(1);
  const id = entries[0]?.id ?? '';
  const accept = (
    { text }: { readonly text: string },
    settle: (outcome: SendOutcome) => void,
  ): void => {
    settle(ok(id));
    shown.show({
      kind: 'durable',
      message: { id, author, payload: { kind: 'text', text }, sentAt: 0, provisionalSeq: null },
    });
  };
  const act = (): Promise<SendOutcome> => new Promise((settle) => accept({ text: '' }, settle));
  const peer = {
    messages: {
      enqueueText: accept,
      threadOf: () => Promise.resolve({}),
      prepareDeletion: async () => ok(act),
      hideMessage: act,
      isOwn: () => true,
    },
    topics: { errorInTopicOf: () => Promise.resolve(null) },
    info: {
      renameSelf: act,
      renameGroup: act,
    },
    expiries: { setLifetime: act },
    approvals: { answerApplicants: () => Promise.resolve(ok(null)) },
    confirmation: { confirmMembers: async () => ok(null), acceptMembers: async () => ok(null) },
    rulingsFrom: () => NO_RULINGS,
    history: {
      mayStillArrive: () => false,
      find: () => Promise.resolve({ author }),
      entries: (from: number, limit: number) =>
        Promise.resolve(
          entries
            .slice(from - 1, from - 1 + limit)
            .map((one) => ({ ...one, hash: new Uint8Array(32) })),
        ),
    },
    status: () => ({ ...joiningStatus({ id: 1, key: author }), commit: entries.length }),
  };
  return peer as unknown as Peer;
}
