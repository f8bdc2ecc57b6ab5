/** The top layer of a peer, above services/. */
import type { Approvals } from '../commands/approvals.ts';
import type { DeviceCommands } from '../commands/device-commands.ts';
import type { DeviceDeletions } from '../commands/device-deletions.ts';
import type { PersonCommands } from '../commands/person-commands.ts';
import type { DirectCommands } from '../commands/direct-commands.ts';
import type { Greetings } from '../commands/greetings.ts';
import type { ListCommands } from '../commands/list-commands.ts';
import type { ListIndex } from '../commands/list-index.ts';
import type { MembershipCommands } from '../commands/membership-commands.ts';
import type { MessageCommands } from '../commands/message-commands.ts';
import type { AdminDeletions } from '../commands/admin-deletions.ts';
import type { CascadingDeletion } from '../commands/cascading-deletion.ts';
import type { SeatNotices } from '../commands/seat-notices.ts';
import type { TopicCommands } from '../commands/topic-commands.ts';
import type { DescriptionEraser } from '../group-info/description-eraser.ts';
import type { InfoCommands } from '../group-info/info-commands.ts';
import type { InfoIndex } from '../group-info/info-index.ts';
import type { Mailbox } from '../mailbox/mailbox.ts';
import type { Notes } from '../notes/notes.ts';
import type { LazyPushSender } from '../push/lazy-push-sender.ts';
import type { OwnSubscription } from '../push/own-subscription.ts';
import { type Reminders } from '../push/reminders.ts';
import type { Reach } from '../reach/reach.ts';
import type { Repeater } from '../repeats/repeater.ts';
import type { ServiceParts } from '../services/parts.ts';
import type { StanceKeeper } from '../succession/stance-keeper.ts';
import type { Succession } from '../succession/succession.ts';

/** `ServiceParts`, plus the user's commands and the features. Startup, shutdown and the routing of records and events build on this layer. */
export interface TopLayerParts extends ServiceParts {
  readonly approvals: Approvals;
  readonly adminDeletions: AdminDeletions;
  readonly cascadingDeletion: CascadingDeletion;
  readonly descriptionEraser: DescriptionEraser;
  readonly deviceDeletions: DeviceDeletions;
  readonly devices: DeviceCommands;
  readonly direct: DirectCommands;
  readonly persons: PersonCommands;
  readonly greetings: Greetings;
  readonly info: InfoCommands;
  readonly infoIndex: InfoIndex;
  readonly listIndex: ListIndex;
  readonly reminders: Reminders;
  readonly seatNotices: SeatNotices;
  readonly lists: ListCommands;
  readonly mailbox: Mailbox;
  readonly membership: MembershipCommands;
  readonly messages: MessageCommands;
  readonly notes: Notes;
  readonly pushSender: LazyPushSender;
  readonly ownSubscription: OwnSubscription;
  readonly reach: Reach;
  readonly repeater: Repeater;
  readonly stance: StanceKeeper;
  readonly succession: Succession;
  readonly topics: TopicCommands;
}
