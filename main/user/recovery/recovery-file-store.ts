/** `recovery.json`: what this device knows of the user's recovery file. Except during a restore it holds no secret. */
import { JsonDocument } from '../../util/json-document.ts';
import type { LazyDeviceService } from '../devices/lazy-device-service.ts';
import type { ServiceDeps } from '../common/lazy-service.ts';
import type { ActiveMembership } from '../common/active-membership.ts';
import type { ReadRecovered } from '../common/note-bus.ts';
import type { Reconciler } from '../common/reconciler.ts';
import * as v from 'valibot';

const covered = v.object({
  /** The keys of this group's recovery invites that the file contains, or that its key can decrypt from notes. */
  invites: v.array(v.string()),
  /** The groups that carry the note with the newest invite; none if the file itself has it. */
  carriers: v.array(v.string()),
  /** That of the newest note's entry. */
  stayedOutAt: v.optional(v.number()),
});

const file = v.object({
  madeAt: v.number(),
  /** The recovery file's X25519 public key, hex. */
  box: v.string(),
  /** By group id. */
  groups: v.record(v.string(), covered),
  /** The refs of the groups that were here before a restore. The file may be a stranger's, so these groups are never added to it. */
  withheld: v.optional(v.array(v.string())),
});

const progress = v.object({
  title: v.string(),
  /** The key of the invite that was found last. */
  invite: v.string(),
  /** Those that were found before it. A group that the user has left and joined again has several, and only one of them admits. */
  earlierInvites: v.optional(v.array(v.string())),
  /** The group's notes for the file are applied. */
  isRead: v.optional(v.boolean()),
  isDone: v.boolean(),
});

const restoring = v.object({
  since: v.number(),
  /** The file's X25519 private key, hex. It is kept until every group's notes have been read. */
  secret: v.string(),
  retires: v.boolean(),
  /** The file's own groups begin in the local network: the user may have chosen to stay out since it was made. */
  beginsLocally: v.optional(v.boolean()),
  /** By group id. */
  groups: v.record(v.string(), progress),
});

const schema = v.object({
  file: v.nullable(file),
  /** Newer files, oldest first, that the user may have saved but has not confirmed. They work like `file`. */
  unconfirmed: v.optional(v.array(file)),
  restoring: v.nullable(restoring),
  /** The titles of the groups that have refused the file, until the user dismisses the notice. */
  refused: v.array(v.string()),
  isOfferDismissed: v.boolean(),
  /** Written by earlier versions, for all groups. */
  isSoleAdminDismissed: v.optional(v.boolean()),
  /** The refs of the groups in which the user has dismissed the question to the only admin. */
  staysSoleAdmin: v.optional(v.array(v.string())),
  /** This data folder began as a copy of another device's, and its installation id has since been renewed. */
  isCopy: v.optional(v.boolean()),
  /** Replaces `file.withheld` after `recovery.json` was found damaged: the refs of all groups that this device had at that time. */
  withheld: v.optional(v.array(v.string())),
});

export type KnownRecoveryFile = v.InferOutput<typeof file>;
export type GroupProgress = v.InferOutput<typeof progress>;
export type RestoreInProgress = v.InferOutput<typeof restoring>;
type RecoveryState = v.InferOutput<typeof schema>;

/** A service besides that of the devices which seals its notes for the recovery files too. */
interface NoteService {
  readonly reconciler: Reconciler;
  readonly applyRecovered: (group: ActiveMembership, read: ReadRecovered) => Promise<void>;
}

/** What the parts of the recovery service share. */
export interface RecoveryContext extends ServiceDeps {
  readonly devices: Pick<LazyDeviceService, 'load' | 'loaded' | 'tryLoad'>;
  readonly noteServices: readonly NoteService[];
  readonly recoveryStore: RecoveryFileStore;
}

/** A damaged store is replaced by one without a recovery file, so no group is added to any file. */
export class RecoveryFileStore extends JsonDocument<RecoveryState> {
  constructor({ logger, settingsStore }: ServiceDeps) {
    const { damage, folder, writer } = settingsStore;
    const empty = { file: null, restoring: null, refused: [], isOfferDismissed: false };
    const failSafe = (): RecoveryState => ({ ...empty, withheld: settingsStore.refs() });
    super({ folder, name: 'recovery.json', schema, empty, failSafe, damage, logger, writer });
  }

  /** All files that this device keeps up to date. */
  get files(): readonly KnownRecoveryFile[] {
    const { file, unconfirmed = [] } = this.data;
    return file === null ? unconfirmed : [file, ...unconfirmed];
  }
}
