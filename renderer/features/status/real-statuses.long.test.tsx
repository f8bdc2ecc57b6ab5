/** What the window says about the statuses of real peers. They are recorded first, and replayed on a fake clock. */
/* oxlint-disable no-restricted-imports -- Only real peers and the simulator have real statuses. No bundle contains this file. */
import { act, cleanup, screen } from '@testing-library/react';
import { afterEach, expect, test, vi } from 'vitest';
import { markAsBackup } from '../../../main/backup/mark-as-backup.ts';
import {
  finalAt,
  joinPeer,
  linkOf,
  startPeer,
  startVoter,
  until,
  valueOf,
} from '../../../main/peer/testing/peers.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { APP_FOUNDER_ID } from '../../../shared/model.ts';
import { realCore } from '../../../shared/sim/core-under-test.ts';
import { simOptionsOf } from '../../../shared/sim/rooms/room.ts';
import { Simulation } from '../../../shared/sim/simulation.ts';
import { panelStateOf } from '../../store/panel-state.ts';
import { describeQuorum } from '../../store/role.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';
import { appView, groupCard, snapshot, status as sample } from '../../testing/samples.ts';

afterEach(() => {
  cleanup();
  vi.useRealTimers();
});

/** A peer whose statuses are recorded with their times. */
async function recorded(start, id, given) {
  const statuses = [];
  const onEvent = (event) => {
    if (event.kind === 'status') statuses.push([performance.now(), event.status]);
  };
  return { ...(await start(id, { ...given, onEvent })), statuses };
}

/** Ada has started the group in the app; Ben has the higher of the two other ids. */
async function threeFriends() {
  const ada = await startPeer(APP_FOUNDER_ID, { name: 'Ada' });
  const join = async (id, name) =>
    recorded(startVoter, id, { name, inviteLink: await linkOf(ada.peer) });
  const [ben, cleo] = [await join(737_686, 'Ben'), await join(41_205, 'Cleo')];
  await finalAt(cleo.peer, cleo.peer.messages.sendText({ text: 'Hello' }));
  for (const { peer } of [ada, ben, cleo]) {
    await until(() => {
      const { commit, peers } = peer.status();
      expect(peers.map((other) => other.connected && other.commit)).toEqual([commit, commit]);
    });
  }
  return { ada, ben, cleo };
}

async function show(status, app = appView()) {
  cleanup();
  const fake = createFakeBridge({ app, snapshot: snapshot({ status }) });
  renderApp(fake);
  return { fake, details: await screen.findByRole('complementary', { name: t.common.details }) };
}

const panel = () => document.querySelector('.own-status');
const fact = (name) =>
  [...panel().querySelectorAll('dt')].find((term) => term.textContent === name).nextSibling
    .textContent;

async function panelText(status) {
  await show(status);
  return panel().textContent;
}

/** Each value of `read` that the window shows, with the time at which it appears. */
async function replay(statuses, read) {
  const [[start, first]] = statuses;
  const { fake } = await show(first);
  vi.useFakeTimers();
  const shown = [{ at: start, text: read() }];
  let now = start;
  const passTo = (at) => {
    do {
      if (read() !== shown.at(-1).text) shown.push({ at: now, text: read() });
      const step = Math.min(250, at - now);
      act(() => void vi.advanceTimersByTime(step));
      now += step;
    } while (now < at);
  };
  for (const [at, status] of statuses) {
    passTo(at);
    act(() => fake.emit('status-changed', status));
  }
  passTo(now + 6_000);
  vi.useRealTimers();
  return shown;
}

test('beside a restored voter whose vote is held, both say that numbers wait, and for whom', async () => {
  const { ada, ben, cleo } = await threeFriends();
  await Promise.all([ada.peer.close(), ben.peer.close()]);
  valueOf(markAsBackup(ben.data));
  const restored = await startPeer(737_686, { name: 'Ben', data: ben.data });
  const statuses = await until(() => {
    const both = [restored.peer.status(), cleo.peer.status()];
    expect(both[0].awaited).toHaveLength(1);
    for (const now of both) {
      expect([now.established, now.leader, now.isNetworkSlow]).toEqual([false, 737_686, undefined]);
      expect(now.peers.filter(({ connected }) => connected)).toHaveLength(1);
    }
    return both;
  });
  await startPeer(APP_FOUNDER_ID, { name: 'Ada', data: ada.data });
  await finalAt(cleo.peer, cleo.peer.messages.sendText({ text: 'Ada was all that it took' }));
  for (const status of statuses) {
    const text = await panelText(status);
    expect(describeQuorum(panelStateOf(status))).toBe('No');
    expect(text).toMatch(/leads? for now Message numbers wait for Ada\./);
    expect(text).not.toMatch(/choosing/i);
  }
});

test('the founder quits and returns: the panel shows each election and its result, and nothing else', async () => {
  const { ada, cleo } = await threeFriends();
  cleo.statuses.splice(0, Infinity, [performance.now(), cleo.peer.status()]);
  const ledBy = (leader, connected) =>
    until(() => {
      const [, status] = cleo.statuses.at(-1);
      expect(status).toMatchObject({ established: true, leader });
      expect(status.peers.filter((peer) => peer.connected)).toHaveLength(connected);
    });
  await ada.peer.stop();
  await ledBy(737_686, 1);
  // A busy machine stretches the moments in between, and a quick test leaves no time to read.
  const quit = cleo.statuses.length;
  await startPeer(APP_FOUNDER_ID, { name: 'Ada', data: ada.data });
  await ledBy(APP_FOUNDER_ID, 2);
  const statuses = cleo.statuses.map(([, one], i) => [10 * i + (i < quit ? 0 : 10_000), one]);
  const shown = await replay(statuses, () => panel().textContent);
  const texts = shown.map(({ text }) => text);
  expect(texts.join('\n')).not.toMatch(/takes the lead|come first/);
  const leads = texts.map((text) => /^StatusCleo(.*)Your role/.exec(text)[1]);
  const election = 'Choosing a leader… the first choice of those online takes over';
  expect(leads).toContain(election);
  expect(
    leads.filter((lead) => lead !== election).filter((lead, i, all) => lead !== all[i - 1]),
  ).toEqual([
    'Ada leads first choice of those online',
    'Ben leads first choice of those online',
    'Ada leads first choice of those online',
  ]);
});

test('a new member with a higher id is named, with the time at which it takes the lead', async () => {
  const ada = await startPeer(APP_FOUNDER_ID, { name: 'Ada' });
  const inviteLink = await linkOf(ada.peer);
  const server = await startVoter(2_000_000, { name: 'Attic', inviteLink });
  await until(() => expect(ada.peer.status().takeover?.at).toBeTypeOf('number'));
  expect(await panelText(ada.peer.status())).toMatch(
    /You lead Attic would come first, but is new, and takes the lead at \d/,
  );
  expect(await panelText(server.peer.status())).toMatch(/Ada leads You would come first/);
});

test('a chat of two shows the other person; once it is closed, nobody is joining it', async () => {
  const ada = await startPeer(APP_FOUNDER_ID, { name: 'Ada' });
  await joinPeer(7, ada.peer);
  const app = appView({ groups: [groupCard({ name: 'Ben', isDirect: true })] });
  const direct = { founder: ada.peer.status().key, to: 'Ben' };
  const { details } = await show({ ...ada.peer.status(), direct }, app);
  expect(details.textContent).toMatch(/Ben/);
  expect(details.textContent).not.toMatch(/Ada|Quorum|lead|127\.0\.0\.1/);

  ada.peer.becomeReadOnly();
  const settings = { ...app.settings, showsProtocol: true };
  await show({ ...ada.peer.status(), direct, closed: 'replaced' }, { ...app, settings });
  expect(fact(t.protocolPanel.role)).toBe('Stopped');
});

/** The statuses of each of 25 pupils, by id, while each writes a few lines at once. */
function classOn400Kbits() {
  const statuses = new Map();
  class Class extends Simulation {
    afterTurn({ id }, { status }) {
      if (status !== null) statuses.get(id)?.push([this.now, sample(status)]);
    }
  }
  const options = simOptionsOf({ seed: 1, peers: 25, capacity: { mediumMbits: 0.4 } });
  const room = new Class(realCore, options, {});
  const hosts = options.ids.map((id) => room.addHost(id));
  room.network.shaper.isLimited = false;
  room.foundTogether(hosts);
  for (const host of hosts) room.start(host, host.id === 1 ? [] : [1]);
  room.advance(9_000);
  for (const { id, replica } of hosts) statuses.set(id, [[room.now, sample(replica.status())]]);
  room.network.shaper.isLimited = true;
  for (const host of hosts) for (let i = 0; i < 4; i++) room.writeAndDrain(host, '.'.repeat(200));
  room.advance(30_000);
  return statuses;
}

test('in a class on 400 kbit/s, the quorum changes slowly enough to be read', async () => {
  const shown = await replay(classOn400Kbits().get(11), () => fact(t.protocolPanel.quorum));
  const inTenSeconds = ({ at }) => shown.filter((one) => one.at >= at && one.at < at + 10_000);
  expect(shown.length).toBeGreaterThan(1);
  expect(Math.max(...shown.map((one) => inTenSeconds(one).length))).toBeLessThanOrEqual(5);
});
