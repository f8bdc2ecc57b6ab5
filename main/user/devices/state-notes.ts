/**
 * Syncs a group's read marks between the user's devices, and announces this device's profile. A note stays on
 * every member's disk, so read marks are written only when this device sleeps or quits, or after a delay of hours.
 */
import type { PeerKey } from '../../../shared/model.ts';
import { ALL_THREADS, isThreadMarkKey } from '../../../shared/thread-marks.ts';
import { isDeepEqual } from '../../util/deep-equal.ts';
import { marksWithMuted, type ReadMarks } from '../../groups/reading/read-state.ts';
import { type ParsedNote, writeNote } from '../common/note-bus.ts';
import { isValidDeviceProof, signDeviceProof } from './device-key.ts';
import type { DeviceProof, DeviceNote } from './device-note.ts';
import { type DeviceContext, isDeviceLive, type SyncedGroup } from './synced-groups.ts';

type StateNote = Extract<DeviceNote, { kind: 'state' }>;

/** This device's proof of its key in a group. */
export function ownDeviceProofIn(
  deps: DeviceContext,
  { settings, status }: SyncedGroup,
): DeviceProof {
  return signDeviceProof(deps.deviceStore.data.secret, settings.origin, status.key);
}

export function readMarksIn({ session, settings: stored, status }: SyncedGroup): ReadMarks {
  const settings = session.settings ?? stored;
  const { muted = [], readPending } = settings;
  const readIn = marksWithMuted({ groupSettings: settings, lastStatus: status });
  const readTo = settings.readTo ?? 0;
  const ahead = Object.entries(readIn).filter(([key, seq]) =>
    isThreadMarkKey(key) ? seq >= (readIn[ALL_THREADS] ?? 0) : seq > readTo || muted.includes(key),
  );
  return {
    readTo,
    ...(ahead.length > 0 && { readIn: Object.fromEntries(ahead) }),
    ...(readPending && { readPending }),
  };
}

/**
 * Whether this device has read marks that another device may lack. Updates `syncState.told` if the others are known to be in sync. Ignores a
 * mark that has advanced only over entries without a chat message: a note is such an entry, so each note would trigger another.
 */
export function hasUnsentReadMarks(membership: SyncedGroup): boolean {
  const { session, settings, siblings, syncState, status } = membership;
  if (siblings.length === 0) return false;
  const marks = readMarksIn(membership);
  // The marks of threads advance only over answers.
  const hasReadThreads = Object.entries(marks.readIn ?? {}).some(
    ([key, seq]) => isThreadMarkKey(key) && seq > (syncState.told.marks.readIn?.[key] ?? 0),
  );
  if (settings.activeAt === syncState.told.activeAt && !hasReadThreads) return false;
  const areAllInSync =
    status.pendingCount === 0 && siblings.every(({ key }) => isDeviceLive(status, key));
  if ((areAllInSync || session.readTracker.sync.wasLastReadElsewhere) && session.isAllRead)
    syncState.told = { ...syncState.told, marks, activeAt: settings.activeAt };
  return !isDeepEqual(marks, syncState.told.marks);
}

/**
 * Writes a state note if there is a new device, or this device's name has changed. With `includesReadMarks`, unsent read marks also
 * trigger a note. Resolves with whether a note was written.
 * The caller saves the store, once for all groups.
 */
export async function sendStateIfDue(
  deps: DeviceContext,
  membership: SyncedGroup,
  includesReadMarks: boolean,
): Promise<boolean> {
  const { session, peer, settings, siblings, syncState } = membership;
  if (siblings.length === 0) return false;
  const device = deps.deviceStore.data.self;
  const { version = 0 } = device;
  const { told } = syncState;
  const keys = siblings.map(({ key }) => key);
  const isDue =
    keys.some((key) => !told.keys.includes(key)) ||
    version !== told.version ||
    (includesReadMarks && hasUnsentReadMarks(membership));
  if (!isDue) return false;
  const marks = readMarksIn(membership);
  const activeAt = session.isAllRead ? settings.activeAt : told.activeAt;
  const { proof } = ownDeviceProofIn(deps, membership);
  const note: StateNote = { kind: 'state', device, proof, marks };
  if ((await writeNote(peer, 'devices', note, keys)) === null) return false;
  syncState.told = { keys, version, marks, activeAt };
  return true;
}

/** Records which device owns a key. The first proof of a key with a valid signature wins. */
export function trackDeviceProof(
  { settings, syncState }: SyncedGroup,
  key: PeerKey,
  proof: DeviceProof,
): void {
  if (!(key in syncState.keys) && isValidDeviceProof(proof, settings.origin, key))
    syncState.keys = { ...syncState.keys, [key]: proof };
}

/** Applies another device's note; `seq` is null while it is pending. */
export function applyStateNote(
  deps: DeviceContext,
  membership: SyncedGroup,
  { author: key, content: note, seq }: ParsedNote<StateNote>,
): void {
  const { devices, self } = deps.deviceStore.data;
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
  // Cap the read mark at the note's own seq, because a mark from before a fork may lie beyond it.
  const readTo = Math.min(note.marks.readTo, seq ?? Infinity);
  membership.session.readTracker.sync.adopt({ ...note.marks, readTo });
  void membership.session.recountUnread();
}
