/** Makes and lists the invites of an open group, with their links as the user shares them. */
import { isUsableWithinGrace } from '../../../shared/invites/grace.ts';
import { relayUrlsOf } from '../../../shared/mailbox/availability.ts';
import { clubSiteOf } from '../../../shared/mailbox/club-server.ts';
import { invitationPageUrl } from '../../../shared/invites/link.ts';
import type { ResponseTo, GroupArgs } from '../../../shared/ipc/requests.ts';
import { type InviteView, isInviteUsable } from '../../../shared/model.ts';
import { ok } from '../../../shared/util/result.ts';
import { wallNow } from '../../util/clock.ts';
import type { PeerHandle } from '../peer-handle/peer-handle.ts';
import { runCommand } from '../peer-handle/run-command.ts';

export interface GroupInvitesDeps {
  readonly peerHandle: PeerHandle;
  /** The URL of the site: the user's setting, else `clubSite`, else the build's; null if there is none. */
  readonly site: (clubSite: string | null) => string | null;
}

export class GroupInvites {
  readonly #deps: GroupInvitesDeps;

  constructor(deps: GroupInvitesDeps) {
    this.#deps = deps;
  }

  async makeInvite(terms: GroupArgs<'makeInvite'>): Promise<ResponseTo<'makeInvite'>> {
    const made = await runCommand(this.#deps.peerHandle, (peer) =>
      peer.membership.makeInvite(terms),
    );
    return made.ok ? ok(this.#withSiteLink(made.value)) : made;
  }

  getInvites(): ResponseTo<'getInvites'> {
    const now = wallNow();
    const { peerHandle } = this.#deps;
    // With a mailbox, an expired invite is still accepted during a grace period. It is listed without its link, so that it can be revoked.
    const isListed =
      peerHandle.status().mailbox === undefined ? isInviteUsable : isUsableWithinGrace;
    return peerHandle.memory.membership
      .invites()
      .filter((invite) => isListed(invite, now))
      .map((invite) =>
        isInviteUsable(invite, now) ? this.#withSiteLink(invite) : { ...invite, link: null },
      );
  }

  /** Points the link at the site, so that it also works for people without Lockstep. */
  #withSiteLink(invite: InviteView): InviteView {
    const site = this.#deps.site(clubSiteOf(relayUrlsOf(this.#deps.peerHandle.status())));
    if (site === null || invite.link === null) return invite;
    return { ...invite, link: invitationPageUrl(site, invite.link) };
  }

  /** The link that answers an invite request; null if none can be made now. */
  async requestedLink(): Promise<string | null> {
    return (await this.#deps.peerHandle.whenRunning()).membership.requestedLink();
  }
}
