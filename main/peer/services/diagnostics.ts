/**
 * Connectivity diagnostics, in both directions: probes the addresses of disconnected members, and asks a connected member to dial this peer
 * back.
 */
import { network } from '#platform/network';
import type { AddressProbeResult, Finding } from '../../../shared/diagnostics/findings.ts';
import { serverFindingOf } from '../../../shared/mailbox/availability.ts';
import { isCurrentMember, isAuthorised, type PeerId, type PeerKey } from '../../../shared/model.ts';
import type { EphemeralFrame } from '../../../shared/protocol/ephemeral.ts';
import {
  type Address,
  dhtKeyOf,
  formatAddress,
  hasDhtAddress,
  isLoopbackHost,
  isOwnAddress,
  parseAddressList,
} from '../../util/addresses.ts';
import type { GroupParts } from '../group/parts.ts';

/** The most members that one run probes; each address takes a few seconds. */
const PROBED_MAX = 12;

/** How long to wait for the result of a dial-back; longer than one probe. */
const DIAL_BACK_TIMEOUT_MS = 7_000;

/**
 * Minimum interval between two dial-backs by this peer, milliseconds. A member can advertise any address, and could otherwise make this
 * peer flood an unrelated host with probes.
 */
const DIAL_BACK_INTERVAL_MS = 3_000;

/** Probe results, the most informative first. */
const BY_SIGNIFICANCE: readonly AddressProbeResult[] = [
  'answers',
  'not-running',
  'other-program',
  'kept-away',
  'silent',
  'other-network',
  'behind-router',
  'no-name',
  'for-itself',
];

export type DiagnosticsDeps = Pick<GroupParts, 'checkedOptions' | 'guard' | 'network' | 'status'>;

/** A member or seed without a connection. */
interface UnconnectedPeer {
  /** Null if the name is not known yet. */
  readonly who: string | null;
  readonly address: string;
}

/**
 * Probes another peer's advertised address. A loopback address that does not answer yields `for-itself`: that peer listens on
 * loopback only, so its address leads every other peer to its own machine.
 */
export async function probeAddress(
  address: Address,
  listening: Address | null,
): Promise<AddressProbeResult> {
  // Don't probe this peer's own address. Home networks reuse private addresses, so a peer in another network may advertise the same.
  const isThisPeer = listening !== null && isOwnAddress(address, listening, network.machineHosts());
  const answer = isThisPeer ? 'other-network' : await network.probePort(address);
  return isLoopbackHost(address) && answer !== 'answers' ? 'for-itself' : answer;
}

/** Groups seed addresses by their peer id. A seed without an id is a host of its own. */
export function groupSeedsByHost(seeds: readonly string[]): readonly string[] {
  const byHost = new Map<string, string[]>();
  for (const seed of seeds) {
    const id = /^\d+(?=:.*:)/.exec(seed)?.[0] ?? seed;
    const address = parseAddressList(seed).map(formatAddress).join();
    byHost.set(id, [...(byHost.get(id) ?? []), address]);
  }
  return [...byHost.values()].map((addresses) => addresses.join());
}

export class Diagnostics {
  readonly #deps: DiagnosticsDeps;
  #dialledBackAt = -Infinity;
  #onDialBackResult: ((isReached: boolean) => void) | null = null;

  constructor(deps: DiagnosticsDeps) {
    this.#deps = deps;
  }

  /** Runs all probes. It takes a few seconds. */
  async test(): Promise<readonly Finding[]> {
    const { natTraversal, role } = this.#deps.status.current();
    const unconnected = role === 'joining' ? this.#seedHosts() : this.#unconnectedMembers();
    const [inbound, ...outbound] = await Promise.all([
      this.#probeInbound(),
      ...unconnected.slice(0, PROBED_MAX).map((peer) => this.#probeOutbound(peer)),
    ]);
    const isAnyInOtherNetwork = outbound.some(
      (finding) =>
        finding.kind === 'not-linked' &&
        (finding.answer === 'other-network' || finding.answer === 'behind-router'),
    );
    const server = serverFindingOf(this.#deps.status.current().mailbox);
    return [
      ...(server === null ? [] : [server]),
      ...(unconnected.length === 0 && role !== 'joining'
        ? [this.#findingIfAllConnected()]
        : outbound),
      ...inbound,
      ...(natTraversal === 'blocked' ? [{ kind: 'no-udp' } as const] : []),
      ...(natTraversal === 'off' && isAnyInOtherNetwork
        ? [{ kind: 'elsewhere-off' } as const]
        : []),
    ];
  }

  /** Handles dial-back requests and results; false for any other frame. */
  handleEphemeral(sender: PeerKey, frame: EphemeralFrame): boolean {
    if (frame.kind === 'dial-back') this.#deps.guard(() => this.#dialBack(sender));
    else if (frame.kind === 'dial-back-result') this.#onDialBackResult?.(frame.isReached);
    else return false;
    return true;
  }

  #findingIfAllConnected(): Finding {
    const { id, members } = this.#deps.status.current();
    const isAlone = members.every((member) => member.id === id || !isAuthorised(member));
    return { kind: isAlone ? 'alone' : 'all-linked' };
  }

  #seedHosts(): readonly UnconnectedPeer[] {
    const { seeds } = this.#deps.checkedOptions;
    return groupSeedsByHost(seeds).map((address) => ({ who: null, address }));
  }

  #unconnectedMembers(): readonly UnconnectedPeer[] {
    const { id, members, peers } = this.#deps.status.current();
    const connectedIds = new Set(peers.filter(({ connected }) => connected).map((peer) => peer.id));
    return members
      .filter((member) => member.id !== id && !connectedIds.has(member.id))
      .filter(isCurrentMember)
      .filter(({ address }) => address !== '')
      .map(({ address, name }) => ({ who: name, address }));
  }

  async #probeOutbound({ address, who }: UnconnectedPeer): Promise<Finding> {
    const places = parseAddressList(address).filter((place) => dhtKeyOf(place) === null);
    const answers = await Promise.all(
      places.map(async (place) => ({
        place: formatAddress(place),
        answer: await probeAddress(place, this.#deps.network.listening),
      })),
    );
    const [best] = answers.toSorted(
      (a, b) => BY_SIGNIFICANCE.indexOf(a.answer) - BY_SIGNIFICANCE.indexOf(b.answer),
    );
    const isInThisNetwork =
      best !== undefined &&
      BY_SIGNIFICANCE.indexOf(best.answer) <= BY_SIGNIFICANCE.indexOf('silent');
    const isReachableByDht =
      hasDhtAddress(address) && this.#deps.status.current().natTraversal === 'on';
    if (best === undefined || (isReachableByDht && !isInThisNetwork)) {
      return { kind: 'not-found', who: who ?? address };
    }
    const all = answers.length > 1 && { places: answers.map(({ place }) => place) };
    return { kind: 'not-linked', who: who ?? best.place, ...best, ...all };
  }

  async #probeInbound(): Promise<readonly Finding[]> {
    const listening = this.#deps.network.listening;
    if (listening === null) return [];
    const { address, port } = listening;
    if (parseAddressList(address).every(isLoopbackHost)) {
      return [{ kind: 'only-here' }];
    }
    const { indirectConnections, peers } = this.#deps.status.current();
    const indirect = new Set(indirectConnections.map(({ to }) => to));
    // Ask only a directly connected member: a member in another network can't dial back, whatever the firewall allows.
    const helper = peers.find(({ connected, id }) => connected && !indirect.has(id));
    const isReached = helper === undefined ? null : await this.#requestDialBack(helper.id);
    if (isReached === true) return [{ kind: 'called' }];
    const kind = isReached === null ? 'nobody-to-call' : 'not-called';
    return [{ kind, port, command: network.firewallCommand(port) }];
  }

  /** Asks `helper` to dial this peer. Resolves with whether it succeeded, or with null after a timeout. */
  async #requestDialBack(helper: PeerId): Promise<boolean | null> {
    return new Promise((resolve) => {
      const timer = setTimeout(() => resolve(null), DIAL_BACK_TIMEOUT_MS);
      this.#onDialBackResult = (isReached) => {
        clearTimeout(timer);
        resolve(isReached);
      };
      this.#deps.network.sendEphemeral({ kind: 'dial-back' }, helper);
    });
  }

  /** Probes a member at its advertised addresses only. */
  async #dialBack(requester: PeerKey): Promise<void> {
    const member = this.#deps.status.current().members.find(({ key }) => key === requester);
    const now = performance.now();
    if (member === undefined || now - this.#dialledBackAt < DIAL_BACK_INTERVAL_MS) return;
    this.#dialledBackAt = now;
    const places = parseAddressList(member.address).filter((place) => dhtKeyOf(place) === null);
    const answers = await Promise.all(places.map((place) => network.probePort(place)));
    this.#deps.network.sendEphemeral(
      { kind: 'dial-back-result', isReached: answers.includes('answers') },
      member.id,
    );
  }
}
