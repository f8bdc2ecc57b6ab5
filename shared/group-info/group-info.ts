/**
 * The group info (pins, description, picture) and the members' pictures, derived from control records in log order.
 * Pending records apply too, so that all of it works without a quorum.
 *
 * - Every member may change the group info, unless an admin has restricted that to admins.
 * - A description ends when its text is deleted. The one before it does not return.
 * - A pin ends when its message is deleted, hidden or expired. Unhiding does not restore it.
 * - A member's picture is set by that member alone. An heir has the earlier person's until they set or remove one.
 */
import {
  type Attribution,
  type MessageId,
  type PeerKey,
  type PersonKey,
  type Seq,
  signerOf,
} from '../model.ts';
import { type Message, retainableCopy } from '../protocol/types.ts';
import { deletionTargetOf } from '../record/device-deletion.ts';
import { PINS_MAX } from '../record/group-info-limits.ts';
import { type InfoChange, type PictureFile, isInfoChangePermitted } from '../record/group-info.ts';
import {
  type Payload,
  payloadOf,
  type DecodedMessage,
  type SignatureCheck,
} from '../record/payload.ts';
import {
  ADMIN_DELETION,
  ADMIN_GROUP_INFO,
  DESCRIPTION,
  GROUP_INFO,
  HIDING,
  MEMBER_PICTURE,
} from '../record/record-types.ts';
import { decodeRecord, recordTypeOf } from '../record/record.ts';
import { latestHeirOf } from '../record/roster/inheritances.ts';
import type { Roster } from '../record/roster/roster.ts';
import type { DescriptionView, PinView } from '../status/group-info.ts';

/** A pin may follow its message's deletion in the log, if the two were concurrent. This many deletions are remembered for that. */
const DELETIONS_KEPT = 1_000;

const TYPES: ReadonlySet<unknown> = new Set([
  DESCRIPTION,
  GROUP_INFO,
  ADMIN_GROUP_INFO,
  MEMBER_PICTURE,
  HIDING,
  ADMIN_DELETION,
]);

const NO_SALT = new Uint8Array(0);

/** A picture with the record that set it. */
export interface PictureRecord extends PictureFile, Attribution {
  readonly message: MessageId;
  /** The device that wrote the record, and has the file first. */
  readonly device: PeerKey;
  /** The record's random salt. Empty after {@link GroupInfo.trackDecoded}, which only exports call. */
  readonly salt: Uint8Array;
}

/** The text of a DESCRIPTION record. */
interface DescriptionText extends RecordSource {
  readonly text: string;
}

/** A description that is no longer in force, and not erased yet. */
export interface ReplacedDescription extends Pick<RecordSource, 'by' | 'device' | 'id'> {
  /** The last final record that has adopted it. */
  readonly adoptedBy: MessageId;
}

/** Which record made a change, who wrote it, and when. */
interface RecordSource extends Attribution {
  readonly id: MessageId;
  readonly device: PeerKey;
  readonly salt: Uint8Array;
}

/** A record, with its author's rights at that point of the log. */
interface Step {
  readonly record: RecordSource;
  readonly payload: Payload;
  readonly isAdmin: boolean;
  /** Verifies a deletion's signature lazily, only once a pin depends on it. The signatures of other steps are already verified. */
  readonly hasValidSignature: () => boolean;
}

type Rights = Pick<
  Roster,
  'admins' | 'isAuthorised' | 'isFinalAdmin' | 'isAuthorisedByFinalLog' | 'personOf'
>;

/** The info at one point of the log. */
class InfoState {
  /** Oldest first, each with the author of its message. */
  pins = new Map<MessageId, PinView & { readonly author: PersonKey; readonly expiresAt: number }>();
  /** The text, or the id of the DESCRIPTION that has it. */
  description: DescriptionView | (RecordSource & { readonly adopts: MessageId }) | null = null;
  picture: PictureRecord | null = null;
  /** Null for a picture that its owner has removed. */
  memberPictures = new Map<PersonKey, PictureRecord | null>();
  isRestricted = false;
  /** The latest deletions, keyed by target and author, each with its deferred signature check. */
  #deletions = new Map<string, Step['hasValidSignature']>();
  #hidden = new Set<MessageId>();
  #deletedByAdmins = new Set<MessageId>();

  copy(): InfoState {
    const copy = Object.assign(new InfoState(), this);
    copy.pins = new Map(this.pins);
    copy.memberPictures = new Map(this.memberPictures);
    copy.#deletions = new Map(this.#deletions);
    copy.#hidden = new Set(this.#hidden);
    copy.#deletedByAdmins = new Set(this.#deletedByAdmins);
    return copy;
  }

  apply({ isAdmin, hasValidSignature, record, payload }: Step): void {
    const { by } = record;
    if (payload.kind === 'deletion' && payload.asAdmin) {
      if (!isAdmin) return;
      this.#deletedByAdmins.add(payload.message);
      this.pins.delete(payload.message);
    } else if (payload.kind === 'deletion') this.#delete(payload.message, by, hasValidSignature);
    else if (payload.kind === 'hiding' && isAdmin) this.#hide(payload.message, payload.isHidden);
    else if (payload.kind === 'member-picture')
      this.memberPictures.set(by, payload.picture && pictureRecordOf(payload.picture, record));
    else if (payload.kind === 'group-info' && (isAdmin || !payload.asAdmin)) {
      if (isInfoChangePermitted(payload.change, payload.asAdmin, this.isRestricted))
        this.#change(payload.change, record);
    }
  }

  #change(change: InfoChange, record: RecordSource): void {
    const attribution = { by: record.by, at: record.at };
    switch (change.verb) {
      case 'pin': {
        const { author, expiresAt = Infinity, message } = change;
        if (this.pins.has(message) || this.isGone(message, author)) return;
        if (this.pins.size >= PINS_MAX) this.#dropExpiredPin(record.at);
        if (this.pins.size < PINS_MAX)
          this.pins.set(message, { message, author, expiresAt, ...attribution });
        return;
      }
      case 'unpin':
        this.pins.delete(change.message);
        return;
      case 'adopt':
        this.description = { ...record, adopts: change.description };
        return;
      case 'describe':
        this.description = change.text === '' ? null : { text: change.text, ...attribution };
        return;
      case 'picture':
        this.picture = change.picture && pictureRecordOf(change.picture, record);
        return;
      case 'restrict':
        this.isRestricted = change.isOn;
    }
  }

  /** The new pin's time decides, so that all peers agree. Only the pin that expires first goes, since its author's clock may be ahead. */
  #dropExpiredPin(at: number): void {
    const expired = [...this.pins.values()].filter(({ expiresAt }) => expiresAt <= at);
    const [first] = expired.sort((a, b) => a.expiresAt - b.expiresAt);
    if (first !== undefined) this.pins.delete(first.message);
  }

  #hide(messageId: MessageId, isHidden: boolean): void {
    if (isHidden) {
      this.#hidden.add(messageId);
      this.pins.delete(messageId);
    } else this.#hidden.delete(messageId);
  }

  #delete(messageId: MessageId, by: PersonKey, hasValidSignature: Step['hasValidSignature']): void {
    if (this.pins.get(messageId)?.author === by && hasValidSignature()) this.pins.delete(messageId);
    const key = `${messageId} ${by}`;
    if (!this.#deletions.has(key)) this.#deletions.set(key, hasValidSignature);
    const [oldest] = this.#deletions.size > DELETIONS_KEPT ? this.#deletions.keys() : [];
    if (oldest !== undefined) this.#deletions.delete(oldest);
  }

  isGone(messageId: MessageId, author: PersonKey): boolean {
    return this.#hidden.has(messageId) || this.isDeleted(messageId, author);
  }

  isDeleted(messageId: MessageId, author: PersonKey): boolean {
    return (
      this.#deletedByAdmins.has(messageId) ||
      this.#deletions.get(`${messageId} ${author}`)?.() === true
    );
  }
}

/** Derives the group info from the final records, with the pending ones applied on top. */
export class GroupInfo {
  readonly #hasValidSignature: SignatureCheck;
  readonly #final = new InfoState();
  readonly #pending = new Map<MessageId, Step>();
  /** The state with the pending records applied; computed lazily. */
  #withPending: InfoState | null = null;
  /** The DESCRIPTION records without a final deletion, by id. */
  readonly #texts = new Map<MessageId, DescriptionText & { adoptedBy?: MessageId }>();
  /** Before the first pin, only the deletion of a description can change the info. */
  #hasSeenPin = false;

  constructor(hasValidSignature: SignatureCheck) {
    this.#hasValidSignature = hasValidSignature;
  }

  /** Applies a final message; call in log order, after the roster. Returns true if the info may have changed. */
  applyFinal(message: Message & { readonly seq: Seq }, rights: Rights): boolean {
    const { author, id, seq } = message;
    const step = this.#stepOf(message, rights, () => rights.isFinalAdmin(author, seq));
    if (step === null) return false;
    if (step.payload.kind === 'deletion' || rights.isAuthorisedByFinalLog(author))
      this.#final.apply(step);
    this.#pending.delete(id);
    this.#withPending = null;
    this.#trackText(step);
    const mayChange = this.#mayChange(step);
    this.#settleText(step);
    return mayChange;
  }

  #trackText({ payload, record }: Step): void {
    if (payload.kind === 'description' && !this.#texts.has(record.id))
      this.#texts.set(record.id, { ...record, text: payload.text });
  }

  /** Applies a final adoption or deletion to its text. A void adoption counts too, so that its text is erased. */
  #settleText({ payload, record }: Step): void {
    if (payload.kind === 'group-info' && payload.change.verb === 'adopt') {
      const text = this.#texts.get(payload.change.description);
      if (text?.device === record.device) text.adoptedBy = record.id;
    } else if (payload.kind === 'deletion') {
      const text = this.#texts.get(payload.message);
      if (text !== undefined && this.#final.isDeleted(text.id, text.by))
        this.#texts.delete(text.id);
    }
  }

  /** Applies a pending message. Returns true if the info may have changed. */
  applyPending(message: Message, rights: Rights): boolean {
    const { author, id } = message;
    const step = this.#stepOf(message, rights, () => rights.admins.has(author));
    // A text needs no rights. In a welcome it arrives after the control records, and so after its author's removal.
    if (step?.payload.kind === 'description') {
      this.#trackText(step);
      return true;
    }
    if (step === null || this.#pending.has(id) || !rights.isAuthorised(author)) return false;
    this.#pending.set(id, step);
    this.#withPending?.apply(step);
    return this.#mayChange(step);
  }

  /** Like {@link applyPending}, for a decoded message whose signature is already verified. */
  trackDecoded(message: DecodedMessage, rights: Pick<Rights, 'admins'>): void {
    const { author, id, payload, sentAt } = message;
    const device = signerOf(message);
    const record = { id, device, by: author, at: sentAt, salt: NO_SALT };
    const isAdmin = rights.admins.has(device);
    const step = { record, payload, isAdmin, hasValidSignature: () => true };
    this.#pending.set(id, step);
    this.#trackText(step);
    this.#withPending = null;
  }

  #stepOf(message: Message, rights: Rights, isAdmin: () => boolean): Step | null {
    const { author, body, id, sentAt } = message;
    const isDeletion = deletionTargetOf(body) !== null;
    if (!isDeletion && !(TYPES.has(recordTypeOf(body)) && this.#hasValidSignature(message)))
      return null;
    const copy = retainableCopy(message);
    // A malformed record sets no picture.
    const salt = decodeRecord(copy.body)?.salt ?? NO_SALT;
    const record = { id, device: author, by: rights.personOf(author), at: sentAt, salt };
    const hasValidSignature = (): boolean => this.#hasValidSignature(copy);
    const payload = payloadOf(copy.body);
    return { record, payload, isAdmin: !isDeletion && isAdmin(), hasValidSignature };
  }

  #mayChange({ payload }: Step): boolean {
    if (payload.kind === 'group-info' && payload.change.verb === 'pin') this.#hasSeenPin = true;
    if (payload.kind === 'deletion' && this.#texts.has(payload.message)) return true;
    return payload.kind === 'deletion' || payload.kind === 'hiding' ? this.#hasSeenPin : true;
  }

  get #current(): InfoState {
    if (this.#pending.size === 0) return this.#final;
    if (this.#withPending !== null) return this.#withPending;
    this.#withPending = this.#final.copy();
    for (const step of this.#pending.values()) this.#withPending.apply(step);
    return this.#withPending;
  }

  /** The pins whose messages have not expired by `now`, the latest first. */
  pinsAt(now: number): readonly PinView[] {
    return [...this.#current.pins.values()]
      .filter(({ expiresAt }) => expiresAt > now)
      .map(({ at, by, message }) => ({ message, by, at }))
      .reverse();
  }

  /** When the next pin after `now` expires; Infinity if none does. */
  nextPinExpiry(now: number): number {
    const times = [...this.#current.pins.values()].map(({ expiresAt }) => expiresAt);
    return Math.min(...times.filter((time) => time > now));
  }

  get description(): DescriptionView | null {
    const { description } = this.#current;
    if (description === null || 'text' in description) return description;
    const text = this.#textInForce;
    return text && { text: text.text, by: description.by, at: description.at };
  }

  /** The DESCRIPTION record in force; null if there is none, or it is deleted. */
  get descriptionRecord(): Pick<RecordSource, 'by' | 'id'> | null {
    return this.#textInForce;
  }

  get #textInForce(): DescriptionText | null {
    const { description } = this.#current;
    if (description === null || 'text' in description) return null;
    const text = this.#texts.get(description.adopts);
    if (text?.device !== description.device) return null;
    return this.#current.isDeleted(text.id, text.by) ? null : text;
  }

  /** The descriptions that the final log has replaced or never put in force, unless a pending record adopts or deletes them. */
  replacedDescriptions(): readonly ReplacedDescription[] {
    if (this.#texts.size === 0) return [];
    const { description } = this.#final;
    const adopted = new Set(
      description !== null && 'adopts' in description ? [description.adopts] : [],
    );
    for (const { payload } of this.#pending.values())
      if (payload.kind === 'group-info' && payload.change.verb === 'adopt')
        adopted.add(payload.change.description);
    return [...this.#texts.values()].flatMap(({ adoptedBy, by, device, id }) =>
      adoptedBy === undefined || adopted.has(id) || this.#current.isDeleted(id, by)
        ? []
        : { adoptedBy, by, device, id },
    );
  }

  get picture(): PictureRecord | null {
    return this.#current.picture;
  }

  get isRestricted(): boolean {
    return this.#current.isRestricted;
  }

  /** Whether a message by this author is hidden, or among the latest deletions. */
  isGone(messageId: MessageId, author: PersonKey): boolean {
    return this.#current.isGone(messageId, author);
  }

  /** An earlier person has their heir's picture, as they have their heir's name. */
  pictureOf(who: PersonKey, heirs: Roster['heirs']): PictureRecord | null {
    return this.#lastChoiceOf(latestHeirOf(who, heirs), heirs) ?? null;
  }

  /** Undefined if neither this person nor one from whom they have inherited has ever set or removed a picture. */
  #lastChoiceOf(who: PersonKey, heirs: Roster['heirs']): PictureRecord | null | undefined {
    const own = this.#current.memberPictures.get(who);
    if (own !== undefined) return own;
    return [...heirs]
      .filter(([, heir]) => heir === who)
      .map(([earlier]) => this.#lastChoiceOf(earlier, heirs))
      .findLast((choice) => choice !== undefined);
  }

  /**
   * The pictures whose files must be kept: the current ones, and each device's last pending one, because the log may order
   * concurrent changes differently from how they arrived here.
   */
  picturesToKeep(): readonly { readonly of: PersonKey | null; readonly picture: PictureRecord }[] {
    const { isRestricted, memberPictures, picture } = this.#current;
    const candidates = new Map<string, readonly [PersonKey | null, PictureRecord | null]>();
    for (const { isAdmin, record, payload } of this.#pending.values()) {
      const addCandidate = (of: PersonKey | null, file: PictureFile | null): unknown =>
        candidates.set(`${of} ${record.device}`, [of, file && pictureRecordOf(file, record)]);
      if (payload.kind === 'member-picture') addCandidate(record.by, payload.picture);
      if (payload.kind !== 'group-info' || payload.change.verb !== 'picture') continue;
      if (isAdmin || !isRestricted) addCandidate(null, payload.change.picture);
    }
    const all = [[null, picture] as const, ...memberPictures, ...candidates.values()];
    return all.flatMap(([of, kept]) => (kept === null ? [] : [{ of, picture: kept }]));
  }
}

function pictureRecordOf(file: PictureFile, { id, ...source }: RecordSource): PictureRecord {
  return { message: id, ...file, ...source };
}
