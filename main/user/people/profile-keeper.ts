/**
 * The user's one name and picture. Each change is copied once into every group and chat, as ordinary records, and is a synced
 * value. Until the first change the profile is that of the oldest group. A name that the profile never had is a nickname,
 * and stays.
 */
import { stripPicture } from '../../../shared/files/strip-metadata.ts';
import { pictureTypeOf } from '../../../shared/group-info/picture-format.ts';
import type { ProfileView } from '../../../shared/ipc/people.ts';
import type { PeerError } from '../../../shared/model.ts';
import { isSameName } from '../../../shared/names.ts';
import { personKeyOf, selfMemberOf } from '../../../shared/persons.ts';
import { base64UrlOf, bytesOfBase64Url } from '../../../shared/util/base64.ts';
import { ok, type Result } from '../../../shared/util/result.ts';
import { sha256 } from '../../peer/keys/identity.ts';
import { memberNameError } from '../../peer/peer-options.ts';
import { hexOf } from '../../util/bytes.ts';
import { allInTimeSlices } from '../../util/clock.ts';
import { StoredDocument } from '../../groups/store/stored-document.ts';
import { localised, notReady, reasonText } from '../../groups/error-text.ts';
import type { ActiveMembership } from '../common/active-membership.ts';
import { ONLY, pictureFile, shortIdOf } from '../synced/kinds.ts';
import { PERSON, rowOf, type SyncedValues } from '../synced/synced-values.ts';
import { oldestFirst, ownColourOf } from './device-proofs.ts';
import { carriesProfile, type PeopleContext, type PeopleServiceDeps } from './people-context.ts';
import { PROFILE_TABLE } from './profile-table.ts';
import * as v from 'valibot';

/** The most groups that a change lists as `copiedInto`. Other devices copy it into the rest too. */
const LISTED_MAX = 250;

const FORMER_NAMES_MAX = 16;

/** The time of a name or picture that was taken over from a group. Any choice of the user's is later. */
const ADOPTED_AT = 1;

const schema = v.object({
  /** The synced name and picture as this device has last taken them over. */
  profile: v.object({
    name: v.optional(v.object({ value: v.string(), at: v.number() })),
    picture: v.optional(v.object({ file: pictureFile, at: v.number() })),
  }),
  /** The picture's file, in base64url. Absent while another device's picture has not arrived. */
  bytes: v.optional(v.string()),
  /** By `GroupRef`: the timestamps of the name and the picture that the group has got. */
  copied: v.record(v.string(), v.object({ name: v.number(), picture: v.number() })),
  /** The profile's earlier names, oldest first. Absent until the first change under this version. */
  formerNames: v.optional(v.array(v.string())),
});

type ProfileState = v.InferOutput<typeof schema>;
type Outcome = Result<null, PeerError>;

export class ProfileKeeper {
  readonly #document: StoredDocument<ProfileState>;
  readonly #synced: SyncedValues;

  constructor({ settingsStore, synced }: PeopleServiceDeps) {
    this.#synced = synced;
    const empty = (): ProfileState => ({ profile: {}, copied: {} });
    this.#document = new StoredDocument<ProfileState>(settingsStore.store, {
      name: PROFILE_TABLE,
      schema,
      split: { bytes: 'whole' },
      empty: empty(),
      failSafe: (left, isHeadLost) => (isHeadLost ? empty() : left),
    });
    // Drops the fields of an old table, which must be translated only once.
    this.#document.save();
  }

  get #profile(): ProfileState['profile'] {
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
    return this.#synced.get(origin, 'keepsName')?.value === true;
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
    return this.#edit(context, (copiedInto) =>
      this.#synced.set(PERSON, 'name', ONLY, { name: value, copiedInto }),
    );
  }

  async setPicture(context: PeopleContext, original: Uint8Array | null): Promise<Outcome> {
    const bytes = original && stripPicture(original);
    if (original !== null && (bytes === null || pictureTypeOf(bytes) === null))
      return notReady(reasonText('invalid-argument'));
    const file = bytes && fileOf(bytes);
    return this.#edit(
      context,
      (copiedInto) => this.#synced.set(PERSON, 'picture', ONLY, { file, copiedInto }),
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
    return ok(null);
  }

  #setKeepsName(group: ActiveMembership, isOn: boolean): void {
    if (isOn !== this.#keepsName(group)) this.#synced.set(group.origin, 'keepsName', ONLY, isOn);
  }

  async #edit(
    context: PeopleContext,
    change: (copiedInto: string[]) => void,
    file: Pick<ProfileState, 'bytes'> = {},
  ): Promise<Outcome> {
    const saved = await this.#document.transactDurably(() => {
      this.#takeOver(context, 'elsewhere');
      change(sharedGroupsOf(context));
      this.#takeOver(context, 'here');
      Object.assign(this.#document.data, file);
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

  /** Makes the synced name and picture the profile. A change from elsewhere is not copied into the groups that its device has. */
  #takeOver(context: PeopleContext, madeWhere: 'elsewhere' | 'here'): void {
    const { data } = this.#document;
    const [name, picture] = [this.#synced.get(PERSON, 'name'), this.#synced.get(PERSON, 'picture')];
    const track = (field: 'name' | 'picture', at: number, copiedInto: readonly string[]): void => {
      this.#trackGroups(context);
      for (const { origin, ref } of madeWhere === 'here' ? [] : context.settingsStore.groups()) {
        const copied = data.copied[ref];
        if (copied && (copiedInto.includes(shortIdOf(origin)) || context.devices.isWithheld(ref)))
          copied[field] = at;
      }
    };
    const before = data.profile;
    if (name && (name.at !== before.name?.at || name.value.name !== before.name.value)) {
      this.#rememberName(context);
      track('name', name.at, name.value.copiedInto);
      data.profile = { ...data.profile, name: { value: name.value.name, at: name.at } };
    }
    const isOtherFile = picture?.value.file?.hash !== before.picture?.file?.hash;
    if (picture && (picture.at !== before.picture?.at || isOtherFile)) {
      if (isOtherFile) data.bytes = undefined;
      track('picture', picture.at, picture.value.copiedInto);
      data.profile = { ...data.profile, picture: { file: picture.value.file, at: picture.at } };
    }
    if (data.profile !== before) this.#document.save();
  }

  async reconcile(context: PeopleContext): Promise<void> {
    this.#takeOver(context, 'elsewhere');
    this.#adoptName(context);
    await this.#adoptPicture(context);
    const { name, picture } = this.#profile;
    if (name === undefined && picture === undefined) return;
    await this.#fetchPicture(context);
    await this.#copyToGroups(context);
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
    const adopted = { name: value, copiedInto: sharedGroupsOf(context) };
    context.settingsStore.inOneWrite(() => {
      this.#synced.merge([rowOf(PERSON, 'name', ONLY, { value: adopted, at: ADOPTED_AT })]);
      this.#takeOver(context, 'here');
    });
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
    const value = { file: fileOf(bytes), copiedInto: sharedGroupsOf(context) };
    context.settingsStore.inOneWrite(() => {
      this.#synced.merge([rowOf(PERSON, 'picture', ONLY, { value, at: ADOPTED_AT })]);
      this.#document.save();
    });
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
}

/** The keys of the recovery files that get the profile through this group. */
function filesIn(context: PeopleContext, group: ActiveMembership): readonly string[] {
  const boxes = context.recoveryBoxesOf(group.session.ref);
  return boxes.length > 0 && carriesProfile(context, group) ? boxes : [];
}

function sharedGroupsOf({ devices, settingsStore }: PeopleContext): string[] {
  const shared = settingsStore.groups().filter(({ ref }) => !devices.isWithheld(ref));
  return shared.slice(0, LISTED_MAX).map(({ origin }) => shortIdOf(origin));
}

function fileOf(bytes: Uint8Array): { hash: string; size: number } {
  return { hash: hexOf(sha256(bytes)), size: bytes.length };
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
