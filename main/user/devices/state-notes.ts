/**
 * Syncs a group's read marks and mutes, and the privacy settings, between the user's devices, and announces this device's profile. A note stays on
 * every member's disk, so read marks are written only when this device sleeps or quits, or after a delay of hours.
 */
import type { PeerKey } from '../../../shared/model.ts';
import { wallNow } from '../../util/clock.ts';
import { isDeepEqual } from '../../util/deep-equal.ts';
import type { ReadMarks } from '../../groups/reading/read-state.ts';
import { type ParsedNote, writeNoteFor } from '../common/note-bus.ts';
import { stayedOutAtOf } from '../common/staying-out.ts';
import { isValidDeviceProof, signDeviceProof } from './device-key.ts';
import type { DeviceProof, DeviceNote, GroupOffer } from './device-note.ts';
import { type DeviceContext, isDeviceLive, type SyncedGroup } from './synced-groups.ts';
import { type SyncedMutes, mergeMutes, NO_MUTES, withLocalMutes } from './synced-mutes.ts';
import {
  mergePrivacy,
  settingsWithPrivacy,
  type SyncedPrivacy,
  withLocalPrivacy,
} from './synced-privacy.ts';

type StateNote = Extract<DeviceNote, { kind: 'state' }>;

/** This device's proof of its key in a group. */
export function ownDeviceProofIn(
  deps: DeviceContext,
  { settings, status }: SyncedGroup,
): DeviceProof {
  return signDeviceProof(deps.deviceStore.data.secret, settings.origin, status.key);
}

/** The user's privacy settings. As a side effect, stores changed ones with a new timestamp. */
function privacyIn({ deviceStore: { data }, settingsStore }: DeviceContext): SyncedPrivacy {
  data.privacy = withLocalPrivacy(data.privacy ?? {}, settingsStore.settings(), wallNow());
  return data.privacy;
}

/** Merges another device's privacy settings into this device's. */
export function adoptPrivacy(deps: DeviceContext, privacy: SyncedPrivacy | undefined): void {
  if (privacy === undefined) return;
  const { deviceStore, manager, settingsStore } = deps;
  deviceStore.data.privacy = mergePrivacy(privacyIn(deps), privacy);
  const settings = settingsWithPrivacy(settingsStore.settings(), deviceStore.data.privacy);
  if (isDeepEqual(settings, settingsStore.settings())) return;
  settingsStore.saveSettings(settings);
  manager.applySettings();
}

/** What the user's other devices get of a group. */
export function sharedStateIn(
  deps: DeviceContext,
  membership: SyncedGroup,
): ReturnType<typeof marksAndMutesIn> {
  const { choices, marks } = marksAndMutesIn(membership);
  const privacy = privacyIn(deps);
  return { marks, choices: isDeepEqual(privacy, {}) ? choices : { ...choices, privacy } };
}

/** This device's current read marks and mutes. As a side effect, stores changed mutes in `syncState.choices`, with a new timestamp. */
function marksAndMutesIn({ session, settings: stored, status, syncState }: SyncedGroup): {
  marks: ReadMarks;
  choices: SyncedMutes;
} {
  const settings = session.settings ?? stored;
  const { readIn = {}, readPending } = settings;
  const readTo = settings.readTo ?? 0;
  const ahead = Object.entries(readIn).filter(([, seq]) => seq > readTo);
  syncState.choices = withLocalMutes(syncState.choices, settings, wallNow());
  const marks = {
    readTo,
    ...(ahead.length > 0 && { readIn: Object.fromEntries(ahead) }),
    ...(readPending && { readPending }),
  };
  const stayedOutAt = stayedOutAtOf(settings);
  const allowsPublicServers = status.reach?.isAnywhere === true && session.reach.hasConsent;
  const choices = {
    ...syncState.choices,
    ...(stayedOutAt && { stayedOutAt }),
    ...(allowsPublicServers && { allowsPublicServers }),
  };
  return { marks, choices };
}

/**
 * Whether this device has read marks that another device may lack. Updates `syncState.told` if the others are known to be in sync. Ignores a
 * mark that has advanced only over entries without a chat message: a note is such an entry, so each note would trigger another.
 */
export function hasUnsentReadMarks(membership: SyncedGroup): boolean {
  const { session, settings, siblings, syncState, status } = membership;
  if (siblings.length === 0 || settings.activeAt === syncState.told.activeAt) return false;
  const { marks } = marksAndMutesIn(membership);
  const areAllInSync =
    status.pendingCount === 0 && siblings.every(({ key }) => isDeviceLive(status, key));
  if ((areAllInSync || session.readTracker.sync.wasLastReadElsewhere) && session.isAllRead)
    syncState.told = { ...syncState.told, marks, activeAt: settings.activeAt };
  return !isDeepEqual(marks, syncState.told.marks);
}

/**
 * Writes a state note if there is a new device, or the mutes, the privacy settings or this device's name have changed. With `includesReadMarks`, unsent read
 * marks also trigger a note. Recovery files get one only for the mutes, the privacy settings and the answers about servers. Resolves with whether a note was written.
 * The caller saves the store, once for all groups.
 */
export async function sendStateIfDue(
  deps: DeviceContext,
  membership: SyncedGroup,
  includesReadMarks: boolean,
): Promise<boolean> {
  const { session, peer, ref, settings, siblings, syncState } = membership;
  const files = deps.recoveryBoxesOf(ref);
  if (siblings.length + files.length === 0) return false;
  const device = deps.deviceStore.data.self;
  const { version = 0 } = device;
  const { choices, marks } = sharedStateIn(deps, membership);
  const { told, toldFiles } = syncState;
  const isDue =
    siblings.some(({ key }) => !told.keys.includes(key)) ||
    version !== told.version ||
    !isDeepEqual(choices, told.choices) ||
    (includesReadMarks && hasUnsentReadMarks(membership));
  const keys = isDue ? siblings.map(({ key }) => key) : [];
  const informed = isDeepEqual(choices, toldFiles?.choices) ? (toldFiles?.boxes ?? []) : [];
  const boxes = isDeepEqual(choices, NO_MUTES)
    ? []
    : files.filter((box) => !informed.includes(box));
  if (keys.length + boxes.length === 0) return false;
  const activeAt = session.isAllRead ? settings.activeAt : told.activeAt;
  const { proof } = ownDeviceProofIn(deps, membership);
  const note: StateNote = { kind: 'state', device, proof, marks, choices };
  if ((await writeNoteFor(peer, 'devices', note, { devices: keys, boxes })) === null) return false;
  if (keys.length > 0) syncState.told = { keys, version, choices, marks, activeAt };
  if (boxes.length > 0) syncState.toldFiles = { boxes: [...files], choices };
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
  adoptMarksAndMutes(deps, membership, { ...note, marks: { ...note.marks, readTo } });
}

/** Merges another device's read marks and mutes into this device's settings. */
export function adoptMarksAndMutes(
  deps: DeviceContext,
  membership: SyncedGroup,
  { choices, marks }: Pick<GroupOffer, 'choices' | 'marks'>,
): void {
  const { session, ref, syncState } = membership;
  const { settingsStore } = deps;
  adoptPrivacy(deps, choices?.privacy);
  if (marks !== undefined) session.readTracker.sync.adopt(marks);
  if (choices === undefined) return;
  marksAndMutesIn(membership);
  const before = syncState.choices;
  syncState.choices = mergeMutes(before, choices);
  syncState.told = { ...syncState.told, choices: mergeMutes(syncState.told.choices, choices) };
  if (choices.stayedOutAt !== undefined) void session.reach.adoptStayingOut(choices.stayedOutAt);
  if (choices.allowsPublicServers) settingsStore.allowPublicServers();
  const { mute, topics } = syncState.choices;
  if (mute !== undefined && mute !== before.mute)
    session.setNotificationLevel({
      notificationLevel: mute.announced,
      mutedUntil: mute.mutedUntil,
    });
  for (const [topic, { isMuted }] of Object.entries(topics)) {
    if (isMuted !== (before.topics[topic]?.isMuted ?? false))
      settingsStore.muteTopic(ref, topic, isMuted);
  }
  void session.recountUnread();
}
