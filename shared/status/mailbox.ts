/** The mailbox's status, as the peer reports it to the app and to programs. Members are named by their keys. */

/** A greeting of another guest who waits with the same invite. Guests choose their own names. */
export interface GuestGreeting {
  /** The guest's key. */
  readonly who: string;
  readonly name: string;
  readonly text: string;
  readonly sentAt: number;
}

/**
 * - `connecting`: no answer yet.
 * - `ok`: connected.
 * - `unreachable`: the connection fails, and is retried with backoff.
 * - `refusing`: it has rejected the last event; `detail` has the cause.
 * - `dropping`: it acknowledged the last event, but does not serve it.
 * - `forbidden`: not a public `wss://` address, and not named in this computer's own options. It is never contacted.
 */
export type RelayState =
  | 'connecting'
  | 'ok'
  | 'unreachable'
  | 'refusing'
  | 'dropping'
  | 'forbidden';

/** Why a relay refuses. `clock`: it rejects this computer's timestamps. */
export type RelayRefusal = 'rate-limit' | 'clock' | 'too-large' | 'restricted' | 'other';

/**
 * Why a club server can't be reached. A browser reports `certificate` and `no-name` as `no-answer`.
 * - `private-address`: the SSRF guard refuses it.
 * - `no-upgrade`: it answers HTTP, but a WebSocket does not get through.
 * - `not-running`: only its proxy answers.
 * - `refused`: it has another pass, or its proxy demands a login.
 * - `other-site`: what answers is no club server, or an older one.
 */
export type ServerObstacle =
  | 'certificate'
  | 'private-address'
  | 'no-name'
  | 'no-answer'
  | 'no-upgrade'
  | 'not-running'
  | 'refused'
  | 'other-site';

export interface RelayStatus {
  readonly url: string;
  readonly state: RelayState;
  readonly detail?: RelayRefusal;
  /** Only of a club server that is `unreachable` or `forbidden`. */
  readonly obstacle?: ServerObstacle;
  /** An admin has replaced it. It stays in use while a member's device or an open invite may know no other. */
  readonly isReplaced?: true;
}

/** Whether it is pointless to wait for a relay's events. */
export function isRelayUnavailable({ state }: RelayStatus): boolean {
  return state === 'unreachable' || state === 'forbidden';
}

/** The result of writing an event to a relay and reading it back on a new socket. Only `keeps` passes. */
export interface ServerProbe {
  readonly url: string;
  readonly result: 'keeps' | Exclude<RelayState, 'connecting' | 'ok'>;
  readonly detail?: RelayRefusal;
}

/**
 * - `opted-out`: the group uses the mailbox, but this peer has opted out and contacts no relay.
 * - `joining`: this peer's join request is waiting for a member to admit it.
 */
export type MailboxMode = 'opted-out' | 'joining' | 'on';

export interface MailboxStatus {
  readonly state: MailboxMode;
  readonly relays: readonly RelayStatus[];
  /** Members that mail can't reach: their app is too old, has opted out, or has not connected since the mailbox was switched on. */
  readonly unreachable: readonly string[];
  /**
   * The number of the user's messages and other actions, such as a removal, that an absent member lacks and that are not on two relays yet.
   * Files that are still being uploaded to the file servers count too.
   */
  readonly unposted: number;
  /** Those of `unposted` that another device already has. */
  readonly reposting?: number;
  /** The number of devices that this device has admitted by mail, and whose welcome it has yet to post. */
  readonly unwelcomed?: number;
  /** The group's file servers. Absent until an admin has decided. */
  readonly fileServers?: readonly string[];
  /** This peer is exchanging a file or a history with the servers. */
  readonly isTransferring?: true;
  /** The progress of loading the group's history from a file server, from 0 to 1. Present from its history pointer until it is loaded. */
  readonly historyFraction?: number;
  /** Since when this peer has had no quorum, across restarts, milliseconds since 1970. Absent while it has one. */
  readonly withoutQuorumSince?: number;
  /** While the group's club server is unreachable: the last contact with it or a member, milliseconds since 1970. */
  readonly serverSeenAt?: number;
  /** When mail last made entries final here, milliseconds since 1970. Absent after ten minutes. */
  readonly numberedAt?: number;
  /** Set while the initial sync with the relays is running. */
  readonly isFetching?: true;
  /** This device was away for longer than the relays keep mail, and nothing shows yet that it has caught up. */
  readonly mayLackExpiredMail?: true;
  /** This device is back after such an absence, and has yet to decide on `mayLackExpiredMail`. */
  readonly hasJustReturned?: true;
  /** A member's phone has no push forwarder, so only a computer can send the push notifications for that phone's messages. */
  readonly phonesNeedComputer?: true;
  /** The mailbox has no room for another device. While `joining`: refusal mail says so. */
  readonly isFull?: true;
  /** The devices of which this peer has heard nothing for 60 days, and since when, milliseconds since 1970. */
  readonly silentSince?: Readonly<Record<string, number>>;
  /** While `joining`: whether the request has been read back from a relay. */
  readonly isRequestPosted?: boolean;
  /** While `joining`: one entry for each member whose join push a push service has accepted: the inviter's name, or else empty. */
  readonly notified?: readonly string[];
  /** While `joining`: join pushes are about to be sent. */
  readonly willNotify?: true;
  /** While `joining`: the relays have been read since startup, and no welcome was found. */
  readonly isUnanswered?: true;
  /** While `joining`: the invite expired before a request was posted, or refusal mail says that it has ended. A welcome still counts. */
  readonly isRequestRefused?: true;
  /** While `joining`: what the other waiting guests have written. */
  readonly otherGreetings?: readonly GuestGreeting[];
}

/** The mailbox delivery state of one of the user's recent messages. */
export interface MailDelivery {
  readonly message: string;
  /** Two relays, or the group's club server, serve an envelope with the message that these absent members can open. Excludes `deliveredTo`. */
  readonly leftFor: readonly string[];
  /** The members whose receipts or heartbeats show that they have stored the message. */
  readonly deliveredTo: readonly string[];
  /** No absent member outside `deliveredTo` can fetch the message, and no post of it is due: typically it has expired, and they are silent. */
  readonly isStranded?: true;
  /** The message was posted so long ago that this copy has expired. */
  readonly hasExpired?: true;
}

interface FileReach {
  /** The number of file servers from which the whole file has been read back. */
  readonly copies: number;
  /** The devices that have reported a whole copy. */
  readonly receivedBy: readonly string[];
  /** The remaining devices, except those whose app is known not to support file servers. */
  readonly awaitedBy: readonly string[];
}

/**
 * A file's upload or download state on the group's file servers. For a file that the user has sent within two weeks:
 * - `unneeded`: no absent device lacks it, so it was not uploaded.
 * - `refused`: too few servers have taken it, and the upload is retried.
 *
 * For a wanted file that no connected peer has:
 * - `not-uploaded`, `gone`: no server has it yet, or any more. The next holder that comes online uploads it.
 * - `unreachable`: no server answers.
 * - `metered`: it is large, and waits for an unmetered connection or the user's request.
 */
export type FileServerState =
  | ({ readonly kind: 'uploading'; readonly fraction: number } & FileReach)
  | ({ readonly kind: 'stored' | 'unneeded' | 'refused' } & FileReach)
  | { readonly kind: 'downloading' | 'not-uploaded' | 'gone' | 'unreachable' | 'metered' }
  | { readonly kind: 'too-large' };

/** Whether the upload of the user's file has ended with a copy on a server. */
export function isOnServer(mail: FileServerState | null | undefined): boolean {
  return (mail?.kind === 'stored' || mail?.kind === 'refused') && mail.copies > 0;
}

/**
 * The timeout for fetching stored mail. After it, the mail is applied without the relays that have not answered. A peer that alone is a
 * quorum also waits at most this long for its mail before it assigns any seq (rule M7 in shared/protocol/README.md).
 */
export const MAIL_FETCH_TIMEOUT_MS = 3_000;

/** Whether the others' silence proves nothing, because their letters may have expired unread. */
export function mayHaveMissedMail(mailbox: MailboxStatus | undefined): boolean {
  return mailbox?.mayLackExpiredMail === true || mailbox?.hasJustReturned === true;
}
