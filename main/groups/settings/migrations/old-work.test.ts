import { expect, test } from 'vitest';
import { SILENT, temporaryFolder } from '../../../peer/testing/peers.ts';
import { stageSettings } from '../data-root.ts';
import { openSettingsStore } from '../settings-store.ts';
import { stageText, storedSettings, storedText } from '../testing/stored.ts';

const [ref, origin, person] = ['a', 'ab'.repeat(16), 'cd'.repeat(32)];
const GROUP = {
  ...{ ref, origin, id: 1, name: 'Ada', host: '127.0.0.1', port: 1, title: 'Club', joinedAt: 1 },
  ...{ diverged: false, notificationLevel: null, verifiedKeys: [] },
  ...{ openedAt: 0, activeAt: 0, readTo: null, people: {} },
};

test('the work in old fields becomes jobs, once', () => {
  const root = temporaryFolder();
  const clubMove = { stage: 'running', adminLink: 'link', server: { origin: 'o', pass: 'p' } };
  const groups = [{ ...GROUP, leaving: 'depart', inCallSince: 5, clubMove }];
  stageSettings(root, { ...storedSettings(root), groups });
  const stage = (table, json) => stageText(root, table, JSON.stringify(json));
  const inboxes = (invitation) => ({ [origin]: { invitations: [invitation] } });
  stage('people', {
    tasks: [{ kind: 'report', group: origin, person }],
    claims: [{ group: ref, person, name: 'Ada', until: 7 }],
    lockOuts: [{ group: origin, person, until: 7 }],
    sent: [{ id: '1', group: origin, carrier: origin, person }],
    inboxes: inboxes({ id: '2', isAccepted: true }),
  });
  stage('direct', {
    foundings: [{ ref, group: origin, person }],
    inboxes: inboxes({ chat: origin, isAccepted: true, state: 'open' }),
  });
  stage('recovery', { endedFiles: [{ groups: { [origin]: { invites: ['key'] } } }] });
  for (const _ of ['first start', 'second start']) {
    openSettingsStore(root, SILENT);
    expect(JSON.parse(storedText(root, 'jobs')).jobs).toEqual([
      { kind: 'leaving', ref, mode: 'depart', stage: 'departing' },
      { kind: 'club-move', ref },
      { kind: 'call', ref, since: 5 },
      { kind: 'report', group: origin, person },
      { kind: 'claim', ref, person, name: 'Ada', until: 7 },
      { kind: 'keep-out', group: origin, person, until: 7 },
      { kind: 'invitation', invitation: '1', group: origin, person, target: origin },
      { kind: 'acceptance', group: origin, invitation: '2' },
      { kind: 'chat-founding', ref, group: origin, person },
      { kind: 'chat-acceptance', group: origin, chat: origin },
      { kind: 'revocation', group: origin, invites: ['key'] },
    ]);
  }
  expect(storedSettings(root).groups).toEqual([{ ...GROUP, clubMove }]);
});
