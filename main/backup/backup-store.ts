/** `backup.json`: when this device last made a backup, and how it makes the weekly ones. No backup contains this file. */
import { JsonDocument } from '../util/json-document.ts';
import type { Logger } from '../util/logger.ts';
import type { SettingsStore } from '../groups/settings/settings-store.ts';
import * as v from 'valibot';

const weekly = v.object({
  folder: v.string(),
  /** A derived key would not do: each file needs a fresh salt. */
  words: v.string(),
  omitsFiles: v.boolean(),
  /** The names of the files that may be deleted, oldest first. */
  names: v.array(v.string()),
  /** The time of the newest file, and the titles of the groups that it lacks. */
  madeAt: v.number(),
  leftOut: v.array(v.string()),
  /** The refs of those groups. An old file lacks them. */
  leftOutRefs: v.optional(v.array(v.string())),
  /** Why the last attempt has made no file. `unfinished` is stored before each attempt, so that it outlasts a crash. */
  failure: v.optional(
    v.variant('kind', [
      v.object({ kind: v.picklist(['away', 'unfinished']) }),
      v.object({ kind: v.literal('failed'), reason: v.string() }),
    ]),
  ),
});

const schema = v.object({ madeAt: v.nullable(v.number()), weekly: v.nullable(weekly) });

export type WeeklyPlan = v.InferOutput<typeof weekly>;
type BackupState = v.InferOutput<typeof schema>;

export class BackupStore extends JsonDocument<BackupState> {
  constructor(
    root: string,
    { damage, writer }: Pick<SettingsStore, 'damage' | 'writer'>,
    logger: Logger,
  ) {
    const empty = { madeAt: null, weekly: null };
    super({
      folder: root,
      name: 'backup.json',
      schema,
      empty,
      failSafe: () => empty,
      damage,
      logger,
      writer,
    });
  }

  update(fields: Partial<BackupState>): void {
    Object.assign(this.data, fields);
    this.save();
  }
}
