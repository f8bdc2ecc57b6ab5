/** Selectors for pins and pictures. Pure. */
import { membersWithout } from '../../shared/features.ts';
import { t } from '../../shared/i18n/texts.ts';
import type { PinView } from '../../shared/status/group-info.ts';
import type { MessageId, PersonKey, PictureView } from '../../shared/model.ts';
import { devicesOf, personOf } from '../../shared/persons.ts';
import { authorName, canSendToGroup, isAdmin, isSelfPerson } from './selectors.ts';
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

/** The names of the persons who have an app without a feature. The user is not named, but another device of theirs comes first. */
export function namesWithOlderApps(status: PeerStatus | null, feature: number): readonly string[] {
  if (status === null) return [];
  const { members } = status;
  const devices = membersWithout(feature, members).filter(({ key }) => key !== status.key);
  const others = devices.filter(({ key }) => !isSelfPerson(status, key));
  const persons = new Set(others.map(({ key }) => personOf(key, members)));
  const names = Array.from(persons, (who) => authorName(status, who));
  return others.length < devices.length ? [t.status.ownDevice, ...names] : names;
}
