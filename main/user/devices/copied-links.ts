/**
 * Device links that the user copies and pastes, one for each group, to set up an iPhone's Home Screen app. That app never runs at the
 * same time as the Safari tab, so the two can't pair interactively. Any member admits a device that presents such a link, and there is
 * no confirmation step.
 */
import { isUsableWithinGrace } from '../../../shared/invites/grace.ts';
import { parseJoinText } from '../../../shared/invites/join-text.ts';
import { formatInvite, parseDeviceLink } from '../../peer/keys/invite.ts';
import { hexOf } from '../../util/bytes.ts';
import { wallNow } from '../../util/clock.ts';
import { revokeDeviceInvites } from '../common/active-membership.ts';
import { stayedOutAtOf } from '../common/staying-out.ts';
import { type GroupOffer, OFFERED_BY_MAX } from './device-note.ts';
import type { SyncedGroup } from './synced-groups.ts';

const VALID_MS = 3_600_000;
/** Matches the link's `via` parameter, which holds `GroupOffer.offeredBy`. */
const OFFERED_BY = /&via=((?:[\da-f]{64},?)+)/;
/** Matches the link's `out` parameter: when the user chose to stay out. */
const STAYED_OUT_AT = /&out=([1-9]\d{0,13})/;

/**
 * Makes a device link and revokes this device's earlier copied ones, so that no forgotten link stays valid. Null if the
 * group refuses.
 */
export async function makeCopiedLink(membership: SyncedGroup): Promise<string | null> {
  const { peer, settings, syncState, status } = membership;
  await revokeDeviceInvites(membership, (invite) => {
    const isCopied = invite.device === 'link' && invite.until > 0;
    return isCopied && invite.makerDevice === status.key && isUsableWithinGrace(invite, wallNow());
  });
  const until = wallNow() + VALID_MS;
  const made = await peer.devices.makeInvite({ kind: 'link', until, uses: 1 });
  if (!made.ok) return null;
  const via = syncState.offeredBy.length === 0 ? '' : `&via=${syncState.offeredBy.join()}`;
  const stayedOutAt = stayedOutAtOf(settings);
  const out = stayedOutAt === undefined ? '' : `&out=${stayedOutAt}`;
  return made.value.link.replace('&group=', `${via}${out}&group=`);
}

export function copiedLinksIn(pasted: string): readonly string[] {
  return pasted
    .split(/(?=lockstep:\/\/device)/i)
    .filter((text) => parseJoinText(text).kind === 'device');
}

/** The offers in pasted links. `name` is the fallback for a link without the user's name. */
export function offersIn(pasted: string, name: string): readonly GroupOffer[] {
  return copiedLinksIn(pasted).flatMap((text) => {
    const parsed = parseDeviceLink(text);
    if (!parsed.ok) return [];
    const { inviterName = name, groupId } = parsed.value;
    const offeredBy = (OFFERED_BY.exec(text)?.[1]?.match(/[\da-f]{64}/g) ?? []).slice(
      -OFFERED_BY_MAX,
    );
    const out = STAYED_OUT_AT.exec(text)?.[1];
    return {
      group: hexOf(groupId),
      invite: formatInvite(parsed.value),
      name: inviterName,
      offeredBy,
      ...(out !== undefined && { stayedOutAt: Number(out) }),
    };
  });
}

/** Only copied links expire; those in notes and recovery files don't. */
export function isCopiedLink(text: string): boolean {
  const parsed = parseDeviceLink(text);
  return parsed.ok && parsed.value.bearerInvite.invite.until > 0;
}
