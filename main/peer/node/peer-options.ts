/**
 * What a peer is opened with, checked: everything that can be wrong before a file or a socket is
 * touched is refused here with BAD_OPTION and words that name it.
 */
import { runtime } from '#platform/runtime';
import type { Features } from '../../../shared/features.ts';
import {
  type FileState,
  NAME_BYTES_MAX,
  type NodeError,
  PEER_ID_MAX,
  type PeerId,
  type PeerKey,
  type Seq,
} from '../../../shared/model.ts';
import {
  configFor,
  defaultConfig,
  type ProtocolConfig,
  validateConfig,
} from '../../../shared/protocol/config.ts';
import type { Presence } from '../../../shared/protocol/presence.ts';
import type { Entry } from '../../../shared/protocol/types.ts';
import { decodeUtf8, encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import { err, ok, type Result } from '../../../shared/result.ts';
import type { Nearby } from '../../platform/mdns/discovery.ts';
import type { DiskQuota } from '../files/disk-quota.ts';
import type { InviteStore } from '../keys/invite-store.ts';
import { type Invitation, parseInvite } from '../keys/invite.ts';
import { parseCode } from '../keys/join-code.ts';
import type { Logger } from '../logger.ts';
import { parseAddress } from '../network/addresses.ts';
import type { StoreOpener } from '../storage/log-store.ts';
import type { ForkRequest } from './membership/fork.ts';

/** How to open a peer. */
export interface PeerOptions {
  /** Data folder; made if it is new. */
  readonly data: string;
  /** Required for a fresh folder; otherwise it must be the folder's. */
  readonly id: PeerId | null;
  /** Interface to listen on; null: the folder's, or 127.0.0.1. */
  readonly host: string | null;
  /** 0 picks a free one, which the folder keeps; null: the folder's, or 6001. */
  readonly port: number | null;
  /**
   * People elsewhere reach this peer, and it reaches them, through the public network of HyperDHT; null: as the folder has
   * it, or if a seed is there.
   */
  readonly anywhere?: boolean | null;
  /**
   * Nobody else has been invited yet: this peer listens for its own computer only, until it makes the first invite. Where the
   * system asks people whether a program may be called, it asks when they know why.
   */
  readonly opensLate?: boolean;
  /** `host:port` of nodes by which that network is found, in place of the public ones. */
  readonly bootstrap?: readonly string[];
  /** `[ID:]HOST:PORT` each. */
  readonly seeds: readonly string[];
  /** An invite link: with it, or with a code and a seed, a peer joins a group. */
  readonly invite: string | null;
  /** A code that a member has read out, for joining through that member's peer. */
  readonly code: string | null;
  /** Display name; null: the folder's, or `peer_ID`. */
  readonly name: string | null;
  /** The first name of a new group; of no use to a peer that founds none. */
  readonly groupName?: string | null;
  /** Changes the group before this peer starts: see fork.ts. */
  readonly goOn?: ForkRequest;
  readonly heartbeatMs?: number;
  readonly evictAfterMs?: number;
  readonly leadAfterMs?: number;
  /** Where to dial single peers instead of at their address; for tests that cut links. */
  readonly dial?: ReadonlyMap<PeerId, string>;
  /** The user's store of invites; the usual one unless a test has its own. */
  readonly inviteStore?: InviteStore;
  /** The room for files that this group shares with others; null or nothing: it has its own. */
  readonly room?: DiskQuota;
  /** Fetches every file, whatever its size and age, up to so many bytes together; null: only small ones that are new. */
  readonly keepFiles?: number | null;
  /** What this program can do; that of today unless a test plays a later one. */
  readonly features?: Features;
  /** Opens the data folder; SQLite unless a test has a store of its own. */
  readonly openStore?: StoreOpener;
  /**
   * Once an admin has removed it, the peer stays open, so that people can read what it has; otherwise it ends. One that has
   * left for good comes back; otherwise it does not even start.
   */
  readonly readsOn?: boolean;
  readonly log: Logger;
  /** Hears of entries that have become final, in order and without gaps, as the protocol has them. */
  readonly onFinal?: (entries: readonly Entry[]) => void;
  /** Hears that other members have a file now, or no longer. Changes of the bytes that are here are events. */
  readonly onHolders?: (file: FileState) => void;
  /** Finds members in the same network whose addresses have changed; left out, nobody looks for them. */
  readonly nearby?: Pick<Nearby, 'seek'> | null;
  /** People see each other write and read. Without a window nobody looks, and there is nothing to tell. */
  readonly presence?: {
    /** How far this peer's user has read, for peers that have just been linked; 0 if they are not to know. */
    readonly readTo: () => Seq;
    /** Somebody else does something. */
    readonly seen: (who: PeerKey, presence: Presence) => void;
  };
}

/** What the options say once they are understood. */
export interface CheckedOptions {
  readonly config: ProtocolConfig;
  readonly seeds: readonly string[];
  readonly invite: Invitation | null;
  readonly code: string | null;
  readonly dial: ReadonlyMap<PeerId, string>;
}

/** Where a peer listens unless it is told otherwise. */
export const DEFAULT_HOST = '127.0.0.1';
export const DEFAULT_PORT = 6001;

/** Understands the options. Code: BAD_OPTION. */
export function checkOptions(options: PeerOptions): Result<CheckedOptions, NodeError> {
  const wrong = wrongIdentity(options);
  if (wrong !== null) return badOption(wrong);
  const invite = options.invite === null ? null : parseInvite(options.invite);
  if (invite?.ok === false) return badOption(invite.error);
  const code = options.code === null ? null : parseCode(options.code);
  if (code === null && options.code !== null) {
    return badOption('the code is not 13 letters and digits');
  }
  const dial = options.dial ?? new Map<PeerId, string>();
  for (const address of [...options.seeds, ...dial.values()]) {
    const parsed = parseAddress(address);
    if (!parsed.ok) return badOption(parsed.error);
  }
  const config = validateConfig(
    configFor(
      options.heartbeatMs ?? defaultConfig.heartbeatMs,
      options.evictAfterMs ?? defaultConfig.evictAfterMs,
      options.leadAfterMs,
    ),
  );
  if (!config.ok) return badOption(config.error);
  return ok({
    config: config.value,
    seeds: [...options.seeds, ...(invite?.value.seeds ?? [])],
    invite: invite?.value ?? null,
    code,
    dial,
  });
}

function wrongIdentity({ id, port, name, groupName = null }: PeerOptions): string | null {
  if (id !== null && !(Number.isInteger(id) && id >= 1 && id <= PEER_ID_MAX)) {
    return `the id must be a whole number from 1 to ${PEER_ID_MAX}`;
  }
  if (port !== null && !(Number.isInteger(port) && port >= 0 && port <= 65_535)) {
    return 'the port must be a whole number from 0 to 65535';
  }
  return (
    (name === null ? null : wrongName(name)) ?? (groupName === null ? null : wrongName(groupName))
  );
}

/** What is wrong with the name of a person or a group; null if nothing is. */
export function wrongName(name: string): string | null {
  if (name.trim() === '') return 'the name is empty';
  if (/\p{Cc}/u.test(name)) return 'the name has control characters';
  if (decodeUtf8(encodeUtf8(name)) !== name) return 'the name is not well-formed text';
  if (runtime.utf8Length(name) <= NAME_BYTES_MAX) return null;
  return `the name is longer than ${NAME_BYTES_MAX} bytes`;
}

/** A refused option. */
export function badOption(message: string): { readonly ok: false; readonly error: NodeError } {
  return err({ code: 'BAD_OPTION', message, fatal: true });
}
