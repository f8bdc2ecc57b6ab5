/** main/cli/README.md names every field that real peers emit on the JSON interface, and no others. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { startTestFileServer } from '../../main/server/testing/test-file-server.ts';
import { MEMBER_JSON_NAMES } from '../../shared/status/json.ts';
import { home, root, start, startAlone } from './fixtures/headless-contract.ts';
import { twoRelays } from './fixtures/mailbox.ts';
import { ADA, BEN, groupWith } from './fixtures/restore.ts';
import type { PeerProcess } from './peer-process.ts';

/** Events that the session below does not provoke, or not every time. */
const RARE_EVENTS = [
  'progress',
  'gone-on',
  'saved',
  'warning',
  'admin-invite',
  'needs-admin',
  'server-removed',
  ...['asks', 'admit', 'ask-ended', 'asking', 'ask-lost'],
];

/** Likewise the fields of the other events. */
const RARE_FIELDS: Readonly<Record<string, readonly string[]>> = {
  provisional: ['detached'],
  final: [
    ...['retired', 'reduces', 'movedUp', 'reach', 'call', 'hole', 'nextTopic', 'program'],
    'expired',
  ],
  history: ['cut'],
  error: ['outcome'],
  invite: ['asks'],
};

function read(file: string): string {
  return readFileSync(join(root, file), 'utf8');
}

/** The cells of the table rows under a heading of the page, for the rows that begin with a name. */
function rowsUnder(heading: string): readonly (readonly string[])[] {
  const parts = read('main/cli/README.md').split(/^#+ /m);
  const part = parts.find((text) => text.startsWith(`${heading}\n`)) ?? '';
  return (part.match(/^\| `(?!event`).*/gm) ?? []).map((row) => row.slice(2).split(' | '));
}

function namesIn(cell = ''): readonly string[] {
  return cell.match(/[\w-]+/g) ?? [];
}

function fieldsUnder(heading: string): readonly string[] {
  return rowsUnder(heading).flatMap(([names]) => namesIn(names));
}

/** `status` publishes these types whole, so their optional fields count as emitted. */
function optionalFieldsOf(...types: readonly string[]): readonly string[] {
  const source = ['model', 'status/group-info', 'status/peer']
    .map((name) => read(`shared/${name}.ts`))
    .join('');
  return types.flatMap((type) => {
    const body = new RegExp(`^export interface ${type} .*?^}`, 'ms').exec(source)[0];
    return body.match(/(?<=^ {2}readonly )\w+(?=\?:)/gm) ?? [];
  });
}

function keysOf(objects: readonly object[]): readonly string[] {
  return objects.flatMap(Object.keys).filter((key) => key !== 'event' && key !== 'ref');
}

function sorted(...lists: readonly (readonly string[])[]): readonly string[] {
  return [...new Set(lists.flat())].toSorted();
}

/** Writes each kind of record that a command can write, and returns the id of a message with a file. */
async function writeRecords(peer: PeerProcess): Promise<string> {
  const address = 'https://example.org/';
  const message = await peer.say({ cmd: 'send', text: `@all ${address}`, topic: 'Trip' });
  const list = await peer.say({ cmd: 'list', text: 'Who rides?', options: ['Train', 'Car'] });
  await peer.say({ cmd: 'preview', message, address, title: 'Cabin' });
  // The edit erases the preview.
  await peer.until('the preview is final', () => peer.final.some((entry) => 'previews' in entry));
  await peer.say({ cmd: 'edit', message, text: 'Hello' });
  // The deletion erases the edit.
  await peer.until('the edit is final', () => peer.final.some((entry) => 'edits' in entry));
  for (const command of [
    { cmd: 'send', text: 'By train', thread: list, threadOnly: true },
    { cmd: 'react', message, emoji: '👍' },
    { cmd: 'move', message, topic: null },
    { cmd: 'restrict-info' },
    { cmd: 'restrict-invites' },
    { cmd: 'disappear', seconds: 604_800 },
    { cmd: 'pin', message },
    { cmd: 'hide', message },
    { cmd: 'delete', message },
    { cmd: 'pick', message: list, option: 1 },
    { cmd: 'add-option', message: list, label: 'Bus' },
    { cmd: 'close-list', message: list },
    { cmd: 'list', text: 'Regatta', start: '2027-03-27' },
    { cmd: 'name-self', name: 'Ada' },
    { cmd: 'name-group', name: 'Lake' },
    { cmd: 'description', text: 'In July' },
    { cmd: 'picture', file: join(root, 'build/icons/32x32.png') },
    { cmd: 'group-picture', file: join(root, 'build/icons/32x32.png') },
  ])
    await peer.say(command);
  writeFileSync(join(home, 'plan.txt'), 'Leave at nine.');
  const file = await peer.say({ cmd: 'send', file: join(home, 'plan.txt'), re: list });
  await peer.until('all is final', () => peer.final.some((entry) => entry.message === file));
  await peer.ask({ cmd: 'result', message: list });
  return file;
}

/** Everything that a founder and a second member emit in a session with every kind of query. */
async function emittedEvents(): Promise<readonly { readonly event: string }[]> {
  const relays = (await twoRelays()).flatMap(({ url }) => ['--mailbox', url]);
  const server = await startTestFileServer();
  onTestFinished(server.close);
  const ada = startAlone('--verify', '--facts', '--file-server', server.url, ...relays);
  await ada.event('ready');
  const file = await writeRecords(ada);
  await ada.ask({ cmd: 'save', message: file, to: join(home, 'saved.txt') });
  const queries = ['invites', 'link-device', 'devices', 'code', 'group-code', 'history', 'check'];
  for (const cmd of [...queries, 'mail-deliveries', 'stay-out', 'unknown']) await ada.ask({ cmd });

  const joining = ['--json', '--port', '0', '--invite', await ada.invite()];
  const ben = start('--id', '2', ...joining);
  await ben.event('file');
  ben.send({ cmd: 'leave' });
  await ben.ended();
  await ada.until('Ben has left', () => ada.final.some((entry) => 'departs' in entry));

  // The lower of two voters is no quorum.
  const cleo = start('--id', '3', ...joining);
  await ada.statusWhere('Cleo leads a pair', (is) => is.leader === 3 && is.lists.join() === '1,3');
  await cleo.kill();
  await ada.say({ cmd: 'send', text: 'Anybody?' });
  await ada.event('provisional');
  return [ada, ben].flatMap((peer) => [...peer.events, ...peer.final]);
}

test('the documented events and fields are the emitted ones', async () => {
  const events = await emittedEvents();
  const named = (name: string) => events.filter(({ event }) => event === name);
  const documented = new Map(
    rowsUnder('Events').map(([name, fields]) => [namesIn(name)[0] ?? '', namesIn(fields)]),
  );
  const emittedNames = events.map(({ event }) => event);
  expect(sorted([...documented.keys()])).toEqual(sorted(emittedNames, RARE_EVENTS));

  const ofMessages = fieldsUnder('Messages');
  documented.set('final', [...(documented.get('final') ?? []), ...ofMessages]);
  documented.set('status', fieldsUnder('Status'));
  const rare: typeof RARE_FIELDS = {
    ...RARE_FIELDS,
    status: [...optionalFieldsOf('PeerStatus', 'ReplicaStatus', 'GroupInfoView'), 'activity'],
  };
  for (const [name, fields] of documented) {
    if (RARE_EVENTS.includes(name)) continue;
    // Any record can be provisional; its fields are checked in `final`.
    const emitted = keysOf(named(name)).filter(
      (field) => name !== 'provisional' || !ofMessages.includes(field),
    );
    expect.soft(sorted(fields), name).toEqual(sorted(emitted, rare[name] ?? []));
  }

  const members = [
    ...named('status').flatMap((status) => status.members),
    ...named('devices').flatMap(({ devices }) => devices),
  ];
  expect(sorted(fieldsUnder('Members'))).toEqual(
    sorted(
      keysOf(members as object[]),
      optionalFieldsOf('MemberDevice').map((name) => MEMBER_JSON_NAMES[name] ?? name),
    ),
  );
});

test('`succession` appears only without a quorum, and `activity` only with one', async () => {
  const group = await groupWith([BEN]);
  const ben = group.peer(BEN);
  const facts = { isInformed: expect.any(Boolean), activeAt: expect.any(Object) };
  expect(await ben.status()).toMatchObject({ established: true, activity: facts });
  await group.peer(ADA).kill();
  const alone = await ben.statusWhere('no quorum', ({ established }) => !established);
  expect(alone).toMatchObject({ succession: facts });
  for (const status of ben.events.filter(({ event }) => event === 'status'))
    expect(status).not.toHaveProperty(status.established ? 'succession' : 'activity');
});
