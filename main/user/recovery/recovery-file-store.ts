/** `recovery.json`: what this device knows of the user's recovery file. Except during a restore it holds no secret. */
import { JsonDocument } from '../../util/json-document.ts';
import type { LazyDeviceService } from '../devices/lazy-device-service.ts';
import type { ServiceDeps } from '../common/lazy-service.ts';
import * as v from 'valibot';

const covered = v.object({
  /** The keys of this group's recovery invites that the file contains, or that its key can decrypt from notes. */
  invites: v.array(v.string()),
  /** The groups that carry the note with the newest invite; none if the file itself has it. */
  carriers: v.array(v.string()),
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

const restoring = v.object({
  since: v.number(),
  /** The file's X25519 private key, hex. It is kept until every group's notes have been read. */
  secret: v.string(),
  retires: v.boolean(),
  /** Each group's restore progress, by group id. `invite` is the key of the invite with which this device joins. */
  groups: v.record(
    v.string(),
    v.object({ title: v.string(), invite: v.string(), isDone: v.boolean() }),
  ),
});

const schema = v.object({
  file: v.nullable(file),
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
export type RestoreInProgress = v.InferOutput<typeof restoring>;
type RecoveryState = v.InferOutput<typeof schema>;

/** What the parts of the recovery service share. */
export interface RecoveryContext extends ServiceDeps {
  readonly devices: Pick<LazyDeviceService, 'load' | 'loaded'>;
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
}
