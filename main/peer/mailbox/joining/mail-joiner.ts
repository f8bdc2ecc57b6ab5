/**
 * The joining peer's side of joining by mail: has its request posted, reads the join pushes, detects a refusal, and authenticates the
 * welcome. It runs until the peer has stored the group's relays, so a peer that was stopped halfway through its welcome asks again.
 */
import type { Greeting } from '../../../../shared/mailbox/early-message.ts';
import type { Letter } from '../../../../shared/mailbox/letter.ts';
import { invitingPersonOf } from '../../../../shared/mailbox/server-member.ts';
import { RETENTION_MS } from '../../../../shared/mailbox/state.ts';
import type { PeerError } from '../../../../shared/model.ts';
import type { JoinPush } from '../../../../shared/push/join-push.ts';
import type { Admission } from '../../../../shared/record/membership.ts';
import type { OwnApproval } from '../../../../shared/status/applicants.ts';
import type { GuestGreeting } from '../../../../shared/status/mailbox.ts';
import { HOUR_MS } from '../../../../shared/util/durations.ts';
import { Alarm, wallNow } from '../../../util/clock.ts';
import { waitAtMost } from '../../../util/wait-at-most.ts';
import { type GroupIdentity, groupOf, isInvitedGroup } from '../../keys/group-id.ts';
import { admissionFor, type ParsedInviteLink } from '../../keys/invite.ts';
import {
  decodeCredentials,
  verifyMemberCredentials,
} from '../../network/connection/credentials.ts';
import type { RelayEvent, Relays } from '../../network/nostr-relays.ts';
import { mismatchError } from '../../services/refusal-handler.ts';
import { JoinPushReader } from '../guests/join-push-reader.ts';
import { WaitingGuests } from '../guests/waiting-guests.ts';
import type { JoinPushes } from '../mail-push-sender.ts';
import { approvalIdOf, fullIdOf, mismatchIdOf, refusalIdOf, refusalTagOf } from './join-request.ts';
import { JoinRequester, type JoinRequesterDeps, REPOST_MS } from './join-requester.ts';
import { listsRefusal } from './join-refusal-mail.ts';

/** A member that is online gets this long to answer the join request before the join push is sent. */
const JOIN_PUSH_DELAY_MS = 5_000;
/** After the join pushes, a slow relay gets this long to list the other guests. */
const GUESTS_READ_MS = 1_500;
/** No join push is sent if another guest has sent one since this long before startup. `later`: an earlier run has posted a request. */
const QUIET_MS = { first: HOUR_MS, later: 12 * HOUR_MS };

/** How far the join had come when the peer started. */
export type JoinStage =
  | { readonly kind: 'invited'; readonly parsedLink: ParsedInviteLink }
  | { readonly kind: 'admitted'; readonly admission: Admission; readonly group: GroupIdentity };

export interface MailJoinerDeps extends Pick<
  JoinRequesterDeps,
  'checkedOptions' | 'greetings' | 'guard' | 'keys' | 'network' | 'mailStore' | 'withdraws'
> {
  readonly stage: JoinStage;
  /** Whether a member has replied to a request for approval. That member notifies the phones. */
  readonly isRecorded: () => boolean;
  readonly joinPushes: Pick<JoinPushes, 'notifyGuests' | 'send'>;
  readonly relays: Relays;
  readonly onChange: () => void;
  readonly onWarning: (warning: PeerError) => void;
}

export class MailJoiner {
  readonly requester: JoinRequester;
  /**
   * The tag of refusal mail. Any holder of the link can post under it, so a refusal is only reported to the user, and does not end the
   * join.
   */
  readonly refusalTag: string | null;
  readonly #deps: MailJoinerDeps;
  readonly #inviteLink: ParsedInviteLink | null;
  readonly #joinPushReader: JoinPushReader | null;
  readonly #otherGuests: WaitingGuests | null;
  readonly #relaysRead: Promise<void>;
  readonly #pushAlarm = new Alarm(() => this.#deps.guard(() => this.#sendJoinPush()));
  /** No request was posted before this startup, so no welcome can be waiting on the relays. */
  readonly #isFirstRequest: boolean;
  readonly #startedAt = wallNow();
  #pushing: Promise<void> | null = null;
  #hasRefusalMail = false;
  /** What refusal mail has said about the protocol numbers, until it is reported. */
  #mismatch: PeerError | null = null;
  #isUnanswered = false;
  #hasTriedPush = false;
  #areRelaysRead = false;
  #isClosed = false;
  /** The newest posted greeting, until the other guests are known and can be notified of it. */
  #greetingToPush: Greeting | undefined;
  #notifyingGuests: Promise<unknown> = Promise.resolve();

  constructor(deps: MailJoinerDeps) {
    const { relays, stage, mailStore } = deps;
    const inviteLink = stage.kind === 'invited' ? stage.parsedLink : null;
    const onChange = (): void => this.#onChange();
    this.#deps = deps;
    this.#inviteLink = inviteLink;
    this.refusalTag = inviteLink && refusalTagOf(inviteLink.groupId);
    this.#joinPushReader = inviteLink && new JoinPushReader(relays, inviteLink, onChange);
    const self = deps.keys.identity.publicKey;
    const invite = inviteLink?.bearerInvite.invite;
    const isOpenToMany =
      inviteLink !== null && invite?.uses !== 1 && invite?.approvalBox === undefined;
    this.#otherGuests = isOpenToMany
      ? new WaitingGuests({ guard: deps.guard, inviteLink, onChange, relays, self })
      : null;
    this.#relaysRead = this.#whenRelaysRead();
    const requestedAt = mailStore.data.joining?.requestedAt ?? 0;
    this.#isFirstRequest = requestedAt === 0;
    // Allow another join push if the last request is older than `REPOST_MS` and this peer is still waiting.
    if (!this.#isFirstRequest && wallNow() - requestedAt > REPOST_MS)
      mailStore.updateJoin({ notified: undefined });
    const onPosted = (fresh: readonly Greeting[]): void => {
      this.#greetingToPush = fresh.at(-1) ?? this.#greetingToPush;
      onChange();
    };
    this.requester = new JoinRequester({ ...deps, ...requestTermsOf(deps), onPosted });
    if (mailStore.machine.pacing.isPageHidden) this.#deps.guard(() => this.flush());
  }

  /** Undefined unless the request is withdrawn, or the invite needs approval and refusal mail says anything. A welcome goes before that, so the relays are read first. */
  get approval(): OwnApproval | undefined {
    const { approval, isFull, isRefused } = this.#deps.mailStore.data.joining ?? {};
    const needsApproval =
      approval !== undefined || this.#inviteLink?.bearerInvite.invite.approvalBox !== undefined;
    if (this.requester.hasWithdrawn && this.#isUnanswered) return 'ended';
    if (!needsApproval || !this.#isUnanswered) return undefined;
    return isRefused === true && isFull !== true && approval !== 'declined' ? 'ended' : approval;
  }

  /** The other guests' greetings, while this peer's own request is posted and unanswered. */
  get otherGreetings(): readonly GuestGreeting[] {
    const isWaiting =
      this.#isUnanswered && (this.#deps.mailStore.data.joining?.requestedAt ?? 0) > 0;
    return (isWaiting ? this.#otherGuests?.greetings : undefined) ?? [];
  }

  /** Whether the relays have been read, and had no welcome. */
  get isUnanswered(): boolean {
    return this.#isUnanswered;
  }

  /**
   * Whether this peer is admitted, and its welcome may have expired on the relays. That they have none does not show it: a peer that was
   * admitted over a connection has never had one.
   */
  get hasMissedWelcome(): boolean {
    const { mailStore, stage } = this.#deps;
    const isOverdue = wallNow() - mailStore.data.joinBegunAt > RETENTION_MS;
    return this.#isUnanswered && stage.kind === 'admitted' && isOverdue;
  }

  /** Posts a due join request and sends the join push without the usual delays, since this peer may be about to stop. */
  async flush(): Promise<void> {
    await this.requester.postIfDue();
    await Promise.all([this.#sendJoinPush(), this.#notifyingGuests]);
  }

  /** Retries a failed post of the join request. Call it when a relay has been connected and read, since the failure's cause may be gone. */
  resume(): void {
    if (!this.requester.hasFailed) return;
    if (this.#deps.mailStore.machine.pacing.isPageHidden) this.#deps.guard(() => this.flush());
    else this.#deps.guard(() => this.requester.postIfDue());
  }

  /** Returns false if the event is not refusal mail. */
  receive({ content, tag }: RelayEvent): boolean {
    if (this.#inviteLink === null || tag !== this.refusalTag) return false;
    const { groupId, bearerInvite } = this.#inviteLink;
    const refusalId = refusalIdOf(
      groupId,
      bearerInvite.invite.key,
      this.#deps.keys.identity.publicKey,
    );
    this.#hasRefusalMail ||= listsRefusal(content, refusalId);
    if (listsRefusal(content, fullIdOf(refusalId)))
      this.#deps.mailStore.updateJoin({ isFull: true });
    const isDeclined = this.#deps.mailStore.data.joining?.approval === 'declined';
    for (const approval of isDeclined ? [] : (['recorded', 'declined'] as const))
      if (listsRefusal(content, approvalIdOf(refusalId, approval)))
        this.#deps.mailStore.updateJoin({ approval });
    const { protocol } = this.#deps.checkedOptions;
    const inviter = invitingPersonOf(this.#inviteLink) || this.#inviteLink.groupName;
    for (const outdated of ['guest', 'member'] as const)
      if (listsRefusal(content, mismatchIdOf(refusalId, protocol, outdated)))
        this.#mismatch = mismatchError(outdated === 'guest' ? 'this' : 'other', inviter);
    return true;
  }

  /**
   * Call it when reading the relays has brought no welcome. The request is marked as refused only if `isComplete`: all relays were read.
   */
  trackUnanswered(isComplete: boolean): void {
    this.#isUnanswered = true;
    if (this.#mismatch !== null) this.#deps.onWarning(this.#mismatch);
    this.#mismatch = null;
    if (isComplete && (this.#hasRefusalMail || this.requester.hasExpiredUnposted))
      this.#deps.mailStore.updateJoin({ isRefused: true });
    this.#onChange();
  }

  close(): void {
    this.#isClosed = true;
    this.requester.close();
    this.#joinPushReader?.close();
    this.#otherGuests?.close();
    this.#pushAlarm.clear();
  }

  /** The request is posted and unanswered, and no join push was sent yet. */
  get #maySendJoinPush(): boolean {
    const { joining } = this.#deps.mailStore.data;
    if (joining === null || joining.requestedAt === 0 || this.#isClosed) return false;
    if (this.#deps.withdraws || this.#deps.isRecorded()) return false;
    if (this.#hasRefusalMail || joining.notified !== undefined || joining.isRefused === true)
      return false;
    return this.#isFirstRequest || this.#isUnanswered;
  }

  get #hasOtherGuestPushed(): boolean {
    const quietMs = this.#isFirstRequest ? QUIET_MS.first : QUIET_MS.later;
    return this.#otherGuests?.hasPushedSince(this.#startedAt - quietMs) === true;
  }

  /** Whether join pushes are due, and no attempt to send them has ended yet. */
  get willNotify(): boolean {
    const hasPushes = (this.#joinPushReader?.joinPushes ?? []).length > 0;
    return hasPushes && this.#maySendJoinPush && !this.#hasTriedPush && !this.#hasOtherGuestPushed;
  }

  /** The request, a greeting or the join pushes have yet to leave. */
  get isOwing(): boolean {
    if (this.#deps.mailStore.data.joining?.isRefused === true) return false;
    const mayNotify = this.#maySendJoinPush && !this.#areRelaysRead;
    return this.requester.isOwing || this.willNotify || mayNotify;
  }

  #onChange(): void {
    if (this.#maySendJoinPush) this.#pushAlarm.within(JOIN_PUSH_DELAY_MS);
    this.#notifyGuests();
    this.#deps.onChange();
  }

  #notifyGuests(): void {
    const { joinPushes, network } = this.#deps;
    const greeting = this.#greetingToPush;
    const guests = this.#otherGuests?.subscriptions ?? null;
    if (greeting === undefined || guests === null || this.#isClosed) return;
    this.#greetingToPush = undefined;
    const message = {
      groupName: this.#inviteLink?.groupName ?? '',
      author: network.member.name,
      text: greeting.text,
    };
    this.#notifyingGuests = Promise.all([
      this.#notifyingGuests,
      joinPushes.notifyGuests(guests, message),
    ]);
  }

  /** Resolves once the join pushes are known, and whether another guest has sent them. */
  async #whenRelaysRead(): Promise<void> {
    await this.#joinPushReader?.whenRead();
    if (this.#otherGuests !== null) await waitAtMost(this.#otherGuests.whenRead(), GUESTS_READ_MS);
    this.#areRelaysRead = true;
    if (!this.#isClosed) this.#deps.onChange();
  }

  /** Sends the join pushes once. If all fail, they are retried after the next startup. */
  async #sendJoinPush(): Promise<void> {
    if (this.#maySendJoinPush) await this.#relaysRead;
    const pushes = this.#joinPushReader?.joinPushes ?? [];
    if (this.#maySendJoinPush && !this.#hasOtherGuestPushed && pushes.length > 0)
      this.#pushing ??= this.#sendJoinPushes(pushes);
    await this.#pushing;
  }

  async #sendJoinPushes(pushes: readonly JoinPush[]): Promise<void> {
    const { joinPushes, mailStore, onChange } = this.#deps;
    const sent = await joinPushes.send(pushes);
    if (this.#isClosed) return;
    this.#hasTriedPush = true;
    if (sent.length > 0)
      mailStore.updateJoin({ notified: sent.map(({ name }) => name), pushedAt: wallNow() });
    onChange();
    // Repost the request: its `pushedAt` tells later guests that they need not send the join pushes.
    if (sent.length > 0) await this.requester.post();
  }
}

function requestTermsOf({
  keys,
  stage,
}: MailJoinerDeps): Pick<JoinRequesterDeps, 'admission' | 'deadline' | 'groupId' | 'origin'> {
  if (stage.kind === 'admitted') {
    const { admission, group } = stage;
    return { admission, deadline: 0, groupId: group.id, origin: group.origin };
  }
  const { groupId, origin = groupId, bearerInvite } = stage.parsedLink;
  const admission = admissionFor(bearerInvite, keys.identity);
  return { admission, deadline: bearerInvite.invite.until, groupId, origin };
}

/**
 * Authenticates a welcome and returns its group. Null unless the sender proves, as in a handshake, an invite chain from the founder of
 * the group that has or had the id `expectedId`.
 */
export function groupOfWelcome(
  { groupId, sender, welcome }: Letter,
  expectedId: Uint8Array,
  origin?: Uint8Array,
): GroupIdentity | null {
  const decoded = welcome === null ? null : decodeCredentials(welcome.credentials);
  if (decoded?.ok !== true || decoded.value.kind !== 'member') return null;
  const group = groupOf(decoded.value.roots);
  const isExpected = isInvitedGroup(group, expectedId, origin);
  return isExpected && verifyMemberCredentials(decoded.value, groupId, sender.key) ? group : null;
}
