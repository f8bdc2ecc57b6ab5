/** Every kind of value that the user's devices and recovery files share. CONTRIBUTING.md says how to add one. */
import * as v from 'valibot';
import { DEFAULT_SETTINGS, type Settings } from '../../../shared/ipc/contract.ts';
import { integer, key, notificationLevel, settings, topic } from '../../../shared/ipc/schemas.ts';
import { TIME_MAX } from '../../../shared/model.ts';
import { PICTURE_BYTES_MAX } from '../../../shared/record/group-info-limits.ts';
import { closingSchema, type GroupSettings } from '../../groups/settings/settings-schema.ts';
import { memberNameError } from '../../peer/peer-options.ts';
import { wallNow } from '../../util/clock.ts';
import type { ActiveMembership } from '../common/active-membership.ts';
import { type Stamped, timestampOfFirstWriter } from '../common/last-writer-wins.ts';
import type { ServiceDeps } from '../common/lazy-service.ts';
import { UNKNOWN_CHOICE_AT } from '../common/staying-out.ts';

/** A namesake's number in the group `scope`, as a synced value. Its id is the member's key and the name, with a space between them. */
export interface SyncedLabel {
  readonly scope: string;
  readonly id: string;
  readonly value: number;
  readonly at: number;
}

/** See `Labels`. */
export interface SyncedLabels {
  readonly settlesInMs: number;
  namesakesIn(origin: string): readonly (readonly [id: string, number: number])[];
  adopt(synced: readonly SyncedLabel[]): void;
}

export interface App extends Pick<ServiceDeps, 'manager' | 'settingsStore'> {
  readonly labels: SyncedLabels;
  readonly synced: { all(kind: 'label'): readonly SyncedLabel[] };
}

export interface AppInGroup extends App, ActiveMembership {
  readonly settings: GroupSettings;
}

/** A kind with a single value has it under this id. */
export const ONLY = '';

/** A kind without `read` and `readStamped` has no other home than the table: its service gets and sets the values there. */
export interface Kind<Value = unknown, Context = never> {
  /** A value about a group travels only in that group. */
  readonly about: 'group' | 'person';
  readonly schema: v.GenericSchema<unknown, Value>;
  /** Of the ids, if the kind has several values. */
  readonly ids?: v.GenericSchema<string>;
  /** It is not believed in a group that the thief of a device may have made up. */
  readonly needsTrustedGroup?: true;
  /** The value of an id that `read` leaves out. It is stored only in place of another, so a new device overrules no choice. */
  readonly initial?: Value;
  /** The app's values by id. One that differs from the table's is a change of the user's, and is stamped. */
  read?(context: Context): Record<string, Value>;
  /** Like `read`, for values that have their own time. They are merged. */
  readStamped?(context: Context): Record<string, Stamped<Value>>;
  /** Puts a value that has won the merge into the app. */
  apply?(context: Context, winner: Stamped<Value>, id: string): void;
}

function aboutPerson<Value>(kind: Omit<Kind<Value, App>, 'about'>): Kind<Value, App> {
  return { ...kind, about: 'person' };
}

function aboutGroup<Value>(kind: Omit<Kind<Value, AppInGroup>, 'about'>): Kind<Value, AppInGroup> {
  return { ...kind, about: 'group' };
}

/** A field of the app's `Settings`. */
function setting(name: keyof Settings): Kind<unknown, App> {
  return aboutPerson<unknown>({
    schema: settings.entries[name],
    initial: DEFAULT_SETTINGS[name],
    read: ({ settingsStore }) => ({ [ONLY]: settingsStore.settings()[name] }),
    apply: ({ settingsStore }, { value }) =>
      settingsStore.saveSettings({ ...settingsStore.settings(), [name]: value }),
  });
}

const mute = aboutGroup({
  schema: v.object({
    notificationLevel: v.nullable(notificationLevel),
    mutedUntil: v.optional(integer(0, TIME_MAX)),
  }),
  initial: { notificationLevel: null },
  read: ({ settings: { mutedUntil, notificationLevel } }) => ({
    [ONLY]: { notificationLevel, ...(mutedUntil !== undefined && { mutedUntil }) },
  }),
  apply: ({ session }, { value }) => session.setNotificationLevel(value),
});

const mutedTopic = aboutGroup({
  schema: v.boolean(),
  ids: topic,
  initial: false,
  read: ({ settings: { muted = [] } }) => Object.fromEntries(muted.map((id) => [id, true])),
  apply: ({ session, settingsStore }, { value }, id) => {
    settingsStore.muteTopic(session.ref, id, value);
    void session.recountUnread();
  },
});

/** Taking the no back changes no other device. It only keeps the no from devices that have yet to hear of it. */
const staysOut = aboutGroup({
  schema: v.boolean(),
  readStamped: ({
    settings: { stayedOutAt: at = UNKNOWN_CHOICE_AT, staysOut: value = false },
  }) => ({
    ...(at !== UNKNOWN_CHOICE_AT && { [ONLY]: { value, at: value ? at : at + 1 } }),
  }),
  apply: ({ session }, { at, value }) => {
    if (value) void session.reach.adoptStayingOut(at);
  },
});

/** The user has agreed to public servers. Only a group that works from anywhere says so. */
const publicServers = aboutGroup({
  schema: v.literal(true),
  readStamped: ({ session, status }) => ({
    ...(status.reach?.isAnywhere === true &&
      session.reach.hasConsent && { [ONLY]: { value: true as const, at: 1 } }),
  }),
  apply: ({ settingsStore }) => settingsStore.allowPublicServers(),
});

/** A namesake's number. The first one stays, since a new device numbers everybody before it has read any note. */
const label = aboutGroup({
  schema: integer(1, 1_000_000),
  ids: v.pipe(v.string(), v.regex(/^(?:partner|[\da-f]{64}) ./s)),
  readStamped: ({ labels, origin }) => {
    const at = timestampOfFirstWriter(wallNow());
    return Object.fromEntries(labels.namesakesIn(origin).map(([id, value]) => [id, { value, at }]));
  },
  apply: ({ labels, synced }) => labels.adopt(synced.all('label')),
});

const hexId = v.pipe(v.string(), v.regex(/^[\da-f]{32}$/));
const memberName = v.pipe(
  v.string(),
  v.check((text) => memberNameError(text) === null),
);
/** The groups into which the device that has made the change copies it, each as {@link shortIdOf}. */
const copiedInto = v.array(v.string());
/** The file does not fit into a note. A device takes it from a group in which it is the user's picture. */
export const pictureFile = v.nullable(v.object({ hash: key, size: integer(1, PICTURE_BYTES_MAX) }));

export function shortIdOf(origin: string): string {
  return origin.slice(0, 8);
}

/** A name is stored and sent, so it never changes its meaning. Values that arrive together are applied in this order. */
export const KINDS = {
  readReceipts: setting('readReceipts'),
  typingIndicators: setting('typingIndicators'),
  linkPreviews: setting('linkPreviews'),
  mute,
  mutedTopic,
  staysOut,
  publicServers,
  label,
  name: aboutPerson({
    schema: v.object({ name: memberName, copiedInto }),
    needsTrustedGroup: true,
  }),
  picture: aboutPerson({
    schema: v.object({ file: pictureFile, copiedInto }),
    needsTrustedGroup: true,
  }),
  /** The user's name in the group is a nickname. */
  keepsName: aboutGroup({ schema: v.boolean(), needsTrustedGroup: true }),
  block: aboutGroup({ schema: v.boolean(), ids: key }),
  /** By the origin of the closed chat or group, which carries no note any more. */
  closing: aboutPerson({ schema: closingSchema, ids: hexId }),
  /** By the chat's origin: the answer to an invitation that this group has carried. */
  chatAnswer: aboutGroup({ schema: v.picklist(['ignored', 'closed']), ids: hexId }),
  /** By the id of an invitation to a group that this group has carried. */
  isAnswered: aboutGroup({ schema: v.literal(true), ids: hexId }),
};

export type KindName = keyof typeof KINDS;
export type ValueOf<Name extends KindName> = v.InferOutput<(typeof KINDS)[Name]['schema']>;

/** Undefined for a kind of a later version. */
export function kindNamed(name: string): Kind | undefined {
  return Object.hasOwn(KINDS, name) ? KINDS[name as KindName] : undefined;
}
