/** Selectors for pins and pictures. Pure. */
import type { PinView } from '../../shared/status/group-info.ts';
import type { MessageId, PersonKey, PictureView } from '../../shared/model.ts';
import { devicesOf } from '../../shared/persons.ts';
import { canSendToGroup, isAdmin } from './selectors.ts';
import type { PeerStatus } from '../../shared/status/peer.ts';

/** Whether the user may pin, and change the group's description and picture. */
export function mayEditInfo(status: PeerStatus | null): boolean {
  return (
    status !== null && canSendToGroup(status) && (status.infoRestricted !== true || isAdmin(status))
  );
}

export function pinOf(status: PeerStatus | null, messageId: MessageId): PinView | undefined {
  return status?.pins?.find((pin) => pin.message === messageId);
}

export function memberPictureOf(
  status: PeerStatus | null,
  who: PersonKey,
): PictureView | undefined {
  return status === null ? undefined : devicesOf(who, status.members)[0]?.picture;
}

/** A direct chat has no admin, so there both persons may set the timer. */
export function maySetTimer(status: PeerStatus | null): boolean {
  return canSendToGroup(status) && (isAdmin(status) || status?.direct !== undefined);
}
