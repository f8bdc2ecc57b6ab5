/** Switches lost devices on again. None may read what a device has written after it had heard of the lock-out. */
import { openSettingsStore } from '../../main/groups/settings/settings-store.ts';
import type { PeerEvent } from '../../main/peer/peer-event.ts';
import { weeklySealersIn } from '../../main/peer/mailbox/scenarios/testing/weekly-sealers.ts';
import { drive } from '../host/clock.ts';
import { Sealer } from '../../main/peer/sealing/envelope.ts';
import { mailIdentityOf } from '../../main/peer/sealing/mail-identity.ts';
import { payloadOf } from '../../shared/record/payload.ts';
import { identityOf } from '../processes/attacker.ts';
import { act, write } from './actions.ts';
import { type Club, COMMITTEE, type Device, excludedAt } from './club.ts';
import { showsRemoval } from './people.ts';
import { relayAt, RELAYS, SERVER_RELAY } from './services.ts';
import { closeAll, open, stay } from './visits.ts';

/**
 * Call when the club has settled, since the relays keep mail for some weeks only. Members write, and then each device that is out of use,
 * excluded and not yet told is switched on, once. True if there was one.
 */
export async function switchOnLostDevices(club: Club): Promise<boolean> {
  const [first] = club.active;
  if (first === undefined) return false;
  const lost = excludedAt(club, first).filter(
    ({ screen, stage, wasSwitchedOn }) =>
      stage === 'gone' && screen !== null && !showsRemoval(screen) && !wasSwitchedOn,
  );
  if (lost.length === 0) return false;
  const chats = club.chats.filter((pair) => lost.some(({ owner }) => pair.includes(owner)));
  const partners = club.active.filter(({ owner }) => chats.flat().includes(owner));
  for (const writer of new Set([first, ...partners])) {
    open(writer);
    await stay(club);
    await writeEverywhere(club, writer);
    await stay(club);
    await closeAll(club);
  }
  const beside = club.active.flatMap(({ kind, name }) => (kind === 'laptop' ? name : []));
  for (const device of lost) {
    device.wasSwitchedOn = true;
    await readMail(club, device);
    // A device that hears of its retirement forgets the group before its window is looked at.
    open(device).onPeerEvent = (event) => textsIn(event).forEach((text) => device.seen.add(text));
    await act(club, { kind: 'visit', on: device.name, beside: beside.slice(0, 1) });
  }
  return true;
}

/** Writes in the chats of two, the committee and the club. The app may refuse the first two. */
export async function writeEverywhere(club: Club, device: Device): Promise<void> {
  const app = open(device);
  // A removal concerns one group only.
  const secretFrom = excludedAt(club, device).filter(({ isRetired }) => isRetired);
  for (const { isDirect, name, ref: group } of (await app.ask('getApp', {})).groups) {
    if (isDirect !== true && name !== COMMITTEE) continue;
    const text = `${isDirect === true ? 'private' : 'committee'} text ${club.directTexts.length + 1} from ${device.name}`;
    await app.ask('sendText', { group, text, replyTo: null });
    const to = club.active.filter(({ owner }) => name === COMMITTEE && club.committee.has(owner));
    club.directTexts.push({ text, to, secretFrom });
  }
  await write({ app, club, device });
}

/** The app stops reading mail at its exclusion, so this tries the device's keys on all that the relays hold. */
async function readMail(club: Club, { folder, logger, seen }: Device): Promise<void> {
  const settings = openSettingsStore(folder, logger);
  const events = [...RELAYS, SERVER_RELAY].flatMap((url) => relayAt(url).events);
  const envelopes = [...new Set(events.map(({ content }) => content))];
  for (const { ref } of settings.groups()) {
    const sealer = new Sealer(mailIdentityOf(identityOf(settings.folderOf(ref))));
    const weekly = await drive(weeklySealersIn(settings.folderOf(ref)));
    for (const envelope of envelopes) {
      const opened = sealer.open(Buffer.from(envelope, 'base64'), weekly);
      if (!opened.ok) continue;
      const content = Buffer.from(opened.value.content).toString('latin1');
      for (const { text } of [...club.texts, ...club.directTexts])
        if (new RegExp(`(?<!private |committee )${text}`).test(content)) seen.add(text);
    }
  }
}

function textsIn(event: PeerEvent): readonly string[] {
  const payloads = [
    ...(event.kind === 'pending' ? [event.message.payload] : []),
    ...(event.kind === 'final' ? event.entries.map(({ body }) => payloadOf(body)) : []),
  ];
  return payloads.flatMap((payload) => (payload.kind === 'text' ? payload.text : []));
}
