/** The rights in a roster that one device's user can end. */
import { isUsableWithinGrace } from '../../invites/grace.ts';
import type { PeerKey } from '../../model.ts';
import type { ListedRight } from '../../status/unconfirmed-members.ts';
import type { Roster } from './roster.ts';

/** `now` is in milliseconds since 1970. A person's only device is not listed beside the person. */
export function rightsEndableBy(
  self: PeerKey,
  roster: Omit<Roster, `apply${string}`>,
  now: number,
): readonly ListedRight[] {
  const selfPerson = roster.personOf(self);
  const devices = [...roster.admittedDevices.keys()].filter((key) => roster.isAuthorised(key));
  const others = [...new Set(devices.map(roster.personOf))].filter(
    (person) => person !== selfPerson && roster.mayRemoveOrDemote(self, person),
  );
  const hasSibling = (key: PeerKey): boolean =>
    roster.unretiredDevicesOf(roster.personOf(key)).length > 1;
  const invites = [...roster.invites.values()].filter(
    (invite) =>
      isUsableWithinGrace(invite, now) &&
      roster.isMakerEntitled(invite) &&
      (roster.admins.has(self) || roster.personOf(invite.maker) === selfPerson),
  );
  return [
    ...others.map((key) => ({ correction: 'remove', key, person: key }) as const),
    ...others
      .filter((person) => roster.isAdminPerson(person))
      .map((key) => ({ correction: 'dismiss', key, person: key }) as const),
    ...devices
      .filter((key) => key !== self && hasSibling(key) && roster.mayRetire(self, key))
      .map((key) => ({ correction: 'retire', key, person: roster.personOf(key) }) as const),
    ...invites.map(({ device, key, madeAt, maker, until, used, uses }) => {
      const invite = { until, used, uses, ...(device && { device }), ...(madeAt && { madeAt }) };
      return { correction: 'revoke', key, person: roster.personOf(maker), invite } as const;
    }),
  ];
}
