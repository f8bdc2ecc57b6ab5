/**
 * Keeps a browser peer's push subscription in a PUSH record if it has no push forwarder. Its web app may then be served by a member, in which
 * case it reaches no relay, and the computers can't get the subscription from letters.
 */
import { encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import { encodeSubscription, type Subscription } from '../../../shared/push/subscription.ts';
import type { PushTransport } from '../../../shared/push/transport.ts';
import type { SealedSubscription } from '../../../shared/push/directory.ts';
import { PUSH } from '../../../shared/record/record-types.ts';
import { concatBytes, hexOf } from '../../util/bytes.ts';
import type { GroupParts } from '../group/parts.ts';
import { hmac } from '../keys/identity.ts';
import { Sealer } from '../sealing/envelope.ts';
import { mailIdentityOf } from '../sealing/mail-identity.ts';
import type { Mailbox } from '../mailbox/mailbox.ts';

/** The subscription is sealed for this many computers at most, the oldest members first. */
const RECIPIENTS_MAX = 32;

export interface PushRecordPublisherDeps extends Pick<
  GroupParts,
  'directories' | 'group' | 'identity' | 'memberDescriber' | 'outbox' | 'status'
> {
  readonly mailbox: Pick<Mailbox, 'topology'>;
  readonly transport: PushTransport | null;
}

export class PushRecordPublisher {
  readonly #deps: PushRecordPublisherDeps;
  /** The encoded subscription to publish; null if there is none. */
  #encodedSubscription: Uint8Array | null = null;
  #isWriting = false;

  constructor(deps: PushRecordPublisherDeps) {
    this.#deps = deps;
  }

  setSubscription(subscription: Subscription | null): void {
    this.#encodedSubscription =
      subscription && encodeSubscription(subscription, this.#deps.group.self);
    this.reconcile();
  }

  /** Writes a record unless the newest one is up to date. */
  reconcile(): void {
    const { directories, group, identity, mailbox, memberDescriber, status, transport } =
      this.#deps;
    const wanted = this.#encodedSubscription;
    const published = directories.push.all.get(group.self);
    if (this.#isWriting || !group.roster.isAuthorised(group.self)) return;
    const computers = (transport === null ? mailbox.topology.otherDevices : [])
      .filter(({ member }) => !memberDescriber.isBrowser(member.key))
      .slice(0, RECIPIENTS_MAX);
    if (wanted === null || computers.length === 0) {
      if (published !== undefined) void this.#write(null);
      return;
    }
    const boxes = computers.map(({ box }) => box);
    const hashed = concatBytes(encodeUtf8(`lockstep push\0${boxes.join()}\0`), wanted);
    const fingerprint = hexOf(hmac(identity.privateKey, hashed));
    // During a catch-up the computers are not all known yet.
    if (published?.fingerprint === fingerprint || status.current().progress !== null) return;
    const envelope = new Sealer(mailIdentityOf(identity)).seal(wanted, boxes);
    const recipients = computers.map(({ member }) => member.key);
    void this.#write({ fingerprint, recipients, envelope });
  }

  async #write(sealed: SealedSubscription | null): Promise<void> {
    this.#isWriting = true;
    const isDurable = await this.#deps.outbox.sendWithoutEvent(PUSH, { sealed });
    this.#isWriting = false;
    if (isDurable) this.reconcile();
  }
}
