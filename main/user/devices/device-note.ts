/** The messages of multi-device sync: sealed notes in the channel `devices`. */
import { DEVICE_KINDS, type InstallationId } from '../../../shared/ipc/devices.ts';
import { integer, key, shortString, link, message, topic } from '../../../shared/ipc/schemas.ts';
import { NAME_BYTES_MAX, TIME_MAX } from '../../../shared/model.ts';
import { membershipSchema } from '../../groups/settings/settings-schema.ts';
import { encodeNote } from '../common/note-format.ts';
import { oldChoices, rowsOfChoices } from '../../groups/synced/old-formats.ts';
import { rowsSchema } from '../../groups/synced/synced-values.ts';
import * as v from 'valibot';
import type { Inferred } from '../../../shared/util/inferred.ts';
import { parseDeviceLink } from '../../peer/keys/invite.ts';
import { NOTE_BYTES_MAX } from '../../peer/note.ts';

/** An Ed25519 public key: see device-key.ts. */
export const installationId = key;
/** An Ed25519 signature in base64url. */
const proof = v.pipe(v.string(), v.regex(/^[\w-]{86}$/));
const seq = integer(0, Number.MAX_SAFE_INTEGER);
const groupId = membershipSchema.entries.origin;

export const profileSchema = v.object({
  id: installationId,
  name: v.pipe(v.string(), v.maxLength(NAME_BYTES_MAX)),
  kind: v.picklist(DEVICE_KINDS),
  /** The device is a browser peer loaded from the website. It can reach only groups that use the mailbox. */
  isOnSite: v.optional(v.boolean()),
  /** Incremented at each renaming, since notes in different groups arrive in any order. */
  version: v.optional(seq),
  linkedAt: v.optional(integer(0, TIME_MAX)),
});

/** How a device describes itself. */
export type DeviceProfile = v.InferOutput<typeof profileSchema>;

export const vouchedSchema = v.object({
  ...profileSchema.entries,
  /** See `DeviceView.isVouched`. */
  isVouched: v.optional(v.boolean()),
});

export type VouchedProfile = v.InferOutput<typeof vouchedSchema>;

export const deviceProofSchema = v.object({ id: installationId, proof });

/** A device's signature that proves that it owns a key in a group. */
export type DeviceProof = v.InferOutput<typeof deviceProofSchema>;

export const readMarksSchema = v.object({
  readTo: seq,
  readIn: v.optional(v.record(topic, seq)),
  readPending: v.optional(v.record(key, message)),
});

const offerFields = v.object({
  /** `GroupSettings.origin`. */
  group: groupId,
  /** A device link. */
  invite: link,
  /** The user's name in that group. */
  name: shortString,
  /** Which device owns each of the user's keys in the group. The sender may go offline before it can send its own proof. */
  keys: v.optional(v.record(key, deviceProofSchema)),
  /** The offer's provenance: the devices that have passed the group on to the sender, oldest first. See trust.ts. */
  offeredBy: v.optional(v.array(installationId)),
  marks: v.optional(readMarksSchema),
  /** When the user chose to stay out, if the sender does. The join must know that. */
  stayedOutAt: v.optional(integer(0, TIME_MAX)),
  values: v.optional(rowsSchema),
});

export const groupOfferSchema = v.pipe(
  v.object({ ...offerFields.entries, choices: v.optional(oldChoices) }),
  v.transform(({ choices, ...offer }): v.InferOutput<typeof offerFields> =>
    choices === undefined
      ? offer
      : { ...offer, stayedOutAt: choices.stayedOutAt, values: rowsOfChoices(offer.group, choices) },
  ),
);

/** What a device needs to join one of the user's groups. */
export type GroupOffer = Inferred<typeof groupOfferSchema>;

/** The key of the invite in a device link; null if the link is malformed. */
export function inviteKeyOf(deviceLink: string): string | null {
  const parsed = parseDeviceLink(deviceLink);
  return parsed.ok ? parsed.value.bearerInvite.invite.key : null;
}

/** Caps the length of `offeredBy`. Otherwise the thief of a device could pad it until the offer exceeds the size limit of a note. */
export const OFFERED_BY_MAX = 16;

/** Appends `sender`, the device whose note has carried the offer, to the offer's provenance. */
export function withProvenance<Offer extends Pick<GroupOffer, 'offeredBy'>>(
  sender: InstallationId,
  offer: Offer,
): Offer {
  return { ...offer, offeredBy: [...(offer.offeredBy ?? []), sender].slice(-OFFERED_BY_MAX) };
}

export const deviceNote = v.variant('kind', [
  // Sent in one of the user's groups. `state` is about that group; `groups` and `left` are about other groups.
  v.object({
    kind: v.literal('state'),
    device: profileSchema,
    /** The signature of the device's proof of the key of the note's author. */
    proof,
    marks: readMarksSchema,
    choices: v.optional(oldChoices),
  }),
  v.object({ kind: v.literal('values'), values: rowsSchema }),
  v.object({ kind: v.literal('groups'), groups: v.array(groupOfferSchema) }),
  /** The user has left the group. Only the memberships with these keys end, never a later one. */
  v.object({ kind: v.literal('left'), group: groupId, keys: v.array(key) }),

  // The pairing protocol: the new device sends `hello`, receives a `number`, then `groups` and a `grant` or a `refusal`, and sends `done`.
  v.object({ kind: v.literal('hello'), device: profileSchema }),
  v.object({ kind: v.literal('number'), number: v.pipe(v.string(), v.regex(/^\d{6}$/)) }),
  v.object({ kind: v.literal('grant'), devices: v.array(vouchedSchema), groups: seq }),
  v.object({ kind: v.literal('refusal') }),
  v.object({ kind: v.literal('done') }),
]);

export type DeviceNote = Inferred<typeof deviceNote>;

/** Packs offers into as few notes as possible. An oversized offer loses its marks and values, which later notes bring, but never its no. */
export function notesWithOffers(offers: readonly GroupOffer[]): readonly DeviceNote[] {
  const fitsInOneNote = (groups: GroupOffer[]): boolean =>
    encodeNote({ kind: 'groups', groups }).length <= NOTE_BYTES_MAX;
  const parts: GroupOffer[][] = [];
  for (const fullOffer of offers) {
    const { group, invite, name, offeredBy, stayedOutAt } = fullOffer;
    const bare = { group, invite, name, offeredBy, stayedOutAt };
    const offer = fitsInOneNote([fullOffer]) ? fullOffer : bare;
    const last = parts.at(-1);
    if (last !== undefined && fitsInOneNote([...last, offer])) last.push(offer);
    else parts.push([offer]);
  }
  return parts.map((groups) => ({ kind: 'groups', groups }));
}
