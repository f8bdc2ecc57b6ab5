/**
 * A cache of what the renderer needs for its first frame, in one OPFS file. The page draws it while the worker starts.
 * It is in OPFS, like the log, because IndexedDB keeps overwritten values on disk.
 * It holds no message that will disappear, since that may be due before the page runs again.
 *
 * One JSON value per line: the header, then a snapshot for each of its groups. At startup only the one to be shown is parsed.
 */
import type { AppView, GroupRef, GroupSnapshot } from '../../shared/ipc/contract.ts';
import { replaceBytes, reviveBytes } from './json-bytes.ts';

export const LAST_SCREEN_FILE = 'last-screen';

/** Maximum length of the file, in characters. Groups that don't fit are left out. */
const LENGTH_MAX = 1_000_000;

/** The part of `AppView` that is cached. The other fields describe operations in progress, and may contain invites. */
export type LastApp = Pick<AppView, 'capabilities' | 'direct' | 'groups' | 'region' | 'settings'>;

export interface LastScreen {
  readonly app: LastApp & { readonly selected: GroupRef };
  readonly snapshot: GroupSnapshot;
}

interface Header {
  /** The build that wrote the file. Other builds ignore the file, so its format needs no compatibility. */
  readonly build: string;
  readonly app: LastApp;
  /** The groups whose cached screens follow, one per line. The first is shown at startup, unless a tapped notification names another. */
  readonly refs: readonly GroupRef[];
}

/** A null snapshot, of a group that is not open, keeps the group's place in the order. */
export function encodeLastScreen(
  build: string,
  app: LastApp,
  snapshots: ReadonlyMap<GroupRef, GroupSnapshot | null>,
): string {
  const groups = app.groups.map((card) =>
    card.newest?.expiresAt === undefined ? card : { ...card, newest: { ...card.newest, text: '' } },
  );
  const header: Header = { build, app: { ...app, groups }, refs: [...snapshots.keys()] };
  let text = JSON.stringify(header, replaceBytes);
  for (const snapshot of snapshots.values()) {
    const line = JSON.stringify(mayExpire(snapshot) ? null : snapshot, replaceBytes);
    text += `\n${text.length + line.length > LENGTH_MAX ? 'null' : line}`;
  }
  return text;
}

/** While a timer runs, a draft may edit a message that will disappear and is not among the rows. */
function mayExpire(snapshot: GroupSnapshot | null): boolean {
  if (snapshot === null) return false;
  const { conversation, pending, status } = snapshot;
  const messages = [...conversation.rows, ...pending];
  return status?.lifetime !== undefined || messages.some((one) => one.expiresAt !== undefined);
}

/** `tapped` names a group by ref or by id. Null if the file is empty, torn or of another build, or lacks the group. */
export function decodeLastScreen(
  text: string,
  build: string,
  tapped: string | null,
): LastScreen | null {
  const [first = '', ...lines] = text.split('\n');
  try {
    const { app, refs, build: writer } = JSON.parse(first, reviveBytes) as Header;
    if (writer !== build) return null;
    const named = app.groups.find(({ sharedId, ref }) => tapped === ref || tapped === sharedId);
    const selected = tapped === null ? refs[0] : named?.ref;
    if (selected === undefined) return null;
    const line = lines[refs.indexOf(selected)] ?? 'null';
    const snapshot = JSON.parse(line, reviveBytes) as GroupSnapshot | null;
    return snapshot === null ? null : { app: { ...app, selected }, snapshot };
  } catch {
    return null;
  }
}

/** Never rejects: without OPFS or without the file, the page waits for the worker. */
export async function readLastScreen(
  build: string,
  tapped: string | null,
): Promise<LastScreen | null> {
  try {
    const root = await navigator.storage.getDirectory();
    const file = await (await root.getFileHandle(LAST_SCREEN_FILE)).getFile();
    return decodeLastScreen(await file.text(), build, tapped);
  } catch {
    return null;
  }
}
