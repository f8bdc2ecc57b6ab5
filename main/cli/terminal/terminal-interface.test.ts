/** The terminal interface: each message printed once, untrusted text sanitised, and slash commands. */
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import type { Hiding, MemberDevice, MessageId, SendOutcome } from '../../../shared/model.ts';
import { chain, epoch, idOf, messageOf, keyOf } from '../../../shared/protocol/testing/entries.ts';
import type { Entry, Message } from '../../../shared/protocol/types.ts';
import { encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import {
  encodeValue,
  permissionOf,
  LIST,
  FILE,
  GROUP_NAME,
  MAILBOX_KEY,
  MEMBER_NAME,
  NOTE,
} from '../../../shared/record/record-types.ts';
import { NO_RULINGS } from '../../../shared/view/fold.ts';
import {
  answers,
  deletes,
  edits,
  hides,
  reacts,
  says,
  story,
} from '../../../shared/view/testing/log-builder.ts';
import { unsigned, unsignedText, unsignedWith } from '../../../shared/record/testing/unsigned.ts';
import { ok } from '../../../shared/util/result.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import { RecordVerifier } from '../../peer/record/verification.ts';
import { asServiceLog } from '../service-log.ts';
import { statusLines } from './status-lines.ts';
import { TerminalInterface } from './terminal-interface.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { type DecodedMessage, payloadOf } from '../../../shared/record/payload.ts';
import { HELP } from './slash-commands.ts';
import { TERMINAL_COMMANDS } from '../../../shared/terminal-commands.ts';

const status: PeerStatus = {
  id: 1,
  key: keyOf(1),
  role: 'follower',
  established: true,
  synchronising: false,
  leader: 2,
  epoch: [4, 2],
  voters: [1, 2],
  voterSets: [[1, 2]],
  commit: 20,
  hash: '',
  pendingCount: 0,
  peers: [
    { id: 2, key: keyOf(2), connected: true, suspected: false, phi: 0.1, rttMs: 1.25, commit: 20 },
  ],
  members: [
    { id: 1, key: keyOf(1), name: 'Ann', address: '', voter: true },
    { id: 2, key: keyOf(2), name: 'Ben', address: '', voter: true },
  ],
  diverged: false,
  progress: null,
  groupName: '',
  natTraversal: 'off',
  indirectConnections: [],
};

function textOf(n: number, author: number): Message {
  const message = messageOf(n, author);
  return { ...message, body: unsignedText(message.body) };
}

/** Twenty final messages by Ben. */
const stored = chain(
  epoch(4, 2),
  Array.from({ length: 20 }, (_, i) => textOf(i + 1, 2)),
);

/** One message by this peer, and one by Ben. */
const own = chain(epoch(4, 2), [textOf(1, 1), textOf(2, 2)]);

let printed: string[];
let sent: string[];
/** Calls to the peer other than sending a text. */
let acts: string[];
let asked: [from: number, limit: number][];
let quits: number;
let goneOn: number;
let isOpen: boolean;
let signatures: RecordVerifier | null;
/** The final entries. */
let log: readonly Entry[];
let terminal: TerminalInterface;

/** Shows a status with these fields overridden. */
function show(part: Partial<PeerStatus> = {}): void {
  terminal.show({ kind: 'status', status: { ...status, ...part } });
}

beforeEach(() => {
  printed = [];
  sent = [];
  acts = [];
  const act = (what: string): Promise<SendOutcome> => {
    acts.push(what);
    return Promise.resolve(ok(idOf(1)));
  };
  asked = [];
  quits = 0;
  goneOn = 0;
  isOpen = true;
  signatures = null;
  log = stored;
  const peer = {
    status: () => status,
    rulingsFrom: () => ({ ...NO_RULINGS, adminRecordSeqs: new Set([8]) }),
    messages: {
      enqueueText: ({ text }: { readonly text: string }) => sent.push(text),
      deleteMessage: ({ message }: { readonly message: string }) => act(`delete ${message}`),
      hideMessage: ({ isHidden, message }: Hiding) => act(`hide ${message} ${isHidden}`),
    },
    info: {
      renameSelf: ({ name }: { readonly name: string }) => act(`name ${name}`),
      renameGroup: ({ name }: { readonly name: string }) => act(`group ${name}`),
    },
    history: {
      hiderOf: (message: MessageId) => (message === idOf(77) ? keyOf(1) : null),
      hasValidSignature: (message: Message) => signatures?.isSignedByAuthor(message) !== false,
      find: async (message: MessageId) => log.find(({ id }) => id === message) ?? null,
      entries: (from: number, limit: number) => {
        asked.push([from, limit]);
        return Promise.resolve(log.slice(from - 1, from - 1 + limit));
      },
    },
  } as unknown as Peer;
  terminal = new TerminalInterface((line) => printed.push(line), {
    peer: () => (isOpen ? peer : null),
    markFailed: () => {},
    quit: () => {
      quits += 1;
    },
    fork: () => {
      goneOn += 1;
      return false;
    },
  });
});

afterEach(() => {
  vi.useRealTimers();
});

function waiting(n: number): DecodedMessage {
  const payload = { kind: 'text', text: `text ${n}` } as const;
  return { id: idOf(n), author: keyOf(2), payload, sentAt: 0, provisionalSeq: null };
}

function final(n: number, text = `text ${n}`): Entry[] {
  return chain(epoch(4, 2), [{ ...messageOf(n, 2), body: unsignedText(encodeUtf8(text)) }]);
}

test('a member cannot impersonate another by taking their name', () => {
  const [ann, ben] = status.members as [MemberDevice, MemberDevice];
  show({
    members: [
      { ...ann, nameSeq: 1 },
      { ...ben, nameSeq: 2, name: 'Ann' },
    ],
  });
  terminal.showFinal(final(1, 'I pay for all.'));
  expect(printed.at(-1)).toBe('#1 Ann (2): I pay for all.');
});

describe('a message', () => {
  beforeEach(() => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  });

  test('that is final soon appears once', () => {
    terminal.show({ kind: 'durable', message: waiting(1) });
    terminal.show({ kind: 'pending', message: waiting(1) });
    vi.advanceTimersByTime(249);
    terminal.showFinal(final(1));
    vi.advanceTimersByTime(10_000);
    expect(printed).toEqual(['#1 somebody: text 1']);
  });

  test('that stays pending is marked once, and printed again with its number', () => {
    terminal.show({ kind: 'durable', message: waiting(1) });
    vi.advanceTimersByTime(250);
    terminal.show({ kind: 'pending', message: waiting(1) });
    vi.advanceTimersByTime(10_000);
    terminal.showFinal(final(1));
    expect(printed).toEqual(['#… somebody: text 1 (not final yet)', '#1 somebody: text 1']);
  });

  test.each([
    ['two\nlines\r\nor three', 'two\n    lines\n    or three'],
    ['a\tb', 'a\tb'],
    ['\u001b[2Jgone', '\ufffd[2Jgone'],
    ['over\rwritten', 'over\ufffdwritten'],
    ['bell\u0007 \u009b31m', 'bell\ufffd \ufffd31m'],
    ['\u202eright to left\u2066\u2069', '\ufffdright to left\ufffd\ufffd'],
    ['a\u2028b\u2029c', 'a\ufffdb\ufffdc'],
    ['日本 👍 ä', '日本 👍 ä'],
    ['\u2068שרה\u2069, \u2068علی\u200cرضا\u2069', 'שרה, علی\u200cرضا'],
    ['\u2068\u202eab\u2069 \u2068c', '\ufffdab \ufffdc'],
  ])('of %j is sanitised, pending or final', (text, shown) => {
    const message = { ...waiting(1), payload: { kind: 'text', text } as const };
    terminal.show({ kind: 'durable', message });
    vi.advanceTimersByTime(250);
    terminal.showFinal(final(1, text));
    expect(printed).toEqual([`#… somebody: ${shown} (not final yet)`, `#1 somebody: ${shown}`]);
  });
});

test.each([
  [GROUP_NAME, 'Lake', '#1 somebody named the group Lake'],
  [MEMBER_NAME, 'B\u202e', '#1 somebody took the name B\ufffd'],
])('that changes a name is not printed as a text', (type, name, shown) => {
  terminal.showFinal(
    chain(epoch(4, 2), [{ ...messageOf(1, 2), body: unsigned(type, encodeUtf8(name)) }]),
  );
  expect(printed).toEqual([shown]);
});

test.each([
  ['', '#1 somebody: [Hütte.jpg, 3.4 MB]'],
  ['Look', '#1 somebody: [Hütte.jpg, 3.4 MB] Look'],
])('with a file shows its name and size', (text, shown) => {
  const photo = { digest: 'cd'.repeat(32), size: 3_449_000, width: 0, height: 0 };
  const file = {
    ...photo,
    media: 'picture',
    name: 'Hütte.jpg',
    thumbnail: new Uint8Array(0),
  } as const;
  const body = unsignedWith(FILE, { file, text });
  terminal.showFinal(chain(epoch(4, 2), [{ ...messageOf(1, 2), body }]));
  expect(printed).toEqual([shown]);
});

test("a record that refers to a message shows that message's number", async () => {
  terminal.showFinal(
    story(
      [2],
      says(1, 2, 'Who drives?'),
      ...[answers(2, 2, 1, 'We walk'), reacts(3, 2, 1, '👍'), edits(4, 2, 1, 'Who rows?')],
      ...[deletes(5, 2, 1), reacts(6, 2, 99, '👍'), hides(7, 2, 1), hides(8, 2, 1)],
    ),
  );
  await expect
    .poll(() => printed.slice(1))
    .toEqual([
      '#2 peer 2: Who drives?',
      '#3 peer 2 (to #2): We walk',
      '#4 peer 2 👍 to #2',
      '#5 peer 2 edited #2: Who rows?',
      '#6 peer 2 deleted #2',
      '#7 peer 2 👍 to an earlier message',
      '#8 peer 2 has hidden #2',
      // Its author is no admin any more.
      '#9 peer 2 sent something that has no effect here',
    ]);
});

test('housekeeping and its deletion are printed only by /log, and lines keep their order', async () => {
  const note = { ...messageOf(1, 2), body: unsignedWith(NOTE, new Uint8Array(8)) };
  log = chain(epoch(4, 2), [
    note,
    deletes(2, 2, 1),
    says(3, 2, 'Hi'),
    deletes(4, 2, 3),
    says(5, 2, 'Bye'),
  ]);
  for (const entry of log.slice(1)) terminal.showFinal([entry]);
  const acts = ['#3 somebody: Hi', '#4 somebody deleted #3', '#5 somebody: Bye'];
  await expect.poll(() => printed).toEqual(acts);
  terminal.handleLine('/log 20');
  await expect
    .poll(() => printed.slice(3, 5))
    .toEqual([
      '#1 -- housekeeping by the app of Ben: a sealed note',
      '#2 -- housekeeping by the app of Ben: the erasure of #1',
    ]);
});

test('a message hidden by an admin is not printed', () => {
  terminal.showFinal(final(77));
  expect(printed).toEqual(['#1 somebody: (hidden by somebody)']);
});

test('an unsigned message is marked', () => {
  signatures = new RecordVerifier(new Uint8Array(16));
  terminal.showFinal(final(1));
  expect(printed).toEqual(['#1 somebody (not signed): text 1']);
});

test('a member who joined by mail is named before a status lists them', () => {
  const member = { id: 3, key: keyOf(3), name: 'Cleo', address: '' };
  const keys = { member, nostr: keyOf(8), box: keyOf(9), signature: new Uint8Array(64) };
  const published = { ...messageOf(1, 2), body: unsignedWith(MAILBOX_KEY, { keys }) };
  terminal.showFinal(chain(epoch(4, 2), [published, textOf(2, 3)]));
  expect(printed.at(-1)).toMatch(/^#2 Cleo: /);
});

test('names and error messages are sanitised too', () => {
  const members = [{ id: 2, key: keyOf(2), name: '\u001bBen', address: '', voter: true }];
  show({ members });
  terminal.showFinal(final(1));
  terminal.showError({ code: 'UNREACHABLE', message: 'no \u001banswer', fatal: false });
  terminal.handleLine('/\u001bx');
  expect(printed).toEqual([
    '-- \ufffdBen leads',
    '#1 \ufffdBen: text 1',
    '!! no \ufffdanswer [UNREACHABLE]',
    '!! /\ufffdx is no command; /help lists them [BAD_COMMAND]',
  ]);
});

test('the leader is printed when it changes, and not before this peer has joined', () => {
  show({ role: 'joining', leader: null });
  show();
  show({ commit: 21 });
  show({ established: false });
  show({ leader: null });
  expect(printed).toEqual(['-- Ben leads', '-- Ben leads without a quorum', '-- nobody leads']);
});

describe('a line', () => {
  test.each<[string, readonly string[], readonly string[]]>([
    ['hello', ['hello'], []],
    ['  ', [], []],
    ['/peers ', [], ['-- 2 (Ben): connected, 1.3 ms, phi 0.1, has 20']],
    ['/quip', [], ['!! /quip is no command; /help lists them [BAD_COMMAND]']],
    ['/history 0', [], ['!! /history takes a whole number from 1 [BAD_COMMAND]']],
    ['/history 1.5', [], ['!! /history takes a whole number from 1 [BAD_COMMAND]']],
  ])('of %j sends %j and prints %j', (line, sends, prints) => {
    show();
    printed.length = 0;
    terminal.handleLine(line);
    expect([sent, printed, quits]).toEqual([sends, prints, 0]);
  });

  test('of /status prints the leader, the quorum and the voters', () => {
    show();
    printed.length = 0;
    terminal.handleLine('/status');
    expect(printed).toEqual([
      '-- peer 1, follower; peer 2 (Ben) leads; epoch 4; a quorum is up',
      '-- final up to 20, 0 waiting; voters: 1 (Ann), 2 (Ben)',
    ]);
  });

  test('of /status shows the same names as messages do, in any writing direction', () => {
    const members = status.members.map((member) => ({ ...member, name: 'שרה' }));
    show({ members });
    terminal.showFinal(final(1));
    expect(printed.at(-1)).toBe('#1 שרה (2): text 1');
    expect(statusLines({ ...status, members })[1]).toContain('1 (שרה), 2 (שרה (2))');
  });

  test('of /go-on needs confirmation while there is a quorum', () => {
    terminal.handleLine('/go-on');
    expect([goneOn, printed.join()]).toEqual([0, expect.stringContaining('/go-on anyway')]);
    terminal.handleLine('/go-on anyway');
    expect(goneOn).toBe(1);
  });

  test('of /help names every command, and /quit ends', () => {
    terminal.handleLine('/help');
    expect(printed.join()).toContain('/status');
    expect(new Set(HELP.match(/(?<=\s)\/[a-z-]+/g))).toEqual(new Set(TERMINAL_COMMANDS));
    terminal.handleLine('/quit');
    expect(quits).toBe(1);
  });

  test.each([
    ['/history', [11, 10]],
    ['/history 3', [18, 3]],
    ['/history 400', [1, 400]],
    ['/history 99999', [1, 10_000]],
  ])('of %j asks for the last entries', async (line, range) => {
    terminal.handleLine(line);
    const count = Math.min(20, range[1] ?? 0);
    await vi.waitFor(() => expect(printed).toHaveLength(count));
    expect([asked, printed.at(-1)]).toEqual([[range], '#20 Ben: text 20']);
  });

  test.each([
    ['/name Ada L.', 'name Ada L.'],
    ['/group  Lake weekend ', 'group Lake weekend'],
    ['/delete #1', `delete ${idOf(1)}`],
    ['/hide #2', `hide ${idOf(2)} true`],
    ['/unhide #2', `hide ${idOf(2)} false`],
  ])('of %j calls the peer', async (line, done) => {
    log = own;
    terminal.handleLine(line);
    await vi.waitFor(() => expect(acts).toEqual([done]));
  });

  test.each(['/delete', '/delete #2', '/delete 3', '/delete x'])(
    'of %j deletes no message of another member',
    async (line) => {
      log = own;
      terminal.handleLine(line);
      await vi.waitFor(() => expect(printed).toHaveLength(1));
      expect([acts, printed]).toEqual([
        [],
        ['!! /delete takes the number of a message of yours [BAD_COMMAND]'],
      ]);
    },
  );

  test('is ignored before the peer is open', () => {
    isOpen = false;
    terminal.handleLine('hello');
    terminal.handleLine('/quit');
    expect([sent, printed, quits]).toEqual([[], [], 0]);
  });
});

test('history is printed at the start, once the peer is open', async () => {
  isOpen = false;
  const ready = {
    kind: 'ready',
    id: 1,
    key: keyOf(1),
    host: 'h',
    port: 6001,
    origin: '',
    invite: '',
  } as const;
  terminal.show({ ...ready, commit: 0 });
  terminal.show({ ...ready, commit: 20 });
  isOpen = true;
  await vi.waitFor(() => expect(printed).toHaveLength(12));
  expect(printed.slice(0, 3)).toEqual([
    '-- peer 1 listens at h:6001; /help for help',
    '-- peer 1 listens at h:6001; /help for help',
    '#11 Ben: text 11',
  ]);
});

test('a piped /save that stalls says why, and fails before /quit takes effect', async () => {
  vi.useFakeTimers();
  const file = { digest: 'd', size: 2, localBytes: 0 };
  const files = { stateOf: () => file, setDownloadRequested: () => {} };
  terminal = new TerminalInterface((line) => printed.push(line), {
    peer: () => ({ history: { entries: async () => own }, files }),
    markFailed: () => acts.push('failed'),
    quit: () => acts.push('quit'),
  });
  for (const line of ['/save #1 copy', '/quit']) terminal.handleLine(line);
  await vi.advanceTimersByTimeAsync(9_000);
  terminal.show({ kind: 'file', ...file, localBytes: 1 });
  await vi.advanceTimersByTimeAsync(9_000);
  expect(acts).toEqual([]);
  await vi.advanceTimersByTimeAsync(1_000);
  expect(acts).toEqual(['failed', 'quit']);
  expect(printed.at(-1)).toMatch(/^!! .save did not finish: no member/);
});

test('an interactive terminal prints one line for an election, and a lost quorum if it lasts', () => {
  vi.useFakeTimers();
  terminal = new TerminalInterface((line) => printed.push(line), {}, { setLabel: () => {} });
  show();
  for (const leader of [2, 1]) {
    show({ leader: null, established: false });
    show({ leader, established: false });
    show({ leader });
    vi.runAllTimers();
  }
  show({ leader: 1, established: false });
  vi.runAllTimers();
  expect(printed).toEqual(['-- Ben leads', '-- Ann leads', '-- Ann leads without a quorum']);
});

test('/save twice while the file is on its way writes both copies', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-save-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = { digest: 'd', size: 2, localBytes: 0 };
  const peer = {
    history: { entries: async () => own },
    files: {
      stateOf: () => file,
      setDownloadRequested: () => {},
      read: async () => encodeUtf8('hi'),
    },
  };
  terminal = new TerminalInterface((line) => printed.push(line), { peer: () => peer });
  for (const name of ['a', 'b']) terminal.handleLine(`/save #1 ${join(folder, name)}`);
  await vi.waitFor(() => expect(printed).toHaveLength(2));
  file.localBytes = 2;
  terminal.show({ kind: 'file', ...file });
  await vi.waitFor(() => expect(printed).toHaveLength(4));
  expect(readdirSync(folder)).toEqual(['a', 'b']);
});

describe('a service’s log', () => {
  const types = Array.from({ length: 256 }, (_, type) => type).filter(permissionOf);
  const poll = encodeValue(LIST, {
    text: 'Where?',
    list: {
      style: 'list',
      isSingle: true,
      options: ['Pier', 'Boathouse'].map((label) => ({ label, seats: 0 })),
    },
  });

  test.each(types)('has nothing of a past, pending or final record of type %i', async (type) => {
    vi.useFakeTimers();
    const body = unsigned(type, type === LIST ? poll : encodeUtf8('Boathouse'));
    log = chain(epoch(4, 2), [{ ...messageOf(1, 2), body }]);
    const play = async (ui) => {
      ui.show({ kind: 'ready', id: 1, host: 'here', port: 1, commit: 1 });
      ui.show({ kind: 'status', status });
      for (const kind of ['durable', 'pending'])
        ui.show({ kind, message: { ...log[0], payload: payloadOf(body) } });
      await vi.runAllTimersAsync();
      ui.showFinal(log);
    };
    await play(asServiceLog(terminal));
    expect(printed.splice(0)).toEqual([expect.stringContaining('listens at'), '-- peer_2 leads']);
    expect(asked).toEqual([]);
    terminal.showFinal(log);
    // Only /log has housekeeping.
    if (printed.length === 0) terminal.handleLine('/log 20');
    await expect.poll(() => printed.join()).toMatch(type === LIST ? /Boathouse/ : /#1 /);
  });
});

test('a terminal that listens on all interfaces prints its address, and each change of it', () => {
  terminal = new TerminalInterface(
    (line) => printed.push(line),
    { peer: () => null },
    { setLabel: () => {} },
  );
  terminal.show({ kind: 'ready', id: 1, host: '0.0.0.0', port: 6002, commit: 0 });
  const first = `10.1.0.5:6002,[fd00::5]:6002,${'a'.repeat(64)}.dht.alt:1`;
  for (const address of [first, first, '10.5.0.7:6002'])
    show({ members: [{ ...status.members[0], address }] });
  expect(printed.filter((line) => line.includes('address'))).toEqual([
    '-- your address is 10.1.0.5:6002; also [fd00::5]:6002',
    '-- your address is 10.5.0.7:6002',
  ]);
});
