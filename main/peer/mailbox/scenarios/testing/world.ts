/** Real peers in the test's process that come and go, and the test relays through which they write to each other. */
import { payloadOf } from '../../../../../shared/record/payload.ts';
import { MAILBOX_KEY } from '../../../../../shared/record/record-types.ts';
import { must } from '../../../../../shared/util/assert.ts';
import {
  startTestFileServer,
  type TestFileServer,
} from '../../../../server/testing/test-file-server.ts';
import { startTestRelay, type TestRelay } from '../../../../server/testing/test-relay.ts';
import type { Peer, PeerOptions } from '../../../assembly/peer.ts';
import { identityFromPrivateKey } from '../../../keys/identity.ts';
import type { RelayFilter, RelayListener } from '../../../network/nostr-relays.ts';
import type { PeerEvent } from '../../../peer-event.ts';
import type { EarlyMessageStore, FileServerOptions } from '../../../peer-options.ts';
import { openLocalStore } from '../../../storage/testing/local-store.ts';
import {
  linkOf,
  openTestPeer,
  SILENT,
  temporaryFolder,
  until,
  valueOf,
} from '../../../testing/peers.ts';
import { Sealer } from '../../../sealing/envelope.ts';
import { type MailIdentity, mailIdentityOf } from '../../../sealing/mail-identity.ts';
import type { NostrEvent } from '../../nostr/event.ts';
import { createRelayPool } from '../../nostr/pool.ts';
import { weeklySealersIn } from './weekly-sealers.ts';
import { expect, onTestFinished, vi } from 'vitest';
import type { EarlyMessage } from '../../../../../shared/mailbox/early-message.ts';

export const DAY_MS = 86_400_000;

export interface DeviceKeys extends MailIdentity {
  readonly weekly: readonly Sealer[];
}

export class Person {
  readonly data = temporaryFolder();
  readonly name: string;
  /** The events of the current run. */
  events: readonly PeerEvent[] = [];
  fileServers: FileServerOptions = { allowed: [] };
  readonly #id: number;
  readonly #urls: readonly string[];
  readonly #spares: readonly string[];
  #synced = new Set<string>();

  constructor(id: number, name: string, urls: readonly string[], spares: readonly string[] = []) {
    [this.#id, this.name, this.#urls, this.#spares] = [id, name, urls, spares];
  }

  /** Each run has a relay pool of its own, and so a full burst of the rate limit. */
  async start(given: Partial<PeerOptions> = {}): Promise<Peer> {
    const pool = createRelayPool({ allowed: [...this.#urls, ...this.#spares], logger: SILENT });
    onTestFinished(() => pool.close());
    const [subscribe, synced] = [pool.subscribe.bind(pool), (this.#synced = new Set())];
    Object.assign(pool, {
      subscribe: (filter: RelayFilter, listener: RelayListener) =>
        subscribe(filter, {
          ...listener,
          synced: (relay, at) => {
            listener.synced(relay, at);
            synced.add(relay);
          },
        }),
    });
    const mailbox = {
      relays: () => Promise.resolve(pool),
      choose: this.#urls,
      fileServers: this.fileServers,
    };
    const { data, name } = this;
    const { events, peer } = await openTestPeer(this.#id, {
      data,
      name,
      mailbox,
      openStore: openLocalStore,
      ...given,
    });
    this.events = events;
    return peer;
  }

  /** Starts, and resolves once the mail of all relays is applied and answered. */
  async startAndRead(given: Partial<PeerOptions> = {}): Promise<Peer> {
    const peer = await this.start(given);
    await until(() => expect(this.#synced.size).toBe(this.#urls.length));
    await peer.mailbox.flush();
    return peer;
  }

  /** Read from the data folder, so the peer must be closed. */
  async keys(): Promise<DeviceKeys> {
    const handlers = { persisted: () => undefined, failed: () => undefined };
    const tail = { entries: 1, bytes: 1 };
    const store = valueOf(await openLocalStore({ folder: this.data, tail, handlers }));
    const { privateKey } = must(store.stored.metadata, 'the peer has run');
    await store.close();
    const weekly = await weeklySealersIn(this.data);
    return { ...mailIdentityOf(identityFromPrivateKey(privateKey)), weekly };
  }
}

export class World {
  readonly relays: readonly TestRelay[];
  /** Relays that the group does not use until an admin chooses them. */
  readonly spares: readonly TestRelay[];
  servers: readonly TestFileServer[] = [];

  private constructor(relays: readonly TestRelay[], spares: readonly TestRelay[]) {
    [this.relays, this.spares] = [relays, spares];
  }

  static async create(relayCount = 2, spareCount = 0): Promise<World> {
    const length = relayCount + spareCount;
    const relays = await Promise.all(Array.from({ length }, () => startTestRelay()));
    onTestFinished(async () => void (await Promise.all(relays.map((relay) => relay.close()))));
    return new World(relays.slice(0, relayCount), relays.slice(relayCount));
  }

  /** Two relays and two file servers. */
  static async withFileServers(): Promise<World> {
    const world = await World.create();
    world.servers = await Promise.all([startTestFileServer(), startTestFileServer()]);
    onTestFinished(async () => void (await Promise.all(world.servers.map((one) => one.close()))));
    return world;
  }

  person(id: number, name: string): Person {
    const person = new Person(id, name, urlsOf(this.relays), urlsOf(this.spares));
    person.fileServers = { allowed: urlsOf(this.servers), choose: urlsOf(this.servers) };
    return person;
  }

  /** The distinct events on all relays. */
  get events(): readonly NostrEvent[] {
    const all = this.relays.flatMap(({ events }) => events);
    return [...new Map(all.map((event) => [event.id, event])).values()];
  }

  /** Returns a function that lists the events stored since this call. */
  watch(): () => readonly NostrEvent[] {
    const before = new Set(this.events.map(({ id }) => id));
    return () => this.events.filter(({ id }) => !before.has(id));
  }

  /** Ada, the admin, Ben and Cleo have met and are closed. Each is a voter, so none is a quorum alone. */
  async threeVoters(): Promise<readonly [Person, Person, Person]> {
    const people = [this.person(3, 'Ada'), this.person(2, 'Ben'), this.person(1, 'Cleo')] as const;
    const host = await people[0].start();
    const peers = [host];
    for (const guest of people.slice(1))
      peers.push(await guest.start({ inviteLink: await linkOf(host) }));
    // The mailbox's status lags behind the log, and may not know of a guest without keys yet.
    await until(async () => {
      const keys = (await host.history.entries(1, 1_000)).filter(
        ({ body, kind }) => kind === 'message' && body[0] === MAILBOX_KEY,
      );
      expect(new Set(keys.map(({ author }) => author)).size).toBe(3);
    });
    await until(() => {
      for (const peer of peers) {
        expect(peer.status()).toMatchObject({
          commit: host.status().commit,
          voterSets: [{ length: 3 }],
          mailbox: { state: 'on', unreachable: [], unposted: 0 },
        });
        expect(peer.history.pending()).toEqual([]);
        expect(peer.status().peers.map(({ commit }) => commit)).toEqual(
          [0, 1].map(() => host.status().commit),
        );
      }
    });
    await Promise.all(peers.map((peer) => peer.mailbox.flush()));
    await Promise.all(peers.map((peer) => peer.close()));
    return people;
  }

  /** Ada is the sole voter, and has said `history` before Ben joined by mail. Both are closed. */
  async pairByMail(history: readonly string[] = []): Promise<readonly [Person, Person]> {
    const [ada, ben] = [this.person(2, 'Ada'), this.person(1, 'Ben')];
    let peer = await ada.start();
    for (const text of history) void peer.messages.sendText({ text });
    const inviteLink = await linkOf(peer);
    await quit(peer);
    await requestToJoin(ben, inviteLink);
    peer = await ada.start();
    await until(() => expect(namesAt(peer)).toContain('Ben'));
    await quit(peer);
    peer = await ben.start({ inviteLink });
    await until(() => expect(peer.status().mailbox?.state).toBe('on'));
    await quit(peer);
    return [ada, ben];
  }
}

export function urlsOf(relays: readonly { readonly url: string }[] = []): string[] {
  return relays.map(({ url }) => url);
}

/** Texts that a guest has written before joining. */
export function earlyStore(...texts: string[]): EarlyMessageStore {
  let messages: readonly EarlyMessage[] = texts.map((text) => ({ kind: 'queued', text }));
  return { read: () => messages, write: (next) => void (messages = next) };
}

export async function requestToJoin(
  guest: Person,
  inviteLink: string,
  given: Partial<PeerOptions> = {},
): Promise<void> {
  const peer = await guest.start({ inviteLink, ...given });
  await until(async () => {
    await peer.mailbox.flush();
    expect(peer.status().mailbox).toMatchObject({ state: 'joining', isRequestPosted: true });
  });
  await peer.stop();
}

/** Quits once everything is on the relays. */
export async function quit(peer: Peer, timeout?: number): Promise<void> {
  await until(async () => {
    await peer.mailbox.flush();
    expect(peer.status().mailbox?.unposted).toBe(0);
    expect(peer.status().mailbox?.isTransferring).toBeUndefined();
  }, timeout);
  await peer.stop();
}

/** Puts the wall clock of all peers and relays ahead until the test ends. */
export function letPass(ms: number): void {
  const offset = Date.now() + ms - performance.now();
  const now = vi
    .spyOn(Date, 'now')
    .mockImplementation(() => Math.round(performance.now() + offset));
  onTestFinished(() => now.mockRestore());
}

export function namesAt(peer: Peer): readonly string[] {
  return peer.status().members.map(({ name }) => name);
}

/** With their numbers. */
export async function numberedTexts(peer: Peer): Promise<readonly (readonly [number, string])[]> {
  const entries = await peer.history.entries(1, 1_000);
  return entries.flatMap(({ body, kind, seq }) => {
    const payload = kind === 'message' ? payloadOf(body) : null;
    return payload?.kind === 'text' ? [[seq, payload.text] as const] : [];
  });
}

export async function finalTexts(peer: Peer): Promise<readonly string[]> {
  return (await numberedTexts(peer)).map(([, text]) => text);
}

export function pendingTexts(peer: Peer): readonly string[] {
  return peer.history
    .pending()
    .flatMap(({ payload }) => (payload.kind === 'text' ? [payload.text] : []));
}

/** The contents of the envelopes that these keys open, as Latin-1. */
export function openedWith(keys: DeviceKeys, events: readonly NostrEvent[]): readonly string[] {
  const sealer = new Sealer(keys);
  return events.flatMap(({ content }) => {
    const opened = sealer.open(Buffer.from(content, 'base64'), keys.weekly);
    return opened.ok ? [Buffer.from(opened.value.content).toString('latin1')] : [];
  });
}
