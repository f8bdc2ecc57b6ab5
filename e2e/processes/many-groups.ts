/**
 * The peers of six groups with a mailbox in one process, as in an app: `many-groups.ts FOLDER SERVERS [LINK…]`. Without links it founds
 * the groups, and prints a link to each. It then prints how many of them are connected to a member whom mail reaches, whenever that changes.
 */
import HyperDHT from 'hyperdht';
import { join } from 'node:path';
import { MailServerProvider } from '../../main/groups/mailbox/mail-server-provider.ts';
import { openPeer } from '../../main/peer/assembly/peer.ts';
import { openLocalStore } from '../../main/peer/storage/testing/local-store.ts';
import { NO_INVITES, SILENT, valueOf } from '../../main/peer/testing/peers.ts';
import { must } from '../../shared/util/assert.ts';
import type { PublicServers } from './internet.ts';

const GROUPS = 6;

const [folder = '', servers = '', ...links] = process.argv.slice(2);
const { bootstrap, relays } = JSON.parse(servers) as PublicServers;
const mailbox = new MailServerProvider({ candidates: relays, allowed: relays, logger: SILENT });
const isFounder = links.length === 0;
const connected = new Set<number>();

// A node tests whether its address is open only if its first query outlasts a ping, which it doesn't in a DHT of five nodes.
const node = HyperDHT.prototype as unknown as Record<
  '_bootstrap' | '_updateNetworkState',
  (onlyFirewall?: true) => Promise<unknown>
>;
const { _bootstrap: firstQuery, _updateNetworkState: testAddress } = node;
Object.assign(node, {
  async _bootstrap() {
    await firstQuery.call(this);
    await testAddress.call(this, true);
  },
});

const peers = await Promise.all(
  Array.from({ length: GROUPS }, async (_, at) => {
    const opening = openPeer(
      {
        ...{ data: join(folder, String(at)), id: isFounder ? 2 : 1, name: null, logger: SILENT },
        ...{ host: '0.0.0.0', port: 0, seeds: [], code: null, inviteLink: links[at] ?? null },
        ...{ usesNatTraversal: true, bootstrap, mailbox },
        ...{ inviteStore: NO_INVITES, openStore: openLocalStore },
      },
      (event) => {
        if (event.kind !== 'status') return;
        const { mailbox, peers } = event.status;
        const isMailing = mailbox?.state === 'on' && mailbox.unreachable.length === 0;
        const before = connected.size;
        if (isMailing && peers.some((peer) => peer.connected)) connected.add(at);
        else connected.delete(at);
        if (connected.size !== before) console.log(connected.size);
      },
    );
    return valueOf(await opening);
  }),
);

for (const peer of isFounder ? peers : []) {
  valueOf(await peer.mailbox.servers.chooseRelays({ relays }));
  const { link } = valueOf(await peer.membership.makeInvite({ uses: 1, until: 0 }));
  console.log(must(link, 'the peer listens'));
}
