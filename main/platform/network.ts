/** `Network` on Node: TLS over TCP, HyperDHT and mDNS. */
import { combineTransports } from '../peer/network/combined-transport.ts';
import type { Network } from '../peer/platform/network.ts';
import { openMdnsDiscovery } from './mdns/discovery.ts';
import { DhtNodes } from './network/dht-nodes.ts';
import { requestInvite } from './network/request-invite.ts';
import { DhtTransport } from './network/dht-transport.ts';
import { openPortCommand } from './network/firewall.ts';
import { nextFreePort } from './network/free-port.ts';
import { machineHosts, machineNames } from './network/interfaces.ts';
import { probePort } from './network/port-probe.ts';
import { TlsTransport } from './network/tls-transport.ts';
import { createTunnelOpener } from './network/tls-tunnel.ts';

const dhtNodes = new DhtNodes();

export const network: Network = {
  createTransport: (dht) =>
    dht === undefined
      ? new TlsTransport()
      : combineTransports(
          new TlsTransport(),
          (keys) => new DhtTransport(dht, keys, dhtNodes),
          dht.dhtSwitch,
        ),
  createTunnelOpener,
  machineHosts,
  machineNames,
  probePort,
  firewallCommand: openPortCommand,
  nextFreePort,
  openLocalDiscovery: openMdnsDiscovery,
  requestInvite,
};
