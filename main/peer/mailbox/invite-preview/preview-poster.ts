/** The inviter's side of invite previews: keeps a current one on the relays for each of this device's open invites. */
import { isEmptyInvitePreview } from '../../../../shared/mailbox/invite-preview.ts';
import { isInviteUsable } from '../../../../shared/model.ts';
import { encodeUtf8 } from '../../../../shared/protocol/wire/utf8.ts';
import type { InviteState } from '../../../../shared/record/roster/roster-state.ts';
import type { InvitePreview } from '../../../../shared/status/mailbox.ts';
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
import { type ComposePreviewDeps, composePreviews } from './compose-preview.ts';
import { sealInvitePreview } from './sealed-preview.ts';

/** The maximum number of invites with a preview; the newest are chosen. Every change costs one rate-limit token per invite. */
const INVITES_MAX = 4;
/** Relays expire events, so an unchanged preview is posted again after this long. */
const REPOST_MS = 2 * DAY_MS;
/** After this long, the next `wake` also checks the pinned messages and the intro for changes, and retries a failed post. */
const CHECK_MS = 60_000;

export interface InvitePreviewPosterDeps
  extends ComposePreviewDeps, Pick<ServiceParts, 'guard' | 'identity'> {
  readonly closed: AbortSignal;
  /** `isPostingFirst` may have changed. */
  readonly onChange: () => void;
  readonly joinPushes: Pick<JoinPushes, 'cacheKey' | 'make'>;
  readonly relays: Pick<Relays, 'post'>;
  readonly topology: Pick<MailTopology, 'relays'>;
  readonly mailStore: Pick<MailStore, 'invitePreviews' | 'setInvitePreview'>;
}

type DerivableInvite = InviteState & { readonly nonce: Uint8Array };

export class InvitePreviewPoster {
  readonly #deps: InvitePreviewPosterDeps;
  #updating: Promise<void> = Promise.resolve();
  #isUpdateQueued = false;
  #firstPosts = 0;
  #checked = { cacheKey: '', at: -Infinity };

  constructor(deps: InvitePreviewPosterDeps) {
    this.#deps = deps;
  }

  /**
   * Updates the previews if their inputs have changed. A change of a message is detected only after {@link CHECK_MS} or by a flush,
   * because reading the messages scans the log.
   */
  wake(): void {
    const { description, members, pins } = this.#deps.status.current();
    const invites = this.#usableInvites.map(({ key }) => key);
    const pushVersion = invites.length === 0 ? null : this.#deps.joinPushes.cacheKey();
    const cacheKey = JSON.stringify([invites, description, pins, members.length > 1, pushVersion]);
    if (cacheKey === this.#checked.cacheKey && monotonicNow() < this.#checked.at + CHECK_MS) return;
    this.#checked = { cacheKey, at: monotonicNow() };
    this.#deps.guard(() => this.flush());
  }

  /** A link without its preview lets a guest ring nobody. */
  get isPostingFirst(): boolean {
    return this.#firstPosts > 0;
  }

  /** Resolves once all previews are current, or their posts have failed. */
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

  /** The used-up invites whose preview may still hold a join push, and must be withdrawn: a link doesn't show its remaining uses. */
  get #usedUpInvites(): readonly DerivableInvite[] {
    const { joinPushes, topology, mailStore } = this.#deps;
    if (topology.relays.length === 0 || joinPushes.cacheKey() === null) return [];
    return this.#ownInvites.filter(
      ({ key, used, uses }) => key in mailStore.invitePreviews && uses !== 0 && used >= uses,
    );
  }

  async #update(): Promise<void> {
    const { mailStore } = this.#deps;
    const invites = this.#usableInvites;
    const usedUp = this.#usedUpInvites;
    for (const key of Object.keys(mailStore.invitePreviews))
      if (![...invites, ...usedUp].some((invite) => invite.key === key))
        mailStore.setInvitePreview(key, null);
    await Promise.all([
      this.#postDue(invites),
      ...usedUp.map((invite) => this.#post(invite, null)),
    ]);
  }

  async #postDue(invites: readonly DerivableInvite[]): Promise<void> {
    const { joinPushes, identity, topology, mailStore } = this.#deps;
    if (invites.length === 0 || topology.relays.length === 0) return;
    const previewOf = await composePreviews(this.#deps);
    if (previewOf === null) return;
    const pushVersion = joinPushes.cacheKey();
    const posts = invites.flatMap((invite) => {
      const preview = previewOf(invite);
      const posted = mailStore.invitePreviews[invite.key];
      // An HMAC rather than a plain hash, so that the state file can't be used to confirm a guess of a deleted message's text.
      const digest = hexOf(
        hmac(identity.privateKey, encodeUtf8(JSON.stringify([preview, pushVersion]))),
      );
      const isDue =
        posted === undefined
          ? !isEmptyInvitePreview(preview) || pushVersion !== null
          : posted.digest !== digest || Math.abs(wallNow() - posted.writtenAt) > REPOST_MS;
      return isDue ? this.#post(invite, { preview, digest }) : [];
    });
    await Promise.all(posts);
  }

  /** Null withdraws the preview: it posts an empty one without a join push. */
  async #post(
    invite: DerivableInvite,
    content: { preview: InvitePreview; digest: string } | null,
  ): Promise<void> {
    const { joinPushes, identity, relays, topology, mailStore } = this.#deps;
    // Readers keep the newest preview, so `writtenAt` must exceed the previous one's even if the clock was set back.
    const previousAt = mailStore.invitePreviews[invite.key]?.writtenAt ?? 0;
    const writtenAt = Math.max(wallNow(), previousAt + 1);
    const preview = content?.preview ?? { description: '', pins: [] };
    const dated = { preview, joinPushes: content ? joinPushes.make(invite.until) : [], writtenAt };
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
          content === null || this.#usableInvites.some(({ key }) => key === invite.key)
            ? sealInvitePreview(dated, bearerInviteOf(identity, invite), identity)
            : null,
        ),
    });
    this.#firstPosts -= Number(isFirst);
    this.#deps.onChange();
    if (result === null || result.storedAt.length === 0) return;
    mailStore.setInvitePreview(invite.key, content && { digest: content.digest, writtenAt });
  }
}
