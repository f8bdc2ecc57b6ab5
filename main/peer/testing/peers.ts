/**
 * Real peers in the test's own process: SQLite in a temporary folder, connections on loopback. They close when the test
 * ends.
 */
import type { MessageId, PeerError, SendOutcome } from '../../../shared/model.ts';
import { ok, type Result } from '../../../shared/util/result.ts';
import { createLogger } from '../../platform/logger.ts';
import { openPeer, type Peer, type PeerOptions } from '../assembly/peer.ts';
import type { InviteStore } from '../keys/invite-store.ts';
import type { PeerEvent } from '../peer-event.ts';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, vi } from 'vitest';

export const SILENT = createLogger({ level: 'silent' });

/** Keeps a test away from the invites of the user who runs it. */
export const NO_INVITES: InviteStore = {
  put: () => Promise.resolve(ok(null)),
  newest: () => Promise.resolve([]),
};

type TestPeerOptions = Partial<PeerOptions> & { readonly onEvent?: (event: PeerEvent) => void };

export interface TestPeer {
  readonly peer: Peer;
  readonly data: string;
  readonly events: readonly PeerEvent[];
}

export function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-peer-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

export function copyOfFolder(original: string): string {
  const folder = temporaryFolder();
  cpSync(original, folder, { recursive: true });
  return folder;
}

/** For a wait that includes megabytes of work or a long timer of the product. It would hide a step that only a retry has completed. */
export const LONG_WAIT_MS = 90_000;

export function until<T>(check: () => T | Promise<T>, timeout = 20_000): Promise<T> {
  return vi.waitFor(check, { timeout, interval: 10 });
}

export function valueOf<T>(result: Result<T, Pick<PeerError, 'message'>>): T {
  if (!result.ok) throw new Error(result.error.message);
  return result.value;
}

/** Resolves once the peer listens; it may never get into a group. */
export async function openTestPeer(
  id: number,
  { onEvent, ...given }: TestPeerOptions = {},
): Promise<TestPeer> {
  const data = given.data ?? temporaryFolder();
  const events: PeerEvent[] = [];
  const options = {
    id,
    data,
    host: '127.0.0.1',
    port: 0,
    seeds: [],
    inviteLink: null,
    code: null,
    name: null,
    inviteStore: NO_INVITES,
    logger: SILENT,
    ...given,
  };
  const listener = (event: PeerEvent): void => {
    events.push(event);
    onEvent?.(event);
  };
  const peer = valueOf(await openPeer(options, listener));
  onTestFinished(() => peer.close());
  return { peer, data, events };
}

/** Resolves once the peer knows its group. */
export async function startPeer(id: number, given: TestPeerOptions = {}): Promise<TestPeer> {
  const opened = await openTestPeer(id, given);
  await until(() => expect(opened.events.map(({ kind }) => kind)).toContain('ready'));
  return opened;
}

export async function linkOf(host: Pick<Peer, 'membership'>): Promise<string> {
  return valueOf(await host.membership.makeInvite({ until: 0, uses: 1 })).link ?? '';
}

/** Resolves once the newcomer has a final vote. */
export async function joinPeer(id: number, host: Pick<Peer, 'membership'>): Promise<TestPeer> {
  return startVoter(id, { inviteLink: await linkOf(host) });
}

/** Starts another device of the host's person. Resolves like {@link joinPeer}. */
export async function linkPeer(
  id: number,
  host: Pick<Peer, 'devices'>,
  given: Partial<PeerOptions> = {},
): Promise<TestPeer> {
  const { link } = await until(async () =>
    valueOf(await host.devices.makeInvite({ kind: 'link' })),
  );
  return startVoter(id, { deviceLink: link, ...given });
}

/** Resolves once the peer has a final vote. */
export async function startVoter(id: number, given: Partial<PeerOptions>): Promise<TestPeer> {
  const joined = await startPeer(id, given);
  await until(() => {
    const { established, voterSets } = joined.peer.status();
    expect([established, voterSets]).toEqual([true, [expect.arrayContaining([id])]]);
  });
  return joined;
}

/** Resolves with the id of a message once it is final at this peer. */
export async function finalAt(
  peer: Pick<Peer, 'history'>,
  sent: Promise<SendOutcome> | MessageId,
): Promise<MessageId> {
  const id = typeof sent === 'string' ? sent : valueOf(await sent);
  await until(async () => {
    expect(await peer.history.find(id)).not.toBeNull();
    expect(peer.history.pending().map((one) => one.id)).not.toContain(id);
  });
  return id;
}
