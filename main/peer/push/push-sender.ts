/** A computer's part of Web Push: opens the subscriptions, picks the messages for each, and decides whether it is the sender. */
import type { MessageId, PeerKey, PersonKey, Seq, TopicId } from '../../../shared/model.ts';
import { isMentioned, isMutedForNow, notifies } from '../../../shared/mute.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import { encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import { declarativePush, type DirectNews, directPush } from '../../../shared/push/notification.ts';
import { decodeSubscription, type Subscription } from '../../../shared/push/subscription.ts';
import type { Text } from '../../../shared/record/contents.ts';
import { verifiedPayloadOf } from '../../../shared/record/payload.ts';
import type { SealedSubscription } from '../../../shared/record/push.ts';
import { base64UrlOf } from '../bytes.ts';
import { wallNow } from '../clock.ts';
import { hmac, type Identity } from '../keys/identity.ts';
import type { Logger } from '../logger.ts';
import { Sealer } from '../mailbox/envelope.ts';
import { mailIdentityOf } from '../mailbox/mail-identity.ts';
import type { MailRosterDeps } from '../mailbox/mail-roster.ts';
import type { Mailbox } from '../mailbox/mailbox.ts';
import type { History } from '../node/history.ts';
import type { Lifecycle } from '../node/runtime/lifecycle.ts';
import type { PushOutcome, SendPush } from '../platform/push.ts';
import { PushQueue, type QueuedMessage, type SubscriberState } from './push-queue.ts';

/** An older message comes from a catch-up, and the computer that saw it first has pushed it. */
const FRESH_MS = 10 * 60_000;
/** So many messages are remembered, so that one is not pushed again when it is committed. */
const REMEMBERED_MAX = 2_000;

export interface PushSenderDeps extends MailRosterDeps {
  readonly history: Pick<History, 'find' | 'hasEffect'>;
  readonly identity: Identity;
  readonly lifecycle: Pick<Lifecycle, 'isEnding' | 'isReadOnly' | 'timeouts'>;
  readonly log: Logger;
  readonly mailbox: Pick<Mailbox, 'confirmedBy' | 'headsOf' | 'isFetching' | 'isOn'>;
  /** How far a device's user has read, as far as this peer knows. */
  readonly readBy: (device: PeerKey) => Seq;
  /** When this peer was opened, by the wall clock. */
  readonly startedAt: number;
}

export interface DirectPush {
  readonly news: DirectNews;
  /** Asked again just before the push. */
  readonly isDue: () => boolean;
}

export class PushSender {
  readonly #deps: PushSenderDeps;
  readonly #send: SendPush;
  readonly #sealer: Sealer;
  /** Null if the record is not for this computer, is malformed, or its subscription has ended. */
  readonly #opened = new WeakMap<SealedSubscription, Subscription | null>();
  readonly #queues = new Map<PeerKey, PushQueue>();
  /** The newest of each subscriber. It has its own queue, so that the group's messages do not displace it. */
  readonly #direct = new Map<PeerKey, DirectPush>();
  readonly #directQueues = new Map<PeerKey, PushQueue>();
  readonly #heard = new Map<MessageId, QueuedMessage>();
  /** Recent deletions and hidings, which may come before their message is queued. See {@link withdrawalOf}. */
  readonly #withdrawals = new Set<string>();
  /** Numbers all recent records as they are first heard, which is in each author's order. */
  readonly #positions = new Map<MessageId, number>();
  #nextPosition = 0;
  /** The topic of each author's next message. */
  readonly #filings = new Map<PeerKey, TopicId>();

  constructor(deps: PushSenderDeps, send: SendPush) {
    this.#deps = deps;
    this.#send = send;
    this.#sealer = new Sealer(mailIdentityOf(deps.identity));
  }

  /** Takes new messages, pending or committed, in each author's order. */
  hear(messages: readonly (Message & { readonly seq?: Seq })[]): void {
    const { group, history } = this.#deps;
    const oldest = wallNow() - FRESH_MS;
    for (const message of messages) {
      const { author, id, sentAt, seq = null } = message;
      if (sentAt < oldest || group.roster?.isMember(author) !== true) continue;
      this.#notePosition(id);
      const said = verifiedPayloadOf(message, history.hasEffect);
      const topic = this.#filings.get(author) ?? '';
      this.#filings.delete(author);
      const known = this.#heard.get(id);
      if (known !== undefined) known.seq ??= seq;
      else if (said.kind === 'filing') this.#filings.set(author, said.topic);
      else if (said.kind === 'text' && said.isUnsigned !== true)
        this.#enqueue({ id, author, seq, text: said.text }, said, topic, sentAt);
      else if (said.kind === 'edit' || said.kind === 'deletion' || said.kind === 'hiding') {
        if (said.kind === 'hiding') this.#noteWithdrawal(withdrawalOf(said.message), said.isHidden);
        else if (said.kind === 'deletion')
          this.#noteWithdrawal(withdrawalOf(said.message, group.personOf(author)), true);
        const target = this.#heard.get(said.message);
        if (
          target === undefined ||
          (said.kind !== 'hiding' && group.personOf(target.author) !== group.personOf(author))
        )
          continue;
        if (said.kind === 'edit') target.text = said.text;
        else for (const queue of this.#queues.values()) queue.remove(target.id);
      }
    }
  }

  /** Like a mention, it passes every level and muted topic, but no timed mute. */
  notifyDirect(key: PeerKey, push: DirectPush): void {
    const subscription = this.#subscriptionOf(key);
    if (subscription === null || isMutedForNow(subscription, wallNow())) return;
    this.#direct.set(key, push);
    const newest = (): DirectPush => this.#direct.get(key) ?? push;
    const queue =
      this.#directQueues.get(key) ??
      new PushQueue(this.#deps.lifecycle.timeouts, {
        state: () => {
          const state = newest().isDue() ? this.#stateOf(key) : null;
          // No other computer knows of it.
          return state && { ...state, isSender: true };
        },
        push: (one) => this.#push(key, one, newest().news),
      });
    this.#directQueues.set(key, queue);
    queue.add({ id: push.news.chat, author: this.#deps.group.self, text: '', seq: null });
  }

  #notePosition(id: MessageId): void {
    if (this.#positions.has(id)) return;
    this.#positions.set(id, this.#nextPosition++);
    const [oldest = id] = this.#positions.keys();
    if (this.#positions.size > REMEMBERED_MAX) this.#positions.delete(oldest);
  }

  #noteWithdrawal(withdrawal: string, isOn: boolean): void {
    if (isOn) this.#withdrawals.add(withdrawal);
    else this.#withdrawals.delete(withdrawal);
    const [oldest = withdrawal] = this.#withdrawals;
    if (this.#withdrawals.size > REMEMBERED_MAX) this.#withdrawals.delete(oldest);
  }

  /** Whether a member's newest receipt by mail covers a message that was pending there. */
  #isHeldBy(key: PeerKey, { author, id }: QueuedMessage): boolean {
    const head = this.#deps.mailbox.headsOf(key).find((one) => one.author === author);
    const position = this.#positions.get(id);
    if (head === undefined || position === undefined) return false;
    // A record without a position is older than all that have one.
    const positionOf = (one: MessageId | null): number => this.#positions.get(one ?? '') ?? -1;
    return positionOf(head.first) <= position && position <= positionOf(head.last);
  }

  #enqueue(message: QueuedMessage, said: Text, topic: TopicId, sentAt: number): void {
    this.#heard.set(message.id, message);
    const [oldest = message.id] = this.#heard.keys();
    if (this.#heard.size > REMEMBERED_MAX) this.#heard.delete(oldest);
    const { personOf } = this.#deps.group;
    let repliedTo: ReturnType<History['find']> | undefined;
    for (const [key, { recipients }] of this.#deps.members.push.all) {
      // The author's computer was on when this one was not, and has pushed it.
      if (sentAt < this.#deps.startedAt && recipients.includes(message.author)) continue;
      const person = personOf(key);
      const subscription = person === personOf(message.author) ? null : this.#subscriptionOf(key);
      if (subscription === null || isMutedForNow(subscription, wallNow())) continue;
      const level = subscription.muted.includes(topic) ? 'calls' : subscription.level;
      if (notifies(level, isMentioned(said, person))) {
        this.#offer(key, message);
      } else if (said.re !== undefined) {
        repliedTo ??= this.#deps.history.find(said.re).catch(() => null);
        void repliedTo.then(
          (found) =>
            found !== null && personOf(found.author) === person && this.#offer(key, message),
        );
      }
    }
  }

  #offer(key: PeerKey, message: QueuedMessage): void {
    const { author, id } = message;
    const withdrawals = [withdrawalOf(id), withdrawalOf(id, this.#deps.group.personOf(author))];
    if (!withdrawals.some((one) => this.#withdrawals.has(one))) this.#queueOf(key).add(message);
  }

  #queueOf(key: PeerKey): PushQueue {
    const queue =
      this.#queues.get(key) ??
      new PushQueue(this.#deps.lifecycle.timeouts, {
        state: () => this.#stateOf(key),
        push: (one) => this.#push(key, one),
      });
    this.#queues.set(key, queue);
    return queue;
  }

  /** Null unless a current member has a subscription that this computer can use. */
  #subscriptionOf(key: PeerKey): Subscription | null {
    const { group, members } = this.#deps;
    const sealed = members.push.all.get(key);
    if (sealed === undefined || group.roster?.isMember(key) !== true || members.departed.has(key))
      return null;
    if (group.objectionToLearner(key) !== null) return null;
    if (!this.#opened.has(sealed)) {
      const opened = this.#sealer.open(sealed.envelope);
      this.#opened.set(sealed, opened.ok ? decodeSubscription(opened.value.content, key) : null);
    }
    return this.#opened.get(sealed) ?? null;
  }

  /**
   * Of the recipients that are online together, the one with the lowest key sends. The subscriber's own computers come first:
   * they know what the user has read, also without read receipts.
   */
  #stateOf(key: PeerKey): SubscriberState | null {
    const { group, lifecycle, mailbox, members, readBy, status } = this.#deps;
    // A member that stays out of the mailbox has withdrawn its keys, and contacts no push service either.
    const takesPart = (one: PeerKey): boolean => members.mail.deviceOf(one) !== null;
    if (lifecycle.isEnding || lifecycle.isReadOnly || !takesPart(group.self)) return null;
    if (!mailbox.isOn || this.#subscriptionOf(key) === null) return null;
    const { members: all, peers, progress } = status.current();
    const isOnline = (one: PeerKey): boolean =>
      peers.some((peer) => peer.key === one && peer.connected && !peer.suspected) ||
      all.some((member) => member.key === one && member.heard === true);
    const recipients = members.push.all.get(key)?.recipients ?? [];
    const commit = peers.find((peer) => peer.key === key)?.commit ?? 0;
    const own = group
      .everyDeviceOf(key)
      .filter((one) => one !== key && group.roster?.isMember(one));
    const rank = (one: PeerKey): string => `${own.includes(one) ? 0 : 1}${one}`;
    return {
      isSender: !recipients.some(
        (one) => rank(one) < rank(group.self) && takesPart(one) && isOnline(one),
      ),
      isConnected: isOnline(key),
      ringsElsewhere: own.some((one) => one === group.self || isOnline(one)),
      confirmed: Math.max(commit, mailbox.confirmedBy(key), ...own.map(readBy)),
      holds: (message) => this.#isHeldBy(key, message),
      isCatchingUp: progress !== null || mailbox.isFetching,
    };
  }

  async #push(
    key: PeerKey,
    { author, text }: QueuedMessage,
    news?: DirectNews,
  ): Promise<PushOutcome> {
    const { log, members, status } = this.#deps;
    const [sealed, subscription] = [members.push.all.get(key), this.#subscriptionOf(key)];
    if (sealed === undefined || subscription === null) return 'gone';
    const { navigate, tag, target } = subscription;
    const { direct, groupName, members: all } = status.current();
    const name = all.find((member) => member.key === author)?.name ?? '';
    const isDirect = direct !== undefined;
    const payload =
      news === undefined
        ? declarativePush(subscription, { groupName, author: name, text, isDirect })
        : directPush(subscription, name, news);
    // Equal on all computers, and meaningless to the push service.
    const topic = base64UrlOf(hmac(encodeUtf8(target.auth), encodeUtf8(news?.chat ?? tag))).slice(
      0,
      32,
    );
    const outcome = await this.#send({ target, payload, topic, page: navigate });
    if (outcome !== 'sent') log.info('push-not-sent', { outcome });
    if (outcome === 'gone' || outcome === 'forbidden') this.#opened.set(sealed, null);
    return outcome;
  }
}

/** A deletion names who made it, since only the author's counts. A hiding names nobody. */
function withdrawalOf(message: MessageId, deleter: PersonKey = ''): string {
  return `${message} ${deleter}`;
}
