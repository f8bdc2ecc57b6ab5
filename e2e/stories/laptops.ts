/** Whole apps on laptops that meet in an office and go home, with the public relays, file servers and DHT of the host. */
import { expect } from 'vitest';
import { TestApp } from '../../main/user/devices/testing/apps.ts';
import {
  answer,
  invitersAt,
  untilChatting,
  writeTo,
} from '../../main/user/direct/testing/chats.ts';
import { MailServerProvider } from '../../main/groups/mailbox/mail-server-provider.ts';
import { SILENT, until, valueOf } from '../../main/peer/testing/peers.ts';
import { sleep } from '../../main/util/clock.ts';
import { must } from '../../shared/util/assert.ts';
import { type DhtUse, dhtUseOf } from '../host/dht.ts';
import { type Lan, moveTo, newHome, OFFICE, type Place } from '../host/networks.ts';
import { memoryTransport } from '../host/transport.ts';
import { blobs, FILE_SERVERS, relayAt, RELAYS } from '../year/services.ts';

export const NO_DHT: DhtUse = { announcements: 0, lookups: 0, keys: 0 };

const computers = new WeakMap<TestApp, string>();
const received = new WeakMap<TestApp, readonly Uint8Array[]>();

/** They start in the office. Call it once in a story, after `startServices`. */
export function openLaptops(...names: readonly string[]): Promise<TestApp[]> {
  return Promise.all(
    names.map(async (name, at) => {
      const self = { host: `192.0.2.${at + 1}`, isKilled: () => false, received: [] };
      moveTo(self.host, OFFICE);
      const fileServers = { allowed: [], candidates: FILE_SERVERS };
      const app = await TestApp.openUnasked(name, {
        mailbox: new MailServerProvider({
          allowed: [],
          candidates: RELAYS,
          fileServers,
          logger: SILENT,
        }),
        createTransport: (dht) => memoryTransport(self, () => null, dht),
      });
      computers.set(app, self.host);
      received.set(app, self.received);
      return app;
    }),
  );
}

function computerOf(app: TestApp): string {
  return must(computers.get(app), 'it is a laptop');
}

export function carry(app: TestApp, to: Place): void {
  moveTo(computerOf(app), to);
}

/** Each to a network of its own. */
export function goHome(apps: readonly TestApp[], router: Partial<Lan> = {}): void {
  for (const app of apps) carry(app, newHome(router));
}

export function dhtUseAt(app: TestApp): DhtUse {
  return { ...dhtUseOf(computerOf(app)) };
}

/** All that has arrived on its connections to peers, which have no encryption here. */
export function bytesReceivedBy(app: TestApp): Buffer {
  return Buffer.concat(must(received.get(app), 'it is a laptop'));
}

/** A count that grows whenever any app dials or writes to a relay, or stores a file on a server. */
export function serverContacts(): number {
  return RELAYS.map(relayAt).reduce(
    (sum, { dials, sent }) => sum + dials.length + sent.length,
    blobs.size,
  );
}

/** Resolves once these apps have the mailbox, and each other's mail keys. */
export function untilMailing(group: string, apps: readonly TestApp[]): Promise<void> {
  return until(() => {
    const keys = apps.map((app) => app.status(group).key);
    for (const { mailbox } of apps.map((app) => app.status(group))) {
      expect(mailbox).toMatchObject({ state: 'on', unposted: 0 });
      expect(mailbox?.unreachable.filter((key) => keys.includes(key))).toEqual([]);
    }
  });
}

/** The member's tap, once the app asks. Nothing is asked of a user who has agreed before. */
export async function agree(group: string, member: TestApp): Promise<void> {
  if (member.store.allowsPublicServers) return;
  await until(() => expect(member.card(group).awaitsConsent).toBe(true));
  member.group(group).reach.allowPublicServers();
}

/** The admin's click, and each member's. Resolves once she and these members have the mailbox, and have had time to be announced. */
export async function sayYes(
  group: string,
  admin: TestApp,
  ...present: readonly TestApp[]
): Promise<void> {
  valueOf(await admin.group(group).reach.setReach({ isAnywhere: true }));
  for (const member of present) await agree(group, member);
  await untilMailing(group, [admin, ...present]);
  await sleep(3_000);
}

export function connectedTo(app: TestApp, group: string): readonly string[] {
  const { members, peers } = app.status(group);
  const isConnected = (key: string): boolean =>
    peers.some((peer) => peer.key === key && peer.connected);
  return members.flatMap(({ key, name }) => (isConnected(key) ? name : [])).sort();
}

export function finalTexts(app: TestApp, group: string): readonly string[] {
  const { rows } = app.group(group).snapshot().conversation;
  return rows.flatMap((row) => (row.kind === 'text' ? row.text : []));
}

/** The first app writes. Resolves once all show the text, with a number or without. */
export async function expectToArrive(
  group: string,
  text: string,
  ...apps: readonly [TestApp, ...TestApp[]]
): Promise<void> {
  await apps[0].say(group, text);
  for (const app of apps) await until(() => expect(app.texts(group), app.name).toContain(text));
}

export async function startChat(group: string, from: TestApp, to: TestApp): Promise<void> {
  valueOf(await writeTo(from, group, to.name));
  await until(() => expect(invitersAt(to)).toEqual([from.name]));
  valueOf(await answer(to, 'accept'));
  await untilChatting(from, to, []);
  await until(() => {
    const [own, other] = [from.status(to.name), to.status(from.name)];
    expect([own.pendingCount, other.pendingCount, other.commit]).toEqual([0, 0, own.commit]);
  });
}

export async function pasteLink(app: TestApp, inviteLink: string): Promise<void> {
  const form = { id: null, name: app.name, host: '127.0.0.1', port: 0, seed: '', code: '' };
  valueOf(await app.session.startScreen.joinGroup({ ...form, inviteLink }));
}
