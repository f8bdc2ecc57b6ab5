/**
 * Carries out the state machine's decisions, one letter at a time. A letter is composed and sealed only when the relays' rate
 * limit lets it go, so it is never sealed for a member whose removal is known by then.
 */
import type { MailDevice } from '../../../shared/mailbox/directory.ts';
import { type Letter, NO_PUSHES } from '../../../shared/mailbox/letter.ts';
import type { PostedEvent } from '../../../shared/mailbox/machine.ts';
import type { PostJob, RelayAvailability } from '../../../shared/mailbox/planner.ts';
import type { PeerKey } from '../../../shared/model.ts';
import type { Entry } from '../../../shared/protocol/types.ts';
import { shortKeyOf } from '../../../shared/short-key.ts';
import { must } from '../../../shared/util/assert.ts';
import { Alarm, monotonicNow } from '../../util/clock.ts';
import type { Guard } from '../../util/guard.ts';
import type { OutgoingEvent, Relays } from '../network/nostr-relays.ts';
import { envelopeCapacity } from '../sealing/envelope.ts';
import type { MissingRecords } from '../group/missing-records.ts';
import type { HoleFiller } from '../services/hole-filler.ts';
import type { FileServerTransfers } from './file-servers/transfers.ts';
import { fragmentsOf } from './fragments.ts';
import type { LetterComposer, ReplicaSnapshot } from './letter-composer.ts';
import type { LetterSealer, Seal } from './keys/letter-sealer.ts';
import type { MailIdentity } from '../sealing/mail-identity.ts';
import type { MailStore } from './mail-store.ts';
import type { MailTopology } from './mail-topology.ts';
import { now } from './now.ts';
import type { MailPushSender, PendingClaim } from './mail-push-sender.ts';
import { postStamped } from './stamped-post.ts';

export interface MailPosterDeps {
  readonly guard: Guard;
  readonly transfers: Pick<FileServerTransfers, 'addSection' | 'isSectionDue' | 'onPosted'>;
  readonly composer: LetterComposer;
  readonly holeFiller: Pick<HoleFiller, 'onPosted' | 'sectionForLetter'>;
  readonly missingRecords: Pick<MissingRecords, 'areRightsUnknown'>;
  readonly composeWelcome: (who: PeerKey, snapshot: ReplicaSnapshot) => Promise<Letter | null>;
  readonly keys: MailIdentity;
  readonly relays: Relays;
  readonly pushSender: MailPushSender;
  readonly topology: MailTopology;
  readonly letterSealer: LetterSealer;
  readonly mailStore: MailStore;
  readonly availabilityOf: (relay: string) => RelayAvailability;
  /** Called once a relay has stored a letter. */
  readonly onStored: () => void;
  /** The deliveries or the number of unposted records may have changed. */
  readonly onChange: () => void;
}

interface PostPlan {
  readonly job: PostJob;
  readonly snapshot: ReplicaSnapshot;
  readonly relays: readonly RelayAvailability[];
}

/** A letter whose envelopes are being posted. */
interface OutgoingLetter {
  readonly job: PostJob;
  readonly letter: Letter;
  readonly fragments: readonly Uint8Array[];
  readonly devices: readonly MailDevice[];
  readonly seal: Seal;
  readonly tag: string | null;
  readonly pushes: PendingClaim;
}

function isAddressed({ recipients }: Letter, { member }: MailDevice): boolean {
  return recipients.includes(shortKeyOf(member.key));
}

function isForAll({ task }: PostJob): boolean {
  return task !== 'welcome' && task !== 'copy';
}

export class MailPoster {
  /** A relay has stored a whole letter since startup. */
  hasPosted = false;
  readonly #deps: MailPosterDeps;
  readonly #abort = new AbortController();
  readonly #alarm = new Alarm(() => this.#deps.guard(() => this.#run()));
  /** The in-flight post; some relays may not have answered yet. */
  #currentPost: {
    readonly relays: readonly string[];
    /** The group's relays when the post began. */
    readonly groupRelaysAtStart: readonly string[];
    readonly abort: AbortController;
  } | null = null;
  #running: Promise<void> | null = null;
  #checking: Promise<void> = Promise.resolve();
  #isWoken = false;
  #flushes = 0;
  #firstSentAt = Infinity;

  constructor(deps: MailPosterDeps) {
    this.#deps = deps;
  }

  /** Schedules the next planning pass. Call it whenever a post may have become due. */
  wake(): void {
    this.#isWoken = true;
    if (this.#isMisdirected) this.#currentPost?.abort.abort();
    if (this.#running === null && !this.#abort.signal.aborted)
      this.#alarm.set(this.#deps.mailStore.machine.pacing.planAt(monotonicNow()));
  }

  /**
   * Whether all relays of the current post are unreachable or have been replaced meanwhile, while the group has other relays. Such a
   * post would hold up all later ones.
   */
  get #isMisdirected(): boolean {
    const { topology, availabilityOf } = this.#deps;
    if (this.#currentPost === null) return false;
    const { groupRelaysAtStart, relays } = this.#currentPost;
    const current = topology.relays;
    const isUsable = (url: string): boolean =>
      (current.includes(url) || !groupRelaysAtStart.includes(url)) &&
      availabilityOf(url).state !== 'unavailable';
    return !relays.some(isUsable) && current.some((url) => !relays.includes(url));
  }

  /** Posts everything that is due without the usual delays. It waits for the rate limit, so the caller needs a timeout. */
  async flush(): Promise<void> {
    this.#flushes++;
    await this.#running;
    await this.#run();
    await this.#checking;
    await this.#run();
    this.#flushes--;
  }

  /** Whether this device's letter with this time was written since startup, so that reading it back adds nothing. */
  hasWritten(sentAt: number): boolean {
    return sentAt >= this.#firstSentAt;
  }

  close(): void {
    this.#abort.abort();
    this.#currentPost?.abort.abort();
    this.#alarm.clear();
  }

  #run(): Promise<void> {
    this.#running ??= this.#postAll().finally(() => {
      this.#running = null;
      if (this.#isWoken) this.wake();
    });
    return this.#running;
  }

  async #postAll(): Promise<void> {
    this.#alarm.clear();
    const checks = this.#deps.mailStore.machine.relays.map((relay) => this.#check(relay));
    this.#checking = Promise.all([this.#checking, ...checks]).then(() => undefined);
    this.#deps.guard(() => this.#checking);
    for (let isMore = true; isMore && !this.#abort.signal.aborted;) {
      this.#isWoken = false;
      const planned = await this.#plan();
      isMore = planned !== null && (await this.#post(planned));
      this.hasPosted ||= isMore;
      if (planned !== null && !isMore) this.#isWoken = true;
      this.#deps.onChange();
    }
  }

  /** Checks that a relay still stores its deposits. A missing event is marked as lost, so that its records are reposted. */
  async #check(relay: string): Promise<void> {
    const { onChange, relays, mailStore } = this.#deps;
    const events = mailStore.machine.toCheck(relay, now());
    const missing = events.length === 0 ? [] : ((await relays.lacks(relay, events)) ?? []);
    if (missing.length === 0 || this.#abort.signal.aborted) return;
    for (const event of missing) mailStore.machine.onLost(relay, event);
    mailStore.scheduleSave();
    onChange();
    this.wake();
    await this.#check(relay);
  }

  /**
   * Plans the next post. Each post is planned a second time after it has taken its rate-limit tokens. `first` is then the earlier plan,
   * whose token counts are reused so that the post does not block itself.
   */
  async #plan(first?: PostPlan): Promise<PostPlan | null> {
    const { composer, pushSender, topology, mailStore, availabilityOf } = this.#deps;
    const claimUrgency = await pushSender.claimUrgency();
    const snapshot = topology.relays.length === 0 ? null : await composer.snapshot();
    if (snapshot === null || this.#abort.signal.aborted) return null;
    const relays = mailStore.machine.relays.map(availabilityOf).map((availability) => ({
      ...availability,
      tokens:
        first?.relays.find(({ url }) => url === availability.url)?.tokens ?? availability.tokens,
    }));
    const job = await composer.decide(snapshot, {
      claimUrgency,
      hasBlobNews: this.#deps.transfers.isSectionDue,
      isFlushing: this.#flushes > 0,
      relays,
    });
    if (this.#abort.signal.aborted) return null;
    if (job.kind !== 'wait') return { job, relays, snapshot };
    this.#alarm.set(job.until);
    return null;
  }

  /** Waits for the relays' rate limit, then posts what is due. Resolves with whether every one of its envelopes is on a relay. */
  async #post(planned: PostPlan): Promise<boolean> {
    const { task, relays } = planned.job;
    const { onStored, topology, mailStore } = this.#deps;
    const built: { outgoing: OutgoingLetter | null } = { outgoing: null };
    const events: PostedEvent[] = [];
    const abort = new AbortController();
    this.#currentPost = { relays, groupRelaysAtStart: topology.relays, abort };
    do {
      const event = await postStamped(this.#deps, {
        relays,
        // The letter is planned again when it is built, so a chat message that has become due meanwhile may use this post, at `text`
        // priority.
        priority: () => (task === 'receipt' && !this.#isWoken ? 'receipt' : 'text'),
        signal: abort.signal,
        build: async () => {
          const outgoing = (built.outgoing ??= await this.#prepare(planned));
          const isLast = outgoing?.fragments.length === events.length + 1;
          if (isLast) await outgoing.pushes.onLeaving();
          return outgoing && this.#seal(outgoing, events.length);
        },
      });
      events.push(event ?? { id: '', createdAt: 0, storedAt: [] });
    } while (
      events.at(-1)?.storedAt.length !== 0 &&
      events.length < (built.outgoing?.fragments.length ?? 0)
    );
    this.#currentPost = null;
    const { outgoing } = built;
    if (outgoing === null) return false;
    const isStored = mailStore.machine.finish(outgoing.job, outgoing.letter, events, now());
    if (isStored) outgoing.pushes.onStored();
    else outgoing.pushes.onRefused();
    mailStore.scheduleSave();
    if (!isStored) return false;
    if (isForAll(outgoing.job)) mailStore.weeklyKeys.mark(outgoing.seal.box, 'isAnnounced');
    this.#deps.transfers.onPosted(outgoing.letter);
    this.#deps.holeFiller.onPosted(outgoing.letter.holes);
    onStored();
    return true;
  }

  async #prepare(first: PostPlan): Promise<OutgoingLetter | null> {
    const { composer, keys, letterSealer, pushSender, topology, transfers, mailStore } = this.#deps;
    // The letter announces the new key at no cost.
    if (isForAll(first.job)) await mailStore.weeklyKeys.replaceIfOld();
    const planned = await this.#plan(first);
    if (planned === null || planned.job.relays.join() !== first.job.relays.join()) return null;
    const { job } = planned;
    const composed = await this.#compose(planned);
    if (composed === null) {
      mailStore.machine.pacing.trackFailed(job.task, monotonicNow());
      return null;
    }
    const { areRightsUnknown } = this.#deps.missingRecords;
    const subscriptions = areRightsUnknown ? null : mailStore.machine.subscriptionsFor(job, now());
    const push = { ...NO_PUSHES, ...subscriptions, canPush: pushSender.canPush };
    // The pointer to a sealed history has its key.
    const due = transfers.addSection({ ...composed, push }, isForAll(job) && !areRightsUnknown);
    const filled = job.kind === 'records' ? await composer.fillPadding(due, job.selection) : due;
    const holes = await this.#deps.holeFiller.sectionForLetter(isForAll(job));
    const seal = await letterSealer.prepare({ ...filled, holes }, topology.otherDevices);
    const pushes = await pushSender.claim(job, filled);
    const { sentAt, wantsRefill } = mailStore.machine.begin(job, now());
    this.#firstSentAt = Math.min(this.#firstSentAt, sentAt);
    const receipt = { ...filled.receipt, wantsRefill };
    const letter = { ...filled, push: { ...push, ...pushes.claim }, sentAt, receipt, holes };
    const addressed = topology.otherDevices.filter((device) => isAddressed(letter, device));
    // Encrypt a welcome for all other members too, so that they know which records its recipient has.
    const devices = job.kind === 'welcome' ? topology.otherDevices : addressed;
    const welcomed = job.kind === 'welcome' ? addressed[0] : null;
    if (welcomed === undefined) return null;
    const tag = welcomed && mailStore.welcomeTagFor(welcomed);
    const fragments = fragmentsOf(letter, keys.identity, envelopeCapacity(devices.length + 1));
    return { job, letter, devices, seal, tag, fragments, pushes };
  }

  #compose({ job, snapshot }: PostPlan): Promise<Letter | null> {
    const { composer, composeWelcome, mailStore } = this.#deps;
    if (job.kind === 'welcome') return composeWelcome(job.device.member.key, snapshot);
    const { entries = [], messages = [] } = job.kind === 'records' ? job.selection : {};
    const isLacked = ({ seq }: Entry): boolean =>
      mailStore.machine.group.absent.some(
        ({ member }) => seq > (mailStore.data.members[member.key]?.coveredTo ?? 0),
      );
    const carried = entries.length > 0 ? entries : snapshot.trailing.filter(isLacked);
    return composer.withEntries({ ...snapshot.blank, messages }, carried);
  }

  #seal(
    { devices, fragments, letter, seal, tag }: OutgoingLetter,
    index: number,
  ): OutgoingEvent | null {
    const { keys, topology } = this.#deps;
    const members = new Set(topology.devices.map(({ member }) => member.key));
    const recipients = devices.filter(({ member }) => members.has(member.key));
    // A refill request is posted even for nobody, so that members unknown here notice this device.
    if ((recipients.length === 0 && !letter.receipt.wantsRefill) || topology.relays.length === 0)
      return null;
    const fragment = must(fragments[index], 'the fragment index is in range');
    return { signer: keys.signer, tag, content: seal.seal(fragment, recipients) };
  }
}
