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
import type { Inferred } from '../../../shared/util/inferred.ts';
import { ok, type Result } from '../../../shared/util/result.ts';
import { sha256 } from '../../peer/keys/identity.ts';
import { memberNameError } from '../../peer/peer-options.ts';
import { hexOf } from '../../util/bytes.ts';
import { allInTimeSlices } from '../../util/clock.ts';
import { SplitTable } from '../../groups/store/split-table.ts';
import type { Rows } from '../../groups/store/table.ts';
import { PROGRESS_DELAY_MS, type UserStore } from '../../groups/store/user-store.ts';
import { localised, notReady, reasonText } from '../../groups/error-text.ts';
import type { ActiveMembership } from '../common/active-membership.ts';
import { ONLY, pictureFile, shortIdOf } from '../../groups/synced/kinds.ts';
import { PERSON, rowOf, type SyncedValues } from '../../groups/synced/synced-values.ts';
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

type ProfileState = Inferred<typeof schema>;
type Copied = ProfileState['copied'][string];
type Outcome = Result<null, PeerError>;

export class ProfileKeeper {
  readonly #store: UserStore;
  readonly #table: SplitTable<ProfileState, 'bytes'>;
  readonly #bytes: Rows<string>;
  readonly #synced: SyncedValues;

  constructor({ settingsStore }: PeopleServiceDeps) {
    const empty = { profile: {}, copied: {} };
    this.#store = settingsStore.store;
    this.#synced = settingsStore.synced;
    this.#table = new SplitTable<ProfileState, 'bytes'>(this.#store, {
      name: PROFILE_TABLE,
      schema,
      split: { bytes: 'whole' },
      empty,
      failSafe: (left, isHeadLost) => (isHeadLost ? empty : left),
    });
    this.#bytes = this.#table.rowsOf('bytes');
  }

  get #profile(): ProfileState['profile'] {
    return this.#table.head.profile;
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
    const bytes = this.#bytes.get(ONLY);
    if (this.#profile.picture !== undefined)
      return bytes === undefined ? null : bytesOfBase64Url(bytes);
    return oldestPictureIn(context, context.book.groups);
  }

  #keepsName({ origin }: ActiveMembership): boolean {
    return this.#synced.get(origin, 'keepsName')?.value === true;
  }

  /** Whether a change of the profile renames the user in this group or chat. */
  #follows(group: ActiveMembership, shownName: string): boolean {
    const { formerNames = [] } = this.#table.head;
    const isProfiles = (name: string): boolean => isSameName(name, ownNameIn(group));
    return !this.#keepsName(group) && [shownName, ...formerNames].some(isProfiles);
  }

  /** Call before the profile's name changes. */
  #rememberName(context: PeopleContext): void {
    const names = new Set([...(this.#table.head.formerNames ?? []), this.shownName(context)]);
    this.#table.change({ formerNames: [...names].slice(-FORMER_NAMES_MAX) });
    // A chat has begun under the name in its group.
    const nicknames = context.memberships
      .filter((one) => this.#keepsName(one))
      .map(ownNameIn)
      .filter((name) => name !== this.#profile.name?.value);
    for (const one of context.memberships)
      if (nicknames.includes(ownNameIn(one))) this.#setKeepsName(one, true);
  }

  async setName(context: PeopleContext, value: string): Promise<Outcome> {
    const problem = memberNameError(value);
    if (problem !== null) return notReady(reasonText(problem.reason));
    return this.#edit(context, (copiedInto) => {
      this.#synced.set(PERSON, 'name', ONLY, { name: value, copiedInto });
      this.#takeOver(context, 'here');
    });
  }

  async setPicture(context: PeopleContext, original: Uint8Array | null): Promise<Outcome> {
    const bytes = original && stripPicture(original);
    if (original !== null && (bytes === null || pictureTypeOf(bytes) === null))
      return notReady(reasonText('invalid-argument'));
    const file = bytes && fileOf(bytes);
    return this.#edit(context, (copiedInto) => {
      this.#synced.set(PERSON, 'picture', ONLY, { file, copiedInto });
      this.#takeOver(context, 'here');
      this.#bytes.set(ONLY, bytes === null ? undefined : base64UrlOf(bytes));
    });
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

  async #edit(context: PeopleContext, change: (copiedInto: string[]) => void): Promise<Outcome> {
    const saved = await this.#store.transactDurably(() => {
      this.#takeOver(context, 'elsewhere');
      change(sharedGroupsOf(context));
    });
    if (!saved.ok) return saved;
    await this.#copyToGroups(context);
    return ok(null);
  }

  #setCopied(ref: string, times: Partial<Copied>): void {
    const { copied } = this.#table.head;
    const all = { ...copied, [ref]: { name: 0, picture: 0, ...copied[ref], ...times } };
    this.#store.later(PROGRESS_DELAY_MS, () => this.#table.change({ copied: all }));
  }

  /**
   * Makes the synced name and picture the profile. A change from elsewhere is not copied into the groups that its device has. Call it within a
   * scope of the store.
   */
  #takeOver(context: PeopleContext, madeWhere: 'elsewhere' | 'here'): void {
    const [name, picture] = [this.#synced.get(PERSON, 'name'), this.#synced.get(PERSON, 'picture')];
    const track = (times: Partial<Copied>, copiedInto: readonly string[]): void => {
      // The change must also reach the groups that are closed or being joined.
      for (const ref of context.settingsStore.refs()) this.#setCopied(ref, {});
      for (const { origin, ref } of madeWhere === 'here' ? [] : context.settingsStore.groups())
        if (copiedInto.includes(shortIdOf(origin)) || context.devices.isWithheld(ref))
          this.#setCopied(ref, times);
    };
    const before = this.#profile;
    if (name && (name.at !== before.name?.at || name.value.name !== before.name.value)) {
      this.#rememberName(context);
      track({ name: name.at }, name.value.copiedInto);
      this.#table.change({ profile: { ...before, name: { value: name.value.name, at: name.at } } });
    }
    const isOtherFile = picture?.value.file?.hash !== before.picture?.file?.hash;
    if (picture && (picture.at !== before.picture?.at || isOtherFile)) {
      if (isOtherFile) this.#bytes.delete(ONLY);
      track({ picture: picture.at }, picture.value.copiedInto);
      this.#setPicture({ file: picture.value.file, at: picture.at });
    }
  }

  #setPicture(picture: ProfileState['profile']['picture']): void {
    this.#table.change({ profile: { ...this.#profile, picture } });
  }

  async reconcile(context: PeopleContext): Promise<void> {
    this.#store.batch(() => this.#takeOver(context, 'elsewhere'));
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
    this.#store.batch(() => {
      this.#synced.merge([rowOf(PERSON, 'name', ONLY, { value: adopted, at: ADOPTED_AT })]);
      this.#takeOver(context, 'here');
    });
  }

  /** An earlier version kept the picture in each group alone. The one that the settings show goes to the groups that are joined from now on. An inherited one stays in its group. */
  async #adoptPicture(context: PeopleContext): Promise<void> {
    const own = context.book.groups.filter((group) => !hasInheritedPicture(group));
    const bytes = this.#profile.picture === undefined ? await oldestPictureIn(context, own) : null;
    if (bytes === null || this.#profile.picture !== undefined) return;
    const value = { file: fileOf(bytes), copiedInto: sharedGroupsOf(context) };
    this.#store.batch(() => {
      for (const { joinedAt = 0, ref } of context.settingsStore.groups())
        if (joinedAt < context.startedAt) this.#setCopied(ref, { picture: ADOPTED_AT });
      this.#setPicture({ file: value.file, at: ADOPTED_AT });
      this.#bytes.set(ONLY, base64UrlOf(bytes));
      this.#synced.merge([rowOf(PERSON, 'picture', ONLY, { value, at: ADOPTED_AT })]);
    });
  }

  async #fetchPicture({ memberships }: PeopleContext): Promise<void> {
    const file = this.#profile.picture?.file;
    if (!file || this.#bytes.has(ONLY)) return;
    for (const group of memberships) {
      if (selfMemberOf(group.status)?.picture?.size !== file.size) continue;
      const bytes = await readOwnPicture(group);
      if (bytes === null || hexOf(sha256(bytes)) !== file.hash) continue;
      // A note may have brought a newer picture meanwhile.
      if (this.#profile.picture?.file?.hash === file.hash)
        this.#bytes.set(ONLY, base64UrlOf(bytes));
      return;
    }
  }

  async #copyToGroups({ memberships, settingsStore }: PeopleContext): Promise<void> {
    const before = this.#table.head;
    await allInTimeSlices(memberships, (group) => this.#copyTo(group));
    const refs = new Set(settingsStore.refs());
    const kept = Object.entries(this.#table.head.copied).filter(([ref]) => refs.has(ref));
    this.#table.change({ copied: Object.fromEntries(kept) });
    if (this.#table.head !== before) this.#store.flush();
  }

  async #copyTo(group: ActiveMembership): Promise<void> {
    const { peer, session, status } = group;
    const self = selfMemberOf(status);
    if (self === null) return;
    const { formerNames, profile } = this.#table.head;
    const [{ name, picture }, bytes] = [profile, this.#bytes.get(ONLY)];
    const copied = this.#table.head.copied[session.ref] ?? this.#onJoined(group);
    // A further device has the user's name in the group only with the history.
    const isNameKnown =
      status.person === undefined || (status.commit > 0 && status.progress === null);
    if (name !== undefined && copied.name < name.at && isNameKnown) {
      // A change under an earlier version has left no former name.
      if (formerNames !== undefined && !this.#follows(group, name.value))
        this.#setKeepsName(group, true);
      const isRight = this.#keepsName(group) || self.name === name.value;
      if (isRight || (await peer.info.renameSelf({ name: name.value })).ok)
        this.#setCopied(session.ref, { name: name.at });
    }
    // An inheritance can bring a picture after the user has removed theirs.
    const isUnwanted = picture?.file === null && hasInheritedPicture(group);
    if (picture === undefined || (copied.picture >= picture.at && !isUnwanted)) return;
    if (picture.file !== null && bytes === undefined) return;
    const file = bytes === undefined ? null : bytesOfBase64Url(bytes);
    const isRight = self.picture === undefined ? file === null : picture.at === ADOPTED_AT;
    if (isRight || (await peer.info.setPicture({ of: 'self', bytes: file })).ok)
      this.#setCopied(session.ref, { picture: picture.at });
  }

  /** A group that was joined after the last change has the name that the user chose for it. A linked device finds the picture there too. */
  #onJoined(group: ActiveMembership): Copied {
    const { name, picture } = this.#profile;
    const { direct, person } = group.status;
    const isLinked = person !== undefined;
    const isOther = name !== undefined && !isSameName(ownNameIn(group), name.value);
    if (!isLinked && direct === undefined && isOther) this.#setKeepsName(group, true);
    const copied = { name: name?.at ?? 0, picture: isLinked ? (picture?.at ?? 0) : 0 };
    this.#setCopied(group.session.ref, copied);
    return copied;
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
