/**
 * Stores the user's own invites on this machine, one owner-only file per group. With them a second peer of the same
 * user can join by a seed address alone. It stores only invites; an identity never leaves its peer's database.
 */
import { files } from '#platform/files';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { hexOf } from '../../util/bytes.ts';
import { fileErrorCode } from '../../util/file-error.ts';
import { formatInvite, type ParsedInviteLink, parseInviteAllowingNoSeeds } from './invite.ts';

/** An invite without seed addresses. */
export type StoredInvite = Pick<ParsedInviteLink, 'bearerInvite' | 'groupId'>;

/** The origin names the invite's file, because a fork changes the group's id. */
type NewInvite = StoredInvite & { readonly origin: Uint8Array };

/** At most one invite per group. */
export interface InviteStore {
  /** The `limit` most recently stored invites, skipping damaged files. Never rejects. */
  readonly newest: (limit: number) => Promise<readonly StoredInvite[]>;
  /** Durably stores an invite, replacing the one for the same group. The error gives the reason for a failure. */
  readonly put: (invite: NewInvite) => Promise<Result<null, string>>;
}

/** The folder is created with the first invite. */
export function openInviteStore(folder = defaultFolder()): InviteStore {
  return {
    newest: (limit) => readNewest(folder, limit),
    put: (invite) => writeInvite(folder, invite),
  };
}

const EXTENSION = '.invite';

function defaultFolder(): string {
  return files.join(files.userFolder(), 'invites');
}

/** Removes the invite to a group, given by its origin in hex, if there is one. */
export async function forgetInvite(origin: string, folder = defaultFolder()): Promise<void> {
  await files.remove(files.join(folder, `${origin}${EXTENSION}`));
}

async function readNewest(folder: string, limit: number): Promise<readonly StoredInvite[]> {
  // A missing or unreadable folder means that there are no invites.
  const entries = await files.list(folder).catch(() => []);
  const paths = entries.map(({ name }) => files.join(folder, name));
  const dated = await Promise.all(paths.filter((path) => path.endsWith(EXTENSION)).map(datedFile));
  const newest = dated.toSorted((a, b) => b.modifiedAt - a.modifiedAt).slice(0, limit);
  const invites = await Promise.all(newest.map(({ path }) => files.readText(path).catch(() => '')));
  return invites.flatMap((text) => {
    const read = parseInviteAllowingNoSeeds(text);
    return read.ok ? [read.value] : [];
  });
}

async function datedFile(path: string): Promise<{ path: string; modifiedAt: number }> {
  // A file that was removed meanwhile sorts as the oldest.
  const { modifiedAt } = await files.stat(path).catch(() => ({ modifiedAt: 0 }));
  return { path, modifiedAt };
}

/** Atomic: a crash leaves the old invite or the new one. */
async function writeInvite(folder: string, invite: NewInvite): Promise<Result<null, string>> {
  const origin = hexOf(invite.origin);
  const groupId = hexOf(invite.groupId);
  const path = files.join(folder, `${origin}${EXTENSION}`);
  try {
    await files.makeSecretFolder(folder);
    await files.writeAtomically(path, `${formatInvite({ ...invite, groupName: '', seeds: [] })}\n`);
    // Earlier versions name a forked group's file after its id.
    if (groupId !== origin) await forgetInvite(groupId, folder);
    return ok(null);
  } catch (error) {
    return err(
      `cannot keep an invite in ${folder}: ${fileErrorCode(error) ?? (error as Error).message}`,
    );
  }
}
