/**
 * A device reads only the senders that it knows, and an old copy may know none that is left. So a member that can't open a device's
 * envelope posts an introduction under that device's tag: a notice with its own mail keys, and the admissions that lead to it. So does
 * a device whose letters nobody would fetch: its inviter went before it had mail keys, or it has published them while away.
 */
import type { MailDevice } from '../../../shared/mailbox/directory.ts';
import type { PeerKey } from '../../../shared/model.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import { payloadOf } from '../../../shared/record/payload.ts';
import { TokenBucket } from '../../../shared/util/token-bucket.ts';
import { monotonicNow, wallNow } from '../../util/clock.ts';
import type { GroupParts } from '../group/parts.ts';
import type { OutgoingEvent, RelayEvent } from '../network/nostr-relays.ts';
import { LetterAssembler } from './fragments.ts';
import { introductionTagOf } from './joining/join-request.ts';
import type { MailStore } from './mail-store.ts';
import type { MailTopology } from './mail-topology.ts';
import { NOTICE_RATE, NOTICE_RECORDS_MAX, type NoticeDeps, sealNotice } from './notice.ts';
import { postStamped, type StampedPostDeps } from './stamped-post.ts';

/** The most introductions that wait to be applied. Any holder of a link can post under the tag. */
const WAITING_MAX = 256;

export interface IntroductionsDeps
  extends
    NoticeDeps,
    StampedPostDeps,
    Pick<GroupParts, 'detachedMessages' | 'directories' | 'guard' | 'history' | 'runner'> {
  readonly closed: AbortSignal;
  readonly mailStore: MailStore;
  readonly topology: MailTopology;
  readonly onChange: () => void;
}

export class Introductions {
  readonly #deps: IntroductionsDeps;
  readonly #rate = new TokenBucket(NOTICE_RATE, monotonicNow());
  readonly #posting = new Map<PeerKey, Promise<void>>();
  /** The time of each device's newest envelope that this one has opened since startup. */
  readonly #openedAt = new Map<PeerKey, number>();
  #waiting: (readonly Message[])[] = [];
  #ownTag: string | null = null;

  constructor(deps: IntroductionsDeps) {
    this.#deps = deps;
  }

  /** The tag under which members introduce themselves to this device; null until the group is known. */
  get ownTag(): string | null {
    const { group, keys } = this.#deps;
    this.#ownTag ??= group.knownGroup && introductionTagOf(group.knownGroup.origin, keys.box);
    return this.#ownTag;
  }

  /** Returns false if the event is not under this device's tag. */
  receive(event: RelayEvent): boolean {
    if (event.tag === null || event.tag !== this.ownTag) return false;
    const opened = this.#deps.sealer.open(event.content);
    const notice = opened.ok ? new LetterAssembler().add(event, opened.value)?.letter : undefined;
    if (notice !== undefined && this.#waiting.length < WAITING_MAX)
      this.#waiting.push(notice.messages.slice(0, NOTICE_RECORDS_MAX));
    return true;
  }

  /** Keeps the records that lead from a known member to a new one, until the log has them. Call it after the letters are applied. */
  async apply(): Promise<void> {
    const { detachedMessages, mailStore, runner, topology } = this.#deps;
    if (this.#waiting.length === 0 || runner.replica === null) return;
    const known = topology.devices.length;
    for (const record of this.#waiting.splice(0).flat())
      if (this.#isProvenNews(record)) await detachedMessages.addUnlessLogged([record]);
    await detachedMessages.flush();
    if (topology.devices.length > known) mailStore.requireReceipt('refill');
  }

  /** Whether a member has signed this record, and it is a stranger's valid admission, a member's first mail keys, or its own after a withdrawal. */
  #isProvenNews(record: Message): boolean {
    const { directories, group } = this.#deps;
    const { roster } = group;
    if (!roster.isAuthorised(record.author)) return false;
    const payload = payloadOf(record.body);
    const keyOwner = payload.kind === 'mailbox-key' ? payload.keys?.member.key : undefined;
    const isNews =
      payload.kind === 'admission'
        ? !roster.admittedDevices.has(payload.joiner) &&
          roster.admissionProblem(payload, record.sentAt) === null
        : keyOwner !== undefined &&
          roster.isAuthorised(keyOwner) &&
          (keyOwner === record.author
            ? directories.mail.deviceOf(keyOwner) === null
            : !directories.mail.hasKeys(keyOwner));
    return isNews && group.isIntact(record) && group.hasValidSignature(record);
  }

  /** `sender` knew this device at the time `postedAt` of its clock. */
  trackOpened(sender: PeerKey, postedAt: number): void {
    this.#openedAt.set(sender, Math.max(postedAt, this.#openedAt.get(sender) ?? 0));
  }

  /** Posts an introduction for each device whose newest envelope has left this one out, and for the strangers. */
  post(): void {
    const { mailStore, topology } = this.#deps;
    for (const [key, { at, isAnswered }] of Object.entries(mailStore.data.leftOutBy)) {
      if (isAnswered || this.#posting.has(key)) continue;
      const device = this.#deviceOf(key);
      if (device === undefined || at < (this.#openedAt.get(key) ?? 0))
        mailStore.trackIntroduced(key);
      else this.#start(device);
    }
    if (!mailStore.hasReadRelay) return;
    for (const key of mailStore.machine.strangers(topology.mailGroup, wallNow())) {
      const device = this.#deviceOf(key);
      if (device !== undefined) this.#start(device);
    }
  }

  #deviceOf(key: PeerKey): MailDevice | undefined {
    return this.#deps.topology.otherDevices.find(({ member }) => member.key === key);
  }

  #start(device: MailDevice): void {
    const { key } = device.member;
    if (this.#posting.has(key) || !this.#rate.tryTake(1, monotonicNow())) return;
    const posting = this.#introduceTo(device).finally(() => this.#posting.delete(key));
    this.#posting.set(key, posting);
    this.#deps.guard(() => posting);
  }

  async flush(): Promise<void> {
    await Promise.all(this.#posting.values());
  }

  async #introduceTo(device: MailDevice): Promise<void> {
    const { closed, mailStore, runner, topology } = this.#deps;
    await runner.whenDurable();
    const posted = await postStamped(this.#deps, {
      relays: topology.relays,
      priority: () => 'receipt',
      signal: closed,
      build: () => this.#seal(device),
    });
    if (posted === null || posted.storedAt.length === 0) return;
    const { key } = device.member;
    mailStore.machine.onIntroduced(key, wallNow());
    mailStore.trackIntroduced(key);
    this.#deps.onChange();
  }

  async #seal({ box, member }: MailDevice): Promise<OutgoingEvent | null> {
    const { group, keys } = this.#deps;
    const keyRecord = await this.#ownKeyRecord();
    const { knownGroup, roster, self } = group;
    if (keyRecord === undefined || knownGroup === null || !roster.isAuthorised(member.key))
      return null;
    const admissions = roster.admissionsBehind([self, keyRecord.author], NOTICE_RECORDS_MAX - 1);
    const content = sealNotice(this.#deps, member.key, [...admissions, keyRecord], [box]);
    const tag = introductionTagOf(knownGroup.origin, box);
    return content && { signer: keys.signer, tag, content };
  }

  async #ownKeyRecord(): Promise<Message | undefined> {
    const { detachedMessages, directories, group, history, runner } = this.#deps;
    const own = directories.mail.deviceOf(group.self);
    if (own === null) return undefined;
    if (own.seq !== null) return (await history.entries(own.seq, 1))[0];
    return runner.pendingMessage(own.record) ?? detachedMessages.get(own.record);
  }
}
