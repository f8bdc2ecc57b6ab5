/** The title of a group, which may have no name. */
import { partnerOf } from '../../shared/direct-partner.ts';
import { t } from '../../shared/i18n/texts.ts';
import { isCurrentMember } from '../../shared/model.ts';
import { devicesOf, personKeyOf, personsOf } from '../../shared/persons.ts';
import type { PeerStatus } from '../../shared/status/peer.ts';

/** Maximum number of names in a title. Further members appear only as a count. */
const NAMED_MAX = 3;

/**
 * The group's title. An unnamed group is titled with the other members' names, or null while no other member is known. `equalNames` says
 * whether a name that several members share appears `once` (in windows, which show labels) or for `each` member (in files and stored data).
 */
export function groupTitleOf(
  status: Pick<PeerStatus, 'direct' | 'groupName' | 'key' | 'members' | 'person'>,
  equalNames: 'each' | 'once' = 'each',
): string | null {
  const { direct, groupName, members } = status;
  if (direct !== undefined) return partnerOf(status)?.name ?? direct.to;
  if (groupName !== '') return groupName;
  const others = personsOf(members).filter(
    (member) => member.key !== personKeyOf(status) && isCurrentMember(member),
  );
  if (others.length === 0) return null;
  const allNames = others.map(
    ({ key, name }) => (equalNames === 'once' && devicesOf(key, members)[0]?.label) || name,
  );
  const names = equalNames === 'once' ? [...new Set(allNames)] : allNames;
  const named = names.slice(0, allNames.length <= NAMED_MAX ? NAMED_MAX : NAMED_MAX - 1);
  return t.groups.ofPeople(named, allNames.length - named.length);
}
