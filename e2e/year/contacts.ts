/** What an admin does with people across groups: adds them to the committee, and brings one back who has lost all devices. */
import type { GroupRef } from '../../shared/ipc/contract.ts';
import { must } from '../../shared/util/assert.ts';
import { accepted, groupOf, trackRetirementByOther } from './actions.ts';
import { type Club, COMMITTEE, type Device, type Person } from './club.ts';
import type { App } from './app.ts';
import { writeEverywhere } from './lost-devices.ts';
import { textsOf } from './screen.ts';
import { closeAll, open, stay } from './visits.ts';

export async function addToCommittee(
  club: Club,
  device: Device,
  names: readonly string[],
): Promise<void> {
  const app = open(device);
  await stay(club);
  const group = await committeeAt(app);
  const contacts = await app.ask('getContacts', { to: group });
  const people = names.map((name) => {
    const contact = contacts.find((one) => one.name === name && one.adding === 'possible');
    const { who, ...place } = must(contact, `${name} can be added`);
    return { group: place.group, who };
  });
  accepted(
    group === null
      ? await app.ask('startGroupWith', { groupName: COMMITTEE, people })
      : await app.ask('addPeople', { group, people }),
  );
  for (const name of [device.owner.name, ...names]) club.committee.add(club.person(name));
  await writeToCommittee(club, device);
  await stay(club);
  await closeAll(club);
}

/** The admin writes in both groups and in their chat right after her confirmation. */
export async function bringBack(
  club: Club,
  device: Device,
  names: { readonly who: string; readonly heir: string },
): Promise<void> {
  const app = open(device);
  await stay(club);
  const [earlier, heir] = [club.person(names.who), club.person(names.heir)];
  const placeOf = ({ key, name }: Person) => ({
    group: groupOf(device),
    who: must(key, `${name} has joined`),
  });
  const standings = await app.ask('getStandings', placeOf(earlier));
  const people = standings.flatMap(({ group, reach, who }) =>
    reach === 'covered' ? { group, who } : [],
  );
  const isInCommittee = club.committee.delete(earlier);
  if (people.length !== (isInCommittee ? 2 : 1))
    club.report(`contacts: ${device.name} can lock ${earlier.name} out of ${people.length} groups`);
  accepted(await app.ask('lockOut', { people, heir: placeOf(heir), passesRights: true }));
  trackInheritance(club, device, earlier, heir);
  if (isInCommittee) club.committee.add(heir);
  await stay(club, 1);
  await writeEverywhere(club, device);
  const secretFrom = club.texts.at(-1)?.secretFrom ?? [];
  if (
    [...club.devices.values()].some(
      (one) => one.owner === earlier && one.screen !== null && !secretFrom.includes(one),
    )
  )
    club.report(`removal: ${device.name} still lists a device of ${earlier.name}`);
  await stay(club);
  await closeAll(club);
}

function trackInheritance(club: Club, { screen }: Device, earlier: Person, heir: Person): void {
  for (const lost of club.devices.values())
    if (lost.owner === earlier) trackRetirementByOther(club, lost);
  const options = textsOf(screen).find(({ id }) => id === club.list)?.finalList?.options ?? [];
  for (const { by, number: option } of options) {
    const place = by.findIndex((who) => who === earlier.key);
    if (place >= 0) club.inheritedPlaces.push({ heir, option, place });
    club.waitingSince.delete(`${earlier.name} ${option}`);
  }
  const picture = club.pictures.findLast(({ of }) => of === earlier);
  if (picture !== undefined) club.pictures.unshift({ ...picture, by: heir, of: heir });
  club.people.set(heir.name, earlier).set(earlier.name, heir);
  Object.assign(heir, { name: earlier.name, isAdmin: earlier.isAdmin });
  Object.assign(earlier, { standing: 'removed', isLockedOut: true });
  club.inviter = null;
}

async function committeeAt(app: App): Promise<GroupRef | null> {
  return (await app.ask('getApp', {})).groups.find(({ name }) => name === COMMITTEE)?.ref ?? null;
}

async function writeToCommittee(club: Club, device: Device): Promise<void> {
  const app = open(device);
  await stay(club, 1);
  const group = must(await committeeAt(app), `${device.name} has the committee`);
  const text = `committee text ${club.directTexts.length + 1} from ${device.name}`;
  accepted(await app.ask('sendText', { group, text, replyTo: null }));
  const to = club.active.filter(({ owner }) => club.committee.has(owner));
  club.directTexts.push({ text, to });
}
