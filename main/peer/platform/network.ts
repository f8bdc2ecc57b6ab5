/** What the peer needs of the platform's network, imported as `#platform/network`. */
import type { AddressProbeResult } from '../../../shared/diagnostics/findings.ts';
import type { Result } from '../../../shared/util/result.ts';
import type { Address } from '../../util/addresses.ts';
import type { Logger } from '../../util/logger.ts';
import type { DhtSwitch } from '../network/combined-transport.ts';
import type { LocalDiscovery } from '../network/local-discovery.ts';
import type { Transport } from '../network/transport.ts';
import type { OpenTunnel } from '../network/tunnel.ts';
import type { InviteRequestFailure } from '../../../shared/invites/invite-request.ts';

/** What a peer needs to be found through the DHT. */
export interface DhtOptions {
  /** `host:port` of the bootstrap nodes; null for those of the public DHT. */
  readonly bootstrap: readonly string[] | null;
  /** The group's id; null until this peer knows it. */
  readonly groupId: () => Uint8Array | null;
  readonly dhtSwitch: DhtSwitch;
}

export interface InviteRequestOptions {
  /** Gets the number that both screens show. */
  readonly shown: (number: string) => void;
  /** The request was lost unanswered, and its number with it. It is sent again once the member is reached. */
  readonly lost?: () => void;
  readonly signal: AbortSignal;
  /** The port is that of a visible group, which never returns to a port that it has closed. */
  readonly isVisibleGroup?: boolean;
}

export interface Network {
  /**
   * The transport of one peer; while `dht` is switched on it also reaches peers behind NATs. It opens nothing before `listen` or `dial`, and
   * watches for changes of the network itself (`TransportOwner.onAddressChanged`).
   */
  readonly createTransport: (dht?: DhtOptions) => Transport;
  /** TLS for the relayed connections of one peer. Its tunnels share a certificate, which no other peer has. */
  readonly createTunnelOpener: () => OpenTunnel;
  /** This machine's IP addresses that another machine could dial, IPv4 first. */
  readonly machineHosts: () => readonly string[];
  /** This machine's host names, in lower case. */
  readonly machineNames: () => readonly string[];
  /** Dials `address` as a connection would, sends nothing, and classifies the outcome for diagnostics. */
  readonly probePort: (address: Address) => Promise<AddressProbeResult>;
  /** The shell command that opens `port` in this machine's firewall; null if no known firewall is found. */
  readonly firewallCommand: (port: number) => string | null;
  /** The first free port on `host` at or above `from` that is not in `except`. It is not reserved. */
  readonly nextFreePort: (
    host: string,
    from: number,
    except?: ReadonlySet<number>,
  ) => Promise<number>;
  /** Starts local discovery. `changed` is called when the list of visible groups has changed. */
  readonly openLocalDiscovery: (logger: Logger, changed?: () => void) => LocalDiscovery;
  /** Sends an invite request, and resolves with the unchecked link of the answer. */
  readonly requestInvite: (
    place: Address,
    name: string,
    options: InviteRequestOptions,
  ) => Promise<Result<string, InviteRequestFailure>>;
}

export declare const network: Network;
