/** A direct chat has no setting for where it works. It follows the groups that both of its people are in. */
import { usesMailbox } from '../../../shared/mailbox/availability.ts';
import type { PeerKey } from '../../../shared/model.ts';
import { base64UrlOf, bytesOfBase64Url } from '../../../shared/util/base64.ts';
import type { SettingsStore } from '../../groups/settings/settings-store.ts';
import type { ActiveMembership } from '../common/active-membership.ts';
import { writeNote } from '../common/note-bus.ts';
import { type Contact, copyServers, deviceKeysOf } from '../common/through-carrier.ts';
import type { DirectNote } from './direct-note.ts';

/** Whether a chat has anything to follow in this group. */
export function hasReachChoice({ session, status }: ActiveMembership): boolean {
  return status.reach !== undefined || session.settings?.stayedOutAt !== undefined;
}

/** `partners`: the other person in each of the shared groups. */
export async function followReach(
  settingsStore: SettingsStore,
  chat: ActiveMembership,
  partners: readonly Contact[],
): Promise<void> {
  const carriers = partners.map(({ carrier }) => carrier);
  if (await followStayingOut(chat, carriers)) return;
  const decided = carriers.filter(({ status }) => status.reach !== undefined);
  if (decided.length === 0) return;
  const anywhere = decided.filter(({ status }) => status.reach?.isAnywhere === true);
  if (anywhere.some(isOnDht)) await chat.peer.reach.inheritNatTraversal(true);
  else if (!carriers.some(isOnDht)) await chat.peer.reach.inheritNatTraversal(false);

  // The newer decision stands, be it the chat's own or a group's.
  const { servers } = chat.peer.mailbox;
  const isNewer = ({ status }: ActiveMembership): boolean =>
    (status.reach?.at ?? 0) > servers.chosenAt;
  const withMail = anywhere.find((carrier) => usesMailbox(carrier.status) && isNewer(carrier));
  const hasNoMail = carriers.every(({ status }) => status.mailbox === undefined);
  if (servers.relays.length === 0 && withMail !== undefined)
    await copyServers(chat.peer, withMail.status);
  else if (servers.relays.length > 0 && anywhere.length === 0 && hasNoMail && decided.some(isNewer))
    await servers.chooseRelays({ relays: [] });
  else await followFileServers(chat, anywhere);
  await sendMailKeys(settingsStore, chat, partners);
}

/** A group finds its file servers later than its relays, so the chat may have copied only those. */
async function followFileServers(
  { peer, session }: ActiveMembership,
  anywhere: readonly ActiveMembership[],
): Promise<void> {
  const { mailbox } = session.currentStatus ?? peer.status();
  const servers = anywhere
    .map(({ status }) => status.mailbox?.fileServers ?? [])
    .find(({ length }) => length > 0);
  if (servers !== undefined && mailbox?.state === 'on' && mailbox.fileServers === undefined)
    await peer.mailbox.servers.chooseFileServers({ servers });
}

function isOnDht({ status }: ActiveMembership): boolean {
  return status.natTraversal !== 'off';
}

/** A no in one shared group holds for the chat, until it is taken back there. Resolves with whether the chat stays out. */
async function followStayingOut(
  { session }: ActiveMembership,
  carriers: readonly ActiveMembership[],
): Promise<boolean> {
  const stored = carriers.flatMap((carrier) => carrier.session.settings ?? []);
  const refusals = stored.flatMap(({ stayedOutAt = 0, staysOut }) => (staysOut ? stayedOutAt : []));
  const own = session.settings;
  if (refusals.length > 0) await session.reach.adoptStayingOut(Math.max(...refusals));
  else if (
    own?.staysOut === true &&
    stored.some(({ stayedOutAt }) => stayedOutAt === own.stayedOutAt)
  )
    await session.reach.endStayingOut();
  return session.settings?.staysOut === true;
}

/** Two people who are apart when their chat gets its mailbox lack each other's keys. A shared group brings them, once. */
async function sendMailKeys(
  settingsStore: SettingsStore,
  { origin, peer, session }: ActiveMembership,
  partners: readonly Contact[],
): Promise<void> {
  const { mailbox, peers } = session.currentStatus ?? peer.status();
  const via = partners.find(({ carrier }) => usesMailbox(carrier.status));
  if (mailbox?.state !== 'on' || via === undefined) return;
  const isApart = (key: PeerKey): boolean =>
    !peers.some((other) => other.key === key && other.connected);
  if (!mailbox.unreachable.some(isApart) || session.settings?.hasSentMailKeys) return;
  const keys = base64UrlOf(await peer.mailbox.ownKeys());
  const note: DirectNote = { kind: 'mail-keys', chat: origin, keys };
  if ((await writeNote(via.carrier.peer, 'direct', note, deviceKeysOf(via))) !== null)
    settingsStore.updateGroupNow(session.ref, { hasSentMailKeys: true });
}

/** Publishes the partner's keys, which the partner has signed. This device's own go first, since it then sees no need to send them. */
export function applyMailKeys({ peer, session }: ActiveMembership, keys: string): 'done' | 'later' {
  const encoded = bytesOfBase64Url(keys);
  if (!peer.mailbox.areNewKeys(encoded)) return 'done';
  if (session.settings?.hasSentMailKeys === true) void peer.mailbox.introduce(encoded);
  return 'later';
}
