/** A peer's status as the JSON interface and the control socket publish it. Fields that are not listed here keep their names. */
import { fromFormat, type RenameKeys, toFormat } from '../util/rename-keys.ts';
import type { PeerStatus } from './peer.ts';

const STATUS_JSON_NAMES = {
  indirectConnections: 'farLinks',
  natTraversal: 'anywhere',
  pendingCount: 'pending',
  voterSets: 'lists',
} as const;

export const MEMBER_JSON_NAMES = {
  admissionSeq: 'admitted',
  isHeardOnlyByOthers: 'heard',
  joinSeq: 'joined',
  nameSeq: 'since',
} as const;

const PICTURE_JSON_NAMES = { isDownloaded: 'isHere' } as const;

/** As much of the published shape as the translation needs. */
export interface StatusJson {
  readonly members: readonly { readonly picture?: object }[];
  readonly picture?: object;
}

export function statusToJson(status: PeerStatus): StatusJson {
  return translated(status, toFormat);
}

export function statusFromJson(json: StatusJson): PeerStatus {
  return translated(json, fromFormat) as PeerStatus;
}

function translated(status: StatusJson, rename: RenameKeys): StatusJson {
  const pictureOf = ({ picture }: Pick<StatusJson, 'picture'>) =>
    picture && { picture: rename(picture, PICTURE_JSON_NAMES) };
  const members = status.members.map((member) => ({
    ...rename(member, MEMBER_JSON_NAMES),
    ...pictureOf(member),
  }));
  return { ...rename(status, STATUS_JSON_NAMES), ...pictureOf(status), members };
}
