/** The startup action for various command lines, with and without stored groups. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { formatInvite } from '../peer/keys/invite.ts';
import { founder, ticketBy } from '../peer/keys/testing/groups.ts';
import { createLogger } from '../platform/logger.ts';
import { readCommandLine } from './command-line.ts';
import { prefillFrom, runStartupAction } from './startup-action.ts';
import { openSettingsStore, type SettingsStore } from '../groups/settings/settings-store.ts';
import type { GroupManager } from '../groups/group-manager.ts';
import { FIRST_PROPOSED_PORT } from '../util/addresses.ts';
import { nextFreePort } from '../platform/network/free-port.ts';
import { createGroupFixture } from '../groups/testing/group-fixture.ts';
import { FakePeer, ready } from '../groups/testing/fake-peer.ts';
import type { WindowController } from '../user/window/window-controller.ts';
import { filesWith } from '../groups/settings/testing/stored.ts';

const logger = createLogger({ level: 'silent' });
const link = 'lockstep://join/x';
const ada = { id: 7, name: 'Ada', host: '127.0.0.1', port: 0 };

let root: string;
let settingsStore: SettingsStore;
let fakePeer: FakePeer;
let manager: GroupManager;
let controller: WindowController;
/** The clipboard's text, and how often the app has read it. */
let copied: string;
let timesRead: number;

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'lockstep-first-step-'));
  settingsStore = openSettingsStore(root, logger);
  fakePeer = new FakePeer();
  copied = '';
  timesRead = 0;
});

afterEach(async () => {
  await manager.shutDown();
  settingsStore.flush();
  rmSync(root, { recursive: true });
});

/** Stores groups, each in a folder named `ref`. */
function know(...known: { readonly id: number; readonly ref: string; readonly at: number }[]) {
  for (const { id, ref, at } of known) {
    const seen = {
      openedAt: at,
      activeAt: at,
      readTo: null,
      notificationLevel: null,
      joinedAt: 1,
      people: {},
      verifiedKeys: [],
      diverged: false,
    };
    settingsStore.saveGroup({
      ...ada,
      port: 6001,
      id,
      ref,
      origin: ready.origin,
      title: '',
      ...seen,
    });
  }
}

async function start(...words: string[]): Promise<void> {
  const line = readCommandLine(words);
  const readClipboard = (): Promise<string> => {
    timesRead += 1;
    return Promise.resolve(copied);
  };
  ({ manager, controller } = createGroupFixture(fakePeer.open, settingsStore, {
    prefill: prefillFrom(line),
  }));
  await runStartupAction({ manager, controller, settingsStore, readClipboard }, line);
}

test('a default port is replaced if another app takes it first', async () => {
  fakePeer.portInUse = await nextFreePort('0.0.0.0', FIRST_PROPOSED_PORT + 1);
  // This group has the first port.
  know({ id: 5, ref: 'other', at: 1 });
  await start('--id', '2', '--seed', '1:127.0.0.1:7001');
  expect(controller.view().start.error).toBeNull();
  expect(fakePeer.opened.filter(({ id }) => id === 2).at(-1)?.port).not.toBe(fakePeer.portInUse);
});

const asItWas = { ...ada, name: null, port: expect.any(Number), seeds: [], inviteLink: null };

test.each<[string, object]>([
  ['', asItWas],
  ['--name Zoe', { ...asItWas, name: 'Zoe' }],
  ['--host localhost', { ...asItWas, host: 'localhost' }],
  ['--port 6011', { ...asItWas, port: 6011 }],
  ['--id 7', asItWas],
  ['--seed h:1 --seed 2:i:2', { ...asItWas, seeds: ['h:1', '2:i:2'] }],
  ['--start-group', asItWas],
  [`--invite ${link}`, asItWas],
  ['--id 7 --start-group --name Zoe', { ...asItWas, name: 'Zoe' }],
])('the group that was on screen last is shown, and opens with “%s”', async (words, options) => {
  know({ id: 5, ref: 'bb', at: 1 }, { id: 7, ref: 'aa', at: 2 });
  fakePeer.startupEvents = [ready];
  await start(...words.split(' '));
  expect(controller.view().selected).toBe('aa');
  expect(fakePeer.opened[0]).toMatchObject({ ...options, data: settingsStore.folderOf('aa') });
  // The others open once the window has loaded the first.
  await controller.getSnapshot({ group: 'aa' });
  await vi.waitFor(() => expect(fakePeer.opened).toHaveLength(2));
  expect(fakePeer.opened[1]).toMatchObject({
    ...asItWas,
    id: 5,
    data: settingsStore.folderOf('bb'),
  });
});

test('the other groups open even if no window ever loads the first', async () => {
  know({ id: 5, ref: 'bb', at: 1 }, { id: 7, ref: 'aa', at: 2 });
  fakePeer.startupEvents = [ready];
  await start();
  expect(fakePeer.opened).toHaveLength(1);
  await vi.waitFor(() => expect(fakePeer.opened).toHaveLength(2));
});

test.each<[string, object]>([
  ['--start-group', { inviteLink: null, seeds: [] }],
  ['--start-group --seed h:1', { inviteLink: null, seeds: [] }],
  [`--invite ${link}`, { inviteLink: link, seeds: [] }],
  ['--seed h:1', { inviteLink: null, seeds: ['h:1'] }],
])('a different id creates another member in its own folder with “%s”', async (words, options) => {
  know({ id: 7, ref: 'aa', at: 1 });
  await start('--id', '8', ...words.split(' '));
  expect(fakePeer.opened[0]).toMatchObject({ ...options, id: 8, name: 'Ada' });
  expect(fakePeer.opened[0]?.data).not.toBe(settingsStore.folderOf('aa'));
  expect(controller.view().groups).toHaveLength(2);
});

test.each<[string, readonly string[], readonly number[], object]>([
  ['nothing, where no group is known', [], [], { error: null }],
  ['another id', ['--id', '8'], [7], { error: null, proposed: { id: 8 } }],
  ['a link', [link], [7], { error: null, inviteLink: link }],
  [
    'a bad option',
    ['--port', 'many', '--start-group'],
    [7],
    { error: { field: null, code: 'BAD_OPTION', message: expect.stringMatching(/^--port takes/) } },
  ],
])('%s leads to the start screen', async (_what, words, known, card) => {
  know(...known.map((id) => ({ id, ref: 'aa', at: 1 })));
  await start(...words);
  await vi.waitFor(() => expect(controller.view()).toMatchObject({ selected: null, start: card }));
  // The stored groups open anyway.
  expect(fakePeer.opened).toHaveLength(known.length);
});

test('a group that fails to start leads to the start screen with the error', async () => {
  fakePeer.refusal = 'PORT_IN_USE';
  await start('--start-group');
  const { selected, start: card } = controller.view();
  expect([selected, card.error?.code]).toEqual([null, 'PORT_IN_USE']);
});

test('a group that the user has selected meanwhile stays selected', async () => {
  know({ id: 7, ref: 'aa', at: 1 });
  let begin = (): void => undefined;
  fakePeer.started = new Promise((resolve) => {
    begin = resolve;
  });
  const first = start('--id', '8', '--start-group');
  await vi.waitFor(() => expect(fakePeer.opened).toHaveLength(1));
  controller.select(null);
  begin();
  await first;
  expect(controller.view()).toMatchObject({ selected: null, groups: [{}, {}] });
});

describe('an invite on the clipboard', () => {
  const invitation = formatInvite({
    groupId: new Uint8Array(16).fill(1),
    bearerInvite: ticketBy(founder),
    groupName: 'Lake weekend',
    seeds: ['1:10.0.0.1:6001'],
  });

  /** The app ends, and starts again. */
  async function startAgain(): Promise<void> {
    await manager.shutDown();
    settingsStore = openSettingsStore(root, logger);
    await start();
  }

  test.each([
    ['alone', invitation],
    ['in a message', `My PIN is 1234. Come along: ${invitation}\nSee you!`],
    ['behind the address of a site', `https://chat.example/join/#${invitation}`],
  ])('prefills the start screen at the first start, %s, and never again', async (_, text) => {
    copied = text;
    await start();
    expect(controller.view()).toMatchObject({
      selected: null,
      start: { inviteLink: invitation, isFromClipboard: true },
    });
    expect(JSON.stringify(controller.view())).not.toContain('PIN');
    await startAgain();
    expect(controller.view().start).toMatchObject({ inviteLink: '', isFromClipboard: false });
    expect(timesRead).toBe(1);
    expect([filesWith(root, 'lockstep:'), filesWith(root, 'PIN')]).toEqual([[], []]);
  });

  test('is not read if the app has a group or the command line gives an action', async () => {
    copied = invitation;
    await start('--port', 'many');
    await startAgain();
    expect(timesRead).toBe(0);
    know({ id: 7, ref: 'aa', at: 1 });
    await startAgain();
    expect(timesRead).toBe(0);
  });

  test('other clipboard text is ignored', async () => {
    copied = 'The chat is called lockstep://';
    await start();
    expect(controller.view().start).toMatchObject({ inviteLink: '', isFromClipboard: false });
  });
});
