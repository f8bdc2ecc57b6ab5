/**
 * The contract between the headless peer and its two interfaces, JSON and terminal: an interface shows events
 * and handles input lines. headless-peer.ts owns start-up, shutdown and signals.
 */
import type { PeerError } from '../../shared/model.ts';
import type { PeerEvent } from '../peer/peer-event.ts';
import type { Entry } from '../../shared/protocol/types.ts';
import type { Applicant } from '../../shared/status/applicants.ts';
import type { ReportedTraceEvent } from '../../shared/trace/events.ts';
import type { StopMode, Peer } from '../peer/assembly/peer.ts';
import type { ForkRequest } from '../peer/peer-options.ts';
import type {
  InviteRequest,
  InviteRequestOutcome,
  InviteRequests,
} from '../peer/network/invite-requests.ts';

/** Events that an interface shows. Final entries arrive separately, through `showFinal`. */
export type ShownEvent = Exclude<
  PeerEvent,
  {
    kind:
      | 'closed'
      | 'ephemeral'
      | 'file-holders'
      | 'final'
      | 'debt'
      | 'read-by-mail'
      | 'erased'
      | 'expired'
      | 'restored'
      | 'reminder'
      | 'reopen-due'
      | 'repair-due'
      | 'stored-by'
      | 'takeover-due';
  }
>;

export type InviteRequestEvent =
  /** This peer has asked to join, and a member's screen shows this number. */
  | { readonly kind: 'asking'; readonly number: string }
  /** This peer's request was lost unanswered, and it asks again. */
  | { readonly kind: 'ask-lost' }
  | { readonly kind: 'asks'; readonly request: InviteRequest<null> }
  | {
      readonly kind: 'ask-ended';
      readonly request: InviteRequest<null>;
      readonly outcome: InviteRequestOutcome;
      /** A yes only passes the request on to the admins. */
      readonly needsAdmin: boolean;
    }
  /** A member has recorded this peer's request with an invite that only asks. */
  | { readonly kind: 'applied' }
  | { readonly kind: 'applicant'; readonly applicant: Applicant }
  | {
      readonly kind: 'applicant-gone';
      readonly applicant: Applicant;
      readonly outcome: InviteRequestOutcome;
    };

export interface HeadlessInterface {
  readonly showInviteRequest: (event: InviteRequestEvent) => void;
  readonly show: (event: ShownEvent) => void;
  /** Shows final entries, in order. */
  readonly showFinal: (entries: readonly Entry[]) => void;
  /** Shows an error that is not an event of the peer. */
  readonly showError: (error: PeerError) => void;
  /** The files of an `UNSAVED` error are saved. */
  readonly showSaved: () => void;
  /** Shows trace events; JSON interface only. */
  readonly showTraceEvents?: (events: readonly ReportedTraceEvent[]) => void;
  /** Called when the peer has closed, to write throttled output. */
  readonly flush?: () => void;
  readonly handleLine: (line: string, isText?: boolean) => void;
  /** Resolves once all lines received so far have been handled; null if they already have. */
  readonly idle?: () => Promise<unknown> | null;
  /** Resolves once more lines may be read; null if they may now. */
  readonly backlog?: () => Promise<unknown> | null;
  /** Called at the end of input. Resolves once the commands that run in the background have finished or stalled. */
  readonly finish?: () => Promise<void>;
}

/** The headless peer's operations that an interface may call. */
export interface HeadlessActions {
  /** Null until the peer is open. No input line arrives before that. */
  readonly peer: () => Peer | null;
  readonly inviteRequests: Pick<InviteRequests<null>, 'hasJustLostOne' | 'pending' | 'settle'>;
  /** Stops the peer with `Peer.stop`, and ends the process. */
  readonly quit: (mode?: StopMode) => void;
  /** Makes the process exit with a non-zero code when it ends. */
  readonly markFailed: () => void;
  /** Forks the group without its lost members, or joins another member's fork. False if there is no fork to join. */
  readonly fork: (kind: ForkRequest['kind']) => boolean;
}
