/** Findings of the connection diagnostics. Each is shown as a sentence, most with a remedy. */
import type { ServerObstacle } from '../status/mailbox.ts';

/** The result of probing one address. */
export type AddressProbeResult =
  /** A Lockstep peer answers. */
  | 'answers'
  /** The host is reachable, but nothing listens on the port. */
  | 'not-running'
  /** Another kind of program listens. */
  | 'other-program'
  /** No answer, though the address is in one of this computer's subnets. */
  | 'silent'
  /** macOS denies local network access, or the host is off. */
  | 'kept-away'
  /** No answer from a private address outside this computer's subnets. */
  | 'other-network'
  /** No answer from a public address. */
  | 'behind-router'
  /** The host name does not resolve. */
  | 'no-name'
  /** A loopback address. */
  | 'for-itself';

/** Why the club server at `origin` can't be reached. */
export interface ServerFinding {
  readonly kind: 'server';
  readonly origin: string;
  readonly obstacle: ServerObstacle;
}

/** What a club server finds when it tries its own public address. */
export type PublicAddressFinding =
  | { readonly kind: 'unreachable'; readonly obstacle: ServerObstacle }
  /** The relay's WebSocket opens, but not the one that the page uses. */
  | { readonly kind: 'no-peer-socket' }
  | { readonly kind: 'no-upload' }
  | { readonly kind: 'works' }
  /** Follows `works`: a full part passes only in halves. */
  | { readonly kind: 'body-limit' }
  /** Follows `works`: here the name has a private address. Members may get another one. */
  | { readonly kind: 'private-here' };

/**
 * What a club server finds when it tries its coturn.
 * - `not-set-up`: the operator has never asked for coturn's configuration.
 * - `refused`: it answers STUN, but grants no allocation.
 * - `private-relay`: the allocation has a private address, although the server's is public.
 * - `untested`: the WebRTC library does not run.
 */
export type TurnFinding =
  | 'works'
  | 'not-set-up'
  | 'no-answer'
  | 'refused'
  | 'private-relay'
  | 'untested';

export interface PublicAddressReport {
  readonly origin: string;
  readonly findings: readonly PublicAddressFinding[];
  readonly turn: TurnFinding;
}

export type Finding =
  | ServerFinding
  /** All members are connected. */
  | { readonly kind: 'all-linked' }
  /** This peer is the only member. */
  | { readonly kind: 'alone' }
  /** Why a peer is not connected. `who` is its name or its address. */
  | {
      readonly kind: 'not-linked';
      readonly who: string;
      readonly place: string;
      readonly answer: AddressProbeResult;
      /** All addresses of that host, if it has several. `place` is the one with the most informative result. */
      readonly places?: readonly string[];
    }
  /** The peer was not found in the DHT. */
  | { readonly kind: 'not-found'; readonly who: string }
  /** This peer listens on loopback only. */
  | { readonly kind: 'only-here' }
  /** A member's dial-back to this computer succeeded. */
  | { readonly kind: 'called' }
  /** A member's dial-back failed. `command` opens the firewall; null if none is known. */
  | { readonly kind: 'not-called'; readonly port: number; readonly command: string | null }
  /** No member is connected that could dial back. */
  | { readonly kind: 'nobody-to-call'; readonly port: number; readonly command: string | null }
  /** Remote members could be reached through the DHT, which is disabled here. */
  | { readonly kind: 'elsewhere-off' }
  /** The DHT does not answer. */
  | { readonly kind: 'no-udp' };
