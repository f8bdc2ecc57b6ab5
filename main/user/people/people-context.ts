/** What the parts of the service for people share. */
import type { MessageId, PeerKey } from '../../../shared/model.ts';
import type { LazyDeviceService } from '../devices/lazy-device-service.ts';
import type { DirectServiceDeps } from '../direct/direct-context.ts';
import type { DirectService } from '../direct/direct-service.ts';
import type { InvitationThrottle } from '../../groups/invitation-throttle.ts';
import type { ActiveMembership } from '../common/active-membership.ts';
import type { ServiceDeps } from '../common/lazy-service.ts';
import { writeNote } from '../common/note-bus.ts';
import type { AddressBook } from '../common/address-book.ts';
import type { Labels } from './labels.ts';
import type { PeopleNote } from './people-note.ts';
import type { PeopleStore } from './people-store.ts';

export interface PeopleServiceDeps
  extends
    ServiceDeps,
    Pick<DirectServiceDeps, 'capabilities' | 'notifier' | 'pages' | 'recoveryBoxesOf' | 'windows'> {
  readonly devices: Pick<LazyDeviceService, 'isUntrusted' | 'isWithheld' | 'sendChangedValues'>;
  /** Direct chats keep the blocks. */
  readonly direct: Pick<DirectService, 'block' | 'blocks'>;
  readonly labels: Labels;
  /** When the app was started. */
  readonly startedAt: number;
}

/** The dependencies, with a snapshot of the user's groups. */
export interface PeopleContext extends PeopleServiceDeps {
  readonly store: PeopleStore;
  readonly book: AddressBook;
  /** Throttles the push notifications to each device. */
  readonly pushes: InvitationThrottle;
  /** The groups and the direct chats that are open. */
  readonly memberships: readonly ActiveMembership[];
}

/** Whether the user's devices exchange the profile through this group. */
export function carriesProfile(
  { devices }: PeopleServiceDeps,
  { session }: ActiveMembership,
): boolean {
  return !devices.isWithheld(session.ref) && !devices.isUntrusted(session.ref);
}

export function sendNote(
  { peer }: ActiveMembership,
  note: PeopleNote,
  devices: readonly PeerKey[],
): Promise<MessageId | null> {
  return writeNote(peer, 'people', note, devices);
}

/** Whether the user is in the group with this origin, open or not. */
export function isStillMember({ manager }: PeopleContext, origin: string): boolean {
  return manager.membershipsIn(origin).length > 0;
}
