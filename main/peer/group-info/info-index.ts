/** Keeps the group info and the members' pictures up to date, adds them to the status, and tells file sharing which pictures to keep. */
import { GroupInfo, type PictureRecord } from '../../../shared/group-info/group-info.ts';
import { memberColoursOf } from '../../../shared/group-info/member-colours.ts';
import type { MemberDevice, PersonKey, PictureView } from '../../../shared/model.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import { latestHeirOf } from '../../../shared/record/roster/inheritances.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { wallNow } from '../../util/clock.ts';
import type { StatusExtension } from '../group/status-reporter.ts';
import type { MessageArrival, MessageListener } from '../runtime/message-listener.ts';
import type { ServiceParts } from '../services/parts.ts';

export interface InfoIndexDeps extends Pick<
  ServiceParts,
  'directories' | 'files' | 'group' | 'status'
> {
  readonly repeater: Pick<GroupInfo, 'picturesToKeep'>;
}

export class InfoIndex implements MessageListener, StatusExtension {
  readonly wantsPlainTexts = false;
  readonly info: GroupInfo;
  readonly #deps: InfoIndexDeps;
  /** Caches each member's colour; `refresh` resets it to null. */
  #colours: ReadonlyMap<PersonKey, number> | null = null;

  /** The people with a current device. Empty while nobody has a picture. */
  #people: ReadonlySet<PersonKey> = new Set();

  /** When a pin of the last status event expires. */
  #nextPinExpiry = Infinity;

  constructor(deps: InfoIndexDeps) {
    this.#deps = deps;
    this.info = new GroupInfo(deps.group.hasValidSignature);
  }

  apply(message: Message, { entry, isReplay }: MessageArrival): void {
    const { group, status } = this.#deps;
    const hasChanged =
      entry === null
        ? this.info.applyPending(message, group.roster)
        : this.info.applyFinal(entry, group.roster);
    if (hasChanged && !isReplay) status.invalidate();
  }

  afterTurn(): void {
    if (this.#nextPinExpiry !== Infinity && wallNow() >= this.#nextPinExpiry)
      this.#deps.status.invalidate();
  }

  /** Call after records or the roster have changed. The picture of a person who is no longer a member is freed too, unless an heir has it or may get it. */
  refresh(): void {
    this.#colours = null;
    this.#nextPinExpiry = this.info.nextPinExpiry(wallNow());
    const all = [this.info, this.#deps.repeater].flatMap((source) => source.picturesToKeep());
    const kept = [...new Map(all.map((one) => [one.picture.message, one])).values()];
    this.#people = kept.length === 0 ? new Set() : this.#currentPeople();
    const pictures = kept.filter(({ of, picture }) => of === null || this.#isNeeded(of, picture));
    this.#deps.files.retainPictures(pictures.map(({ picture }) => picture));
  }

  #isNeeded(owner: PersonKey, { message }: PictureRecord): boolean {
    const { roster } = this.#deps.group;
    const heir = latestHeirOf(owner, roster.heirs);
    if (!this.#people.has(heir) && !roster.mayGetHeir(heir)) return false;
    return heir === owner || this.info.pictureOf(heir, roster.heirs)?.message === message;
  }

  #currentPeople(): ReadonlySet<PersonKey> {
    const { group } = this.#deps;
    const devices = [...group.roster.admittedDevices.keys()];
    const current = devices.filter((key) => group.roster.isCurrentMember(key));
    return new Set(current.map((key) => group.personOf(key)));
  }

  /** The status with the group info, and with each member's colour and picture. */
  extend(status: PeerStatus): PeerStatus {
    const { description, isRestricted, picture } = this.info;
    const pins = this.info.pinsAt(wallNow());
    return {
      ...status,
      members: status.members.map((member) => this.#withColourAndPicture(member)),
      ...(pins.length > 0 && { pins }),
      ...(description !== null && { description }),
      ...(picture !== null && { picture: this.#viewOf(picture) }),
      ...(isRestricted && { infoRestricted: true }),
    };
  }

  #withColourAndPicture(member: MemberDevice): MemberDevice {
    const { roster } = this.#deps.group;
    const person = roster.personOf(member.key);
    if (this.#colours?.has(person) !== true && roster.admittedDevices.has(member.key))
      this.#colours = memberColoursOf(
        roster,
        (key) => this.#deps.directories.deviceProofs.of(key)?.colour,
      );
    const colour = this.#colours?.get(person);
    const isShown = this.#people.has(latestHeirOf(person, roster.heirs));
    const picture = isShown ? this.info.pictureOf(person, roster.heirs) : null;
    return {
      ...member,
      ...(colour !== undefined && { colour }),
      ...(picture !== null && { picture: this.#viewOf(picture) }),
    };
  }

  #viewOf({ at, by, digest, message, size }: PictureRecord): PictureView {
    return { message, digest, size, by, at, isDownloaded: this.#deps.files.hasPicture(message) };
  }
}
