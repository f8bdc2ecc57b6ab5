/**
 * Syncs a group's read marks between the user's devices, and announces this device's profile. A note stays on
 * every member's disk, so read marks are written only when this device sleeps or quits, or after a delay of hours.
 */
import type { PeerKey } from '../../../shared/model.ts';
import {
  marksAbove,
  marksCappedAt,
  newestMarks,
  upgradedMarks,
} from '../../../shared/read-marks.ts';
import { isDeepEqual } from '../../util/deep-equal.ts';
import { readMarksOf, type SyncedMarks } from '../../groups/reading/read-state.ts';
import { type ParsedNote, writeNote } from '../common/note-bus.ts';
import { isValidDeviceProof, signDeviceProof } from './device-key.ts';
import type { DeviceProof, DeviceNote } from './device-note.ts';
import { type DeviceContext, isDeviceLive, type SyncedGroup } from './synced-groups.ts';

/** A note or an offer has this many marks besides the floor. */
const NOTE_MARKS_MAX = 500;

type StateNote = Extract<DeviceNote, { kind: 'state' }>;

/** This device's proof of its key in a group. */
export function ownDeviceProofIn(
  deps: DeviceContext,
  { settings, status }: SyncedGroup,
): DeviceProof {
  return signDeviceProof(deps.deviceStore.head.secret, settings.origin, status.key);
}

export function readMarksIn({ session, settings: stored, status }: SyncedGroup): SyncedMarks {
  const settings = session.settings ?? stored;
  const { readPending } = settings;
  const marks = readMarksOf({ groupSettings: settings, lastStatus: status });
  // Without anything read, the marks equal those that a new `syncState` takes as told.
  const isEmpty = marksAbove(marks, { readTo: 0 }).length === 0;
  return {
    ...(isEmpty ? { readTo: 0 } : newestMarks(marks, NOTE_MARKS_MAX)),
    ...(readPending && { readPending }),
  };
}

/**
 * Whether this device has read marks that another device may lack. Updates `syncState.told` if the others are known to be in sync. Ignores a
 * mark that has advanced only over entries without a chat message: a note is such an entry, so each note would trigger another.
 */
export function hasUnsentReadMarks(
  { deviceStore }: DeviceContext,
  membership: SyncedGroup,
): boolean {
  const { ref, session, settings, siblings, syncState, status } = membership;
  if (siblings.length === 0) return false;
  const marks = readMarksIn(membership);
  // `activeAt` ignores threads and muted topics.
  const rows = session.openGroup?.conversation.allTopics.rows ?? [];
  const toLastText = marksCappedAt(marks, rows.findLast(({ kind }) => kind === 'text')?.seq ?? 0);
  const toldMarks = upgradedMarks(syncState.told.marks, status.topics);
  const hasReadFurther = marksAbove(toLastText, toldMarks).length > 0;
  if (settings.activeAt === syncState.told.activeAt && !hasReadFurther) return false;
  const areAllInSync =
    status.pendingCount === 0 && siblings.every(({ key }) => isDeviceLive(status, key));
  if ((areAllInSync || session.readTracker.sync.wasLastReadElsewhere) && session.isAllRead)
    deviceStore.trackProgress(ref, {
      told: { ...syncState.told, marks, activeAt: settings.activeAt },
    });
  return !isDeepEqual(marks, membership.syncState.told.marks);
}

/**
 * Writes a state note if there is a new device, or this device's name has changed. With `includesReadMarks`, unsent read marks also
 * trigger a note. Resolves with whether a note was written.
 */
export async function sendStateIfDue(
  deps: DeviceContext,
  membership: SyncedGroup,
  includesReadMarks: boolean,
): Promise<boolean> {
  const { session, peer, settings, siblings, syncState } = membership;
  if (siblings.length === 0) return false;
  const device = deps.deviceStore.head.self;
  const { version = 0 } = device;
  const { told } = syncState;
  const keys = siblings.map(({ key }) => key);
  const isDue =
    keys.some((key) => !told.keys.includes(key)) ||
    version !== told.version ||
    (includesReadMarks && hasUnsentReadMarks(deps, membership));
  if (!isDue) return false;
  const marks = readMarksIn(membership);
  const activeAt = session.isAllRead ? settings.activeAt : told.activeAt;
  const { proof } = ownDeviceProofIn(deps, membership);
  const note: StateNote = { kind: 'state', device, proof, marks };
  if ((await writeNote(peer, 'devices', note, keys)) === null) return false;
  deps.deviceStore.trackProgress(membership.ref, { told: { keys, version, marks, activeAt } });
  return true;
}

/** Records which device owns a key. The first proof of a key with a valid signature wins. */
export function trackDeviceProof(
  { deviceStore }: DeviceContext,
  { ref, settings, syncState }: SyncedGroup,
  key: PeerKey,
  proof: DeviceProof,
): void {
  if (!(key in syncState.keys) && isValidDeviceProof(proof, settings.origin, key))
    deviceStore.changeGroup(ref, { keys: { ...syncState.keys, [key]: proof } });
}

/** Applies another device's note; `seq` is null while it is pending. */
export function applyStateNote(
  deps: DeviceContext,
  membership: SyncedGroup,
  { author: key, content: note, seq }: ParsedNote<StateNote>,
): void {
  const { devices, self } = deps.deviceStore.head;
  const { id, version = 0 } = note.device;
  const isAuthorsProfile = membership.syncState.keys[key]?.id === id && id !== self.id;
  const isIdTaken = membership.siblings.some(
    (sibling) => sibling.device === id && sibling.key !== key,
  );
  const known = devices[id];
  if (isAuthorsProfile && !isIdTaken && version >= (known?.version ?? 0)) {
    // The locally recorded date wins over the one that the other device claims.
    const linkedAt = known === undefined ? note.device.linkedAt : known.linkedAt;
    deps.deviceStore.putDevice({ ...known, ...note.device, linkedAt });
  }
  // Cap the read marks at the note's own seq, because a mark from before a fork may lie beyond it.
  const capped = marksCappedAt(note.marks, seq ?? Infinity);
  membership.session.readTracker.sync.adopt({ ...note.marks, ...capped });
  void membership.session.recountUnread();
}
