/**
 * The peer around the replica: a founder's first writes, store failures at and after startup, and state after a
 * restart.
 */
import { LIMITATION } from '../../../shared/features.ts';
import type { PeerError } from '../../../shared/model.ts';
import { payloadOf } from '../../../shared/record/payload.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { ok } from '../../../shared/util/result.ts';
import { createLogger } from '../../platform/logger.ts';
import type { InviteStore } from '../keys/invite-store.ts';
import type { PeerEvent } from '../peer-event.ts';
import type { PeerOptions } from '../peer-options.ts';
import type { LogStore, LogStoreHandlers } from '../storage/log-store.ts';
import { openLocalStore } from '../storage/testing/local-store.ts';
import { temporaryFolder, valueOf } from '../testing/peers.ts';
import { openPeer, type Peer } from './peer.ts';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';

const full: PeerError = { code: 'DISK', message: 'full', fatal: true };

/** A data folder, with the test's overrides of its store's methods and handlers. */
interface Disk {
  readonly folder?: string;
  readonly change?: (store: LogStore, handlers: LogStoreHandlers) => Partial<LogStore>;
  readonly persisted?: (upTo: number, handlers: LogStoreHandlers) => void;
}

/** Options for a founder in that folder. */
function optionsOn({ folder = temporaryFolder(), change, persisted }: Disk, port = 0): PeerOptions {
  return {
    data: folder,
    id: 1,
    host: '127.0.0.1',
    port,
    seeds: [],
    inviteLink: null,
    code: null,
    name: null,
    inviteStore: { put: () => Promise.resolve(ok(null)), newest: () => Promise.resolve([]) },
    openStore: async ({ handlers, ...options }) => {
      const onPersisted = (upTo: number) => (persisted ?? handlers.persisted)(upTo, handlers);
      const opened = await openLocalStore({
        ...options,
        handlers: { ...handlers, persisted: onPersisted },
      });
      if (!opened.ok) return opened;
      const store = opened.value;
      const original = new Proxy(store, {
        get: (_, name) => Object.getPrototypeOf(store)[name].bind(store),
      });
      return ok(Object.assign(store, change?.(original, handlers)));
    },
    logger: createLogger({ level: 'error', write: () => {} }),
  };
}

/** The link of a new, unlimited invite. */
async function inviteBy(peer: Peer): Promise<string> {
  const made = await peer.membership.makeInvite({ until: 0, uses: 0 });
  return (made.ok ? made.value.link : null) ?? '';
}

/** Whether something listens there. */

/** Binds the port briefly, 0 meaning any, and returns it; null if that fails. */
function canListen(port: number): Promise<number | null> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once('error', () => resolve(null));
    server.listen(port, '127.0.0.1', () => {
      const address = server.address();
      const bound = typeof address === 'object' ? (address?.port ?? null) : null;
      server.close(() => resolve(bound));
    });
  });
}

test('what the store has made durable is accepted, also when it fails right after', async () => {
  const events: PeerEvent[] = [];
  let peer: Peer | null = null;
  let sent = false;
  /** The write that stores the message; after it the disk fails. */
  let last = Infinity;
  const options = optionsOn({
    change: (store) => ({
      write: (write) => {
        if (write.ops.some(({ kind }) => kind === 'add-pending')) last = write.number;
        store.write(write);
      },
    }),
    persisted: (upTo, handlers) => {
      handlers.persisted(upTo);
      if (upTo >= last) handlers.failed(full);
    },
  });
  await new Promise<void>((resolve) => {
    const onEvent = (event: PeerEvent): void => {
      events.push(event);
      if (event.kind === 'closed') resolve();
      if (event.kind === 'status' && event.status.established && !sent) {
        sent = true;
        peer?.messages.enqueueText({ text: 'the last words' }, () => {});
      }
    };
    void openPeer(options, onEvent).then((opened) => {
      if (opened.ok) peer = opened.value;
    });
  });
  const told = events.flatMap((event) => {
    if (event.kind === 'durable') return ['durable'];
    return event.kind === 'error' ? [`error ${event.error.code}`] : [];
  });
  expect(told).toEqual(['durable', 'error DISK']);
});

test.each(['its identity', 'its place', 'its group'])(
  'a disk that refuses %s at the start leaves no peer behind',
  async (what) => {
    const port = (await canListen(0)) ?? 0;
    let saves = 0;
    const change: Disk['change'] = (store, handlers) => ({
      saveMetadata: async (metadata) => {
        saves += 1;
        if (what === (saves === 1 ? 'its identity' : 'its place')) handlers.failed(full);
        else await store.saveMetadata(metadata);
      },
      saveGroup: async (group, first) => {
        if (what === 'its group') handlers.failed(full);
        else await store.saveGroup(group, first);
      },
    });
    const events: PeerEvent[] = [];
    const opened = await openPeer(optionsOn({ change }, port), (event) => events.push(event));
    expect(opened).toEqual({ ok: false, error: full });
    expect(events).toEqual([]);
    expect(await canListen(port)).toBe(port);
  },
);

test('the roster is loaded before the peer accepts connections', async () => {
  const port = (await canListen(0)) ?? 0;
  const folder = temporaryFolder();
  const founder = await openPeer(optionsOn({ folder }, port), () => undefined);
  if (founder.ok) await founder.value.close();
  const free: (number | null)[] = [];
  // One at a time, since each holds the port for a moment.
  let probe = Promise.resolve(0);
  const change: Disk['change'] = (store) => ({
    readEntries: async (range) => {
      await (probe = probe.then(async () => free.push(await canListen(port))));
      return store.readEntries(range);
    },
  });
  const again = await openPeer(optionsOn({ folder, change }, port), () => undefined);
  expect(new Set(free)).toEqual(new Set([port]));
  if (again.ok) await again.value.close();
});

test('a founder stores the local invite before it accepts connections', async () => {
  const port = (await canListen(0)) ?? 0;
  let free: number | null = null;
  const inviteStore: InviteStore = {
    put: async () => {
      free = await canListen(port);
      return ok(null);
    },
    newest: () => Promise.resolve([]),
  };
  const opened = await openPeer({ ...optionsOn({}, port), inviteStore }, () => {});
  if (!opened.ok) throw new Error(opened.error.message);
  expect(free).toBe(port);
  await opened.value.close();
});

test('the group and its members keep their newest names across a restart', async () => {
  const folders = [temporaryFolder(), temporaryFolder()] as const;
  let told = (): void => {};
  const open = async (at: 0 | 1, invite: string | null): Promise<Peer> => {
    const options = {
      ...optionsOn({ folder: folders[at] }),
      id: at + 1,
      inviteLink: invite,
      groupName: 'Lake',
    };
    const opened = await openPeer(options, () => told());
    if (!opened.ok) throw new Error(opened.error.message);
    return opened.value;
  };
  const until = (peer: Peer, names: readonly string[]): Promise<void> =>
    new Promise((resolve) => {
      told = () => {
        const { groupName, members } = peer.status();
        if ([groupName, ...members.map(({ name }) => name)].join() === names.join()) resolve();
      };
      told();
    });
  const ada = await open(0, null);
  await until(ada, ['Lake', 'peer_1']);
  const ben = await open(1, await inviteBy(ada));
  await until(ben, ['Lake', 'peer_1', 'peer_2']);
  expect(await ada.info.renameSelf({ name: 'Ada' })).toMatchObject({ ok: true });
  await until(ben, ['Lake', 'Ada', 'peer_2']);
  expect(await ben.info.renameSelf({ name: '\n' })).toMatchObject({
    ok: false,
    error: { code: 'BAD_COMMAND' },
  });
  await ada.stop();
  // Nothing becomes final with one of two.
  void ben.info.renameGroup({ name: 'Lake weekend' });
  await until(ben, ['Lake weekend', 'Ada', 'peer_2']);
  await ben.close();
  const again = await open(1, null);
  await until(again, ['Lake weekend', 'Ada', 'peer_2']);
  await again.close();
  const handlers = { persisted: vi.fn(), failed: vi.fn() };
  const adas = valueOf(
    await openLocalStore({ folder: folders[0], tail: { entries: 1, bytes: 1 }, handlers }),
  );
  await adas.close();
  expect(adas.stored.metadata?.name).toBe('Ada');
  // A name given at startup is announced at once, although no voter set with it can be committed.
  const bea = await openPeer({ ...optionsOn({ folder: folders[1] }), id: 2, name: 'Bea' }, () =>
    told(),
  );
  if (!bea.ok) throw new Error(bea.error.message);
  await until(bea.value, ['Lake weekend', 'Ada', 'Bea']);
  await bea.value.close();
});

test('a message with a pending deletion can’t be edited', async () => {
  const opened = await openPeer(optionsOn({}), () => undefined);
  if (!opened.ok) throw new Error(opened.error.message);
  const { messages } = opened.value;
  const said = await messages.sendText({ text: 'The pin is 1234' });
  const id = said.ok ? said.value : '';
  const deletion = messages.deleteMessage({ message: id });
  expect(await messages.editMessage({ message: id, text: 'The pin is 9876' })).toMatchObject({
    ok: false,
    error: { code: 'BAD_COMMAND' },
  });
  expect(await deletion).toMatchObject({ ok: true });
  await opened.value.close();
});

test('a peer that has left for good reopens only in the app, and an empty text is refused', async () => {
  const folder = temporaryFolder();
  const opened = await openPeer(optionsOn({ folder }), () => undefined);
  if (!opened.ok) throw new Error(opened.error.message);
  const { messages } = opened.value;
  expect(await messages.sendText({ text: '' })).toMatchObject({ error: { code: 'BAD_COMMAND' } });
  await opened.value.stop('depart');
  const again = await openPeer(optionsOn({ folder }), () => undefined);
  expect(again).toMatchObject({ ok: false, error: { code: 'BAD_OPTION' } });
  const inApp = await openPeer(
    { ...optionsOn({ folder }), staysOpenIfExcluded: true },
    () => undefined,
  );
  expect(inApp.ok).toBe(true);
  if (inApp.ok) await inApp.value.close();
});

test('a removed peer stays readable, and can send nothing', async () => {
  const ada = await openPeer({ ...optionsOn({}), id: 9 }, () => {});
  if (!ada.ok) throw new Error(ada.error.message);
  const inviteLink = await inviteBy(ada.value);
  let hears = (_event: PeerEvent): void => {};
  const removed = new Promise<PeerEvent>((resolve) => {
    hears = resolve;
  });
  const folder = temporaryFolder();
  const options = { ...optionsOn({ folder }), id: 2, staysOpenIfExcluded: true };
  const eve = await openPeer({ ...options, inviteLink }, (event) => {
    if (event.kind !== 'status') return;
    const self = event.status.members.find(({ key }) => key === event.status.key);
    if (self?.voter === true) void ada.value.membership.removeMember({ who: self.key });
    if (self?.excluded === true) hears(event);
  });
  if (!eve.ok) throw new Error(eve.error.message);
  expect(await removed).toMatchObject({
    status: { leader: null, members: [{ excludedBy: ada.value.status().key }, { id: 9 }] },
  });
  expect(await eve.value.messages.sendText({ text: 'Why?' })).toMatchObject({ ok: false });
  expect(await eve.value.history.entries(1, 1)).toHaveLength(1);
  await eve.value.stop();
  await ada.value.close();
  // It remembers the removal while no member is online.
  const again = await openPeer(options, () => {});
  const members = again.ok ? again.value.status().members : [];
  expect(members[0]).toMatchObject({ id: 2, excluded: true });
  if (again.ok) await again.value.close();
});

test.each([false, true])(
  'the link of somebody who is removed ends, and the other open ones if that is asked for: %s',
  async (revokesInvites) => {
    let told = (_status: PeerStatus): void => {};
    const ada = await openPeer({ ...optionsOn({}), id: 9 }, (event) => {
      if (event.kind === 'status') told(event.status);
    });
    if (!ada.ok) throw new Error(ada.error.message);
    const { membership } = ada.value;
    const inviteLink = await inviteBy(ada.value);
    await inviteBy(ada.value);
    await membership.makeInvite({ until: 1, uses: 0 });
    const isOver = new Promise<void>((resolve) => {
      let isAsked = false;
      told = ({ members }) => {
        const eve = members.find(({ id, voter }) => id === 2 && voter);
        if (eve?.excluded === true) resolve();
        else if (eve !== undefined && !isAsked) {
          isAsked = true;
          void membership.removeMember({ who: eve.key, revokesInvites });
        }
      };
    });
    const eve = await openPeer({ ...optionsOn({}), id: 2, inviteLink }, () => {});
    if (!eve.ok) throw new Error(eve.error.message);
    await isOver;
    // The removal holds before it is stored, and the rest soon after it.
    const areRevoked = () => membership.invites().map(({ isRevoked }) => isRevoked);
    await expect.poll(areRevoked).toEqual([true, revokesInvites, false]);
    await eve.value.close();
    await ada.value.close();
  },
);

test('a member’s limitations are known to the others, also while it is offline', async () => {
  const oneGroup = 1 << LIMITATION.oneGroup;
  const open = async (options: Partial<PeerOptions>, disk: Disk): Promise<Peer> => {
    const opened = await openPeer({ ...optionsOn(disk), ...options }, () => {});
    if (!opened.ok) throw new Error(opened.error.message);
    return opened.value;
  };
  const [adas, bens] = [{ folder: temporaryFolder() }, { folder: temporaryFolder() }];
  let ada = await open({ id: 9 }, adas);
  const bensInStatus = (): unknown => ada.status().members.find(({ id }) => id === 2)?.features;
  const told = async (): Promise<readonly unknown[]> =>
    (await ada.history.entries(1, 1_000)).flatMap(({ author, body, kind }) => {
      const said = kind === 'message' && author !== ada.status().key ? payloadOf(body) : null;
      return said?.kind === 'features' ? [said.features] : [];
    });
  const server = { id: 2, features: oneGroup };
  let ben = await open({ ...server, inviteLink: await inviteBy(ada) }, bens);
  await expect.poll(told).toEqual([oneGroup]);
  expect(bensInStatus()).toBe(oneGroup);
  await ben.stop();
  await ada.close();
  ada = await open({ id: 9 }, adas);
  expect(bensInStatus()).toBe(oneGroup);
  ben = await open({ id: 2 }, bens);
  await expect.poll(told).toEqual([oneGroup, 0]);
  expect(bensInStatus()).toBeUndefined();
  await ben.stop();
  ben = await open({ id: 2 }, bens);
  await expect.poll(() => ben.status().established).toBe(true);
  const { commit } = ada.status();
  await ben.messages.sendText({ text: 'I am back' });
  await expect.poll(() => ada.status().commit).toBeGreaterThan(commit);
  // They are unchanged, so no record is written.
  expect(await told()).toEqual([oneGroup, 0]);
  await ben.stop();
  await ada.close();
});

test('an invite link names other members’ addresses, also of offline ones', async () => {
  let told = (): void => {};
  const founder = await openPeer(optionsOn({}), () => told());
  if (!founder.ok) throw new Error(founder.error.message);
  const until = (voters: number): Promise<void> =>
    new Promise((resolve) => {
      told = () => {
        if (founder.value.status().voters.length === voters) resolve();
      };
      told();
    });
  await until(1);
  const inviteLink = await inviteBy(founder.value);
  const joiner = await openPeer({ ...optionsOn({}), id: 2, inviteLink }, () => {});
  if (!joiner.ok) throw new Error(joiner.error.message);
  await until(2);
  await joiner.value.stop();
  await until(1);
  expect(founder.value.membership.invites().at(-1)?.link).toMatch(/&seed=1:.*&seed=2:/);
  await founder.value.close();
});

test('an address in an invite at which another group answers is skipped', async () => {
  const groups = [];
  for (const name of ['another', 'the one']) {
    const founder = await openPeer({ ...optionsOn({}), groupName: name }, () => {});
    if (!founder.ok) throw new Error(founder.error.message);
    groups.push(founder.value);
  }
  const [another = '', theOne = ''] = await Promise.all(groups.map(inviteBy));
  const [seed = ''] = /&seed=[^&]*/.exec(another) ?? [];
  const inviteLink = theOne.replace('&seed=', `${seed}&seed=`);
  const events: PeerEvent[] = [];
  const joined = new Promise<void>((resolve) => {
    void openPeer({ ...optionsOn({}), id: 2, inviteLink }, (event) => {
      events.push(event);
      if (event.kind === 'ready' || event.kind === 'closed') resolve();
    }).then((opened) => opened.ok && groups.push(opened.value));
  });
  await joined;
  expect(events.map(({ kind }) => kind)).toContain('ready');
  for (const peer of groups) await peer.close();
});

test('a file is dropped if its caption is too long', async () => {
  const data = mkdtempSync(join(tmpdir(), 'lockstep-peer-'));
  const opened = await openPeer({ ...optionsOn({}), data }, () => undefined);
  if (!opened.ok) throw new Error(opened.error.message);
  const { files, messages } = opened.value;
  const intake = await files.startImport();
  await intake?.add(Buffer.from('photo'));
  const digest = (await intake?.end()) ?? '';
  const media = { media: 'file', width: 0, height: 0, thumbnail: new Uint8Array(0) } as const;
  const file = { ...media, digest, size: 5, name: 'photo' };
  const text = 'x'.repeat(100_000);
  expect(await messages.sendFile(file, { text })).toMatchObject({ error: { code: 'TOO_LONG' } });
  expect(readdirSync(join(data, 'files.noindex'))).toEqual([]);
  await opened.value.close();
  rmSync(data, { recursive: true });
});

test('a reaction is one emoji, and a message is found by its id as soon as it is stored', async () => {
  const opened = await openPeer(optionsOn({}), () => undefined);
  if (!opened.ok) throw new Error(opened.error.message);
  const { history, messages } = opened.value;
  const said = await messages.sendText({ text: 'Who rows?' });
  const message = said.ok ? said.value : '';
  const outcomes = ['👍', '👩🏽‍💻', '🇩🇪', '1️⃣', '👍👍', '👍🎉', '🇩🇪🇫🇷', 'ok'].map((emoji) =>
    messages.react({ message, emoji, isOn: true }).then(({ ok: isAccepted }) => isAccepted),
  );
  const one = [true, true, true, true];
  expect(await Promise.all(outcomes)).toEqual([...one, ...one.map((is) => !is)]);
  // The first release allowed it.
  expect(await messages.react({ message, emoji: '👍👍', isOn: false })).toMatchObject({ ok: true });
  expect(await history.find(message)).toMatchObject({ id: message });
  const other = `${message.slice(0, -1)}${message.endsWith('0') ? 1 : 0}`;
  expect([await history.find(other), history.mayStillArrive(other)]).toEqual([null, false]);
  expect(history.mayStillArrive(`ffff${message.slice(4)}`)).toBe(true);
  await opened.value.close();
});
