/**
 * `npx node bench/worst-cases.ts`: CPU time for inputs that invite quadratic work, at two sizes. Four times the input takes
 * about four times as long if the work is linear, and sixteen times if it is quadratic.
 */
import './set-up.ts';
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { hookMentionsOf, hookPayloadIn, hookTextOf } from '../main/cli/programs/hook-payload.ts';
import { createIdentity } from '../main/peer/keys/identity.ts';
import { RecordWriter } from '../main/peer/record/record-writer.ts';
import { packEntries } from '../main/peer/storage/write-codec.ts';
import { Projector } from '../main/view/projector.ts';
import { must } from '../shared/util/assert.ts';
import { parseText } from '../shared/markup/parse-text.ts';
import { pathologicalTexts } from '../shared/markup/testing/pathological-texts.ts';
import { personKeyFrom } from '../shared/model.ts';
import { keyOf, messageOf } from '../shared/protocol/testing/entries.ts';
import type { Message } from '../shared/protocol/types.ts';
import { ProfileDirectory } from '../shared/record/directories/profile-directory.ts';
import {
  DELETION,
  DEPARTURE,
  EDIT,
  encodeValue,
  REACTION,
  TEXT,
} from '../shared/record/record-types.ts';
import { Roster } from '../shared/record/roster/roster.ts';
import { unsigned } from '../shared/record/testing/unsigned.ts';
import { contentAfterChanges } from '../shared/view/changes.ts';
import { EMPTY_FOLD_STATE, foldEntries, NO_RULINGS } from '../shared/view/fold.ts';
import { namesSelf, story } from '../shared/view/testing/log-builder.ts';
import { NO_CLOCKS } from '../shared/view/written-at.ts';
import { scratchFolder } from './scratch.ts';

const GROUP = new Uint8Array(16).fill(7);
const root = scratchFolder();

/** Prepares an input of this size, and returns the work to measure. */
type Case = (size: number) => () => unknown;

function times<Item>(count: number, make: (n: number) => Item): readonly Item[] {
  return Array.from({ length: count }, (_, index) => make(index + 1));
}

const departures: Case = (size) => {
  const body = unsigned(DEPARTURE, new Uint8Array(0));
  const entries = times(size, (n) => ({ ...messageOf(n, n), seq: n, body }));
  const roster = new Roster(keyOf(1), { hasValidSignature: () => true, verify: () => true });
  const profiles = new ProfileDirectory(
    () => true,
    () => roster,
  );
  return () => entries.map((entry) => profiles.applyFinal(entry));
};

const reactions: Case = (size) => {
  const reaction = { kind: 'reaction', message: 'm', emoji: '👍', isOn: true } as const;
  const changes = times(size, (n) => ({ ...reaction, author: `person ${n}` }));
  return () => contentAfterChanges({ kind: 'text', text: 'Hi' }, 'ada', changes);
};

const names: Case = (size) => {
  const entries = story([1], ...times(size, (n) => namesSelf(n, n, `Ada ${n}`)));
  return () => foldEntries(EMPTY_FOLD_STATE, entries, () => true);
};

/** Each edit is deleted again, which restores the text. The text grows with their number. */
const deletedEdits: Case = (size) => {
  const identity = createIdentity();
  const writer = new RecordWriter(GROUP, identity, null);
  const write = (type: number, content: Uint8Array): Message => ({
    ...must(writer.write([{ sentAt: 1, type, content }])[0], 'one record'),
    author: identity.publicKey,
  });
  const text = write(TEXT, Buffer.from(times(size * 30, (n) => `w${n}`).join(' ')));
  const changes = times(size, () => {
    const edit = write(EDIT, encodeValue(EDIT, { message: text.id, text: 'a slip' }));
    const reaction = encodeValue(REACTION, { message: text.id, emoji: '🛶', isOn: true });
    return [
      edit,
      write(DELETION, encodeValue(DELETION, { message: edit.id })),
      write(REACTION, reaction),
    ];
  });
  const log = story([1], text, ...changes.flat());
  let applied = 0;
  const projector = new Projector(
    {
      folder: mkdtempSync(join(root, 'group-')),
      origin: GROUP,
      selfPerson: personKeyFrom(identity.publicKey),
    },
    {
      requestEntries: (from) => {
        const packed = packEntries(log.slice(from - 1));
        setImmediate(() =>
          projector.applyChunk({ packed, rulings: NO_RULINGS, clocks: NO_CLOCKS }),
        );
      },
      onUpdate: ({ seq }) => void (applied = seq),
      onRebuild: () => undefined,
      onFailed: ({ message }) => {
        throw new Error(message);
      },
    },
  );
  const isApplied = (): boolean => applied === log.length;
  return async () => {
    projector.commitTo(log.length);
    while (!isApplied()) await nextTurn();
    projector.close();
  };
};

function repeatedText(unit: string): (units: number) => object {
  return (units) => ({ text: `${unit.repeat(units)}@a` });
}

/** Hostile payloads of a hook, each of a number of units. */
const HOOK_PAYLOADS: Readonly<Record<string, (units: number) => object>> = {
  'unfinished escapes': repeatedText('\u001b]'),
  'unfinished colour codes': repeatedText('\u001b[1;'),
  'overwritten steps': repeatedText('ab\r\u001b[Kc\b'),
  'open links': repeatedText('<https://a|'),
  'labelled links': repeatedText('<http://a.b|c> '),
  'open marks': repeatedText('*a _b ~c '),
  'half emoji': repeatedText(':a_b'),
  'words that become code': repeatedText('**a** $x$ ||b|| '),
  'lines that become code': repeatedText('*a*$`b`$x$\n'),
  'lines of a dollar sign': repeatedText('$\n'),
  'attachment fields': (units) => ({
    attachments: [{ fields: times(units, () => ({})), mrkdwn_in: times(units, () => 0) }],
  }),
};

function hookCase(payloadOf: (units: number) => object): Case {
  return (units) => {
    const body = Buffer.from(JSON.stringify(payloadOf(units)));
    return () => {
      const payload = must(hookPayloadIn(body), 'a JSON object');
      return hookMentionsOf(payload, hookTextOf(payload), []);
    };
  };
}

/** The most units that a hook takes: its body has at most 4 MiB. */
function unitsMaxOf(payloadOf: (units: number) => object): number {
  const bytesOf = (units: number): number => JSON.stringify(payloadOf(units)).length;
  return Math.floor((4_095 * 1024) / (bytesOf(2) - bytesOf(1)));
}

async function cpuMs(work: () => unknown): Promise<number> {
  const before = process.cpuUsage();
  await work();
  const { system, user } = process.cpuUsage(before);
  return (system + user) / 1_000;
}

async function report(what: string, size: number, prepare: Case): Promise<void> {
  await prepare(size / 4)();
  const quarter = await cpuMs(prepare(size / 4));
  const whole = await cpuMs(prepare(size));
  const columns = [quarter, whole].map((ms) => `${ms.toFixed(1)} ms`.padStart(12));
  console.log(`${size} ${what}`.padEnd(60) + columns.join(''));
}

console.log(`${''.padEnd(60)}${'a quarter'.padStart(12)}${'all'.padStart(12)}`);
await report('departures', 10_000, departures);
await report('reactions to one message', 20_000, reactions);
await report('name records', 10_000, names);
await report('deleted edits of a long text', 300, deletedEdits);
for (const [index, [name]] of pathologicalTexts(0).entries()) {
  await report(`characters of ${name}`, 64 * 1024, (size) => {
    const [, text] = must(pathologicalTexts(size)[index], 'the same cases at each size');
    return () => parseText(text);
  });
}

console.log(
  `\n${'a hook’s body'.padEnd(60)}${['200 units', '2000 units', 'the limit'].map((title) => title.padStart(12)).join('')}`,
);
for (const [name, payloadOf] of Object.entries(HOOK_PAYLOADS)) {
  const unitsMax = unitsMaxOf(payloadOf);
  let line = `${name}, at most ${unitsMax}`.padEnd(60);
  for (const units of [200, 2_000, unitsMax])
    line += `${(await cpuMs(hookCase(payloadOf)(units))).toFixed(1)} ms`.padStart(12);
  console.log(line);
}
