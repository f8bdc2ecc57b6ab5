/**
 * The joining peer's side of joining by mail: posts its request, reads the invite preview, notices a refusal, and authenticates the
 * welcome.
 */
import { DAY_MS } from '../../../shared/durations.ts';
import type { GuestGreeting } from '../../../shared/mailbox/early-message.ts';
import type { Letter } from '../../../shared/mailbox/letter.ts';
import { bytesEqual, type Message } from '../../../shared/protocol/types.ts';
import { encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import type { SignedSubscription } from '../../../shared/push/section.ts';
import { decodeSubscription, type Subscription } from '../../../shared/push/subscription.ts';
import { Alarm, monotonicNow, wallNow } from '../clock.ts';
import { type GroupIdentity, groupOf } from '../keys/group-id.ts';
import { verifySignature } from '../keys/identity.ts';
import { admissionFor, type ParsedInviteLink } from '../keys/invite.ts';
import { decodeCredentials, verifyMemberCredentials } from '../network/connection/credentials.ts';
import type { Greetings } from '../replica-host/commands/greetings.ts';
import type { PeerNetwork } from '../replica-host/runtime/network.ts';
import { refusalIdOf, refusalTagOf, rendezvousOf, sealJoinRequest } from './join-request.ts';
import { type MailIdentity, signedMailKeys } from './mail-identity.ts';
import type { MailStore } from './mail-store.ts';
import { listsRefusal } from './refusal-notice.ts';
import type { OutgoingItem, RelayItem, Relays } from '../network/nostr-relays.ts';
import { postStamped } from './stamped-post.ts';
import type { JoinPushes } from './ringing.ts';
import { InvitePreviewReader } from './invite-preview/preview-reader.ts';
import { WaitingGuests } from './invite-preview/waiting-guests.ts';

/** A seed gets this long to answer before the request is posted. */
const SEED_TIMEOUT_MS = 2_000;
/** A request is posted again after this long, because the request or its welcome may have expired. */
const REPOST_MS = 2 * DAY_MS;
/** The wait after a post that no relay has stored. */
const RETRY_MS = 60_000;
/** A member that is online gets this long to answer the join request before the join push is sent. */
const JOIN_PUSH_DELAY_MS = 5_000;

export interface MailJoinerDeps {
  readonly joinPushes: Pick<JoinPushes, 'ring'>;
  readonly greetings: Pick<
    Greetings,
    'addQueued' | 'isDue' | 'markPosted' | 'markUnposted' | 'sign'
  >;
  readonly invite: ParsedInviteLink;
  readonly keys: MailIdentity;
  readonly network: Pick<PeerNetwork, 'isLearner' | 'member'>;
  readonly relays: Relays;
  readonly state: MailStore;
  readonly onChange: () => void;
}

export class MailJoiner {
  readonly #deps: MailJoinerDeps;
  readonly #abort = new AbortController();
  readonly #postAlarm = new Alarm(() => void this.post());
  readonly #pushAlarm = new Alarm(() => void this.#sendJoinPush());
  /** No earlier run has posted a request, so no welcome can be waiting on the relays. */
  readonly #isFirstRequest: boolean;
  #pushing: Promise<void> | null = null;
  /** The post that still waits for the rate limit; null once its request is built. */
  #queuedPost: Promise<void> | null = null;
  /** The last post has reached too few relays. */
  #hasPostFailed = false;
  #hasRefusalNotice = false;
  #isUnanswered = false;
  #otherGuests: WaitingGuests | null = null;
  /**
   * The tag of refusal notices. Any holder of the link can post under it, so a notice is only reported to the user, and does not end the
   * join.
   */
  readonly refusalTag: string;
  readonly previewReader: InvitePreviewReader;

  constructor(deps: MailJoinerDeps) {
    this.#deps = deps;
    this.refusalTag = refusalTagOf(deps.invite.group);
    this.previewReader = new InvitePreviewReader(deps.relays, deps.invite, () =>
      this.#trackChange(),
    );
    const requestedAt = deps.state.data.joining?.requestedAt ?? 0;
    this.#isFirstRequest = requestedAt === 0;
    // A guest who is still waiting after days rings the members again.
    if (!this.#isFirstRequest && wallNow() - requestedAt > REPOST_MS)
      deps.state.updateJoin({ notified: undefined });
    // The greetings may have been posted with an earlier invite.
    if (this.#isFirstRequest) deps.greetings.markUnposted();
    const waitMs = deps.greetings.isDue
      ? 0
      : Math.min(REPOST_MS, requestedAt + REPOST_MS - wallNow());
    this.#postAlarm.set(monotonicNow() + Math.max(SEED_TIMEOUT_MS, waitMs));
    if (deps.state.machine.pacing.isPageHidden) void this.flush();
  }

  /** Posts a due join request and sends the join push without the usual delays, since this peer may be about to stop. */
  async flush(): Promise<void> {
    await this.postIfDue();
    await this.#sendJoinPush();
  }

  /** Posts the join request now, unless a relay already has it with all greetings. */
  async postIfDue(): Promise<void> {
    const { greetings, state } = this.#deps;
    if (state.data.joining?.requestedAt === 0 || greetings.isDue) await this.post();
  }

  /** The request is posted and unanswered, and no join push was sent yet. */
  get #maySendJoinPush(): boolean {
    const { joining } = this.#deps.state.data;
    if (joining === null || joining.requestedAt === 0 || this.#abort.signal.aborted) return false;
    if (this.#hasRefusalNotice || joining.notified !== undefined || joining.isRefused === true)
      return false;
    return this.#isFirstRequest || this.#isUnanswered;
  }

  #trackChange(): void {
    if (this.#maySendJoinPush) this.#pushAlarm.within(JOIN_PUSH_DELAY_MS);
    const { invite, keys, onChange, relays, state } = this.#deps;
    const isWaiting =
      this.#isUnanswered &&
      (state.data.joining?.requestedAt ?? 0) > 0 &&
      !this.#abort.signal.aborted;
    if (isWaiting && invite.ticket.invite.uses !== 1)
      this.#otherGuests ??= new WaitingGuests({
        invite,
        onChange,
        relays,
        self: keys.identity.publicKey,
      });
    onChange();
  }

  get otherGreetings(): readonly GuestGreeting[] {
    return this.#otherGuests?.greetings ?? [];
  }

  /** Sends the join pushes once. If all fail, the next run tries again. */
  async #sendJoinPush(): Promise<void> {
    if (this.#maySendJoinPush) await this.previewReader.whenRead();
    const { joinPushes, state } = this.#deps;
    const pushes = this.previewReader.joinPushes;
    if (!this.#maySendJoinPush || pushes.length === 0) return;
    await (this.#pushing ??= joinPushes.ring(pushes).then((sent) => {
      if (sent.length === 0 || this.#abort.signal.aborted) return;
      state.updateJoin({ notified: sent.map(({ name }) => name) });
      this.#deps.onChange();
    }));
  }

  /** A relay has been connected and read, so the cause of a failed post may be over. */
  resume(): void {
    if (!this.#hasPostFailed) return;
    this.#hasPostFailed = false;
    void (this.#deps.state.machine.pacing.isPageHidden ? this.flush() : this.postIfDue());
  }

  /** Returns false if the item is not a refusal notice. */
  receive({ content, tag }: RelayItem): boolean {
    if (tag !== this.refusalTag) return false;
    const { invite, keys } = this.#deps;
    const refusalId = refusalIdOf(invite.group, invite.ticket.invite.key, keys.identity.publicKey);
    this.#hasRefusalNotice ||= listsRefusal(content, refusalId);
    return true;
  }

  get isUnanswered(): boolean {
    return this.#isUnanswered;
  }

  /**
   * Call it when reading the relays has brought no welcome. The request is marked as refused only if `isComplete`: all relays were read.
   */
  trackUnanswered(isComplete: boolean): void {
    this.#isUnanswered = true;
    if (isComplete && (this.#hasRefusalNotice || this.#hasExpiredUnposted))
      this.#deps.state.updateJoin({ isRefused: true });
    this.#trackChange();
  }

  /**
   * The invite has expired before any request was posted. A request that was posted in time may have been granted, and then asking again
   * brings a new welcome.
   */
  get #hasExpiredUnposted(): boolean {
    const { invite, state } = this.#deps;
    const { until } = invite.ticket.invite;
    return state.data.joining?.requestedAt === 0 && until !== 0 && wallNow() > until;
  }

  close(): void {
    this.#abort.abort();
    this.previewReader.close();
    this.#otherGuests?.close();
    this.#postAlarm.clear();
    this.#pushAlarm.clear();
  }

  /** Posts the join request now, even if a relay already has it. Calls made while a post is waiting for the rate limit share that post. */
  async post(): Promise<void> {
    const { greetings, state } = this.#deps;
    const { joining } = state.data;
    if (joining === null || this.#hasExpiredUnposted) return;
    this.#postAlarm.clear();
    greetings.addQueued();
    await (this.#queuedPost ??= this.#postOnce(joining.relays));
  }

  async #postOnce(relays: readonly string[]): Promise<void> {
    const { greetings, invite, keys, network, state } = this.#deps;
    const { key, tag } = rendezvousOf(invite.group, invite.ticket.invite.key);
    let records: readonly Message[] = [];
    const build = (): Promise<OutgoingItem> => {
      this.#queuedPost = null;
      records = greetings.sign(invite.origin ?? invite.group);
      const signed = state.data.subscriptions[keys.identity.publicKey];
      const request = {
        admission: admissionFor(invite.ticket, keys.identity),
        keys: signedMailKeys(keys, network.member),
        isLearner: network.isLearner,
        signed,
        subscription: signed && legacySubscriptionOf(signed),
        greetings: records,
      };
      return Promise.resolve({ signer: keys.signer, tag, content: sealJoinRequest(request, key) });
    };
    const result = await postStamped(this.#deps, {
      relays,
      priority: () => 'text',
      signal: this.#abort.signal,
      build,
    });
    if (this.#abort.signal.aborted) return;
    const isPosted = result !== null && result.storedAt.length > 0;
    this.#hasPostFailed = (result?.storedAt.length ?? 0) < Math.min(2, relays.length);
    this.#postAlarm.set(monotonicNow() + (isPosted ? REPOST_MS : RETRY_MS));
    if (!isPosted) return;
    state.updateJoin({ requestedAt: wallNow() });
    if (!this.#hasPostFailed) greetings.markPosted(records.length);
    this.#trackChange();
  }
}

/** The subscription as older apps read it in a join request. */
function legacySubscriptionOf({ content, owner }: SignedSubscription): Subscription | undefined {
  const subscription = decodeSubscription(encodeUtf8(content), owner);
  if (subscription === null) return undefined;
  const { admitted, navigate, notice, tag, target } = subscription;
  return {
    target,
    navigate,
    tag,
    level: 'all',
    muted: [],
    previews: false,
    notice: admitted ?? notice,
  };
}

/**
 * Authenticates a welcome and returns its group. Null unless the sender proves, as in a handshake, an invite chain from the founder of
 * the group with the id `sought`.
 */
export function groupOfWelcome(
  { group, sender, welcome }: Letter,
  sought: Uint8Array,
): GroupIdentity | null {
  const decoded = welcome === null ? null : decodeCredentials(welcome.credentials);
  if (decoded?.ok !== true || decoded.value.kind !== 'member' || !bytesEqual(group, sought))
    return null;
  const isMember = verifyMemberCredentials(decoded.value, sought, sender.key, verifySignature);
  return isMember ? groupOf(decoded.value.roots) : null;
}
