/**
 * Device links that the user copies, one for each group, for an iPhone's Home Screen app: it never runs together with Safari's
 * tab, so the two can't pair. Any member honours them, and nobody confirms who uses them.
 */
import { hasDeviceInvite } from '../../../../shared/invites/link.ts';
import { admitsByMail } from '../../../../shared/mailbox/status.ts';
import { hexOf } from '../../bytes.ts';
import { formatInvite, parseDeviceLink } from '../../keys/invite.ts';
import { type GroupOffer, OFFERED_BY_MAX } from './device-note.ts';
import type { Membership } from './memberships.ts';

const VALID_MS = 3_600_000;
/** The link's field for `GroupOffer.offeredBy`. */
const OFFERED_BY = /&via=((?:[\da-f]{64},?)+)/;

/** It replaces the one before, so that no link is open that the user has lost sight of. Null if the group refuses. */
export async function makeCopiedLink({ peer, state, status }: Membership): Promise<string | null> {
  for (const invite of peer.devices.invites()) {
    const isCopied = invite.device === 'link' && invite.until > 0;
    if (isCopied && invite.makerDevice === status.key && admitsByMail(invite, Date.now()))
      await peer.membership.revokeInvite({ invite: invite.key });
  }
  const until = Date.now() + VALID_MS;
  const made = await peer.devices.makeInvite({ kind: 'link', until, uses: 1 });
  if (!made.ok) return null;
  const via = state.offeredBy.length === 0 ? '' : `&via=${state.offeredBy.join()}`;
  return made.value.link.replace('&group=', `${via}&group=`);
}

export function linksIn(pasted: string): readonly string[] {
  return pasted.split(/(?=lockstep:\/\/device)/i).filter(hasDeviceInvite);
}

/** `name` stands in where a link lacks the user's name. */
export function offersIn(pasted: string, name: string): readonly GroupOffer[] {
  return linksIn(pasted).flatMap((text) => {
    const link = parseDeviceLink(text);
    if (!link.ok) return [];
    const { by = name, group } = link.value;
    const offeredBy = (OFFERED_BY.exec(text)?.[1]?.match(/[\da-f]{64}/g) ?? []).slice(
      -OFFERED_BY_MAX,
    );
    return { group: hexOf(group), invite: formatInvite(link.value), name: by, offeredBy };
  });
}

/** The links in notes and in recovery files don't expire. */
export function isCopiedLink(text: string): boolean {
  const link = parseDeviceLink(text);
  return link.ok && link.value.ticket.invite.until > 0;
}
