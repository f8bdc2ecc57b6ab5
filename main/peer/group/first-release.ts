/** The first release shows a placeholder row for each pending record of a type that it does not know. */
import { isCurrentMember } from '../../../shared/model.ts';
import type { GroupParts } from './parts.ts';

/**
 * Whether a record of a later type would appear as such a row on some member's screen, since without a quorum records stay pending. That
 * release is recognised by announcing no features. A newer app may not have announced its own yet, so non-voters and members with mail keys
 * are assumed to be newer.
 */
export function wouldShowPlaceholder({
  directories,
  onlinePeers,
  status,
}: Pick<GroupParts, 'directories' | 'onlinePeers' | 'status'>): boolean {
  const { established, members } = status.current();
  if (established) return false;
  const connected = new Set(onlinePeers.connected.values());
  return members
    .filter(isCurrentMember)
    .filter(
      ({ features, key, learner }) =>
        features === undefined && !learner && directories.mail.deviceOf(key) === null,
    )
    .some(({ joinSeq, key }) => joinSeq !== undefined || connected.has(key));
}
