/**
 * A backup may be older than the recovery file, and a device that doesn't know the file adds no group to it. So the device leaves itself a
 * note beside each of the file's invites. No other device's note counts: its thief could name his own key, and get every later group.
 */
import * as v from 'valibot';
import { key } from '../../../shared/ipc/schemas.ts';
import type { ActiveMembership } from '../common/active-membership.ts';
import { writeNote } from '../common/note-bus.ts';
import { decodeNote } from '../common/note-format.ts';
import { holdsInvite, recoveryInvitesIn } from './coverage.ts';
import type { KnownRecoveryFile, RecoveryFileStore } from './recovery-file-store.ts';

const fileNote = v.object({ madeAt: v.number(), box: key, invite: key });

export async function writeFileNote(
  { peer, status }: ActiveMembership,
  { box, madeAt }: KnownRecoveryFile,
  invite: string,
): Promise<void> {
  await writeNote(peer, 'recovery', { madeAt, box, invite }, [status.key]);
}

/** Takes up the valid files that this device has made and its store has never known. They count as unconfirmed. */
export async function relearnFiles(
  store: RecoveryFileStore,
  all: readonly ActiveMembership[],
): Promise<void> {
  // After damage, the store can't tell which files the user has revoked.
  if (store.head.withheld !== undefined) return;
  for (const group of all) {
    const { origin, peer, status } = group;
    const unknown = recoveryInvitesIn(group)
      .filter(({ makerDevice }) => makerDevice === status.key)
      .map((invite) => invite.key)
      .filter((invite) => !store.files.some((file) => holdsInvite(file, origin, invite)));
    for (const { author, content } of unknown.length > 0 ? await peer.notes.read('recovery') : []) {
      const note = author === status.key ? decodeNote(fileNote, content) : null;
      if (note === null || !unknown.includes(note.invite)) continue;
      const { box, invite, madeAt } = note;
      if (store.head.seenBoxes?.includes(box) !== true)
        store.addUnconfirmed({ madeAt, box, groups: {} });
      if (store.fileWith(box)?.groups[origin] === undefined)
        store.cover(box, origin, { invites: [invite], carriers: [] });
    }
  }
}
