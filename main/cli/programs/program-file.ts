/** `programs.json`: whether a data folder's peer is a program and asks for a vote, where it serves its page, and its hooks. Only the process that has locked the folder writes it. */
import { createHash, timingSafeEqual } from 'node:crypto';
import { join } from 'node:path';
import * as v from 'valibot';
import { LIMITATION } from '../../../shared/features.ts';
import type { Features } from '../../../shared/model.ts';
import { parseJson } from '../../../shared/util/parse-json.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { fsyncPath } from '../../platform/fs/fsync.ts';
import { readTextOrEmpty } from '../../platform/fs/text-file.ts';
import { JsonDocument, type JsonDocumentDeps } from '../../util/json-document.ts';
import type { CommandLine } from '../options.ts';

const FILE = 'programs.json';
const HOOKS_MAX = 100;

/** A hook's URL is the page's URL, this, and the hook's secret. */
export const HOOK_PATH = 'hooks/';

const hookSchema = v.object({
  name: v.string(),
  /** See {@link hashOfSecret}. */
  hash: v.pipe(v.string(), v.hexadecimal(), v.length(64)),
  /** The hook follows the id through a renaming. The name serves if the group lacks that id, as after a restore. */
  topic: v.optional(v.object({ id: v.string(), name: v.string() })),
});

const schema = v.object({
  isProgram: v.boolean(),
  /** Matters only for a program, since every other peer asks. */
  asksForVote: v.optional(v.boolean(), false),
  /** The page's URL at the peer's last start; null if it served none. */
  page: v.nullable(v.string()),
  hooks: v.array(hookSchema),
});

type Stored = v.InferOutput<typeof schema>;
export type Hook = Readonly<v.InferOutput<typeof hookSchema>>;
export type PeerRole = Readonly<Pick<Stored, 'asksForVote' | 'isProgram' | 'page'>>;

const empty = (): Stored => ({ isProgram: false, asksForVote: false, page: null, hooks: [] });

/** The stored role, as the options change it. Needs no lock, and leaves a damaged file to {@link ProgramFile}. */
export function roleOf({ asksForVote, data, isProgram, serve }: CommandLine): PeerRole {
  const parsed = v.safeParse(schema, parseJson(readTextOrEmpty(join(data, FILE))));
  const stored = parsed.success ? parsed.output : empty();
  return {
    isProgram: isProgram ?? stored.isProgram,
    asksForVote: serve !== undefined || (asksForVote ?? stored.asksForVote),
    page: stored.page,
  };
}

/** A program may be killed at any moment, so by default no quorum depends on it. */
export function isLearnerRole({ asksForVote, isProgram }: PeerRole): boolean {
  return isProgram && !asksForVote;
}

export function featuresOfRole({ isProgram, page }: PeerRole): Features {
  return (isProgram ? 1 << LIMITATION.program : 0) | (page === null ? 0 : 1 << LIMITATION.oneGroup);
}

/** SHA-256 in hex. A secret is random, so it needs neither a salt nor a slow hash. */
export function hashOfSecret(secret: string): string {
  return createHash('sha256').update(secret).digest('hex');
}

export type ProgramFileDeps = Pick<
  JsonDocumentDeps<Stored>,
  'damage' | 'folder' | 'logger' | 'writer'
>;

/** The errors are worded for the operator. */
export class ProgramFile {
  readonly #document: JsonDocument<Stored>;
  readonly #folder: string;

  constructor(deps: ProgramFileDeps) {
    this.#folder = deps.folder;
    this.#document = new JsonDocument({
      ...deps,
      name: FILE,
      schema,
      empty: empty(),
      failSafe: empty,
    });
  }

  get stored(): PeerRole & { readonly hooks: readonly Hook[] } {
    return this.#document.data;
  }

  setRole({ asksForVote, isProgram, page }: PeerRole): void {
    Object.assign(this.#document.data, { asksForVote, isProgram, page });
    this.#document.save();
  }

  hookWithSecret(secret: string): Hook | undefined {
    const hash = Buffer.from(hashOfSecret(secret));
    return this.stored.hooks.find((hook) => timingSafeEqual(Buffer.from(hook.hash), hash));
  }

  /** Why this hook can't be added; null if it can, or is stored already. */
  obstacleTo({ hash, name }: Hook): string | null {
    const others = this.stored.hooks.filter((hook) => hook.hash !== hash);
    if (others.some((hook) => hook.name === name))
      return `There is a hook "${name}" already. For a new URL, remove it first.`;
    return others.length < HOOKS_MAX ? null : `A peer has at most ${HOOKS_MAX} hooks.`;
  }

  add(hook: Hook): Result<null, string> {
    const obstacle = this.obstacleTo(hook);
    if (obstacle !== null) return err(obstacle);
    const { data } = this.#document;
    const others = data.hooks.filter(({ hash }) => hash !== hook.hash);
    data.hooks = [...others, hook];
    if (this.#save()) return ok(null);
    data.hooks = others;
    return err(`Cannot write ${join(this.#folder, FILE)}, so no hook was added.`);
  }

  remove(name: string): Result<null, string> {
    const { data } = this.#document;
    const others = data.hooks.filter((hook) => hook.name !== name);
    if (others.length === data.hooks.length) return err(`There is no hook "${name}".`);
    data.hooks = others;
    return this.#save()
      ? ok(null)
      : err(
          `Cannot write ${join(this.#folder, FILE)}, so the hook may work again after a restart.`,
        );
  }

  #save(): boolean {
    if (!this.#document.save()) return false;
    fsyncPath(this.#folder);
    return true;
  }
}
