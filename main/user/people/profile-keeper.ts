/**
 * The user's one name and picture. Each change is copied once into every group and chat, as ordinary records, and sent to
 * the user's other devices and recovery files. Until the first change the profile is that of the oldest group. A name that the profile never had is a nickname,
 * and stays.
 */
import { currentDevicesOf } from '../../../shared/direct-partner.ts';
import { stripPicture } from '../../../shared/files/strip-metadata.ts';
import { pictureTypeOf } from '../../../shared/group-info/picture-format.ts';
import type { ProfileView } from '../../../shared/ipc/people.ts';
import type { MemberDevice, PeerError } from '../../../shared/model.ts';
import { isSameName } from '../../../shared/names.ts';
import { personKeyOf, selfMemberOf } from '../../../shared/persons.ts';
import { base64UrlOf, bytesOfBase64Url } from '../../../shared/util/base64.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { ok, type Result } from '../../../shared/util/result.ts';
import { sha256 } from '../../peer/keys/identity.ts';
import { memberNameError } from '../../peer/peer-options.ts';
import { hexOf } from '../../util/bytes.ts';
import { allInTimeSlices, wallNow } from '../../util/clock.ts';
import { isDeepEqual } from '../../util/deep-equal.ts';
import { StoredDocument } from '../../groups/store/stored-document.ts';
import { localised, notReady, reasonText } from '../../groups/error-text.ts';
import type { ActiveMembership } from '../common/active-membership.ts';
import { lastWriteOf, timestampAfter } from '../common/last-writer-wins.ts';
import { oldestFirst, ownColourOf } from './device-proofs.ts';
import {
  carriesProfile,
  type PeopleContext,
  type PeopleServiceDeps,
  sendNote,
} from './people-context.ts';
import { PROFILE_TABLE } from './profile-table.ts';
import { LISTED_MAX, type NoteOfKind, type Profile, profileSchema } from './people-note.ts';
import * as v from 'valibot';

/** A change that is dated further ahead is ignored: a thief could otherwise make one that no later change outdates. */
const AHEAD_MAX_MS = 366 * DAY_MS;

const FORMER_NAMES_MAX = 16;

/** The time of a name or picture that was taken over from a group. Any choice of the user's is later. */
const ADOPTED_AT = 1;

const schema = v.object({
  profile: profileSchema,
  /** The picture's file, in base64url. Absent while another device's picture has not arrived. */
  bytes: v.optional(v.string()),
  /** By `GroupRef`: the timestamps of the name and the picture that the group has got. */
  copied: v.record(v.string(), v.object({ name: v.number(), picture: v.number() })),
  /** The profile's earlier names, oldest first. Absent until the first change under this version. */
  formerNames: v.optional(v.array(v.string())),
  /** The user's other devices that have this profile, by id or key, and each recovery file with each group that holds it for the file. */
  told: v.array(v.string()),
});

type ProfileState = v.InferOutput<typeof schema>;
type Outcome = Result<null, PeerError>;

export class ProfileKeeper {
  readonly #document: StoredDocument<ProfileState>;

  constructor({ settingsStore }: PeopleServiceDeps) {
    const empty = (): ProfileState => ({ profile: { ownNames: {} }, copied: {}, told: [] });
    this.#document = new StoredDocument<ProfileState>(settingsStore.store, {
      name: PROFILE_TABLE,
      schema,
      split: { bytes: 'whole' },
      empty: empty(),
      failSafe: (left, isHeadLost) => (isHeadLost ? empty() : left),
    });
  }

  get #profile(): Profile {
    return this.#document.data.profile;
  }

  async view(context: PeopleContext): Promise<ProfileView> {
    const name = this.shownName(context);
    const otherNames = context.memberships.flatMap((group) => {
      const own = {
        group: group.session.ref,
        name: ownNameIn(group),
        isKept: !this.#follows(group, name),
      };
      return own.name === name && !own.isKept ? [] : [own];
    });
    return {
      name,
      colour: ownColourOf(context),
      picture: await this.#shownPicture(context),
      otherNames,
    };
  }

  /** Empty without a group. */
  shownName(context: PeopleContext): string {
    const groups = oldestFirst(context, context.book.groups);
    const source = groups.find((group) => !this.#keepsName(group)) ?? groups[0];
    return this.#profile.name?.value ?? (source === undefined ? '' : ownNameIn(source));
  }

  async #shownPicture(context: PeopleContext): Promise<Uint8Array | null> {
    const { bytes } = this.#document.data;
    if (this.#profile.picture !== undefined)
      return bytes === undefined ? null : bytesOfBase64Url(bytes);
    return oldestPictureIn(context, context.book.groups);
  }

  #keepsName({ origin }: ActiveMembership): boolean {
    return this.#profile.ownNames[origin]?.isOn === true;
  }

  /** Whether a change of the profile renames the user in this group or chat. */
  #follows(group: ActiveMembership, shownName: string): boolean {
    const { formerNames = [] } = this.#document.data;
    const isProfiles = (name: string): boolean => isSameName(name, ownNameIn(group));
    return !this.#keepsName(group) && [shownName, ...formerNames].some(isProfiles);
  }

  /** Call before the profile's name changes. */
  #rememberName(context: PeopleContext): void {
    const { data } = this.#document;
    const names = new Set([...(data.formerNames ?? []), this.shownName(context)]);
    data.formerNames = [...names].slice(-FORMER_NAMES_MAX);
    // A chat has begun under the name in its group.
    const nicknames = context.memberships
      .filter((one) => this.#keepsName(one))
      .map(ownNameIn)
      .filter((name) => name !== data.profile.name?.value);
    for (const one of context.memberships)
      if (nicknames.includes(ownNameIn(one))) this.#setKeepsName(one, true);
  }

  async setName(context: PeopleContext, value: string): Promise<Outcome> {
    const problem = memberNameError(value);
    if (problem !== null) return notReady(reasonText(problem.reason));
    const name = { value, at: timestampAfter(this.#profile.name, wallNow()) };
    return this.#edit(context, { name });
  }

  async setPicture(context: PeopleContext, original: Uint8Array | null): Promise<Outcome> {
    const bytes = original && stripPicture(original);
    if (original !== null && (bytes === null || pictureTypeOf(bytes) === null))
      return notReady(reasonText('invalid-argument'));
    const file = bytes && fileOf(bytes);
    const picture = { file, at: timestampAfter(this.#profile.picture, wallNow()) };
    return this.#edit(
      context,
      { picture },
      { bytes: bytes === null ? undefined : base64UrlOf(bytes) },
    );
  }

  async setNameIn(
    context: PeopleContext,
    group: ActiveMembership,
    given: string | null,
  ): Promise<Outcome> {
    const shownName = this.shownName(context);
    const name = given ?? shownName;
    if (name !== ownNameIn(group)) {
      const renamed = localised(await group.peer.info.renameSelf({ name }));
      if (!renamed.ok) return renamed;
    }
    this.#setKeepsName(group, name !== shownName);
    this.#document.save();
    return ok(null);
  }

  #setKeepsName(group: ActiveMembership, isOn: boolean): void {
    if (isOn === this.#keepsName(group)) return;
    const { ownNames } = this.#profile;
    ownNames[group.origin] = { isOn, at: timestampAfter(ownNames[group.origin], wallNow()) };
    this.#document.data.told = [];
  }

  async #edit(
    context: PeopleContext,
    change: Partial<Profile>,
    file: Pick<ProfileState, 'bytes'> = {},
  ): Promise<Outcome> {
    const { data } = this.#document;
    const saved = await this.#document.transactDurably(() => {
      if (change.name !== undefined) this.#rememberName(context);
      this.#trackGroups(context);
      Object.assign(data, { ...file, profile: { ...data.profile, ...change }, told: [] });
    });
    if (!saved.ok) return saved;
    await this.#copyToGroups(context);
    return ok(null);
  }

  /** Call before a change, so that it also reaches the groups that are closed or being joined. */
  #trackGroups({ settingsStore }: PeopleContext): void {
    for (const ref of settingsStore.refs())
      this.#document.data.copied[ref] ??= { name: 0, picture: 0 };
  }

  /** Takes a note that a device of the user has written. */
  applyNote(context: PeopleContext, author: MemberDevice, note: NoteOfKind<'profile'>): void {
    const { name, ownNames, picture } = note.profile;
    if (
      [name, picture, ...Object.values(ownNames)].some(
        (one) => (one?.at ?? 0) > wallNow() + AHEAD_MAX_MS,
      )
    )
      return;
    const { data } = this.#document;
    const before = data.profile;
    if (mergeProfiles(before, note.profile).name !== before.name) this.#rememberName(context);
    const merged = mergeProfiles(before, note.profile);
    if (!isDeepEqual(merged, before)) {
      this.#trackGroups(context);
      if (merged.picture?.file?.hash !== before.picture?.file?.hash) data.bytes = undefined;
      Object.assign(data, { profile: merged, told: [] });
      for (const { origin, ref } of context.settingsStore.groups()) {
        const copied = data.copied[ref];
        if (
          copied === undefined ||
          !(note.groups.includes(origin) || context.devices.isWithheld(ref))
        )
          continue;
        if (merged.name !== before.name) copied.name = merged.name?.at ?? 0;
        if (merged.picture !== before.picture) copied.picture = merged.picture?.at ?? 0;
      }
    }
    if (isDeepEqual(merged, note.profile) && !data.told.includes(labelOf(author)))
      data.told.push(labelOf(author));
    this.#document.save();
  }

  async reconcile(context: PeopleContext): Promise<void> {
    this.#adoptName(context);
    await this.#adoptPicture(context);
    const { name, ownNames, picture } = this.#profile;
    if (name === undefined && picture === undefined && Object.keys(ownNames).length === 0) return;
    await this.#fetchPicture(context);
    await this.#copyToGroups(context);
    await this.#tellOwnDevices(context);
  }

  /** A restored device joins all groups at once, so it can't tell the name from a nickname by the oldest group. The file is told which it is. */
  #adoptName(context: PeopleContext): void {
    const { book, manager } = context;
    if (this.#profile.name !== undefined) return;
    if (!book.groups.some((group) => filesIn(context, group).length > 0)) return;
    if (manager.list().some(({ phase }) => phase.kind === 'opening')) return;
    const value = this.shownName(context);
    const isOnlyName = book.groups.every((group) => ownNameIn(group) === value);
    if (isOnlyName || memberNameError(value) !== null) return;
    const { data } = this.#document;
    this.#rememberName(context);
    this.#trackGroups(context);
    data.profile.name = { value, at: ADOPTED_AT };
    data.told = [];
    this.#document.save();
  }

  /** An earlier version kept the picture in each group alone. The one that the settings show goes to the groups that are joined from now on. An inherited one stays in its group. */
  async #adoptPicture(context: PeopleContext): Promise<void> {
    const own = context.book.groups.filter((group) => !hasInheritedPicture(group));
    const bytes = this.#profile.picture === undefined ? await oldestPictureIn(context, own) : null;
    if (bytes === null || this.#profile.picture !== undefined) return;
    const { data } = this.#document;
    for (const { joinedAt = 0, ref } of context.settingsStore.groups())
      if (joinedAt < context.startedAt)
        data.copied[ref] = { name: data.copied[ref]?.name ?? 0, picture: ADOPTED_AT };
    data.profile.picture = { file: fileOf(bytes), at: ADOPTED_AT };
    data.bytes = base64UrlOf(bytes);
    this.#document.save();
  }

  async #fetchPicture({ memberships }: PeopleContext): Promise<void> {
    const { data } = this.#document;
    const file = data.profile.picture?.file;
    if (!file || data.bytes !== undefined) return;
    for (const group of memberships) {
      if (selfMemberOf(group.status)?.picture?.size !== file.size) continue;
      const bytes = await readOwnPicture(group);
      if (bytes === null || hexOf(sha256(bytes)) !== file.hash) continue;
      // A note may have brought a newer picture meanwhile.
      if (data.profile.picture?.file?.hash === file.hash) data.bytes = base64UrlOf(bytes);
      this.#document.save();
      return;
    }
  }

  async #copyToGroups({ memberships, settingsStore }: PeopleContext): Promise<void> {
    const { copied } = this.#document.data;
    const before = JSON.stringify(copied);
    await allInTimeSlices(memberships, (group) => this.#copyTo(group));
    const refs = new Set(settingsStore.refs());
    for (const ref of Object.keys(copied)) if (!refs.has(ref)) delete copied[ref];
    if (JSON.stringify(copied) !== before) this.#document.save();
  }

  async #copyTo(group: ActiveMembership): Promise<void> {
    const { peer, session, status } = group;
    const self = selfMemberOf(status);
    if (self === null) return;
    const { bytes, formerNames, profile } = this.#document.data;
    const { name, picture } = profile;
    const copied = (this.#document.data.copied[session.ref] ??= this.#onJoined(group));
    // A further device has the user's name in the group only with the history.
    const isNameKnown =
      status.person === undefined || (status.commit > 0 && status.progress === null);
    if (name !== undefined && copied.name < name.at && isNameKnown) {
      // A change under an earlier version has left no former name.
      if (formerNames !== undefined && !this.#follows(group, name.value))
        this.#setKeepsName(group, true);
      const isRight = this.#keepsName(group) || self.name === name.value;
      if (isRight || (await peer.info.renameSelf({ name: name.value })).ok) copied.name = name.at;
    }
    // An inheritance can bring a picture after the user has removed theirs.
    const isUnwanted = picture?.file === null && hasInheritedPicture(group);
    if (picture === undefined || (copied.picture >= picture.at && !isUnwanted)) return;
    if (picture.file !== null && bytes === undefined) return;
    const file = bytes === undefined ? null : bytesOfBase64Url(bytes);
    const isRight = self.picture === undefined ? file === null : picture.at === ADOPTED_AT;
    if (isRight || (await peer.info.setPicture({ of: 'self', bytes: file })).ok)
      copied.picture = picture.at;
  }

  /** A group that was joined after the last change has the name that the user chose for it. A linked device finds the picture there too. */
  #onJoined(group: ActiveMembership): ProfileState['copied'][string] {
    const { name, picture } = this.#profile;
    const { direct, person } = group.status;
    const isLinked = person !== undefined;
    const isOther = name !== undefined && !isSameName(ownNameIn(group), name.value);
    if (!isLinked && direct === undefined && isOther) this.#setKeepsName(group, true);
    return { name: name?.at ?? 0, picture: isLinked ? (picture?.at ?? 0) : 0 };
  }

  async #tellOwnDevices(context: PeopleContext): Promise<void> {
    const { book, settingsStore } = context;
    const { data } = this.#document;
    const groups = settingsStore.groups().map(({ origin }) => origin);
    const ownNames = Object.entries(data.profile.ownNames)
      .filter(([origin]) => groups.includes(origin))
      .slice(0, LISTED_MAX / 2);
    const profile = { ...data.profile, ownNames: Object.fromEntries(ownNames) };
    const note = { kind: 'profile', profile, groups: groups.slice(0, LISTED_MAX) } as const;
    // A change meanwhile replaces the list, and so is sent by the next reconciliation.
    const { told } = data;
    for (const carrier of book.groups) {
      const { status } = carrier;
      const untold = currentDevicesOf(personKeyOf(status), status).filter(
        (device) => device.key !== status.key && !told.includes(labelOf(device)),
      );
      // Every group holds it for a file, since the user may leave any of them.
      const labelIn = (box: string): string => `${box} ${carrier.origin}`;
      const boxes = filesIn(context, carrier).filter((box) => !told.includes(labelIn(box)));
      if (untold.length + boxes.length === 0 || !carriesProfile(context, carrier)) continue;
      const keys = untold.map(({ key }) => key);
      if ((await sendNote(carrier, note, keys, boxes)) === null) continue;
      told.push(...untold.map(labelOf), ...boxes.map(labelIn));
      this.#document.save();
    }
  }
}

/** The keys of the recovery files that get the profile through this group. */
function filesIn(context: PeopleContext, group: ActiveMembership): readonly string[] {
  const boxes = context.recoveryBoxesOf(group.session.ref);
  return boxes.length > 0 && carriesProfile(context, group) ? boxes : [];
}

function mergeProfiles(known: Profile, other: Profile): Profile {
  const later = <Value extends { readonly at: number }>(a?: Value, b?: Value): Value | undefined =>
    b === undefined || isDeepEqual(a, b) ? a : lastWriteOf(a, b);
  const ownNames = { ...known.ownNames };
  for (const [origin, choice] of Object.entries(other.ownNames))
    ownNames[origin] = lastWriteOf(ownNames[origin], choice);
  const name = later(known.name, other.name);
  const picture = later(known.picture, other.picture);
  return { ...(name && { name }), ...(picture && { picture }), ownNames };
}

function fileOf(bytes: Uint8Array): { hash: string; size: number } {
  return { hash: hexOf(sha256(bytes)), size: bytes.length };
}

function labelOf({ deviceId, key }: MemberDevice): string {
  return deviceId ?? key;
}

function ownNameIn({ status }: ActiveMembership): string {
  return selfMemberOf(status)?.name ?? '';
}

function hasInheritedPicture({ status }: ActiveMembership): boolean {
  const picture = selfMemberOf(status)?.picture;
  return picture !== undefined && picture.by !== personKeyOf(status);
}

async function oldestPictureIn(
  context: PeopleContext,
  groups: readonly ActiveMembership[],
): Promise<Uint8Array | null> {
  const source = oldestFirst(context, groups).find(
    ({ status }) => selfMemberOf(status)?.picture?.isDownloaded === true,
  );
  return source === undefined ? null : readOwnPicture(source);
}

async function readOwnPicture({ peer, status }: ActiveMembership): Promise<Uint8Array | null> {
  const picture = selfMemberOf(status)?.picture;
  if (picture?.isDownloaded !== true) return null;
  return peer.files.read(picture.message, 0, picture.size).catch(() => null);
}
