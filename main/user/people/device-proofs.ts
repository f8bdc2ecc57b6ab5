/** Publishes this device's proof in each group, so that whoever shares two groups with the user sees one person, in one colour. */
import { devicesOf, personKeyOf, selfMemberOf } from '../../../shared/persons.ts';
import { bytesOfBase64Url } from '../../../shared/util/base64.ts';
import { createDeviceKey, signDeviceProof } from '../devices/device-key.ts';
import type { ActiveMembership } from '../common/active-membership.ts';
import type { PeopleContext } from './people-context.ts';

/** With one group there is nothing to link, and nothing is published. */
export async function publishDeviceProofs(context: PeopleContext): Promise<void> {
  const { book, devices, settingsStore, store } = context;
  const isWithheld = ({ session }: ActiveMembership): boolean => devices.isWithheld(session.ref);
  const shared = book.groups.filter((group) => !isWithheld(group));
  const lacking = shared.filter(({ status }) => {
    const self = selfMemberOf(status);
    return status.progress === null && self?.colour !== undefined && self.deviceId === undefined;
  });
  if (shared.length < 2 || lacking.length === 0) return;
  // The device may have become a stranger's by a link. Its earlier groups must not lead to that person.
  const isProvenIn = ({ origin, status }: ActiveMembership, secret: string): boolean =>
    selfMemberOf(status)?.deviceId === signDeviceProof(secret, origin, status.key).id;
  const known = store.head.secret;
  const isUsable =
    known !== undefined && !book.groups.some((one) => isWithheld(one) && isProvenIn(one, known));
  const secret = isUsable ? known : createDeviceKey().secret;
  store.change({ secret });
  if (!settingsStore.store.flush()) return;
  const colour = ownColourOf(context, shared);
  await Promise.all(
    lacking.map(({ origin, peer, status }) => {
      const { id, proof } = signDeviceProof(secret, origin, status.key);
      return peer.persons.publishDeviceProof({ id, signature: bytesOfBase64Url(proof), colour });
    }),
  );
}

/** The colour that the user has published, or else the one in their oldest group. */
export function ownColourOf(context: PeopleContext, groups = context.book.groups): number {
  const hasProof = ({ status }: ActiveMembership): boolean =>
    devicesOf(personKeyOf(status), status.members).some(({ deviceId }) => deviceId !== undefined);
  const byAge = oldestFirst(context, groups);
  return selfMemberOf((byAge.find(hasProof) ?? byAge[0])?.status ?? null)?.colour ?? 0;
}

export function oldestFirst(
  { settingsStore }: PeopleContext,
  groups: readonly ActiveMembership[],
): readonly ActiveMembership[] {
  const joinedAt = ({ session }: ActiveMembership): number =>
    settingsStore.group(session.ref)?.joinedAt ?? 0;
  return groups.toSorted((a, b) => joinedAt(a) - joinedAt(b));
}
