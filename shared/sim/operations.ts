/**
 * The operations of a run (workload and faults) as plain data. A run is fully defined by its options and this list, so
 * a failure can be printed, stored, replayed and shrunk. An operation that no longer applies, such as starting a
 * running peer, is a no-op. Hosts are identified by index, because two hosts can share a peer id.
 */
import { describeFrame } from '../protocol/describe.ts';
import type { ProtocolFrame } from '../protocol/frames.ts';
import { decodeProtocolFrame } from '../protocol/wire/codec.ts';
import type { RefusalReason } from './host.ts';

/** The fault that a trap injects when it triggers. */
export type TrapAction =
  | 'kill-sender'
  | 'kill-receiver'
  | 'pause-sender'
  | 'pause-receiver'
  /** Blocks this frame's direction, starting with this frame. */
  | 'block'
  /** Blocks all of the sender's directions. */
  | 'isolate-sender'
  | 'break-link'
  /** A user submits a message at the sender at that moment. */
  | 'submit';

export type SimAction =
  | { readonly kind: 'submit'; readonly host: number; readonly count: number }
  /** A user submits this text. */
  | { readonly kind: 'say'; readonly host: number; readonly text: string }
  /** Ends a process; `survivors` is the number of its queued writes that still reach the disk. */
  | {
      readonly kind: 'crash';
      readonly host: number;
      readonly power: boolean;
      readonly survivors: number;
    }
  | { readonly kind: 'start' | 'pause' | 'resume' | 'leave' | 'rename'; readonly host: number }
  /**
   * Blocks traffic from the hosts in `from` to those in `to`. `now`: including frames in flight; `breaks`: connections
   * time out.
   */
  | {
      readonly kind: 'block';
      readonly from: readonly number[];
      readonly to: readonly number[];
      readonly now: boolean;
      readonly breaks: boolean;
    }
  | { readonly kind: 'unblock'; readonly from: readonly number[]; readonly to: readonly number[] }
  /** Partitions the network into these sides; a single side with all hosts heals it. */
  | { readonly kind: 'split'; readonly sides: readonly (readonly number[])[] }
  /** Cuts the link between two hosts in both directions, or mends it. A cut outlasts partitions and restarts. */
  | { readonly kind: 'cut' | 'mend'; readonly a: number; readonly b: number }
  /** Drops this in-flight frame; later ones still arrive. */
  | { readonly kind: 'lose'; readonly frame: number }
  | { readonly kind: 'break'; readonly a: number; readonly b: number }
  | { readonly kind: 'slow-disk'; readonly host: number; readonly factor: number }
  | { readonly kind: 'full-disk'; readonly host: number }
  | { readonly kind: 'wall-jump'; readonly host: number; readonly byMs: number }
  | {
      readonly kind: 'join';
      readonly id: number;
      readonly seeds: readonly number[];
      readonly name?: string;
    }
  /** A permanent leave: the peer announces it and never returns. */
  | { readonly kind: 'depart'; readonly host: number }
  /** An admin removes the peer on host `whom`. */
  | { readonly kind: 'remove'; readonly host: number; readonly whom: number }
  /** Takes a copy of the disk. */
  | { readonly kind: 'snapshot'; readonly host: number }
  /** Starts a stopped peer from its snapshot, if other peers can detect the rollback. */
  | { readonly kind: 'restore'; readonly host: number }
  /** Starts a peer that is down with an empty disk and a new key. */
  | { readonly kind: 'wipe'; readonly host: number }
  /** Starts a copy of the data folder of a peer that is up. */
  | { readonly kind: 'copy'; readonly host: number }
  /** A Byzantine peer sends a frame with this payload to peer id `to`. */
  | {
      readonly kind: 'lie';
      readonly host: number;
      readonly to: number;
      readonly frame: readonly number[];
    }
  /** A Byzantine peer refuses peer id `to` for a false reason. */
  | {
      readonly kind: 'refuse';
      readonly host: number;
      readonly to: number;
      readonly reason: RefusalReason;
    }
  /** A Byzantine peer announces to `to` a fork that starts at seq `from`. */
  | { readonly kind: 'go-on'; readonly host: number; readonly to: number; readonly from: number }
  /** A Byzantine peer returns under a new identity. */
  | { readonly kind: 'come-again'; readonly host: number }
  /** Arms a trap that triggers on the `nth` frame of this kind from sender to receiver (-1: any host). */
  | {
      readonly kind: 'trap';
      readonly message: ProtocolFrame['kind'];
      readonly sender: number;
      readonly receiver: number;
      readonly nth: number;
      readonly act: TrapAction;
      /** Duration of the fault, milliseconds. */
      readonly forMs: number;
    };

export interface Operation {
  /** Simulated milliseconds since the start of the run. */
  readonly at: number;
  readonly act: SimAction;
}

export function describeOperation({ at, act }: Operation): string {
  if (act.kind === 'lie') {
    const frame = decodeProtocolFrame(Uint8Array.from(act.frame));
    const text = frame.ok ? describeFrame(frame.value) : frame.error;
    return `${at.toFixed(3).padStart(10)} lie host=${act.host} to=${act.to} ${text}`;
  }
  const { kind, ...rest } = act;
  const fields = Object.entries(rest).map(([name, value]) => `${name}=${JSON.stringify(value)}`);
  return `${at.toFixed(3).padStart(10)} ${kind} ${fields.join(' ')}`;
}
