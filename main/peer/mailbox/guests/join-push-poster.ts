/** Keeps current join pushes on the relays for each of this device's open invites. */
import { isInviteUsable } from '../../../../shared/model.ts';
import { encodeUtf8 } from '../../../../shared/protocol/wire/utf8.ts';
import type { InviteState } from '../../../../shared/record/roster/roster-state.ts';
import { DAY_MS } from '../../../../shared/util/durations.ts';
import { hexOf } from '../../../util/bytes.ts';
import { monotonicNow, wallNow } from '../../../util/clock.ts';
import { hmac } from '../../keys/identity.ts';
import { bearerInviteOf } from '../../keys/invite.ts';
import type { Relays } from '../../network/nostr-relays.ts';
import type { ServiceParts } from '../../services/parts.ts';
import type { MailStore } from '../mail-store.ts';
import type { MailTopology } from '../mail-topology.ts';
import type { JoinPushes } from '../mail-push-sender.ts';
import { sealJoinPushes } from './sealed-join-pushes.ts';

/** The maximum number of invites with join pushes; the newest are chosen. Every change costs one rate-limit token per invite. */
const INVITES_MAX = 4;
/** Relays expire events, so unchanged pushes are posted again after this long. */
const REPOST_MS = 2 * DAY_MS;
/** After this long, the next `wake` retries a failed post. */
const CHECK_MS = 60_000;

export interface JoinPushPosterDeps extends Pick<ServiceParts, 'group' | 'guard' | 'identity'> {
  readonly closed: AbortSignal;
  /** `isPostingFirst` may have changed. */
  readonly onChange: () => void;
  readonly joinPushes: Pick<JoinPushes, 'cacheKey' | 'make'>;
  readonly relays: Pick<Relays, 'post'>;
  readonly topology: Pick<MailTopology, 'relays'>;
  readonly mailStore: Pick<MailStore, 'postedJoinPushes' | 'setPostedJoinPushes'>;
}

type DerivableInvite = InviteState & { readonly nonce: Uint8Array };

export class JoinPushPoster {
  readonly #deps: JoinPushPosterDeps;
  #updating: Promise<void> = Promise.resolve();
  #isUpdateQueued = false;
  #firstPosts = 0;
  #checked = { cacheKey: '', at: -Infinity };

  constructor(deps: JoinPushPosterDeps) {
    this.#deps = deps;
  }

  /** Posts anew if the invites or the phones to ring have changed. */
  wake(): void {
    const { joinPushes } = this.#deps;
    const cacheKey = JSON.stringify(
      this.#usableInvites.map((invite) => [invite.key, joinPushes.cacheKey(invite)]),
    );
    if (cacheKey === this.#checked.cacheKey && monotonicNow() < this.#checked.at + CHECK_MS) return;
    this.#checked = { cacheKey, at: monotonicNow() };
    this.#deps.guard(() => this.flush());
  }

  /** A link without its join pushes lets a guest ring nobody. */
  get isPostingFirst(): boolean {
    return this.#firstPosts > 0;
  }

  /** Resolves once all join pushes are current, or their posts have failed. */
  flush(): Promise<void> {
    if (this.#isUpdateQueued) return this.#updating;
    this.#isUpdateQueued = true;
    return (this.#updating = this.#updating.then(() => {
      this.#isUpdateQueued = false;
      return this.#deps.closed.aborted ? undefined : this.#update();
    }));
  }

  get #ownInvites(): readonly DerivableInvite[] {
    const { roster, self } = this.#deps.group;
    return [...roster.invites.values()].filter(
      (invite): invite is DerivableInvite =>
        invite.maker === self && invite.nonce !== null && invite.device === undefined,
    );
  }

  get #usableInvites(): readonly DerivableInvite[] {
    const wall = wallNow();
    return this.#ownInvites.filter((invite) => isInviteUsable(invite, wall)).slice(-INVITES_MAX);
  }

  /** The used-up invites whose join pushes must be withdrawn: a link doesn't show its remaining uses. */
  get #usedUpInvites(): readonly DerivableInvite[] {
    const { topology, mailStore } = this.#deps;
    if (topology.relays.length === 0) return [];
    return this.#ownInvites.filter(
      ({ key, used, uses }) => key in mailStore.postedJoinPushes && uses !== 0 && used >= uses,
    );
  }

  async #update(): Promise<void> {
    const { mailStore } = this.#deps;
    const invites = this.#usableInvites;
    const usedUp = this.#usedUpInvites;
    for (const key of Object.keys(mailStore.postedJoinPushes))
      if (![...invites, ...usedUp].some((invite) => invite.key === key))
        mailStore.setPostedJoinPushes(key, null);
    await Promise.all([
      this.#postDue(invites),
      ...usedUp.map((invite) => this.#post(invite, null)),
    ]);
  }

  async #postDue(invites: readonly DerivableInvite[]): Promise<void> {
    const { joinPushes, identity, topology, mailStore } = this.#deps;
    if (topology.relays.length === 0) return;
    const posts = invites.flatMap((invite) => {
      const version = joinPushes.cacheKey(invite);
      const posted = mailStore.postedJoinPushes[invite.key];
      const digest = hexOf(hmac(identity.privateKey, encodeUtf8(version ?? '')));
      const isDue =
        posted === undefined
          ? version !== null
          : posted.digest !== digest || Math.abs(wallNow() - posted.writtenAt) > REPOST_MS;
      return isDue ? this.#post(invite, digest) : [];
    });
    await Promise.all(posts);
  }

  /** Without a `digest` it withdraws the pushes: it posts none. */
  async #post(invite: DerivableInvite, digest: string | null): Promise<void> {
    const { joinPushes, identity, relays, topology, mailStore } = this.#deps;
    // Readers keep the newest, so `writtenAt` must exceed the previous one's even if the clock was set back.
    const previousAt = mailStore.postedJoinPushes[invite.key]?.writtenAt ?? 0;
    const writtenAt = Math.max(wallNow(), previousAt + 1);
    const dated = { joinPushes: digest === null ? [] : joinPushes.make(invite), writtenAt };
    const isFirst = previousAt === 0;
    this.#firstPosts += Number(isFirst);
    this.#deps.onChange();
    const result = await relays.post({
      relays: topology.relays,
      priority: () => (isFirst ? 'text' : 'receipt'),
      signal: this.#deps.closed,
      build: () =>
        Promise.resolve(
          // The invite may have been revoked while the post waited for the rate limit.
          digest === null || this.#usableInvites.some(({ key }) => key === invite.key)
            ? sealJoinPushes(dated, bearerInviteOf(identity, invite), identity)
            : null,
        ),
    });
    this.#firstPosts -= Number(isFirst);
    this.#deps.onChange();
    if (result === null || result.storedAt.length === 0) return;
    mailStore.setPostedJoinPushes(invite.key, digest === null ? null : { digest, writtenAt });
  }
}
