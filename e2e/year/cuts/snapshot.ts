/** Everything that outlives an app: data folders, relays, file servers, the pushes received, and the time. */
import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { NostrEvent } from '../../../main/peer/mailbox/nostr/event.ts';
import { elapsedMs, skip } from '../../host/clock.ts';
import { installPlatform } from '../../host/platform.ts';
import type { Club, Device } from '../club.ts';
import { blobs, relayAt, RELAYS, SERVER_RELAY, startServices } from '../services.ts';

export const ALL_RELAYS = [...RELAYS, SERVER_RELAY];

/** By path, parents first. Null is a folder. */
export type FolderCopy = ReadonlyMap<string, Buffer | null>;

export interface Snapshot {
  readonly devices: ReadonlyMap<Device, FolderCopy>;
  readonly server: FolderCopy | null;
  readonly events: readonly (readonly NostrEvent[])[];
  readonly blobs: typeof blobs;
  /** The endpoint of each push. */
  readonly pushed: readonly string[];
  readonly elapsedMs: number;
}

export function copyFolder(folder: string): Map<string, Buffer | null> {
  const copy = new Map<string, Buffer | null>([[folder, null]]);
  for (const entry of readdirSync(folder, { recursive: true, withFileTypes: true })) {
    const path = join(entry.parentPath, entry.name);
    copy.set(path, entry.isDirectory() ? null : readFileSync(path));
  }
  return copy;
}

function restoreFolder(folder: string, copy: FolderCopy): void {
  rmSync(folder, { recursive: true, force: true });
  for (const [path, bytes] of copy)
    if (bytes === null) mkdirSync(path, { mode: 0o700 });
    else writeFileSync(path, bytes, { mode: 0o600 });
}

function pushListsOf({ devices, server }: Club): readonly string[][] {
  return [...devices.values(), ...(server === null ? [] : [server])].map(({ pushed }) => pushed);
}

/** The endpoints of all pushes since the last call. */
export function takePushes(club: Club): readonly string[] {
  return pushListsOf(club).flatMap((pushed) => pushed.splice(0));
}

/** Synchronous, so that it can run between two steps of an app. Reads only the folders that are not in `known`. */
export function takeSnapshot(club: Club, known: Snapshot['devices'] = new Map()): Snapshot {
  return {
    devices: new Map(
      [...club.devices.values()].map((one) => [one, known.get(one) ?? copyFolder(one.folder)]),
    ),
    server: club.server && copyFolder(club.server.folder),
    events: ALL_RELAYS.map((url) => [...relayAt(url).events]),
    blobs: new Map(blobs),
    pushed: pushListsOf(club).flat(),
    elapsedMs: elapsedMs(),
  };
}

/** All apps must be closed. `seed` must differ from those that led to the snapshot, or the apps would draw the same keys and ids again. */
export async function restoreSnapshot(club: Club, snapshot: Snapshot, seed: number): Promise<void> {
  await club.server?.stop();
  installPlatform(seed);
  startServices();
  await skip(snapshot.elapsedMs);
  for (const { folder } of club.devices.values()) rmSync(folder, { recursive: true });
  club.devices.clear();
  for (const [device, copy] of snapshot.devices) {
    restoreFolder(device.folder, copy);
    device.pushed.length = 0;
    club.devices.set(device.name, device);
  }
  ALL_RELAYS.forEach((url, at) => relayAt(url).events.push(...(snapshot.events[at] ?? [])));
  for (const [url, blob] of snapshot.blobs) blobs.set(url, blob);
  if (club.server === null || snapshot.server === null) return;
  restoreFolder(club.server.folder, snapshot.server);
  club.server.pushed.length = 0;
  await club.server.start();
}

/** Equal for two snapshots of one run that differ only in their time, and in the folder of `ignored`. */
export function digestOf(snapshot: Snapshot, ignored?: Device): string {
  const { devices, events, pushed, server } = snapshot;
  const ids = events.map((held) => held.map(({ id }) => id));
  const hash = createHash('sha1').update(JSON.stringify([ids, [...snapshot.blobs.keys()], pushed]));
  const folders = [...devices].flatMap(([device, copy]) => (device === ignored ? [] : [copy]));
  for (const [path, bytes] of [...folders, server ?? []].flatMap((copy) => [...copy]))
    hash.update(path).update(bytes ?? '');
  return hash.digest('hex');
}
