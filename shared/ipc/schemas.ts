/**
 * The bounded schemas that request arguments are built from. Some also validate stored settings. Unknown fields are
 * errors.
 */
import { MEDIA, PIXELS_MAX, THUMBNAIL_BYTES_MAX } from '../files/attachment.ts';
import { LANGUAGE_CHOICES } from '../i18n/texts.ts';
import { parseSite } from '../invites/site.ts';
import { MESSAGE_ID, PEER_ID_MAX, PEER_KEY, TOPIC_ID } from '../model.ts';
import { OPTIONS_MAX, SEATS_MAX } from '../record/list.ts';
import { EVENT_TIME_MAX, INTERVALS, OCCURRENCES_MAX, ZONE_NAME } from '../record/schedule.ts';
import { LEAD_HOURS } from '../reminders.ts';
import { TAP_ID } from '../taps.ts';
import { FILE_QUOTAS_GB, TEXT_SIZES } from './contract.ts';
import { QUIET_HOURS } from '../mute.ts';
import { OWN_WORDS_LENGTH_MAX } from '../view/own-words.ts';
import * as v from 'valibot';

/**
 * Longest text of a message or draft, in UTF-16 units. Four times the peer's limit, so that a moderately long text gets
 * the peer's own TOO_LONG error; beyond this the request is refused.
 */
export const TEXT_LENGTH_MAX = 256 * 1024;

/** Longest one-line value: names, hosts, keys, folders. */
export const LINE_LENGTH_MAX = 4096;

/** Longest URL, or text with an invite link; an invite link lists a group's addresses. */
const LINK_LENGTH_MAX = 64 * 1024;

export const shortString = v.pipe(v.string(), v.maxLength(LINE_LENGTH_MAX));
export const link = v.pipe(v.string(), v.maxLength(LINK_LENGTH_MAX));
export const text = v.pipe(v.string(), v.maxLength(TEXT_LENGTH_MAX));

export function integer(min: number, max: number) {
  return v.pipe(v.number(), v.safeInteger(), v.minValue(min), v.maxValue(max));
}

export const positiveInteger = integer(1, Number.MAX_SAFE_INTEGER);

/** A byte array sent in one IPC message. */
export function bytes(max: number) {
  return v.pipe(v.instance<typeof Uint8Array<ArrayBufferLike>>(Uint8Array), v.maxLength(max));
}

export function listOf<Item extends v.GenericSchema>(item: Item, max: number) {
  return v.pipe(v.array(item), v.maxLength(max), v.readonly());
}

export const requestedProfile = v.strictObject({
  /** Null lets the app choose the id. */
  id: v.nullable(integer(1, PEER_ID_MAX)),
  name: shortString,
  host: shortString,
  port: integer(0, 65_535),
});

export const startForm = v.strictObject({
  ...requestedProfile.entries,
  /** The group's name; empty if it has none yet. */
  groupName: shortString,
});

export const joinForm = v.strictObject({
  ...requestedProfile.entries,
  /** `host:port` or `id:host:port`; empty when an invite is given. */
  seed: shortString,
  /** Invite link; empty when a seed is given. */
  inviteLink: link,
  /** A short code that a member has read out; empty if another of the user's peers on this machine is a member. */
  code: shortString,
});

/** A group's folder name. It becomes part of paths, so it must not allow traversal. */
export const group = v.pipe(v.string(), v.regex(/^[\w-]{1,64}$/));

export const message = v.pipe(v.string(), v.regex(MESSAGE_ID));

/** The id of a journalled request: shared/taps.ts. */
export const tap = v.optional(v.pipe(v.string(), v.regex(TAP_ID)));

export const topic = v.pipe(v.string(), v.regex(TOPIC_ID));

/** The number of an option in a list. */
export const option = integer(1, OPTIONS_MAX);

export const newOption = { label: shortString, seats: integer(0, SEATS_MAX) };
/** The number of an occurrence of a series. */
export const occurrence = v.optional(integer(1, OCCURRENCES_MAX));

/** An iCalendar file, which has an entry for each moved occurrence of a series. */
export const calendarText = v.pipe(v.string(), v.maxLength(8_000_000));

export const eventTime = integer(0, EVENT_TIME_MAX - 1);

export const schedule = v.strictObject({
  isAllDay: v.boolean(),
  start: eventTime,
  end: v.nullable(eventTime),
  place: text,
  rule: v.exactOptional(
    v.strictObject({
      every: v.picklist(INTERVALS),
      zone: v.pipe(v.string(), v.regex(ZONE_NAME)),
      last: v.nullable(integer(1, OCCURRENCES_MAX)),
      wall: v.optional(v.strictObject({ start: eventTime, end: eventTime })),
    }),
  ),
});

/** The public key of a member or an invite. */
export const key = v.pipe(v.string(), v.regex(PEER_KEY));

/** A file's metadata, as the sender states it. */
export const fileMetadataFields = {
  name: shortString,
  media: v.picklist(MEDIA),
  /** Display size in pixels; 0 if unknown. */
  width: integer(0, PIXELS_MAX),
  height: integer(0, PIXELS_MAX),
  thumbnail: bytes(THUMBNAIL_BYTES_MAX),
};

export const linkPreview = v.strictObject({
  address: shortString,
  title: shortString,
  site: shortString,
  picture: bytes(THUMBNAIL_BYTES_MAX),
});

/** The fields of a `DraftScope`. */
export const draftScope = { topic: v.optional(topic), thread: v.optional(message) };

/** Where a new message stands. See `Text`. */
export const placement = {
  topic: v.optional(topic),
  thread: v.optional(message),
  isThreadOnly: v.optional(v.boolean()),
};

export const draftTarget = v.variant('kind', [
  v.strictObject({ kind: v.literal('reply'), message }),
  v.strictObject({
    kind: v.literal('edit'),
    message,
    /** The message's current text. */
    text,
    /** The edited text so far. The draft of a new message is kept separately. */
    typed: text,
  }),
]);

export const notificationLevel = v.picklist(['off', 'calls', 'all']);

/** A field has a default if older versions did not write it. */
export const MEDIA_DEVICE_KINDS = ['audioinput', 'audiooutput', 'videoinput'] as const;

/** The app's call window gets new ids at each start, so a device is also known by its label. */
export const mediaDevice = v.strictObject({
  kind: v.picklist(MEDIA_DEVICE_KINDS),
  deviceId: shortString,
  label: shortString,
});

export const settings = v.strictObject({
  language: v.picklist(LANGUAGE_CHOICES),
  theme: v.picklist(['system', 'light', 'dark']),
  statusPanel: v.boolean(),
  /** Shows the protocol's details: election rows, and in touch mode also numbers and the “Under the hood” tab. */
  showsProtocol: v.boolean(),
  /** The user has switched election rows off. Until then, groups with typed ids show them even without `showsProtocol`. */
  hidesElections: v.optional(v.boolean()),
  /** The default notification level, for groups that the user is not looking at. Each group can override it. */
  notifications: notificationLevel,
  /** Notifications show the author and the text. */
  notificationPreviews: v.boolean(),
  /** The words that notify like a mention, as the user has typed them (shared/view/own-words.ts). */
  ownWords: v.optional(
    v.pipe(v.string(), v.maxLength(OWN_WORDS_LENGTH_MAX), v.regex(/^[^\p{Cc}\p{Cs}]*$/u)),
  ),
  quietHours: v.optional(v.pipe(v.string(), v.regex(QUIET_HOURS))),
  /** How many hours before an event the user is reminded; missing for the default. */
  reminderLead: v.optional(v.picklist(LEAD_HOURS)),
  /** Sends and shows typing indicators. */
  typingIndicators: v.boolean(),
  /** Sends and shows read receipts. */
  readReceipts: v.boolean(),
  /** Shares this peer's protocol trace with members who open the inspector. */
  shareProtocol: v.boolean(),
  /** Local discovery: finds members and advertised groups on the local network, and can be found there. */
  nearby: v.boolean(),
  /** Shows the invite requests of people who ask to join. */
  inviteRequests: v.optional(v.boolean(), true),
  /** The user has been told, before the first call, who learns their address. */
  knowsCalls: v.optional(v.boolean()),
  /** The microphone, speaker and camera that the user has last chosen in a call on this device. */
  callDevices: v.optional(listOf(mediaDevice, MEDIA_DEVICE_KINDS.length)),
  /** Spell checking in the composer. */
  spelling: v.boolean(),
  /** Offers a link preview when the user types a link. The site is contacted only after a click. */
  linkPreviews: v.optional(v.boolean(), false),
  /** Closing the window keeps the app running in the tray, where the system has one. */
  keepRunning: v.boolean(),
  /** Starts the app at login, without a window. */
  startAtLogin: v.boolean(),
  /**
   * Implies the two settings above, and blocks sleep while on mains power, so that the group has a peer that is always
   * online. Null until the user has been offered it.
   */
  alwaysOn: v.optional(v.nullable(v.boolean()), null),
  textSize: v.picklist(TEXT_SIZES),
  diskQuotaGb: v.optional(v.picklist(FILE_QUOTAS_GB), 10),
  /** The URL of the website that invitations point to; overrides the build's default. */
  site: v.optional(
    v.pipe(
      v.string(),
      v.check((site) => parseSite(site) === site),
    ),
  ),
});
