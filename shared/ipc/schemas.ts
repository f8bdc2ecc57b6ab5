/**
 * The bounded schemas that request arguments are built from. Some also validate the settings file. Unknown fields are
 * errors.
 */
import * as v from 'valibot';
import { parseSite } from '../invites/site.ts';
import { MESSAGE_ID, PEER_ID_MAX, PEER_KEY, TOPIC_ID } from '../model.ts';
import { MEDIA, PIXELS_MAX, THUMBNAIL_BYTES_MAX } from '../record/attachment.ts';
import { OPTIONS_MAX, SEATS_MAX } from '../record/list.ts';
import { LANGUAGE_CHOICES } from '../i18n/texts.ts';
import { FILE_QUOTAS_GB, TEXT_SIZES } from './contract.ts';

/**
 * Longest text of a message or draft, in UTF-16 units. Four times the peer's limit, so that a moderately long text gets
 * the peer's own TOO_LONG error; beyond this the request is refused.
 */
export const TEXT_LENGTH_MAX = 256 * 1024;

/** Longest one-line value: names, hosts, keys, folders. */
export const LINE_LENGTH_MAX = 4096;

/** Longest URL, or text with an invite link; an invite link lists a group's addresses. */
const LINK_LENGTH_MAX = 64 * 1024;

export const line = v.pipe(v.string(), v.maxLength(LINE_LENGTH_MAX));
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

export const peerProfile = {
  id: v.nullable(integer(1, PEER_ID_MAX)),
  name: line,
  host: line,
  port: integer(0, 65_535),
};

/** A group's folder name. It becomes part of paths, so it must not allow traversal. */
export const group = v.pipe(v.string(), v.regex(/^[\w-]{1,64}$/));

export const message = v.pipe(v.string(), v.regex(MESSAGE_ID));

export const topic = v.pipe(v.string(), v.regex(TOPIC_ID));

/** The number of an option in a list. */
export const option = integer(1, OPTIONS_MAX);

export const newOption = { label: line, seats: integer(0, SEATS_MAX) };

/** The public key of a member or an invite. */
export const key = v.pipe(v.string(), v.regex(PEER_KEY));

/** A file's metadata, as the sender states it. */
export const fileMetadataFields = {
  name: line,
  media: v.picklist(MEDIA),
  /** Display size in pixels; 0 if unknown. */
  width: integer(0, PIXELS_MAX),
  height: integer(0, PIXELS_MAX),
  thumbnail: bytes(THUMBNAIL_BYTES_MAX),
};

export const linkPreview = v.strictObject({
  address: line,
  title: line,
  site: line,
  picture: bytes(THUMBNAIL_BYTES_MAX),
});

export const draftTarget = v.variant('kind', [
  v.strictObject({ kind: v.literal('reply'), message }),
  v.strictObject({ kind: v.literal('edit'), message, text, typed: text }),
]);

export const notificationLevel = v.picklist(['off', 'calls', 'all']);

export const inviteReach = v.picklist(['here', 'elsewhere']);

export const settings = v.strictObject({
  language: v.picklist(LANGUAGE_CHOICES),
  theme: v.picklist(['system', 'light', 'dark']),
  statusPanel: v.boolean(),
  protocol: v.boolean(),
  hidesElections: v.optional(v.boolean()),
  notifications: notificationLevel,
  previews: v.boolean(),
  showWriting: v.boolean(),
  showReading: v.boolean(),
  shareProtocol: v.boolean(),
  nearby: v.boolean(),
  spelling: v.boolean(),
  /** Older versions did not write it. */
  linkPreviews: v.optional(v.boolean(), false),
  keepRunning: v.boolean(),
  startAtLogin: v.boolean(),
  // Older versions did not write it.
  alwaysOn: v.optional(v.nullable(v.boolean()), null),
  textSize: v.picklist(TEXT_SIZES),
  // Older versions did not write it.
  fileRoom: v.optional(v.picklist(FILE_QUOTAS_GB), 10),
  site: v.optional(
    v.pipe(
      v.string(),
      v.check((site) => parseSite(site) === site),
    ),
  ),
});
