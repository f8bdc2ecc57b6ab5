/** The format of `lockstep.json`, in which earlier versions kept the settings, and in which a backup carries them. */
import { DEFAULT_SETTINGS } from '../../../../shared/ipc/contract.ts';
import { draftTarget, settings } from '../../../../shared/ipc/schemas.ts';
import type { Inferred } from '../../../../shared/util/inferred.ts';
import { fromFormat, toFormat } from '../../../../shared/util/rename-keys.ts';
import { movedToShownTopics } from '../draft-keys.ts';
import {
  bookmarkSchema,
  cachesSchema,
  choicesSchema,
  earlySchema,
  joinSchema,
  membershipSchema,
  preferencesSchema,
  type SettingsContent,
  windowBoundsSchema,
} from '../settings-schema.ts';
import * as v from 'valibot';

/** The file's keys, at its top level, in a group, a join and the user's settings, where they differ from the names in the code. */
const NAMES = {
  draftTargets: 'aims',
  windowBounds: 'place',
  origin: 'group',
  notificationLevel: 'announced',
  verifiedKeys: 'compared',
  lastSentElsewhere: 'answer',
  hasSeenQuitWarning: 'doorExplained',
  showsProtocol: 'protocol',
  notificationPreviews: 'previews',
  typingIndicators: 'showWriting',
  readReceipts: 'showReading',
  diskQuotaGb: 'fileRoom',
  inviteLink: 'invite',
} as const;

/** The content of the file, with the file's keys. */
export type SettingsJson = Inferred<typeof settingsContentSchema>;

export const groupSchema = v.object(
  toFormat(
    {
      ...membershipSchema.entries,
      ...choicesSchema.entries,
      ...preferencesSchema.entries,
      ...cachesSchema.entries,
    },
    NAMES,
  ),
);

const oldJoinSchema = v.object(toFormat(joinSchema.entries, NAMES));

export const settingsContentSchema = v.object({
  version: v.literal(1),
  groups: v.array(groupSchema),
  /** Pending joins. */
  joins: v.optional(v.array(oldJoinSchema), []),
  settings: v.strictObject(toFormat(settings.entries, NAMES)),
  /** Missing in files that have one draft for a whole group. */
  hasTopicDrafts: v.optional(v.boolean()),
  /** Unsent text, by `draftKey`. */
  drafts: v.record(v.string(), v.string()),
  /** What a draft refers to, such as the message that it edits or replies to; by `draftKey`. */
  aims: v.record(v.string(), draftTarget),
  /** Messages to send after admission, by the group id in the invite, or by the group's ref if there is no invite. */
  early: v.optional(v.record(v.string(), earlySchema), {}),
  place: v.nullable(windowBoundsSchema),
  /** The app has explained what closing the window means. */
  closingExplained: v.boolean(),
  /** The user has agreed to public servers, for all groups. Missing while unanswered. */
  allowsPublicServers: v.optional(v.literal(true)),
  /** In the order of saving. */
  bookmarks: v.optional(v.array(bookmarkSchema)),
  /** The ids of the latest taps that have changed a draft or queued an early message, oldest first. */
  taps: v.optional(v.array(v.string())),
});

export const emptySettingsJson: SettingsJson = {
  version: 1,
  groups: [],
  joins: [],
  settings: toFormat(DEFAULT_SETTINGS, NAMES),
  drafts: {},
  aims: {},
  early: {},
  place: null,
  closingExplained: false,
};

export function settingsFromJson(json: SettingsJson): SettingsContent {
  const { aims, drafts, hasTopicDrafts = false, version: _, ...rest } = json;
  const groups = json.groups.map((stored) => fromFormat(stored, NAMES));
  return {
    ...fromFormat(rest, NAMES),
    groups,
    joins: json.joins.map((join) => fromFormat(join, NAMES)),
    settings: fromFormat(json.settings, NAMES),
    drafts: hasTopicDrafts ? drafts : movedToShownTopics(drafts, groups),
    draftTargets: hasTopicDrafts ? aims : movedToShownTopics(aims, groups),
  };
}

export function settingsToJson(content: SettingsContent): SettingsJson {
  const { draftTargets, drafts, early, windowBounds, ...rest } = content;
  return {
    version: 1,
    ...rest,
    groups: content.groups.map((stored) => toFormat(stored, NAMES)),
    joins: content.joins.map((join) => toFormat(join, NAMES)),
    settings: toFormat(content.settings, NAMES),
    hasTopicDrafts: true,
    // `withoutUnsent` relies on the order of these four.
    drafts,
    aims: draftTargets,
    early,
    place: windowBounds,
  };
}

/** Blanks the unsent text in the file. Uses a regex, as the JSON may be damaged. User text can't match: its quotes are escaped. */
export function withoutUnsent(text: string): string {
  return text.replace(
    /"drafts":.*?(?="place":|$)/s,
    '"drafts": {},\n  "aims": {},\n  "early": {},\n  ',
  );
}

/** Takes every valid part of a damaged file, and the rest from `backup`. */
export function salvage(json: unknown, backup: SettingsJson): SettingsJson {
  const parts = v.safeParse(v.looseObject({ version: v.literal(1) }), json);
  if (!parts.success) return backup;
  const { settings, place, closingExplained } = settingsContentSchema.entries;
  const found = parts.output;
  const salvagedGroups = itemsIn(found['groups'], groupSchema).map(([, group]) => group);
  const backupOnlyGroups = backup.groups.filter(
    ({ ref }) => !salvagedGroups.some((group) => group.ref === ref),
  );
  const bookmarks = itemsIn(found['bookmarks'] ?? backup.bookmarks, bookmarkSchema);
  return {
    version: 1,
    groups: [...salvagedGroups, ...backupOnlyGroups],
    joins: itemsIn(found['joins'], oldJoinSchema).map(([, join]) => join),
    settings: v.parse(v.fallback(settings, backup.settings), found['settings']),
    hasTopicDrafts: found['hasTopicDrafts'] === true,
    drafts: Object.fromEntries(itemsIn(found['drafts'], v.string())),
    aims: Object.fromEntries(itemsIn(found['aims'], draftTarget)),
    early: Object.fromEntries(itemsIn(found['early'], earlySchema)),
    place: v.parse(v.fallback(place, backup.place), found['place']),
    closingExplained: v.parse(v.fallback(closingExplained, true), found['closingExplained']),
    ...((found['allowsPublicServers'] ?? backup.allowsPublicServers) === true && {
      allowsPublicServers: true,
    }),
    ...(bookmarks.length > 0 && { bookmarks: bookmarks.map(([, bookmark]) => bookmark) }),
  };
}

/** The entries of an array or object whose values match the schema. */
function itemsIn<Item>(list: unknown, schema: v.GenericSchema<unknown, Item>): [string, Item][] {
  return Object.entries(list ?? {}).flatMap(([name, value]): [string, Item][] => {
    const item = v.safeParse(schema, value);
    return item.success ? [[name, item.output]] : [];
  });
}
