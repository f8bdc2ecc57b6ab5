/** Calls between whole apps. The media layer is a stand-in whose links come up once they have both descriptions. */
import { expect, test } from 'vitest';
import { describeCallFor } from '../../../shared/i18n/row-text.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { selfMemberOf } from '../../../shared/persons.ts';
import { decodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import { storedText } from '../../groups/settings/testing/stored.ts';
import { until } from '../../peer/testing/peers.ts';
import { sleep } from '../../util/clock.ts';
import { TestApp } from '../devices/testing/apps.ts';
import {
  answer,
  contactIn,
  invitersAt,
  meet,
  peerIn,
  untilChatting,
  writeTo,
} from '../direct/testing/chats.ts';

const ADDRESS = '192.168.7.7';
/** Brings up the link with this description. */
const answerers = new Map();

/** With `connects: false` the links stay half open. */
async function call(app, title, { connects = true } = {}) {
  const { reportCall, startCall, watchCall } = app.user.calls.requests;
  await startCall({ group: app.group(title).ref, mustExist: false });
  await reportCall({ report: { kind: 'ready' } });
  void (async () => {
    for (let session = await watchCall({ after: null }); session !== null;) {
      for (const { id: link, remote, role } of session.partners.flatMap(({ links }) => links)) {
        const sdp = `${ADDRESS} ${app.name} ${link}`;
        const connect = () => reportCall({ report: { kind: 'up', link } });
        answerers.set(sdp, connect);
        await reportCall({ report: { kind: 'described', link, sdp } });
        if (connects && role === 'offer' && remote !== null)
          await Promise.all([connect(), answerers.get(remote)()]);
      }
      session = await watchCall({ after: session.version });
    }
  })();
}

async function partnersOf(app) {
  const session = await app.user.calls.requests.watchCall({ after: null });
  return session?.partners.map(({ name, state }) => `${name} ${state}`).toSorted() ?? null;
}

async function addressesAt(app, title) {
  const notes = await peerIn(app, title).notes.read('calls');
  return notes.filter(({ content }) => decodeUtf8(content).includes(ADDRESS)).length;
}

const callsOf = (app) => app.user.view().calls;
const notified = (app) =>
  [...app.ringing.values()].filter(({ tag }) => tag.endsWith(' call')).map(({ body }) => body);
const linesOf = (app, title) =>
  app
    .group(title)
    .snapshot()
    .conversation.rows.flatMap((row) => (row.kind === 'call' ? row.outcome : []));

/** The conversation's lines about calls as the user reads them, the last line in the list of chats, and its unread count. */
function shownAt(app, title) {
  const { rows } = app.group(title).snapshot().conversation;
  const calls = rows.filter(({ kind }) => kind === 'call');
  const { newest, unread } = app.card(title);
  const lines = calls.map((row) => describeCallFor(app.status(title), row));
  return { lines, listed: newest?.text, unread };
}

async function openChoir(...names) {
  const apps = [];
  for (const name of names) apps.push(await TestApp.open(name));
  await meet('Choir', ...apps);
  return apps;
}

async function openChat() {
  const [ada, ben] = await openChoir('Ada', 'Ben');
  await writeTo(ada, 'Choir', 'Ben');
  await until(() => expect(invitersAt(ben)).toEqual(['Ada']));
  await answer(ben, 'accept');
  await untilChatting(ada, ben, []);
  return [ada, ben];
}

test('a group’s call notifies unless it is muted, and leaves one line and no address', async () => {
  const [ada, ben, cleo] = await openChoir('Ada', 'Ben', 'Cleo');
  cleo.group('Choir').setNotificationLevel({ notificationLevel: 'off' });
  await call(ada, 'Choir');
  await until(() => expect(notified(ben)).toEqual([t.calls.started('Ada')]));
  await call(ben, 'Choir');
  await expect.poll(() => partnersOf(ada)).toEqual(['Ben connected']);
  await until(() => expect(callsOf(cleo).ongoing[0].names).toEqual(['Ada', 'Ben']));
  await until(() => expect([notified(ben), notified(cleo)]).toEqual([[], []]));
  for (const app of [ada, ben]) await expect.poll(() => addressesAt(app, 'Choir')).toBe(0);
  await Promise.all([ada, ben].map((app) => app.user.calls.requests.leaveCall({})));
  await until(() => expect([callsOf(cleo), linesOf(cleo, 'Choir')]).toEqual([undefined, ['held']]));
  await until(() => expect(storedText(ada.root, 'jobs')).toBe(''));
  await ada.untilSettled('Choir');
  expect(linesOf(ada, 'Choir')).toEqual(['held']);
});

test('two of five call without a quorum', async () => {
  const [ada, ben, ...others] = await openChoir('Ada', 'Ben', 'Cleo', 'Dan', 'Eve');
  await until(() => expect(ada.status('Choir').voters).toHaveLength(5));
  await Promise.all(others.map((app) => app.kill()));
  const { commit } = ada.status('Choir');
  for (const app of [ada, ben]) await call(app, 'Choir');
  await expect.poll(() => partnersOf(ada)).toEqual(['Ben connected']);
  expect(ada.status('Choir').commit).toBe(commit);
});

test('the start after a crash deletes the addresses, and ends the stay', async () => {
  const [ada, ben, cleo] = await openChoir('Ada', 'Ben', 'Cleo');
  for (const app of [ada, ben]) await call(app, 'Choir', { connects: false });
  await expect.poll(() => addressesAt(ada, 'Choir')).toBe(2);
  await ben.kill();
  await ben.start();
  await until(() => expect(callsOf(cleo).ongoing[0].names).toEqual(['Ada']));
  await ada.user.calls.requests.leaveCall({});
  await expect.poll(() => addressesAt(ada, 'Choir')).toBe(0);
  expect(callsOf(ben)?.own ?? null).toBeNull();
});

test('the last member’s app is closed in a call: it is not listed, and its next start writes the line', async () => {
  const [ada, ben] = await openChoir('Ada', 'Ben', 'Cleo');
  for (const app of [ada, ben]) await call(app, 'Choir');
  await expect.poll(() => partnersOf(ada)).toEqual(['Ben connected']);
  await ben.user.calls.requests.leaveCall({});
  await expect.poll(() => partnersOf(ada)).toEqual([]);
  await sleep(20_000);
  expect(callsOf(ben).ongoing[0].names).toEqual(['Ada']);
  await ada.kill();
  await sleep(10_000);
  expect(callsOf(ben)).toBeUndefined();
  await ada.start();
  await until(() => expect(linesOf(ben, 'Choir')).toEqual(['held']));
});

test('nobody is listed above a call’s line, although a closed page has not said that it leaves', async () => {
  const [ada, ben, cleo] = await openChoir('Ada', 'Ben', 'Cleo');
  await cleo.quit();
  for (const app of [ada, ben]) await call(app, 'Choir');
  await expect.poll(() => partnersOf(ada)).toEqual(['Ben connected']);
  const { reportCall, watchCall, leaveCall } = ada.user.calls.requests;
  const [{ id: link }] = (await watchCall({ after: null })).partners[0].links;
  await ben.kill();
  await reportCall({ report: { kind: 'goodbye', link } });
  await cleo.start();
  await until(() => expect(callsOf(cleo).ongoing[0].names).toContain('Ada'));
  await leaveCall({});
  await until(() => expect(linesOf(cleo, 'Choir')).toEqual(['held']));
  expect(callsOf(cleo)).toBeUndefined();
});

test('a person who takes two minutes for our question, and two for the browser’s, is connected', async () => {
  const [ada, ben] = await openChat();
  await call(ada, 'Ben');
  await until(() => expect(callsOf(ben).rings).toHaveLength(1));
  const group = ben.group('Ada').ref;
  await ben.request('holdRing', { group, isOn: true });
  await sleep(120_000);
  await ben.request('startCall', { group, mustExist: true });
  await ben.request('holdRing', { group, isOn: false });
  await sleep(120_000);
  expect(notified(ben)).not.toContain(t.calls.missed);
  await call(ben, 'Ada');
  await expect.poll(() => partnersOf(ada)).toEqual(['Ben connected']);
  expect(linesOf(ada, 'Ben')).toEqual([]);
});

test('an app that starts during a call can join it, and quitting leaves it', async () => {
  const [ada, ben] = await openChoir('Ada', 'Ben', 'Cleo');
  await call(ada, 'Choir');
  await until(() => expect(callsOf(ben).ongoing).toHaveLength(1));
  await ben.quit();
  await ben.start();
  await until(() => expect(callsOf(ben).ongoing).toHaveLength(1));
  await ada.quit();
  await until(() => expect(callsOf(ben)).toBeUndefined());
});

test('everybody hangs up on a removed member within a second', async () => {
  const [ada, ben, cleo] = await openChoir('Ada', 'Ben', 'Cleo');
  for (const app of [ada, ben, cleo]) await call(app, 'Choir');
  await expect.poll(() => partnersOf(ben)).toEqual(['Ada connected', 'Cleo connected']);
  const removedAt = Date.now();
  const { who } = contactIn(ada, 'Choir', 'Cleo');
  await peerIn(ada, 'Choir').membership.removeMember({ who, revokesInvites: false });
  await expect.poll(() => partnersOf(ben)).toEqual(['Ada connected']);
  await expect.poll(() => partnersOf(ada)).toEqual(['Ben connected']);
  expect(Date.now() - removedAt).toBeLessThan(1_000);
  await until(() => expect(callsOf(cleo).problem.kind).toBe('not-member'));
});

test('choosing to stay out ends the call', async () => {
  const [ada] = await openChoir('Ada', 'Ben');
  await call(ada, 'Choir');
  await ada.group('Choir').reach.setStaysOut({ isOut: true });
  await until(() =>
    expect(callsOf(ada)).toMatchObject({ own: null, problem: { kind: 'confined' } }),
  );
});

test('a ring that ends unanswered becomes a missed call, and a second call is refused', async () => {
  const [ada, ben] = await openChat();
  await call(ada, 'Ben');
  await until(() => expect(notified(ben)).toEqual([t.calls.incoming]));
  await ada.user.calls.requests.startCall({ group: ada.group('Choir').ref, mustExist: false });
  expect(callsOf(ada)).toMatchObject({
    own: ada.group('Ben').ref,
    problem: { kind: 'other-call' },
  });
  await ada.user.calls.requests.leaveCall({});
  await until(() =>
    expect([notified(ben), linesOf(ben, 'Ada')]).toEqual([[t.calls.missed], ['missed']]),
  );
  await ben.user.calls.requests.startCall({ group: ben.group('Ada').ref, mustExist: true });
  expect(callsOf(ben)).toMatchObject({ own: null, problem: { kind: 'over' } });
});

test('a block ends the call at once, and nothing of that person rings', async () => {
  const [ada, ben] = await openChat();
  await call(ada, 'Ben');
  await until(() => expect(callsOf(ben).rings).toHaveLength(1));
  await call(ben, 'Ada');
  await expect.poll(() => partnersOf(ben)).toEqual(['Ada connected']);
  const blockedAt = Date.now();
  await ben.direct.block(contactIn(ben, 'Choir', 'Ada'));
  await expect.poll(() => partnersOf(ben)).toBeNull();
  expect(Date.now() - blockedAt).toBeLessThan(1_000);
  await ada.user.calls.requests.leaveCall({});
  await call(ada, 'Choir');
  await ada.untilSettled('Choir');
  await until(() => expect(ben.status('Choir').commit).toBe(ada.status('Choir').commit));
  await ben.user.calls.requests.startCall({ group: ben.group('Choir').ref, mustExist: true });
  expect(callsOf(ben)).toMatchObject({ rings: [], ongoing: [], problem: { kind: 'over' } });
});

const decline = (app, title) =>
  app.user.calls.requests.declineCall({ group: app.group(title).ref });

test.for([
  ['rings out', () => sleep(61_000), 'Ben did not answer your call', 'Missed call from Ada', 1],
  [
    'is cancelled',
    (ada) => ada.user.calls.requests.leaveCall({}),
    'You cancelled your call, and Ben missed it',
    'Missed call from Ada',
    1,
  ],
  [
    'is declined',
    (_ada, ben) => decline(ben, 'Ada'),
    'Ben declined your call',
    'You declined a call from Ada',
    0,
  ],
  [
    'loses its caller',
    (ada) => ada.kill().then(() => ada.start()),
    'You cancelled your call, and Ben missed it',
    'Missed call from Ada',
    1,
  ],
])('a call that %s leaves one line, which is true for each reader', async (story) => {
  const [, end, atAda, atBen, unread] = story;
  const [ada, ben] = await openChat();
  // What precedes Ben's join is history, and never unread.
  await until(() => expect(selfMemberOf(ben.status('Ada')).joinSeq).toBeDefined());
  await call(ada, 'Ben');
  await until(() => expect(callsOf(ben).rings).toHaveLength(1));
  await end(ada, ben);
  await until(() => expect(linesOf(ben, 'Ada')).toHaveLength(1));
  await sleep(20_000);
  expect([shownAt(ada, 'Ben'), shownAt(ben, 'Ada')]).toEqual([
    { lines: [atAda], listed: atAda, unread: 0 },
    { lines: [atBen], listed: atBen, unread },
  ]);
});

test('a missed call is unread before it is final too, until it is read, and ends archiving', async () => {
  const [ada, ben, ...others] = await openChoir('Ada', 'Ben', 'Cleo', 'Dan', 'Eve');
  await until(() => expect(ada.status('Choir').voters).toHaveLength(5));
  await Promise.all(others.map((app) => app.kill()));
  const choir = ben.group('Choir');
  choir.groupListPreferences.archiveGroup({ isOn: true });
  await call(ada, 'Choir');
  await ada.user.calls.requests.leaveCall({});
  const listed = 'Missed call from Ada';
  await until(() => expect(shownAt(ben, 'Choir')).toEqual({ lines: [], listed, unread: 1 }));
  expect(ben.card('Choir').isArchived).toBeUndefined();
  expect(shownAt(ada, 'Choir')).toMatchObject({ listed: 'Nobody joined your call', unread: 0 });
  choir.readTracker.state.markRead({ seq: ben.status('Choir').commit });
  await Promise.all(others.map((app) => app.start()));
  await until(() => expect(shownAt(others[0], 'Choir')).toMatchObject({ listed, unread: 1 }));
  await until(() => expect(shownAt(ben, 'Choir')).toEqual({ lines: [listed], listed, unread: 0 }));
});

test('a closed caller’s late line does not repeat a call that has one', async () => {
  const [ada, ben] = await openChat();
  await call(ada, 'Ben');
  await until(() => expect(callsOf(ben).rings).toHaveLength(1));
  await ada.kill();
  // Ben answers in vain, and then calls back.
  for (let calls = 0; calls < 2; calls++) {
    await call(ben, 'Ada');
    await sleep(90_000);
  }
  await ada.start();
  await until(() => expect(storedText(ada.root, 'jobs')).toBe(''));
  await ada.untilSettled('Ben');
  await until(() => expect(linesOf(ben, 'Ada')).toHaveLength(2));
  await sleep(20_000);
  expect(linesOf(ben, 'Ada').toSorted()).toEqual(['failed', 'missed']);
});

test('the notice about an ended call goes when the next call begins', async () => {
  const [ada, ben] = await openChat();
  await call(ada, 'Ben');
  await until(() => expect(callsOf(ben).rings).toHaveLength(1));
  await decline(ben, 'Ada');
  await until(() => expect(callsOf(ada).problem.kind).toBe('declined'));
  await call(ben, 'Ada');
  await until(() => expect(callsOf(ada)).toMatchObject({ rings: { length: 1 }, problem: null }));
  await ben.user.calls.requests.leaveCall({});
  await ada.user.calls.requests.startCall({ group: ada.group('Choir').ref, mustExist: true });
  expect(callsOf(ada).problem.kind).toBe('over');
  await call(ben, 'Choir');
  await until(() => expect(callsOf(ada)).toMatchObject({ ongoing: { length: 1 }, problem: null }));
});

test('the chosen devices outlast a restart, until the user goes back to the default', async () => {
  const [ada] = await openChoir('Ada', 'Ben');
  const choose = (device) =>
    ada.user.calls.requests.reportCall({ report: { kind: 'chosen', device } });
  const headset = { kind: 'audioinput', deviceId: '1', label: 'Headset' };
  await call(ada, 'Choir');
  await choose(headset);
  for (const deviceId of ['2', '']) await choose({ ...headset, kind: 'audiooutput', deviceId });
  await ada.quit();
  await ada.start();
  await call(ada, 'Choir');
  const { devices } = await ada.user.calls.requests.watchCall({ after: null });
  expect(devices).toEqual([headset]);
});
