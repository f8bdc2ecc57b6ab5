/** Per-topic drafts, from the renderer's requests to the settings file. */
import { keyOf } from '../../../shared/protocol/testing/entries.ts';
import { createLogger } from '../../platform/logger.ts';
import type { GroupManager } from '../group-manager.ts';
import { emptySettingsJson } from '../settings/migrations/settings-json.ts';
import { type SettingsStore, openSettingsStore } from '../settings/settings-store.ts';
import { FakePeer, ready, statusAt } from '../testing/fake-peer.ts';
import { createGroupFixture } from '../testing/group-fixture.ts';
import type { WindowController } from '../../user/window/window-controller.ts';
import { filesWith } from '../settings/testing/stored.ts';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';

const logger = createLogger({ level: 'silent' });
const group = 'club';
const [TRIP, FOOD] = ['aa'.repeat(8), 'bb'.repeat(8)];
const reply = { kind: 'reply', message: '01890a5d-ac96-774b-bcce-b302099a8057' } as const;

let root: string;
let fakePeer: FakePeer;
let store: SettingsStore;
let manager: GroupManager;
let controller: WindowController;
let user;

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'lockstep-drafts-'));
});

afterEach(async () => {
  await quit();
  rmSync(root, { recursive: true });
});

/** A settings file with one draft for the whole group, as the releases write it. */
function writeReleased(topic: string | undefined, draft: object = {}): void {
  const record = {
    ref: group,
    group: 'aa',
    id: 7,
    name: 'Ada',
    host: '127.0.0.1',
    port: 6001,
    title: '',
    openedAt: 1,
    activeAt: 1,
    joinedAt: 1,
    readTo: null,
    announced: null,
    topic,
    people: {},
    compared: [],
    diverged: false,
  };
  const file = {
    version: 1,
    groups: [record],
    settings: emptySettingsJson.settings,
    drafts: {},
    aims: {},
    ...draft,
    place: null,
    closingExplained: true,
  };
  writeFileSync(join(root, 'lockstep.json'), JSON.stringify(file));
}

async function start(ids = [TRIP, FOOD]): Promise<void> {
  const topics = ids.map((id) => ({ id, name: id, by: keyOf(2), isClosed: false }));
  fakePeer = new FakePeer();
  fakePeer.startupEvents = [ready];
  fakePeer.status = (commit) => ({ ...statusAt(commit), topics });
  store = openSettingsStore(root, logger);
  ({ manager, controller, user } = createGroupFixture(fakePeer.open, store));
  await manager.openAll();
  await expect.poll(() => manager.get(group)?.phase.kind).toBe('open');
}

async function quit(): Promise<void> {
  await manager.shutDown();
  store.flush();
}

async function draftIn(topic: string | null) {
  await manager.get(group)?.selectTopic({ topic });
  const snapshot = await controller.getSnapshot({ group });
  return [snapshot?.draft, snapshot?.draftTarget];
}

test('each topic keeps its own text and target across a restart, until the group is left', async () => {
  writeReleased(undefined);
  await start();
  controller.drafts.saveDraft({ group, text: 'for everybody' });
  controller.drafts.saveDraft({ group, text: 'the tent', topic: TRIP });
  controller.drafts.saveDraftTarget({ group, draftTarget: reply, topic: TRIP });
  await draftIn(FOOD);
  await quit();
  await start();
  expect(controller.view().groups).toMatchObject([{ draftTopics: [null, TRIP], shownTopic: FOOD }]);
  expect(await draftIn(FOOD)).toEqual(['', null]);
  expect(await draftIn(null)).toEqual(['for everybody', null]);
  expect(await draftIn(TRIP)).toEqual(['the tent', reply]);
  await user.leaveGroup({ group });
  expect(['tent', 'everybody', 'reply'].flatMap((text) => filesWith(root, text))).toEqual([]);
});

test.each([
  [TRIP, null],
  [null, TRIP],
])(
  "a released version's draft opens in the topic where it was typed (%s)",
  async (shown, other) => {
    writeReleased(shown ?? undefined, { drafts: { club: 'the tent' }, aims: { club: reply } });
    await start();
    expect(await controller.getSnapshot({ group })).toMatchObject({
      draft: 'the tent',
      draftTarget: reply,
    });
    expect(await draftIn(other)).toEqual(['', null]);
  },
);

test('returned texts keep their order, above what was typed', async () => {
  writeReleased(TRIP);
  await start();
  controller.drafts.saveDraft({ group, text: 'and more' });
  for (const text of ['one', 'two']) controller.drafts.returnToDraft({ group, text });
  expect(await draftIn(null)).toEqual(['one\ntwo\nand more', null]);
  controller.drafts.saveDraft({ group, text: 'one' });
  controller.drafts.returnToDraft({ group, text: 'three' });
  expect(await draftIn(null)).toEqual(['three\none', null]);
});

test('the draft of a topic that no longer exists moves to the view of all topics', async () => {
  writeReleased(TRIP, { drafts: { club: 'the tent' } });
  await start([FOOD]);
  expect(await draftIn(null)).toEqual(['the tent', null]);
  expect(store.draftScopes(group)).toEqual([{}]);
});
