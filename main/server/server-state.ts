/** `server.json`: the club server's pass, the secret that it shares with coturn, the invite of its first admin, and the group that has moved here. */
import { randomBytes } from 'node:crypto';
import { dirname, join } from 'node:path';
import * as v from 'valibot';
import { PASS_BYTES } from '../../shared/mailbox/club-server.ts';
import { parseJson } from '../../shared/util/parse-json.ts';
import { err, ok, type Result } from '../../shared/util/result.ts';
import { fsyncPath } from '../platform/fs/fsync.ts';
import { documents } from '../platform/fs/json-documents.ts';
import type { StateWriter } from '../util/state-writer.ts';

const FILE = 'server.json';

const schema = v.object({
  pass: v.pipe(v.string(), v.regex(/^[0-9a-f]*$/), v.length(2 * PASS_BYTES)),
  /** Missing until the operator asks for coturn's configuration. */
  turnSecret: v.optional(v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/))),
  /** The key of the invite whose guest is yet to be made admin. */
  adminInvite: v.nullish(v.string(), null),
  /** The key of the first admin's invite with which a move has begun. */
  moveInvite: v.optional(v.string()),
  move: v.optional(
    v.object({
      /** The origin of the group that the server had founded, hex. */
      unusedGroup: v.string(),
      inviteLink: v.string(),
      id: v.number(),
    }),
  ),
});

export type ServerState = Readonly<v.InferOutput<typeof schema>>;

export function newServerState(): ServerState {
  return { pass: randomBytes(PASS_BYTES).toString('hex'), adminInvite: null };
}

export function newTurnSecret(): string {
  return randomBytes(32).toString('hex');
}

/** Null if the file is missing. A damaged one is an error, because a new pass would lock the members out. */
export function readServerState(folder: string): Result<ServerState | null, string> {
  const path = join(folder, FILE);
  try {
    const text = documents.read(path);
    if (text === null) return ok(null);
    const parsed = v.safeParse(schema, parseJson(text));
    if (parsed.success) return ok(parsed.output);
    return err(`${path} is damaged. Restore it from a backup, or delete it for a new pass`);
  } catch (error) {
    return err(`cannot use ${path}: ${(error as Error).message}`);
  }
}

/** Durable. A retry stores what `current` returns then. */
export function saveServerState(
  folder: string,
  current: () => ServerState,
  writer: StateWriter,
): Result<null, string> {
  const path = join(folder, FILE);
  const written = writer.write(path, () => {
    documents.makeFolder(folder);
    documents.write(path, `${JSON.stringify(current())}\n`);
    for (const changed of [folder, dirname(folder)]) fsyncPath(changed);
  });
  return written.ok ? written : err(`cannot write ${path}: ${written.error.why}`);
}
