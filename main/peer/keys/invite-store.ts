/**
 * The user's own invites on this machine: one file for each group, readable by that user alone. With it a second peer
 * of the same user joins a group by naming a seed, without being given an invite. It keeps invites only; an identity never
 * leaves its peer's database.
 */
import { randomUUID } from 'node:crypto';
import { chmod, open, readdir, readFile, rename, rm, stat } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { err, ok, type Result } from '../../../shared/result.ts';
import { makePrivateFolder } from '../../platform/fs/private-folder.ts';
import { retryWhileBusy } from '../../platform/fs/retry-busy.ts';
import { formatInvite, type Invitation, readInvite } from './invite.ts';

/** An invite that needs no place to join through. */
export type KeptInvite = Pick<Invitation, 'group' | 'ticket'>;

/** Invites by the ids of their groups. */
export interface InviteStore {
  /** The invites that were kept last, at most `limit`; damaged files are left out. Never rejects. */
  readonly newest: (limit: number) => Promise<readonly KeptInvite[]>;
  /** Keeps an invite, durably, in place of an older one for the same group; the error says why it could not. */
  readonly put: (invite: KeptInvite) => Promise<Result<null, string>>;
}

/**
 * The folder for this user's Lockstep data: `LOCKSTEP_HOME` if set, else the place that the system
 * has for such things. It is not made here.
 */
export function userFolder(
  env: Readonly<Record<string, string | undefined>> = process.env,
  platform: NodeJS.Platform = process.platform,
): string {
  const own = env['LOCKSTEP_HOME'];
  if (own) return own;
  const home = homedir();
  if (platform === 'win32') {
    return join(env['LOCALAPPDATA'] || join(home, 'AppData', 'Local'), 'Lockstep');
  }
  if (platform === 'darwin') return join(home, 'Library', 'Application Support', 'Lockstep');
  // A relative path here must be ignored, says the XDG specification.
  const xdg = env['XDG_DATA_HOME'];
  return join(xdg?.startsWith('/') ? xdg : join(home, '.local', 'share'), 'lockstep');
}

/** The store in a folder, which is made when the first invite comes. */
export function openInviteStore(folder = join(userFolder(), 'invites')): InviteStore {
  return {
    newest: (limit) => readNewest(folder, limit),
    put: (invite) => writeInvite(folder, invite),
  };
}

const ENDING = '.invite';

/** Removes the invite to a group, given by its id in hex, if there is one. */
export async function forgetInvite(
  group: string,
  folder = join(userFolder(), 'invites'),
): Promise<void> {
  await retryWhileBusy(() => rm(join(folder, `${group}${ENDING}`), { force: true }));
}

async function readNewest(folder: string, limit: number): Promise<readonly KeptInvite[]> {
  // No folder yet, or not ours to read: either way this user has no invites here.
  const names = await readdir(folder).catch(() => []);
  const files = await Promise.all(
    names.filter((name) => name.endsWith(ENDING)).map((name) => datedFile(join(folder, name))),
  );
  const newest = files.toSorted((a, b) => b.changedMs - a.changedMs).slice(0, limit);
  const invites = await Promise.all(
    newest.map(({ path }) => readFile(path, 'utf8').catch(() => '')),
  );
  return invites.flatMap((text) => {
    const read = readInvite(text);
    return read.ok ? [read.value] : [];
  });
}

async function datedFile(path: string): Promise<{ path: string; changedMs: number }> {
  // One that has gone meanwhile is the oldest.
  const changedMs = await stat(path).then(
    ({ mtimeMs }) => mtimeMs,
    () => 0,
  );
  return { path, changedMs };
}

/** Written beside and renamed, so that a crash leaves the old invite or the new one, never half of one. */
async function writeInvite(folder: string, invite: KeptInvite): Promise<Result<null, string>> {
  const path = join(folder, `${Buffer.from(invite.group).toString('hex')}${ENDING}`);
  const draft = `${path}.${randomUUID()}.tmp`;
  try {
    makePrivateFolder(folder);
    await chmod(folder, 0o700);
    const file = await open(draft, 'wx', 0o600);
    try {
      await file.writeFile(`${formatInvite({ ...invite, name: '', seeds: [] })}\n`);
      await file.sync();
    } finally {
      await file.close();
    }
    await retryWhileBusy(() => rename(draft, path));
    return ok(null);
  } catch (error) {
    await rm(draft, { force: true }).catch(() => undefined);
    const { code, message } = error as NodeJS.ErrnoException;
    return err(`cannot keep an invite in ${folder}: ${code ?? message}`);
  }
}
