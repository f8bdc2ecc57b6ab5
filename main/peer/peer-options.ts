/**
 * The options of a peer and their validation. Whatever can be checked without a file or a socket is refused here with
 * BAD_OPTION.
 */
import { runtime } from '#platform/runtime';
import type { EarlyMessage } from '../../shared/mailbox/early-message.ts';
import {
  type Features,
  MEMBER_NAME_LENGTH_MAX,
  NAME_BYTES_MAX,
  PEER_ID_MAX,
  type PeerError,
  type PeerId,
  type CommandRejection,
  type Seq,
} from '../../shared/model.ts';
import { PROTOCOL } from '../../shared/protocol-number.ts';
import {
  configFor,
  defaultConfig,
  type ProtocolConfig,
  validateConfig,
} from '../../shared/protocol/config.ts';
import type { ReadReceipt } from '../../shared/protocol/ephemeral.ts';
import { decodeUtf8, encodeUtf8 } from '../../shared/protocol/wire/utf8.ts';
import type { PushTransport } from '../../shared/push/transport.ts';
import { type LeadHours } from '../../shared/reminders.ts';
import type { PeerStatus } from '../../shared/status/peer.ts';
import { err, ok, type Result } from '../../shared/util/result.ts';
import { parseAddress } from '../util/addresses.ts';
import type { Logger } from '../util/logger.ts';
import type { DiskQuota } from './files/disk-quota.ts';
import type { InviteStore } from './keys/invite-store.ts';
import { type ParsedInviteLink, parseDeviceLink, parseInvite } from './keys/invite.ts';
import { parseJoinCode } from './keys/join-code.ts';
import type { LocalDiscovery } from './network/local-discovery.ts';
import type { Relays } from './network/nostr-relays.ts';
import type { AttachEndpoint } from './network/pages/group-endpoint.ts';
import type { Transport } from './network/transport.ts';
import type { WebRtcOptions } from './network/webrtc/peer-connections.ts';
import type { DhtOptions } from './platform/network.ts';
import type { LogStoreOpener } from './storage/log-store.ts';
import type { InviteRequestHandler } from './network/invite-requests.ts';
import type { StateWriter } from '../util/state-writer.ts';

export interface PeerOptions {
  /** The data folder; created if it is missing. */
  readonly data: string;
  /** Required for a fresh folder; otherwise it must be the folder's. */
  readonly id: PeerId | null;
  /** What a fresh folder gets if `id` or `name` is null. */
  readonly newFolder?: { readonly id: PeerId; readonly name: string };
  /** Interface to listen on; null: the folder's, or 127.0.0.1. */
  readonly host: string | null;
  /**
   * The port to listen on. 0: the folder's stored port, or else a free port, which is then stored. Null: the stored port, or 6001; if that
   * is taken, a free port, which is stored only in a folder that has none.
   */
  readonly port: number | null;
  /**
   * Whether to use HyperDHT for NAT traversal to peers in other networks. The choice is stored. Null: as stored or, if the user has never
   * said no, on if a seed is a DHT address.
   */
  readonly usesNatTraversal?: boolean | null;
  /** This peer joins the DHT when an admin makes the group work from anywhere, and a silent direct chat leaves it: see reach/. */
  readonly followsReach?: boolean;
  /** Read with {@link consentOf}. It overrides the group, a link and every other option. */
  readonly consent?: () => ServerConsent;
  /** Called at the start, before any connection, if what the folder has stored calls for public servers while `consent` is unanswered. */
  readonly onStoredUse?: (() => void) | undefined;
  /** Gets the invite requests that reach this peer's port. Without it they are refused. */
  readonly onInviteRequest?: InviteRequestHandler | undefined;
  /** `host:port` of DHT bootstrap nodes, in place of the public ones. */
  readonly bootstrap?: readonly string[];
  /** `[ID:]HOST:PORT` each. */
  readonly seeds: readonly string[];
  /**
   * A person has typed `seeds` in order to join, so this peer's own address among them is a mistake, unless it has this
   * peer's id. Otherwise a fresh peer without another seed founds a group: a program may give all peers the same seed.
   */
  readonly areSeedsTyped?: boolean;
  /** An invite link: with it, or with a code and a seed, a peer joins a group. */
  readonly inviteLink: string | null;
  /** `inviteLink` answers an invite request, so it must not lead into a direct chat. */
  readonly isInviteRequested?: boolean;
  /** A device link, in place of `inviteLink`: this peer joins as another device of the link's maker. */
  readonly deviceLink?: string | null;
  /** What the user writes before being admitted. A join request by mail carries it: see greetings.ts. */
  readonly earlyMessages?: EarlyMessageStore | undefined;
  /** A one-time join code, valid at the peer that made it. */
  readonly code: string | null;
  /** Display name; null: the folder's, or `peer_ID`. */
  readonly name: string | null;
  /** The name of a new group; ignored unless this peer founds one. */
  readonly groupName?: string | null;
  /** A group that this peer founds is a direct chat: see `isDirectChatRoots`. */
  readonly isDirect?: boolean;
  /** Forks the group before this peer starts: see fork.ts. */
  readonly fork?: ForkRequest;
  /** The CORRUPT error of the last opening or run. The folder is healed before this peer starts: see heal.ts. */
  readonly damage?: PeerError;
  /**
   * When this peer emits `takeover-due`; `if-named` by default. `never` suits a host that does not keep the log. With `if-named-or-excluding`,
   * retiring or removing a voter that the quorum needs also counts as the user's decision to take over.
   */
  readonly takesOver?: 'never' | 'if-named' | 'if-named-or-excluding';
  readonly heartbeatMs?: number;
  readonly evictAfterMs?: number;
  readonly leadAfterMs?: number;
  /** Dial addresses that override those of single peers; for tests that cut connections. */
  readonly dial?: ReadonlyMap<PeerId, string>;
  /** Creates the transport; the platform's unless a test passes another. */
  readonly createTransport?: (dht: DhtOptions) => Transport;
  /** The page server of this process. Without it no browser can connect by WebSocket. */
  readonly pages?: AttachEndpoint | undefined;
  /** The user's local invites; the default store unless a test passes one. */
  readonly inviteStore?: InviteStore;
  /** The host's writer, which then also lists this peer's unsaved files. */
  readonly writer?: StateWriter;
  /** A disk quota shared with other groups; without it the group has its own. */
  readonly quota?: DiskQuota;
  /** Download every file, whatever its size and age, up to this many bytes in total; null: only small, recent ones. */
  readonly keepFiles?: number | null;
  /** What this device can't do: the bits of `LIMITATION`. */
  readonly features?: Features;
  /** The protocol number; that of this build unless a test overrides it. */
  readonly protocol?: number;
  /** Opens the data folder; SQLite unless a test passes another store. */
  readonly openStore?: LogStoreOpener;
  /**
   * Stay open read-only after a removal, and rejoin after a departure. Without it a removed peer closes, and a departed
   * one does not start.
   */
  readonly staysOpenIfExcluded?: boolean;
  /** With `staysOpenIfExcluded`: a departed peer still does not start, since a service manager would undo every departure. */
  readonly neverRejoins?: boolean;
  /** Asked at each start. If true, the host is about to finish a departure, so the peer does not take it back. A peer that is still joining withdraws its request. */
  readonly isLeaving?: () => boolean;
  /** Asked at each start, also after a sleep. If true, the peer contacts nobody, as after `Peer.becomeReadOnly`. */
  readonly startsReadOnly?: () => boolean;
  /**
   * This peer is a learner: it never asks to become a voter, which suits a browser. If it founds or forks a group, it is the only voter
   * until another peer can take over.
   */
  readonly learner?: boolean;
  /**
   * This peer is no browser, but asks for no vote and hands over one that it has. With `always` the log records it as a learner, which
   * suits a program. `this-run` writes no record, for a run of a few seconds.
   */
  readonly asksForNoVote?: 'always' | 'this-run' | undefined;
  /**
   * Called before each batch of a catch-up. The batch waits for the returned promise; null means no wait. With this option the
   * first batch also waits for the recent messages: in a browser, the history would compete with them for the only thread.
   */
  readonly delayCatchUp?: (progress: NonNullable<PeerStatus['progress']>) => Promise<void> | null;
  /** Without these options the peer stays out of the mailbox, and contacts no relay. */
  readonly mailbox?: MailboxOptions | null;
  /** Relays to use beside the group's own, because an invite link says that the group has moved there. */
  readonly linkRelays?: () => readonly string[];
  /** The Web Push transport; the platform's if left out. With null this peer sends no pushes, and leaves that to the other members. */
  readonly pushTransport?: PushTransport | null;
  /** The host may end with no time to send a delayed push, as a tab on a computer does. Pushes then await no open page's receipt. */
  readonly mayEndAbruptly?: boolean;
  /** Connects browsers on the site with computers, signalled through the mailbox. Off if left out. */
  readonly webRtc?: WebRtcOptions | null;
  readonly logger: Logger;
  /** Local discovery (mDNS), which finds members whose addresses have changed. Off if left out. */
  readonly nearby?: Pick<LocalDiscovery, 'seek'> | null;
  /** How long before an event its user wants the event `reminder`. A headless peer reminds only the members' phones. */
  readonly reminderLead?: () => LeadHours;
  /** Adds the labels by which the user mentions members (`MemberDevice.label`). A headless peer has none. */
  readonly labelled?: (status: PeerStatus) => PeerStatus;
  /** How far the user has read, for receipts and to avoid needless pushes. A headless peer reads nothing. */
  readonly readMark?: () => OwnReadMark;
}

/**
 * Which servers the user lets a peer contact: see reach/README.md.
 * - `out`: none.
 * - `unanswered`: club servers only.
 * - `given`: all that the group uses.
 */
export type ServerConsent = 'out' | 'unanswered' | 'given';

/** A headless peer has no question to ask: its options are its operator's answer. */
export function consentOf({ consent }: Pick<PeerOptions, 'consent'>): ServerConsent {
  return consent?.() ?? 'given';
}

export type ForkRequest =
  /** Start a fork. `by` decides its weight (shared/recovery/forks.ts); without that it has none. */
  | { readonly kind: 'create'; readonly by?: 'admin' | 'member' }
  /** Give up the final entries that differ from the group's (data-folder/repair.ts). */
  | { readonly kind: 'repair' }
  /** Follow a fork, whose `roots` one of its members has sent. Unless it `isAutomatic`, the user consents to a repair too. */
  | { readonly kind: 'follow'; readonly roots: Uint8Array; readonly isAutomatic?: boolean };

/** Where the host keeps the texts that the user writes before being admitted. */
export interface EarlyMessageStore {
  readonly read: () => readonly EarlyMessage[];
  readonly write: (messages: readonly EarlyMessage[]) => void;
}

export interface OwnReadMark {
  /** The user's read mark, also if read receipts are off. */
  readonly readTo: Seq;
  /** What the other members are told. It is empty if read receipts are off. */
  readonly receipt: ReadReceipt;
}

export interface MailboxOptions {
  /** Shared by all groups of the process. Called only once a group uses the mailbox. */
  readonly relays: () => Promise<Relays>;
  /** If this peer is an admin, it sets the group's relays to this list. Each distinct list is set only once. */
  readonly choose?: readonly string[];
  readonly fileServers?: FileServerOptions;
}

export interface FileServerOptions {
  /**
   * The file servers that are exempt from the SSRF guard, as origins or a pattern, from this computer's own options. Any other must be
   * `https://`, with public addresses only.
   */
  readonly allowed: readonly string[] | RegExp;
  /** Like `MailboxOptions.choose`. They must be valid and distinct. */
  readonly choose?: readonly string[];
  /** Origins to contact in place of allowed servers. */
  readonly dial?: ReadonlyMap<string, string>;
  /** Whether the user may have to pay for a download of this size now. */
  readonly isMetered?: (bytes: number) => boolean;
}

export interface CheckedOptions {
  readonly config: ProtocolConfig;
  readonly seeds: readonly string[];
  readonly parsedLink: ParsedInviteLink | null;
  readonly isInviteRequested: boolean;
  readonly code: string | null;
  readonly dial: ReadonlyMap<PeerId, string>;
  readonly features: Features;
  readonly protocol: number;
}

export const DEFAULT_HOST = '127.0.0.1';

/** Fails with BAD_OPTION. */
export function checkOptions(options: PeerOptions): Result<CheckedOptions, PeerError> {
  const rejection = idPortOrNameError(options);
  if (rejection !== null) return err({ code: 'BAD_OPTION', ...rejection, fatal: true });
  const parsedLink = parsedLinkOf(options);
  if (parsedLink?.ok === false) return badOption(parsedLink.error);
  const code = options.code === null ? null : parseJoinCode(options.code);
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
    seeds: [...options.seeds, ...(parsedLink?.value.seeds ?? [])],
    parsedLink: parsedLink?.value ?? null,
    isInviteRequested: options.isInviteRequested === true,
    code,
    dial,
    features: options.features ?? 0,
    protocol: options.protocol ?? PROTOCOL,
  });
}

function parsedLinkOf({
  code,
  deviceLink = null,
  inviteLink,
}: PeerOptions): Result<ParsedInviteLink, string> | null {
  if (deviceLink === null) return inviteLink === null ? null : parseInvite(inviteLink);
  const hasNoInviteOrCode = inviteLink === null && code === null;
  return hasNoInviteOrCode
    ? parseDeviceLink(deviceLink)
    : err('a device link goes with no invite link and no code');
}

function idPortOrNameError({
  id,
  port,
  name,
  groupName = null,
}: PeerOptions): CommandRejection | null {
  if (id !== null && !(Number.isInteger(id) && id >= 1 && id <= PEER_ID_MAX)) {
    return { message: `the id must be a whole number from 1 to ${PEER_ID_MAX}` };
  }
  if (port !== null && !(Number.isInteger(port) && port >= 0 && port <= 65_535)) {
    return { message: 'the port must be a whole number from 0 to 65535' };
  }
  return (
    (name === null ? null : memberNameError(name)) ??
    (groupName === null ? null : nameError(groupName))
  );
}

export const EMPTY_NAME: Required<CommandRejection> = {
  message: 'the name is empty',
  reason: 'name-invalid',
};

/** Validates a group's or a topic's name. Null if it is valid. */
export function nameError(name: string): Required<CommandRejection> | null {
  if (name.trim() === '') return EMPTY_NAME;
  if (/\p{Cc}/u.test(name)) {
    return { message: 'the name has control characters', reason: 'name-invalid' };
  }
  if (decodeUtf8(encodeUtf8(name)) !== name) {
    return { message: 'the name is not well-formed text', reason: 'name-invalid' };
  }
  if (runtime.utf8Length(name) <= NAME_BYTES_MAX) return null;
  return { message: `the name is longer than ${NAME_BYTES_MAX} bytes`, reason: 'name-too-long' };
}

/** Like {@link nameError}, but a member's name may have more bytes, so that it fits in any script. */
export function memberNameError(name: string): Required<CommandRejection> | null {
  const problem = nameError(name);
  return problem?.reason === 'name-too-long' && name.length <= MEMBER_NAME_LENGTH_MAX
    ? null
    : problem;
}

export function badOption(message: string): { readonly ok: false; readonly error: PeerError } {
  return err({ code: 'BAD_OPTION', message, fatal: true });
}
