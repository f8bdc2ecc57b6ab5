/** Leads a headless member's invitations to its group's club server. */
import { invitationPageUrl } from '../../shared/invites/link.ts';
import { clubSiteOf } from '../../shared/mailbox/club-server.ts';
import { parseInvite } from '../peer/keys/invite.ts';

/** The address at which a phone opens an invite link; null unless the link names a club server. */
export function clubUrlOf(link: string | null): string | null {
  if (link === null) return null;
  const parsed = parseInvite(link);
  const site = parsed.ok ? clubSiteOf(parsed.value.relays ?? []) : null;
  return site === null ? null : invitationPageUrl(site, link);
}
