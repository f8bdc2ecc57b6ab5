/**
 * The network of a test cluster: each peer's listen address, command prefix and dial address. `loopback` is the plain
 * one; network.ts and chaos-proxy.ts add fault injection. It starts no peer and is protocol-agnostic.
 */

/** The network configuration of each peer's process. */
export interface TestNetwork {
  /** Address that a peer listens on. */
  readonly hostOf: (id: number) => string;
  /** Port that a peer is asked to listen on at its first start; 0 for any free one. */
  readonly portOf: (id: number) => number;
  /** Command prefix for a peer. */
  readonly wrapOf: (id: number) => readonly string[];
  /** Further options of a peer. */
  readonly argsOf: (id: number) => readonly string[];
  /** Called when a peer is ready and listens on this port. */
  readonly listening: (id: number, port: number) => void;
  /** Undoes everything. */
  readonly close: () => Promise<void>;
}

/** A network with fault injection. Cuts drop data silently, so the sender gets no error. */
export interface FaultyNetwork extends TestNetwork {
  readonly kind: 'namespaces' | 'proxies';
  /** Nothing sent by `from` reaches `to` any more; the other direction is as it was. */
  readonly cut: (cuts: readonly Direction[]) => void;
  /** Ends all cuts. */
  readonly heal: () => void;
  /** Ends these cuts, if they are there. */
  readonly mend: (cuts: readonly Direction[]) => void;
}

/** One direction of the connection between two peers. */
export interface Direction {
  readonly from: number;
  readonly to: number;
}

/** Every peer at 127.0.0.1, nothing in between. */
export const loopback: TestNetwork = {
  hostOf: () => '127.0.0.1',
  portOf: () => 0,
  wrapOf: () => [],
  argsOf: () => [],
  listening: () => undefined,
  close: () => Promise.resolve(),
};

/** Every direction from one of `a` to one of `b`, and back. */
export function bothWays(a: readonly number[], b: readonly number[]): readonly Direction[] {
  return [...oneWay(a, b), ...oneWay(b, a)];
}

/** Every direction from one of `a` to one of `b`. */
export function oneWay(a: readonly number[], b: readonly number[]): readonly Direction[] {
  return a.flatMap((from) => b.filter((to) => to !== from).map((to) => ({ from, to })));
}
