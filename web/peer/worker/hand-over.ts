/**
 * Moves all memberships from Safari's tab to the Home Screen app, whose storage is its own. The tab retires on disk before the
 * parcel leaves the worker, and never runs a peer again. The app takes a parcel only into an empty storage.
 */
import type { GroupManager } from '../../../main/peer/groups/group-manager.ts';
import type { SettingsStore } from '../../../main/peer/groups/settings-store.ts';
import type { Peer } from '../../../main/peer/node/peer.ts';
import { writeDetached } from '../../../main/peer/node/recent/detached-file.ts';
import { err, ok } from '../../../shared/result.ts';
import type { HandOverOutcome, OfferedParcel } from '../messages.ts';
import type { FileTree } from '../platform/storage/file-tree.ts';
import { packParcel, type Parcel, unpackParcel } from './hand-over-parcel.ts';

const DATA = '/data';
/** Holds the parcel, so that a retired tab can offer it again. */
const RETIRED = '/retired';
/** The longest parcel, characters. Safari is said to take addresses of 80,000. */
const PARCEL_LENGTH_MAX = 64_000;

export interface HandOverOptions {
  readonly manager: Pick<GroupManager, 'leave'>;
  /** The peer that was opened last in each folder. */
  readonly peers: ReadonlyMap<string, Pick<Peer, 'mailbox' | 'status'>>;
  readonly store: Pick<SettingsStore, 'flush' | 'folderOf' | 'groups'>;
  readonly tree: FileTree;
}

/** After a refusal the groups go on in the tab. */
export async function handOver(options: HandOverOptions): Promise<HandOverOutcome> {
  const { manager, peers, store, tree } = options;
  const directories: Record<string, Parcel['directories'][string]> = {};
  for (const folder of store.groups().map(({ ref }) => store.folderOf(ref))) {
    const peer = peers.get(folder);
    // Only its peer can tell whether a group may move, and how the app will find it.
    if (peer === undefined) return err('not-open');
    const { id, voters } = peer.status();
    // A voter's log may be the only copy, and does not fit into an address.
    if (voters.includes(id)) return err('has-vote');
    directories[folder] = await peer.mailbox.directoryRecords();
  }
  const pack = (): Promise<string> => {
    store.flush();
    return packParcel({ directories, documents: tree.documents(DATA) });
  };
  if ((await pack()).length > PARCEL_LENGTH_MAX) return err('too-large');
  await manager.leave();
  const parcel = await pack();
  tree.set(RETIRED, { kind: 'document', value: parcel });
  await tree.saved();
  return ok(parcel);
}

/** Null unless this storage has retired. */
export function handedOverParcel(tree: FileTree): string | null {
  const node = tree.get(RETIRED);
  return node?.kind === 'document' ? String(node.value) : null;
}

/** The icon brings its parcel at every start, and only the first one takes it. False if that one can't. */
export async function takeOver(tree: FileTree, { parcel, until }: OfferedParcel): Promise<boolean> {
  if (Object.keys(tree.documents(DATA)).length > 0) return true;
  const unpacked = Date.now() <= until ? await unpackParcel(parcel) : null;
  if (unpacked === null) return false;
  for (const [folder, records] of Object.entries(unpacked.directories)) {
    tree.makeFolders(folder);
    await writeDetached(folder, records);
  }
  // One transaction, and the last one: an interrupted start finds no document, and begins again.
  for (const [path, value] of Object.entries(unpacked.documents)) {
    tree.makeFolders(path.slice(0, path.lastIndexOf('/')));
    tree.set(path, { kind: 'document', value });
  }
  await tree.saved();
  return true;
}
