/**
 * Apps without windows for home-traffic.ts, in one process: `fellows.ts FOLDER SERVERS LINK MEMBERS CHATS`. They join by the link, and the
 * first CHATS of them write to Ada in a chat of two. In a FOLDER that was used before they only open their groups. They quit when stdin ends.
 */
import { once } from 'node:events';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { assembleGroups } from '../../../main/user/assemble.ts';
import { MailServerProvider } from '../../../main/groups/mailbox/mail-server-provider.ts';
import { SuspendablePeers } from '../../../main/groups/peer-handle/suspendable-peer.ts';
import { Notifier } from '../../../main/groups/notifier.ts';
import { openSettingsStore } from '../../../main/groups/settings/settings-store.ts';
import { openSession } from '../../../main/groups/testing/group-fixture.ts';
import { localViews } from '../../../main/groups/testing/local-views.ts';
import { openPeer } from '../../../main/peer/assembly/peer.ts';
import { openLocalStore } from '../../../main/peer/storage/testing/local-store.ts';
import { NO_INVITES, SILENT, valueOf } from '../../../main/peer/testing/peers.ts';
import { DESKTOP_CAPABILITIES } from '../../../shared/ipc/capabilities.ts';
import { personsOf } from '../../../shared/persons.ts';
import { must } from '../../../shared/util/assert.ts';
import type { PublicServers } from '../internet.ts';
import { until } from './laptops.ts';

const HOST = '0.0.0.0';

const [folder = '', servers = '', inviteLink = '', members, chats] = process.argv.slice(2);
const { bootstrap, relays } = JSON.parse(servers) as PublicServers;
const quits: (() => Promise<unknown>)[] = [];
for (let at = 0; at < Number(members); at++) await startFellow(`Fellow ${at}`, at < Number(chats));
await once(process.stdin.resume(), 'end');
await Promise.all(quits.map((quit) => quit()));
process.exit();

async function startFellow(name: string, hasChat: boolean): Promise<void> {
  const root = join(folder, name);
  mkdirSync(root, { recursive: true });
  const settingsStore = openSettingsStore(root, SILENT);
  const mailbox = new MailServerProvider({ candidates: relays, allowed: relays, logger: SILENT });
  const given = { bootstrap, mailbox, inviteStore: NO_INVITES, openStore: openLocalStore };
  const peers = new SuspendablePeers((options, on) => openPeer({ ...options, ...given }, on));
  const { drafts, manager, user } = assembleGroups({
    openPeerHandle: peers.openPeerHandle,
    settingsStore,
    logger: SILENT,
    site: () => null,
    views: localViews,
    notifier: new Notifier({
      settings: () => settingsStore.settings(),
      isFocused: () => true,
      isSelected: () => true,
      show: () => undefined,
      hide: () => undefined,
    }),
    forgetInvite: async () => {},
    kind: 'computer',
    defaultName: name,
    host: HOST,
    capabilities: DESKTOP_CAPABILITIES,
    pages: null,
    mailServerProvider: mailbox,
  });
  quits.push(() => manager.shutDown());
  const { startScreen } = openSession(manager, settingsStore, { drafts, user });
  await manager.openAll();
  if (manager.list().length > 0) return;
  const form = { id: null, name, host: HOST, port: 0, seed: '', inviteLink, code: '' };
  valueOf(await startScreen.joinGroup(form));
  const status = () => manager.list()[0]?.peerHandle?.status();
  await until(`${name} joins`, async () => status()?.mailbox?.state === 'on');
  if (!hasChat) return;
  const ada = personsOf(status()?.members ?? []).find((person) => person.name === 'Ada');
  const group = must(manager.list()[0], 'the group').ref;
  valueOf(await user.direct.openDirectChat({ group, who: must(ada, 'Ada').key }));
  const chat = must(
    manager.list().find(({ ref }) => ref !== group),
    'the chat',
  );
  valueOf(await drafts.sendText({ group: chat.ref, text: 'Hello', replyTo: null }));
}
