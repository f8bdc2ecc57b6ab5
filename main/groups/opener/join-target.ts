/** How a peer reaches its group: by seed addresses, an invite link or a device link. */
import { parseDeviceLink, parseInvite, type ParsedInviteLink } from '../../peer/keys/invite.ts';
import type { PeerOptions } from '../../peer/peer-options.ts';
import { hexOf } from '../../util/bytes.ts';
import type { StoredJoin } from '../settings/settings-schema.ts';

export type JoinTarget = Pick<PeerOptions, 'code' | 'seeds'> & {
  /** The group id in `link`, hex. */
  readonly groupId: string | null;
} & (
    | { readonly kind: 'address'; readonly url: null; readonly link: null }
    | {
        /** `device` is for a link from another of the user's devices, never for what the user has typed. */
        readonly kind: 'invite' | 'device';
        readonly url: string;
        /** Null if `url` is malformed; the peer reports the error. */
        readonly link: ParsedInviteLink | null;
      }
  );

type StoredTarget = Pick<StoredJoin, 'code' | 'invite' | 'isDevice' | 'seeds'>;
type PeerTarget = Pick<PeerOptions, 'code' | 'deviceLink' | 'invite' | 'seeds'>;

export function joinTargetOf(fields: Partial<StoredTarget>): JoinTarget {
  const { code = null, invite: url = null, isDevice, seeds = [] } = fields;
  if (url === null) return { kind: 'address', seeds, code, url, link: null, groupId: null };
  const asInvite = parseInvite(url);
  const parsed = asInvite.ok ? asInvite : parseDeviceLink(url);
  const link = parsed.ok ? parsed.value : null;
  const kind = isDevice === true ? 'device' : 'invite';
  return { kind, seeds, code, url, link, groupId: link && hexOf(link.groupId) };
}

export function storedTargetOf({ code, kind, seeds, url }: JoinTarget): StoredTarget {
  return { seeds, invite: url, code, ...(kind === 'device' && { isDevice: true }) };
}

export function peerOptionsOf({ code, kind, seeds, url }: JoinTarget): PeerTarget {
  if (kind === 'device') return { seeds, code, invite: null, deviceLink: url };
  return { seeds, code, invite: url };
}

/** Whether the join request also goes to the mailbox: the link names relays. */
export function isByMail({ link }: JoinTarget): boolean {
  return link?.relays !== undefined;
}
