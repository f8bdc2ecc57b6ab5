/**
 * Decides when to post, and posts one letter at a time: records first, then welcomes, then a receipt. A letter is composed and
 * sealed only when the relays' rate limit lets it go, so it is never sealed for a member whose removal is known by then.
 */
import { runtime } from '#platform/runtime';
import { must } from '../../../shared/assert.ts';
import type { MailDevice } from '../../../shared/mailbox/directory.ts';
import { type Letter, recipientOf } from '../../../shared/mailbox/letter.ts';
import { REPOST_MS, RETENTION_MS } from '../../../shared/mailbox/plan.ts';
import type { PeerKey } from '../../../shared/model.ts';
import { Alarm, monotonicNow, wallNow } from '../clock.ts';
import { envelopeCapacity, type Sealer } from './envelope.ts';
import { fragmentsOf } from './fragments.ts';
import { welcomeTagOf } from './join-request.ts';
import type { ComposedLetter, LetterComposer, ReplicaSnapshot } from './letter-composer.ts';
import type { MailIdentity } from './mail-identity.ts';
import type { MailRoster } from './mail-roster.ts';
import type { MailStore } from './mail-store.ts';
import { ITEM_BYTES_MAX, type OutgoingItem, type Relays } from './relays.ts';

/** Records that are written within this time share a letter. */
const BATCH_MS = 1_500;
/** After a letter the next one waits this long, unless more was due than had room. */
const PAUSE_MS = 5_000;
/** The least time between two letters with nothing but a receipt. */
const RECEIPT_PAUSE_MS = 60_000;
/** A follower posts what its leader has not posted within this time: the leader may be cut off from the relays. */
const LEADER_MS = 100_000;
/** The wait after a post that no relay has stored. It doubles up to {@link IDLE_MS}. */
const RETRY_MS = 20_000;
/** How often an idle peer looks for reposts. */
const IDLE_MS = 3_600_000;
/** How long a copy for the replaced relays may wait for them. */
const OVERLAP_POST_MS = 120_000;

export interface MailPosterDeps {
  readonly composer: LetterComposer;
  readonly composeWelcome: (who: PeerKey, snapshot: ReplicaSnapshot) => Promise<Letter | null>;
  readonly keys: MailIdentity;
  readonly relays: Relays;
  readonly roster: MailRoster;
  readonly sealer: Sealer;
  readonly state: MailStore;
  /** All envelopes of a letter were read back from this many relays, at least one. */
  readonly onStored: (letter: Letter, copies: number) => void;
}

type Job =
  | ({ readonly kind: 'text' } & ComposedLetter)
  | { readonly kind: 'welcome'; readonly device: MailDevice; readonly snapshot: ReplicaSnapshot }
  | { readonly kind: 'receipt'; readonly letter: Letter };

/** A letter whose envelopes are being posted. */
interface Outgoing {
  readonly job: Job;
  readonly letter: Letter;
  readonly fragments: readonly Uint8Array[];
  readonly devices: readonly MailDevice[];
  readonly tag: string | null;
}

export class MailPoster {
  readonly #deps: MailPosterDeps;
  readonly #abort = new AbortController();
  readonly #alarm = new Alarm(() => void this.#run());
  #running: Promise<void> | null = null;
  #isWoken = false;
  #isFlushing = false;
  #pausedUntil = 0;
  #receiptAt = -Infinity;
  /** Since when something is due that the leader should post. */
  #dueSince: number | null = null;
  #failures = 0;

  constructor(deps: MailPosterDeps) {
    this.#deps = deps;
  }

  /** Something may have become due. */
  wake(): void {
    this.#isWoken = true;
    if (this.#running === null && !this.#abort.signal.aborted)
      this.#alarm.set(Math.max(monotonicNow() + BATCH_MS, this.#pausedUntil));
  }

  /** Posts everything that is due without the usual delays. It waits for the rate limit, so the caller needs a timeout. */
  async flush(): Promise<void> {
    this.#isFlushing = true;
    await this.#running;
    await this.#run();
    this.#isFlushing = false;
  }

  close(): void {
    this.#abort.abort();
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
    for (let isMore = true; isMore && !this.#abort.signal.aborted;) {
      this.#isWoken = false;
      const job = await this.#next();
      if (job === null) break;
      const sent = await this.#post(job.kind);
      this.#failures = sent === null ? this.#failures + 1 : 0;
      const retryMs = Math.min(IDLE_MS, RETRY_MS * 2 ** (this.#failures - 1));
      this.#pausedUntil = monotonicNow() + (sent === null ? retryMs : PAUSE_MS);
      this.#isWoken = true;
      isMore =
        sent !== null &&
        (this.#isFlushing ||
          sent.job.kind !== 'text' ||
          isFull(sent) ||
          this.#dueWelcome() !== null);
    }
    if (!this.#abort.signal.aborted) this.#alarm.set(monotonicNow() + IDLE_MS);
  }

  async #next(): Promise<Job | null> {
    const { composer, roster, state } = this.#deps;
    const snapshot = roster.relays.current.length === 0 ? null : await composer.snapshot();
    if (snapshot === null || this.#abort.signal.aborted) return null;
    const composed = await composer.compose(snapshot);
    const now = monotonicNow();
    this.#dueSince = composed === null ? null : (this.#dueSince ?? now);
    if (composed !== null && this.#dueSince !== null) {
      if (roster.isPoster || this.#isFlushing || now - this.#dueSince >= LEADER_MS)
        return { kind: 'text', ...composed };
      this.#alarm.set(this.#dueSince + LEADER_MS);
    }
    const device = snapshot.commit === 0 ? null : this.#dueWelcome();
    if (device !== null) return { kind: 'welcome', device, snapshot };
    if (roster.absent.length === 0) state.data.receipt = 'none';
    if (state.data.receipt === 'none') return null;
    if (this.#isFlushing || now - this.#receiptAt >= RECEIPT_PAUSE_MS)
      return { kind: 'receipt', letter: snapshot.blank };
    this.#alarm.set(this.#receiptAt + RECEIPT_PAUSE_MS);
    return null;
  }

  /** The admitting member welcomes at once. Until the new member answers, any member does so again every two days. */
  #dueWelcome(): MailDevice | null {
    const { keys, roster, state } = this.#deps;
    const now = wallNow();
    const isDue = ({ member, publishedAt, publishedBy }: MailDevice): boolean => {
      const {
        hasConnected = false,
        letterAt = 0,
        welcomedAt = 0,
      } = state.data.members[member.key] ?? {};
      if (
        publishedBy === member.key ||
        hasConnected ||
        letterAt > 0 ||
        now - publishedAt > RETENTION_MS
      )
        return false;
      return (
        now - (welcomedAt || (publishedBy === keys.identity.publicKey ? 0 : publishedAt)) >
        REPOST_MS
      );
    };
    return roster.absent.find(isDue) ?? null;
  }

  /** Resolves with the letter if every one of its envelopes is on a relay. */
  async #post(priority: Job['kind']): Promise<Outgoing | null> {
    const { relays, roster } = this.#deps;
    const built: { outgoing: Outgoing | null } = { outgoing: null };
    let copies = Infinity;
    for (let index = 0; index < (built.outgoing?.fragments.length ?? 1) && copies > 0; index++) {
      const result = await relays.post({
        relays: roster.relays.current,
        priority: () => (this.#isWoken && priority === 'receipt' ? 'welcome' : priority),
        signal: this.#abort.signal,
        build: async () => {
          built.outgoing ??= await this.#prepare();
          return built.outgoing && this.#seal(built.outgoing, index);
        },
      });
      copies = Math.min(copies, result?.storedAt.length ?? 0);
    }
    const { outgoing } = built;
    if (outgoing === null) return null;
    this.#finish(outgoing, copies);
    return copies === 0 ? null : outgoing;
  }

  async #prepare(): Promise<Outgoing | null> {
    const { composeWelcome, keys, roster, state } = this.#deps;
    const job = await this.#next();
    const letter =
      job?.kind === 'welcome'
        ? await composeWelcome(job.device.member.key, job.snapshot)
        : (job?.letter ?? null);
    if (job === null || letter === null) return null;
    const devices =
      job.kind === 'welcome'
        ? [job.device]
        : roster.others.filter(({ member }) => letter.recipients.includes(recipientOf(member.key)));
    const tag = job.kind === 'welcome' ? welcomeTagOf(letter.group, job.device.box) : null;
    // Cleared now, so that mail that arrives during the post makes another receipt due.
    if (job.kind !== 'welcome') state.data.receipt = 'none';
    return {
      job,
      letter,
      devices,
      tag,
      fragments: fragmentsOf(letter, keys.identity, envelopeCapacity(devices.length + 1)),
    };
  }

  #seal({ devices, fragments, tag }: Outgoing, index: number): OutgoingItem | null {
    const { keys, roster, sealer } = this.#deps;
    const members = new Set(roster.devices.map(({ member }) => member.key));
    const boxes = devices.filter(({ member }) => members.has(member.key)).map(({ box }) => box);
    if (boxes.length === 0 || roster.relays.current.length === 0) return null;
    // The sender's own box lets a restored data folder read what it has lost.
    const content = sealer.seal(must(fragments[index], 'within the letter'), [keys.box, ...boxes]);
    return { signer: keys.signer, tag, content };
  }

  #finish(outgoing: Outgoing, copies: number): void {
    const { composer, onStored, state } = this.#deps;
    const { job, letter } = outgoing;
    state.changed();
    if (copies === 0) {
      if (letter.receipt.wantsRefill) state.data.receipt = 'refill';
      else if (job.kind === 'receipt' && state.data.receipt === 'none') state.data.receipt = 'due';
      return;
    }
    if (job.kind === 'text') {
      state.markPosted(letter, letter.sentAt);
      composer.chargeRefill(job.refillBytes);
    } else if (job.kind === 'welcome') {
      const member = state.member(job.device.member.key, job.snapshot.commit);
      Object.assign(member, { welcomedAt: letter.sentAt, seen: job.snapshot.commit });
    } else {
      this.#receiptAt = monotonicNow();
    }
    onStored(letter, copies);
    if (job.kind !== 'receipt') void this.#copyToReplacedRelays(outgoing);
  }

  /** Absent members and open invite links may know only the relays that an admin has replaced. */
  async #copyToReplacedRelays(outgoing: Outgoing): Promise<void> {
    const { relays, roster } = this.#deps;
    const { previous } = roster.relays;
    if (previous.length === 0) return;
    const timeout = new AbortController();
    const giveUp = (): void => timeout.abort();
    const timer = runtime.unref(setTimeout(giveUp, OVERLAP_POST_MS));
    this.#abort.signal.addEventListener('abort', giveUp);
    for (const index of outgoing.fragments.keys()) {
      const build = (): Promise<OutgoingItem | null> =>
        Promise.resolve(this.#seal(outgoing, index));
      await relays.post({
        relays: previous,
        priority: () => 'welcome',
        signal: timeout.signal,
        build,
      });
    }
    clearTimeout(timer);
    this.#abort.signal.removeEventListener('abort', giveUp);
  }
}

/** More is probably due than had room. */
function isFull({ fragments }: Outgoing): boolean {
  return fragments.reduce((sum, { length }) => sum + length, 0) > ITEM_BYTES_MAX / 2;
}
