/** How a peer reaches its group: by seed addresses, an invite link or a device link. */
import { parseDeviceLink, parseInvite, type ParsedInviteLink } from '../../peer/keys/invite.ts';
import type { PeerOptions } from '../../peer/peer-options.ts';
import { hexOf } from '../../util/bytes.ts';
import type { StoredJoin } from '../settings/settings-schema.ts';

export type JoinRoute = Pick<PeerOptions, 'code' | 'seeds'> & {
  /** The group id in `link`, hex. */
  readonly groupId: string | null;
} & (
    | { readonly kind: 'address'; readonly text: null; readonly link: null }
    | {
        /** `device` is for a link from another of the user's devices, never for what the user has typed. */
        readonly kind: 'invite' | 'device';
        readonly text: string;
        /** Null if `text` is malformed; the peer reports the error. */
        readonly link: ParsedInviteLink | null;
      }
  );

type StoredRoute = Pick<StoredJoin, 'code' | 'invite' | 'isDevice' | 'seeds'>;
type PeerRoute = Pick<PeerOptions, 'code' | 'deviceLink' | 'invite' | 'seeds'>;

export function joinRouteOf(fields: Partial<StoredRoute>): JoinRoute {
  const { code = null, invite: text = null, isDevice, seeds = [] } = fields;
  if (text === null) return { kind: 'address', seeds, code, text, link: null, groupId: null };
  const invite = parseInvite(text);
  const parsed = invite.ok ? invite : parseDeviceLink(text);
  const link = parsed.ok ? parsed.value : null;
  const kind = isDevice === true ? 'device' : 'invite';
  return { kind, seeds, code, text, link, groupId: link && hexOf(link.groupId) };
}

export function storedRouteOf({ code, kind, seeds, text }: JoinRoute): StoredRoute {
  return { seeds, invite: text, code, ...(kind === 'device' && { isDevice: true }) };
}

export function peerOptionsOf({ code, kind, seeds, text }: JoinRoute): PeerRoute {
  if (kind === 'device') return { seeds, code, invite: null, deviceLink: text };
  return { seeds, code, invite: text };
}

/** Whether the join request also goes to the mailbox: the link names relays. */
export function isByMail({ link }: JoinRoute): boolean {
  return link?.relays !== undefined;
}
