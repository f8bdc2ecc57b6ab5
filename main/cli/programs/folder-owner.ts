/** Drops root's privileges before a subcommand writes into a data folder. */
import { statSync } from 'node:fs';

/** Under `sudo`, files that root creates in a service's folder would lock the service out. */
export function becomeOwnerOf(folder: string): void {
  const { gid, uid } = statSync(folder);
  if (process.getuid?.() !== 0 || uid === 0) return;
  process.setgroups?.([]);
  process.setgid?.(gid);
  process.setuid?.(uid);
}
