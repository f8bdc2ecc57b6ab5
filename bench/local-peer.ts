/** Peers in the benchmark's own process. */
import { freePort } from '../e2e/free-port.ts';
import { lastOf, openHistory, PEOPLE } from '../e2e/long-history.ts';
import { openPeer, type Peer, type PeerOptions } from '../main/peer/assembly/peer.ts';
import { createLogger } from '../main/platform/logger.ts';
import type { PeerId } from '../shared/model.ts';
import type { PeerEvent } from '../main/peer/peer-event.ts';
import type { Entry } from '../shared/protocol/types.ts';
import { must } from '../shared/util/assert.ts';
import { ok } from '../shared/util/result.ts';

export async function startPeer(
  given: Pick<PeerOptions, 'data' | 'id'> & Partial<PeerOptions>,
  onEvent: (event: PeerEvent) => void = () => undefined,
): Promise<Peer> {
  // Keeps a benchmark's invites out of the user's key store.
  const inviteStore = { put: async () => ok(null), newest: async () => [] };
  const common = {
    host: '127.0.0.1',
    port: 0,
    seeds: [],
    inviteLink: null,
    code: null,
    name: null,
  };
  const logger = createLogger({ level: 'silent' });
  const opened = await openPeer({ ...common, inviteStore, logger, ...given }, onEvent);
  if (!opened.ok) throw new Error(opened.error.message);
  return opened.value;
}

/** A new invite's link, good for `uses` admissions; 0 is any number. */
export async function inviteLinkOf(peer: Peer, uses: number): Promise<string> {
  const invite = await peer.membership.makeInvite({ until: 0, uses });
  if (!invite.ok) throw new Error(invite.error.message);
  return must(invite.value.link, 'a new invite has a link');
}

/** Generates a history unless the folder has it, and returns its newest message. */
export async function prepareHistory(data: string, messages: number): Promise<Entry> {
  const store = await openHistory(data, messages);
  const last = lastOf(messages);
  const tail = await store.readEntries({ from: last - 1, to: last, bytesMax: 1024 * 1024 });
  await store.close();
  const newest = tail.findLast(({ kind }) => kind === 'message');
  return must(newest, 'a message');
}

/** A generated history's other voters don't exist: no new message would become final, and they are dialled at an unused port. */
export async function absentVoters(): Promise<ReadonlyMap<PeerId, string>> {
  const unused = `127.0.0.1:${await freePort()}`;
  return new Map(PEOPLE.slice(1).map((_, i) => [i + 2, unused]));
}
