/** Keeps a joining peer's join request on the relays until it is answered, or posts its withdrawal. It needs no invite link, only the admission signed with one. */
import { files } from '#platform/files';
import type { Greeting } from '../../../../shared/mailbox/early-message.ts';
import type { Message } from '../../../../shared/protocol/types.ts';
import type { Admission } from '../../../../shared/record/membership.ts';
import { withdrawalSignedBytes } from '../../../../shared/record/roster/withdrawal.ts';
import { DAY_MS } from '../../../../shared/util/durations.ts';
import { Alarm, monotonicNow, wallNow } from '../../../util/clock.ts';
import type { Guard } from '../../../util/guard.ts';
import type { Greetings } from '../../commands/greetings.ts';
import type { PeerNetwork } from '../../group/network.ts';
import type { OutgoingEvent, Relays } from '../../network/nostr-relays.ts';
import type { CheckedOptions } from '../../peer-options.ts';
import { Sealer } from '../../sealing/envelope.ts';
import { type MailIdentity, signedMailKeys } from '../../sealing/mail-identity.ts';
import type { MailStore } from '../mail-store.ts';
import { postStamped } from '../stamped-post.ts';
import { rendezvousOf, sealJoinRequest } from './join-request.ts';

/** The request is posted no sooner than this after startup, so that a direct connection to a seed address can succeed first. */
const SEED_TIMEOUT_MS = 2_000;
/** A request is posted again after this long, because the request or its welcome may have expired. */
export const REPOST_MS = 2 * DAY_MS;
/** The wait after a post that no relay has stored. */
const RETRY_MS = 60_000;

export interface JoinRequesterDeps {
  readonly guard: Guard;
  readonly checkedOptions: Pick<CheckedOptions, 'protocol'>;
  readonly admission: Admission;
  /** The user has cancelled joining. */
  readonly withdraws: boolean;
  readonly groupId: Uint8Array;
  readonly origin: Uint8Array;
  /** After this time a first request is pointless. 0 if the invite does not expire, or has already admitted this peer. */
  readonly deadline: number;
  readonly greetings: Pick<
    Greetings,
    'addQueued' | 'isDue' | 'markPosted' | 'markUnposted' | 'sign'
  >;
  readonly keys: MailIdentity;
  readonly network: Pick<PeerNetwork, 'isLearner' | 'member'>;
  readonly relays: Pick<Relays, 'post'>;
  readonly mailStore: MailStore;
  /** A relay has stored the request. `fresh` are its greetings that count as posted for the first time. */
  readonly onPosted: (fresh: readonly Greeting[]) => void;
}

export class JoinRequester {
  readonly #deps: JoinRequesterDeps;
  readonly #abort = new AbortController();
  readonly #alarm = new Alarm(() => this.#deps.guard(() => this.post()));
  /** The post that still waits for the rate limit; null once its request is built. */
  #queuedPost: Promise<void> | null = null;
  #hasFailed = false;
  /** The last post has reached a relay, though perhaps too few. */
  #isStored = false;
  #hasWithdrawn = false;

  constructor(deps: JoinRequesterDeps) {
    this.#deps = deps;
    const requestedAt = deps.mailStore.data.joining?.requestedAt ?? 0;
    // No request with this invite is posted yet, so reset the greetings: they may be marked as posted with an earlier invite.
    if (requestedAt === 0) deps.greetings.markUnposted();
    const waitMs = this.#isOutdated ? 0 : Math.min(REPOST_MS, requestedAt + REPOST_MS - wallNow());
    this.#alarm.set(monotonicNow() + (deps.withdraws ? 0 : Math.max(SEED_TIMEOUT_MS, waitMs)));
  }

  /** Whether the posted request lacks a greeting, or is from before an update: members admit no app with a lower protocol number. */
  get #isOutdated(): boolean {
    const { checkedOptions, greetings, mailStore, withdraws } = this.#deps;
    if (withdraws) return !this.#hasWithdrawn;
    const { invite, protocol } = mailStore.data.joining ?? {};
    return greetings.isDue || (invite !== undefined && protocol !== checkedOptions.protocol);
  }

  /** Whether enough relays have stored the withdrawal. */
  get hasWithdrawn(): boolean {
    return this.#hasWithdrawn;
  }

  /** No relay has the request, its newest greeting, or its withdrawal. */
  get isOwing(): boolean {
    const { greetings, mailStore, withdraws } = this.#deps;
    if (withdraws) return !this.#isStored;
    const isFirstDue = mailStore.data.joining?.requestedAt === 0 && !this.hasExpiredUnposted;
    return isFirstDue || (greetings.isDue && !(this.#hasFailed && this.#isStored));
  }

  /** The last post has reached too few relays. */
  get hasFailed(): boolean {
    return this.#hasFailed;
  }

  /**
   * Whether the invite expired before any join request was posted. If a request was posted in time, it is still reposted after the expiry:
   * it may have been granted, and a repost triggers a new welcome.
   */
  get hasExpiredUnposted(): boolean {
    const { deadline, mailStore } = this.#deps;
    return mailStore.data.joining?.requestedAt === 0 && deadline !== 0 && wallNow() > deadline;
  }

  /** Posts the request now, unless a relay has a recent one with all greetings. */
  async postIfDue(): Promise<void> {
    const requestedAt = this.#deps.mailStore.data.joining?.requestedAt ?? 0;
    if (wallNow() - requestedAt > REPOST_MS || this.#isOutdated) await this.post();
  }

  /** Posts the request now, even if a relay already has it. Calls made while a post is waiting for the rate limit share that post. */
  async post(): Promise<void> {
    const { greetings, mailStore } = this.#deps;
    const { joining } = mailStore.data;
    if (joining === null || this.hasExpiredUnposted) return;
    this.#alarm.clear();
    this.#hasFailed = false;
    greetings.addQueued();
    await (this.#queuedPost ??= this.#postOnce(joining.relays));
  }

  close(): void {
    this.#abort.abort();
    this.#alarm.clear();
  }

  async #postOnce(relays: readonly string[]): Promise<void> {
    const { admission, greetings, groupId, keys, network, origin, mailStore, withdraws } =
      this.#deps;
    const { key, tag } = rendezvousOf(groupId, admission.invite.key);
    let records: readonly Message[] = [];
    const build = async (): Promise<OutgoingEvent> => {
      // A browser writes late, and a request must not outlive the stored join that awaits its answer.
      await files.documents.whenDurable();
      this.#queuedPost = null;
      records = withdraws ? [] : greetings.sign(origin);
      const signed = withdraws ? undefined : mailStore.data.subscriptions[keys.identity.publicKey];
      const request = {
        admission,
        keys: signedMailKeys(keys, network.member, mailStore.weeklyKeys.current.box),
        isLearner: network.isLearner,
        signed,
        greetings: records,
        protocol: this.#deps.checkedOptions.protocol,
        pushedAt: mailStore.data.joining?.pushedAt,
        ...(withdraws && {
          withdrawal: keys.identity.sign(withdrawalSignedBytes(admission.invite.key)),
        }),
      };
      return { signer: keys.signer, tag, content: sealJoinRequest(request, key, new Sealer(keys)) };
    };
    const result = await postStamped(this.#deps, {
      relays,
      priority: () => 'text',
      signal: this.#abort.signal,
      build,
    });
    if (this.#abort.signal.aborted) return;
    const copies = result?.storedAt.length ?? 0;
    this.#isStored = copies > 0;
    this.#hasFailed = copies < Math.min(2, relays.length);
    this.#hasWithdrawn = withdraws && !this.#hasFailed;
    const isDone = withdraws ? this.#hasWithdrawn : copies > 0;
    this.#alarm.set(monotonicNow() + (isDone ? REPOST_MS : RETRY_MS));
    if (copies === 0) return;
    mailStore.updateJoin({ requestedAt: wallNow(), protocol: this.#deps.checkedOptions.protocol });
    this.#deps.onPosted(this.#hasFailed ? [] : greetings.markPosted(records.length));
  }
}
