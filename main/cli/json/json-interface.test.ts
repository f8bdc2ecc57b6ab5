/** The JSON interface's field names are a contract, independent of a message's internal encoding. */
import { expect, test } from 'vitest';
import type { SendOutcome } from '../../../shared/model.ts';
import { idOf, keyOf, messageOf } from '../../../shared/protocol/testing/entries.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import { DEPARTURE, TEXT } from '../../../shared/record/record-types.ts';
import { ERASED } from '../../../shared/record/record.ts';
import { decodedMessageOf } from '../../../shared/record/payload.ts';
import { unsigned } from '../../../shared/record/testing/unsigned.ts';
import {
  answers,
  answersInThread,
  deletes,
  edits,
  hides,
  namesGroup,
  namesSelf,
  reacts,
  removes,
  says,
  story,
} from '../../../shared/view/testing/log-builder.ts';
import { ok } from '../../../shared/util/result.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import { entryFields } from '../../export/entry-fields.ts';
import { NO_RULINGS } from '../../../shared/view/fold.ts';
import { JsonInterface } from './json-interface.ts';
import type { BufferedStdout } from '../output.ts';
import { correlationIdOf } from './correlation-id.ts';

const message = idOf(1);
const other = (type: number, length: number): Message => {
  return { ...messageOf(2, 1), body: unsigned(type, new Uint8Array(length)) };
};

test.each<[string, Message, object]>([
  ['a text', says(2, 1, 'Hi'), { text: 'Hi' }],
  ['an answer', answers(2, 1, 1, 'Yes'), { text: 'Yes', re: message }],
  [
    'an answer in a thread',
    answersInThread(2, 1, 1, 'Yes'),
    { text: 'Yes', re: message, thread: message, threadOnly: true },
  ],
  ['an edit', edits(2, 1, 1, 'Ho'), { edits: { message, text: 'Ho' } }],
  ['a reaction', reacts(2, 1, 1, '👍'), { reacts: { message, emoji: '👍', on: true } }],
  ['a deletion', deletes(2, 1, 1), { deletes: message }],
  ['a hiding', hides(2, 1, 1), { hides: { message, on: true } }],
  ['a name of the group', namesGroup(2, 1, 'Lake'), { groupName: 'Lake' }],
  ['a name of somebody', namesSelf(2, 1, 'Ada'), { memberName: 'Ada' }],
  ['a removal', removes(2, 1, 2), { belonging: 'removal' }],
  ['a departure', other(DEPARTURE, 0), { departs: true }],
  ['a deleted text', other(TEXT | ERASED, 40), {}],
  ['a type of a newer version', other(127, 4), {}],
])('%s has its documented fields, final or not', (_, said, fields) => {
  const lines: string[] = [];
  const output = { line: (line: string) => lines.push(line) } as unknown as BufferedStdout;
  const machine = new JsonInterface(output, {
    peer: () => null,
    quit: () => undefined,
    fork: () => false,
  });
  machine.show({ kind: 'pending', message: decodedMessageOf(said, 3, () => true) });
  const by = { author: keyOf(1), person: keyOf(1) };
  const waits = { event: 'provisional', message: idOf(2), ...by, n: 3, text: null };
  expect(JSON.parse(lines.join())).toEqual({ ...waits, ...fields });
  const written = entryFields(story([1], said)[1] as never, by.person);
  const final = JSON.parse(`{${written}}`) as object;
  expect(final).toEqual({
    seq: 2,
    epoch: [4, 1],
    kind: 'message',
    message: idOf(2),
    ...by,
    text: null,
    sentAt: expect.any(Number) as number,
    hash: expect.any(String) as string,
    ...fields,
  });
});

/** An interface on a fake peer that has message 1 by Ada and message 2 by Ben. `told` records peer calls and output. */
function driven(): { readonly machine: JsonInterface; readonly told: unknown[] } {
  const told: unknown[] = [];
  const say =
    (what: string) =>
    (asked: object): Promise<SendOutcome> => {
      told.push([what, { ...asked }]);
      return Promise.resolve(ok(''));
    };
  const messages = {
    prepareEdit: async (asked) => ok(() => say('edit')(asked)),
    enqueueText: say('send'),
    threadOf: async (id) => (id === idOf(2) ? { thread: idOf(1), topic: 'trip' } : {}),
    react: say('react'),
    prepareDeletion: async (asked) => ok(() => say('delete')(asked)),
    isOwn: ({ author }) => author === keyOf(1),
  };
  const lookedUp: string[] = [];
  const peer = {
    messages,
    topics: { errorInTopicOf: async () => null },
    history: {
      find: async (id: string) => {
        lookedUp.push(id);
        return [messageOf(1, 1), messageOf(2, 2)].find((one) => one.id === id) ?? null;
      },
      // Message 9 arrives while the disk is read for its command.
      mayStillArrive: (id: string) => id === idOf(9) && !lookedUp.includes(id),
    },
  } as unknown as Peer;
  const output = {
    line: (line: string) => told.push(JSON.parse(line)),
  } as unknown as BufferedStdout;
  const headless = { peer: () => peer, quit: () => told.push('quit'), fork: () => false };
  return { machine: new JsonInterface(output, headless), told };
}

test('a text is stored as given, whatever "format" says', async () => {
  const { machine, told } = driven();
  const [text, message] = ['- ||he||\n- *she*', idOf(1)];
  for (const format of [undefined, true]) {
    machine.handleLine(JSON.stringify({ cmd: 'send', text, format }));
    machine.handleLine(JSON.stringify({ cmd: 'edit', message, text, format }));
  }
  await machine.idle();
  const both = [
    ['send', { text }],
    ['edit', { message, text }],
  ];
  expect(told).toEqual([...both, ...both]);
});

test('a reply joins the thread of its parent, and stays there on request', async () => {
  const { machine, told } = driven();
  for (const place of [
    { re: idOf(2) },
    { thread: idOf(2), threadOnly: true },
    { threadOnly: true },
  ])
    machine.handleLine(JSON.stringify({ cmd: 'send', text: 'Yes', ...place }));
  await machine.idle();
  expect(told).toEqual([
    ['send', { text: 'Yes', replyTo: idOf(2), thread: idOf(1) }],
    ['send', { text: 'Yes', thread: idOf(1), isThreadOnly: true, topic: 'trip' }],
    expect.objectContaining({ message: '"threadOnly" needs a "thread" or "re"' }),
  ]);
});

test("rejects commands about unknown messages, and changes to other members' messages", async () => {
  const { machine, told } = driven();
  const commands = [
    { cmd: 'delete', message: idOf(1) },
    { cmd: 'delete', message: idOf(2), ref: 2 },
    { cmd: 'edit', message: idOf(2), text: 'mine', ref: 3 },
    { cmd: 'react', message: idOf(2), emoji: '👍' },
    { cmd: 'react', message: idOf(3), emoji: '👍', ref: 5 },
    { cmd: 'send', text: 'Yes', re: idOf(3), ref: 6 },
    // This message may still arrive.
    { cmd: 'send', text: 'Yes', re: idOf(9), ref: 7 },
    { cmd: 'send', text: 'and then', ref: 8 },
    { cmd: 'quit' },
  ];
  for (const command of commands) machine.handleLine(JSON.stringify(command));
  await machine.idle();
  const refused = (ref: number, why: object): object => {
    return { event: 'error', code: 'BAD_COMMAND', ...why, ref };
  };
  const [others, none] = [
    { reason: 'not-owner', message: 'somebody else has written that message' },
    { reason: 'unknown-message', message: 'this peer has no message with that id' },
  ];
  expect(told).toEqual([
    ['delete', { message: idOf(1) }],
    refused(2, others),
    refused(3, others),
    ['react', { message: idOf(2), emoji: '👍', isOn: true }],
    refused(5, none),
    refused(6, none),
    ['send', { text: 'Yes', replyTo: idOf(9) }],
    ['send', { text: 'and then' }],
    'quit',
  ]);
  expect(machine.idle()).toBeNull();
});

test('`accepted` echoes the ref of its command, and stays before the `final` of the same turn', async () => {
  const lines = [];
  const settlers = [];
  // The outcome reaches the interface some microtasks after the events.
  const renameGroup = async () => await new Promise((settle) => settlers.push(settle));
  const peer = { info: { renameGroup }, rulingsFrom: () => NO_RULINGS };
  const output = { line: (line) => lines.push(JSON.parse(line)) };
  const machine = new JsonInterface(output, { peer: () => peer });
  for (const ref of ['a', 'b'])
    machine.handleLine(JSON.stringify({ cmd: 'name-group', name: ref, ref }));
  const accept = (n) => machine.show({ kind: 'durable', message: { id: idOf(n) } });
  settlers[0](ok(idOf(1)));
  accept(1);
  // A record that no command awaits, such as the deletion of an edit.
  accept(2);
  settlers[1](ok(idOf(3)));
  accept(3);
  machine.showFinal(story([1], messageOf(1, 1)).slice(1));
  await expect
    .poll(() => lines.map(({ event, message, ref }) => [event, message, ref]))
    .toEqual([
      ['accepted', idOf(1), 'a'],
      ['accepted', idOf(2), undefined],
      ['accepted', idOf(3), 'b'],
      ['final', idOf(1), undefined],
    ]);
});

test('no line has a separator at which a reader of lines would split it', () => {
  const text = 'one\u2028two\u2029three';
  const place = { seq: 3, epoch: { number: 1, leader: 1 }, kind: 'message', hash: [] };
  const lines: string[] = [];
  const output = { line: (line: string) => lines.push(line) } as unknown as BufferedStdout;
  const machine = new JsonInterface(output, { peer: () => null, quit() {}, fork: () => false });
  machine.show({ kind: 'pending', message: decodedMessageOf(says(2, 1, text), 3, () => true) });
  machine.showError({ code: 'DISK', message: text, fatal: true });
  machine.reject('unreadable-line', 'no', correlationIdOf(text));
  machine.showFinal([{ ...says(2, 1, text), ...place }]);
  machine.reply('warning', { text }, undefined);
  machine.showTraceEvents([{ text }]);
  expect(lines.join()).not.toMatch(/[\u2028\u2029]/);
  expect(lines.map((line) => JSON.parse(line))).toMatchObject([
    { text },
    { message: text },
    { ref: text },
    { text },
    { text },
    { facts: [{ text }] },
  ]);
});
