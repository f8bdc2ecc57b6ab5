/** The synced values in the stored fields of earlier versions. */
import { expect, test } from 'vitest';
import { backupFilesOf } from '../groups/settings/data-root.ts';
import { openSettingsStore } from '../groups/settings/settings-store.ts';
import { stageText, storedText } from '../groups/settings/testing/stored.ts';
import { markLost } from '../groups/store/losses.ts';
import { SILENT, temporaryFolder } from '../peer/testing/peers.ts';
import { DirectStore } from './direct/direct-store.ts';
import { PeopleStore } from './people/people-store.ts';
import { ONLY } from '../groups/synced/kinds.ts';
import { PERSON } from '../groups/synced/synced-values.ts';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const [group, person] = ['a'.repeat(32), 'b'.repeat(64)];
const [accepted, answered] = ['c'.repeat(32), 'd'.repeat(32)];

function oldFolder() {
  const root = temporaryFolder();
  const cursor = { from: 1, fork: '', told: [] };
  const chat = { author: person, sentAt: 1, link: 'link', aliases: [] };
  const chats = [
    { ...chat, chat: accepted, state: 'open', isAccepted: true },
    { ...chat, chat: answered, state: 'ignored' },
  ];
  const blocks = [{ person, isOn: true, at: 5 }];
  const direct = {
    inboxes: { [group]: { ...cursor, invitations: chats, blocks } },
    foundings: [{ ref: 'a', group, person }],
    offers: {},
    moved: {},
  };
  const invitation = { group, until: 7, author: person };
  const invitations = [
    { ...invitation, id: accepted, isOpen: true, isAccepted: true },
    { ...invitation, id: answered, isOpen: false },
  ];
  const people = {
    inboxes: { [group]: { ...cursor, invitations, lost: [] } },
    sent: [],
    claims: [{ group: 'a', person, name: 'Ada', until: 7 }],
    lockOuts: [],
    dismissed: [],
  };
  stageText(root, 'direct', JSON.stringify(direct));
  stageText(root, 'people', JSON.stringify(people));
  return root;
}

/** A start that is closed before its services have loaded. */
function startBriefly(root) {
  openSettingsStore(root, SILENT);
  return root;
}

function start(root, reported = []) {
  const settingsStore = openSettingsStore(root, SILENT);
  const direct = new DirectStore({ settingsStore });
  expect(direct.inboxes.keys()).toEqual([group]);
  expect(new PeopleStore({ settingsStore }).inboxes.keys()).toEqual([group]);
  expect(settingsStore.damage.warnings.map(({ about }) => about)).toEqual(reported);
  return root;
}

const startAfterLoss = (root) => start(root, ['direct', 'people']);

/** As if a row of each table had been found damaged. */
function loseRows(root) {
  const { store } = openSettingsStore(root, SILENT);
  for (const table of ['direct', 'people']) markLost(store, table);
  return root;
}

function restoreElsewhere(from) {
  const root = temporaryFolder();
  mkdirSync(join(root, 'groups'));
  for (const [name, text] of backupFilesOf(from)) writeFileSync(join(root, name), text);
  return root;
}

test.each([
  ['one start', [start]],
  ['two starts', [start, start]],
  ['a start that is cut between the conversions', [startBriefly, start]],
  ['a backup from between the conversions', [startBriefly, restoreElsewhere, start]],
  ['a loss between the conversions', [loseRows, startAfterLoss]],
  ['a backup with such a loss', [loseRows, restoreElsewhere, startAfterLoss]],
  ['a backup from after them', [start, restoreElsewhere, start]],
])('tables with old work and old choices give the same jobs and values after %s', (_, steps) => {
  const root = steps.reduce((folder, step) => step(folder), oldFolder());
  expect(JSON.parse(storedText(root, 'jobs')).jobs).toEqual([
    { kind: 'claim', ref: 'a', person, name: 'Ada', until: 7 },
    { kind: 'acceptance', group, invitation: accepted },
    { kind: 'chat-founding', ref: 'a', group, person },
    { kind: 'chat-acceptance', group, chat: accepted },
  ]);
  expect(JSON.parse(storedText(root, 'synced'))).toEqual({
    [`${group}/block/${person}`]: { value: true, at: 5 },
    [`${group}/chatAnswer/${answered}`]: { value: 'ignored', at: 1 },
    [`${group}/isAnswered/${answered}`]: { value: true, at: 1 },
  });
});

test('the profile of an old backup replaces a later one that the app has had', () => {
  const root = temporaryFolder();
  const before = openSettingsStore(root, SILENT).synced;
  before.set(PERSON, 'name', ONLY, { name: 'Ben', copiedInto: [] });
  before.set(PERSON, 'picture', ONLY, { file: null, copiedInto: [] });
  const profile = { name: { value: 'Ada', at: 5 }, ownNames: {} };
  stageText(root, 'profile', JSON.stringify({ profile, copied: {}, told: [] }));
  expect(openSettingsStore(root, SILENT).synced.rowsIn(PERSON)).toEqual([
    ['person/name/', { value: { name: 'Ada', copiedInto: [] }, at: 5 }],
  ]);
});
