/** A peer's status as the JSON interface and the control socket publish it. Fields that are not listed here keep their names. */
import { publishedFeaturesOf } from '../features.ts';
import type { MemberDevice } from '../model.ts';
import { type FormatNames, fromFormat, type RenameKeys, toFormat } from '../util/rename-keys.ts';
import type { PeerStatus } from './peer.ts';

const STATUS_JSON_NAMES = {
  indirectConnections: 'farLinks',
  natTraversal: 'anywhere',
  pendingCount: 'pending',
  voterSets: 'lists',
} as const;

/** To programs, the presence of `succession` says that there is no quorum. */
const WITH_QUORUM_JSON_NAMES = { ...STATUS_JSON_NAMES, succession: 'activity' } as const;

export const MEMBER_JSON_NAMES = {
  admissionSeq: 'admitted',
  excluded: 'removed',
  excludedBy: 'removedBy',
  isHeardOnlyByOthers: 'heard',
  joinSeq: 'joined',
  nameSeq: 'since',
} as const;

const PICTURE_JSON_NAMES = { isDownloaded: 'isHere' } as const;

/** The parts of the JSON status whose fields are renamed here, and what their names depend on. */
export interface StatusJson {
  readonly established: boolean;
  readonly members: readonly { readonly picture?: object }[];
  readonly picture?: object;
}

export function statusToJson(status: PeerStatus): StatusJson {
  const published = { ...status, members: status.members.map(withPublishedFeatures) };
  return translated(published, toFormat);
}

export function statusFromJson(json: StatusJson): PeerStatus {
  return translated(json, fromFormat) as PeerStatus;
}

export function memberToJson(member: MemberDevice): object {
  return withRenamedKeys(withPublishedFeatures(member), MEMBER_JSON_NAMES, toFormat);
}

function withPublishedFeatures(member: MemberDevice): MemberDevice {
  const features = publishedFeaturesOf(member.features ?? 0, member.protocol ?? 0);
  return features === 0 ? member : { ...member, features };
}

function translated(status: StatusJson, rename: RenameKeys): StatusJson {
  const members = status.members.map((member) =>
    withRenamedKeys(member, MEMBER_JSON_NAMES, rename),
  );
  const { established } = status;
  const names = established ? WITH_QUORUM_JSON_NAMES : STATUS_JSON_NAMES;
  return { ...withRenamedKeys(status, names, rename), established, members };
}

/** Renames the fields of a status or a member, and those of its picture. */
function withRenamedKeys(
  value: { readonly picture?: object },
  names: FormatNames,
  rename: RenameKeys,
): object {
  const picture = value.picture && { picture: rename(value.picture, PICTURE_JSON_NAMES) };
  return { ...rename(value, names), ...picture };
}
