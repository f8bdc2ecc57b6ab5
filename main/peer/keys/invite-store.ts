/**
 * The user's own invites on this machine: one file for each group, readable by that user alone. With it a second peer
 * of the same user joins a group by naming a seed, without being given an invite. It keeps invites only; an identity never
 * leaves its peer's database.
 */
import { files } from '#platform/files';
import { err, ok, type Result } from '../../../shared/result.ts';
import { hexOf } from '../bytes.ts';
import { fileErrorCode } from '../files/file-error.ts';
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

/** The store in a folder, which is made when the first invite comes. */
export function openInviteStore(folder = defaultFolder()): InviteStore {
  return {
    newest: (limit) => readNewest(folder, limit),
    put: (invite) => writeInvite(folder, invite),
  };
}

const ENDING = '.invite';

function defaultFolder(): string {
  return files.join(files.userFolder(), 'invites');
}

/** Removes the invite to a group, given by its id in hex, if there is one. */
export async function forgetInvite(group: string, folder = defaultFolder()): Promise<void> {
  await files.remove(files.join(folder, `${group}${ENDING}`));
}

async function readNewest(folder: string, limit: number): Promise<readonly KeptInvite[]> {
  // No folder yet, or not ours to read: either way this user has no invites here.
  const entries = await files.list(folder).catch(() => []);
  const dated = await Promise.all(
    entries
      .filter(({ name }) => name.endsWith(ENDING))
      .map(({ name }) => datedFile(files.join(folder, name))),
  );
  const newest = dated.toSorted((a, b) => b.changedMs - a.changedMs).slice(0, limit);
  const invites = await Promise.all(newest.map(({ path }) => files.readText(path).catch(() => '')));
  return invites.flatMap((text) => {
    const read = readInvite(text);
    return read.ok ? [read.value] : [];
  });
}

async function datedFile(path: string): Promise<{ path: string; changedMs: number }> {
  // One that has gone meanwhile is the oldest.
  const changedMs = await files.stat(path).then(
    ({ modifiedAt }) => modifiedAt,
    () => 0,
  );
  return { path, changedMs };
}

/** Written beside and renamed, so that a crash leaves the old invite or the new one, never half of one. */
async function writeInvite(folder: string, invite: KeptInvite): Promise<Result<null, string>> {
  const path = files.join(folder, `${hexOf(invite.group)}${ENDING}`);
  try {
    await files.makeSecretFolder(folder);
    await files.writeAtomically(path, `${formatInvite({ ...invite, name: '', seeds: [] })}\n`);
    return ok(null);
  } catch (error) {
    return err(
      `cannot keep an invite in ${folder}: ${fileErrorCode(error) ?? (error as Error).message}`,
    );
  }
}
