/** How a peer reaches its group: by seed addresses, an invite link or a device link. */
import { hasPublicRelay } from '../../../shared/mailbox/club-server.ts';
import { parseDeviceLink, parseInvite, type ParsedInviteLink } from '../../peer/keys/invite.ts';
import type { PeerOptions } from '../../peer/peer-options.ts';
import { hasDhtAddress } from '../../util/addresses.ts';
import { hexOf } from '../../util/bytes.ts';
import type { StoredJoin } from '../settings/settings-schema.ts';

export type JoinTarget = Pick<PeerOptions, 'code' | 'seeds'> & {
  /** The group id in `parsedLink`, hex. */
  readonly groupId: string | null;
} & (
    | { readonly kind: 'address'; readonly inviteLink: null; readonly parsedLink: null }
    | {
        /** Only a link that was received from another of the user's devices may have the kind `device`. */
        readonly kind: 'invite' | 'device';
        readonly inviteLink: string;
        /** Null if `inviteLink` is malformed; the peer reports the error. */
        readonly parsedLink: ParsedInviteLink | null;
      }
  );

type StoredTarget = Pick<StoredJoin, 'code' | 'inviteLink' | 'isDevice' | 'seeds'>;
type PeerTarget = Pick<PeerOptions, 'code' | 'deviceLink' | 'inviteLink' | 'seeds'>;

export function joinTargetOf(fields: Partial<StoredTarget>): JoinTarget {
  const { code = null, inviteLink = null, isDevice, seeds = [] } = fields;
  if (inviteLink === null)
    return { kind: 'address', seeds, code, inviteLink, parsedLink: null, groupId: null };
  const asInvite = parseInvite(inviteLink);
  const parsed = asInvite.ok ? asInvite : parseDeviceLink(inviteLink);
  const parsedLink = parsed.ok ? parsed.value : null;
  const kind = isDevice === true ? 'device' : 'invite';
  return {
    kind,
    seeds,
    code,
    inviteLink,
    parsedLink,
    groupId: parsedLink && hexOf(parsedLink.groupId),
  };
}

export function storedTargetOf({ code, kind, seeds, inviteLink }: JoinTarget): StoredTarget {
  return { seeds, inviteLink, code, ...(kind === 'device' && { isDevice: true }) };
}

export function peerOptionsOf({ code, kind, seeds, inviteLink }: JoinTarget): PeerTarget {
  if (kind === 'device') return { seeds, code, inviteLink: null, deviceLink: inviteLink };
  return { seeds, code, inviteLink };
}

/** Whether it has a DHT address, or a relay that is not a club server. */
export function leadsToPublicServers({ parsedLink, seeds }: JoinTarget): boolean {
  const addresses = [...seeds, ...(parsedLink?.seeds ?? [])];
  return addresses.some(hasDhtAddress) || hasPublicRelay(parsedLink?.relays ?? []);
}

/** Whether the join request also goes to the mailbox: the link names relays. */
export function isByMail({ parsedLink }: JoinTarget): boolean {
  return parsedLink?.relays !== undefined;
}

/** Whether the join's request waits for its answer outside this device: in the mailbox, or in the group's log. */
export function leavesRequest(target: JoinTarget): boolean {
  return isByMail(target) || target.parsedLink?.bearerInvite.invite.approvalBox !== undefined;
}
