/** What the parts of the service for direct chats share. */
import type { Capabilities } from '../../../shared/ipc/capabilities.ts';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { PeerError, PersonKey } from '../../../shared/model.ts';
import type { Result } from '../../../shared/util/result.ts';
import type { DeviceServiceDeps } from '../devices/device-service-deps.ts';
import type { LazyDeviceService } from '../devices/lazy-device-service.ts';
import type { InvitationThrottle } from '../../groups/invitation-throttle.ts';
import type { Notifier } from '../../groups/notifier.ts';
import type { ServiceDeps } from '../common/lazy-service.ts';
import { writeNote } from '../common/note-bus.ts';
import type { ActiveMembership } from '../common/active-membership.ts';
import type { Contact } from '../common/through-carrier.ts';
import type { DraftManager } from '../../groups/draft-manager/draft-manager.ts';
import type { ChatFinder, ChatFinderDeps } from './chat-finder.ts';
import type { DirectInbox } from './direct-inbox.ts';
import type { DirectNote } from './direct-note.ts';
import type { DirectStore } from './direct-store.ts';

export interface DirectServiceDeps
  extends ServiceDeps, Pick<DeviceServiceDeps, 'pages' | 'recoveryBoxesOf' | 'windows'> {
  readonly devices: ChatFinderDeps['devices'] & Pick<LazyDeviceService, 'sendChangedValues'>;
  readonly drafts: Pick<DraftManager, 'queueEarlyMessage' | 'returnToDraft' | 'textOf'>;
  readonly labels: {
    readonly partnerLabels: (
      partners: readonly { origin: string; name: string; contacts: readonly Contact[] }[],
    ) => readonly string[];
  };
  readonly notifier: Pick<Notifier, 'knownInvitations' | 'onInvitations'>;
  readonly capabilities: Pick<Capabilities, 'listens' | 'relays' | 'retention'>;
}

export interface DirectContext extends DirectServiceDeps {
  readonly directStore: DirectStore;
  readonly inbox: DirectInbox;
  /** Throttles the push notifications to each device. */
  readonly pushes: InvitationThrottle;
  /** A fresh snapshot of the user's groups. */
  readonly finder: () => ChatFinder;
}

export type Outcome = Result<null, PeerError>;

export function contactAt(
  finder: ChatFinder,
  group: GroupRef,
  person: PersonKey | null,
): Contact | undefined {
  const carrier = finder.groups.find(({ session }) => session.ref === group);
  return carrier === undefined || person === null ? undefined : { carrier, person };
}

export function sendNote(
  { peer }: ActiveMembership,
  note: DirectNote,
  devices: readonly string[],
): Promise<string | null> {
  return writeNote(peer, 'direct', note, devices);
}
