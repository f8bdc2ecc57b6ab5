/**
 * Reads and validates the JSON state files. It distinguishes a damaged file from a missing one, because the lost content may have
 * forbidden something that the defaults permit.
 */
import { files } from '#platform/files';
import type { PeerError } from '../../shared/model.ts';
import { parseJson } from '../../shared/util/parse-json.ts';
import { fileErrorCode } from './file-error.ts';
import type { Logger } from './logger.ts';
import * as v from 'valibot';

export interface StateFileOptions<Data> {
  readonly folder: string;
  readonly name: string;
  readonly schema: v.GenericSchema<unknown, Data>;
  readonly logger: Logger;
}

export type StateFile<Data> =
  | { readonly kind: 'missing' }
  | { readonly kind: 'read'; readonly data: Data }
  | DamagedFile;

/** The caller continues with a fail-safe state that permits nothing, saves that state if `isSetAside`, and shows the warning. */
interface DamagedFile {
  readonly kind: 'damaged';
  /** False if the file could not be read or renamed. It is still in its place then, and must not be written in this run. */
  readonly isSetAside: boolean;
  /** The content, if it is JSON at all; otherwise null. */
  readonly json: unknown;
  readonly why: string;
  readonly warning: PeerError;
}

/**
 * Never throws. A file with invalid content is renamed to `NAME.damaged`, `NAME.damaged.2` and so on. It counts as damaged until a
 * new one is written, so a crash in between does not make it a missing one.
 */
export function readStateFile<Data>(options: StateFileOptions<Data>): StateFile<Data> {
  const { folder, name, schema } = options;
  const path = files.join(folder, name);
  try {
    const text = files.documents.read(path);
    if (text === null)
      return setAsidePaths(path).length === 0
        ? { kind: 'missing' }
        : damaged(options, 'not replaced', true);
    const json = parseJson(text) ?? null;
    const parsed = v.safeParse(schema, json);
    if (parsed.success) return { kind: 'read', data: parsed.output };
    files.documents.rename(path, nextSetAsidePath(path));
    // The parser's own message is not logged, since it may quote a secret.
    return damaged(options, 'invalid content', true, json);
  } catch (error) {
    return damaged(options, (error as Error).message, false);
  }
}

/**
 * Like {@link readStateFile}, for a file written with `files.writeAtomically`. A browser stores such files separately from
 * `files.documents`.
 */
export async function readLargeStateFile<Data>(
  options: StateFileOptions<Data>,
): Promise<StateFile<Data>> {
  const { folder, name, schema } = options;
  const path = files.join(folder, name);
  try {
    const text = await textOf(path);
    const parsed = v.safeParse(schema, parseJson(text ?? '') ?? null);
    if (parsed.success) return { kind: 'read', data: parsed.output };
    // An editor may have saved it in another encoding.
    if (text !== null && files.documents.read(path) !== null) return readStateFile(options);
    let number = 1;
    while ((await textOf(setAsidePath(path, number))) !== null) number++;
    if (text === null)
      return number === 1 ? { kind: 'missing' } : damaged(options, 'not replaced', true);
    await files.rename(path, setAsidePath(path, number));
    return damaged(options, 'invalid content', true, parseJson(text));
  } catch (error) {
    return damaged(options, (error as Error).message, false);
  }
}

/** Null if there is no such file. */
function textOf(path: string): Promise<string | null> {
  return files.readText(path).catch((error: unknown) => {
    if (fileErrorCode(error) === 'ENOENT') return null;
    throw error;
  });
}

function damaged(
  { logger, name }: Pick<StateFileOptions<unknown>, 'logger' | 'name'>,
  why: string,
  isSetAside: boolean,
  json: unknown = null,
): DamagedFile {
  logger.warn('state-file-damaged', { name, why, isSetAside });
  const message = `${name} is damaged or unreadable. It is kept, and this peer goes on without it.`;
  const warning = { code: 'DAMAGED', message, fatal: false, about: name } as const;
  return { kind: 'damaged', isSetAside, json, why, warning };
}

/** The paths of a file's earlier damaged versions (`NAME.damaged` and so on), oldest first. Throws if one can't be read. */
export function setAsidePaths(path: string): readonly string[] {
  const paths: string[] = [];
  for (;;) {
    const next = setAsidePath(path, paths.length + 1);
    if (files.documents.read(next) === null) return paths;
    paths.push(next);
  }
}

export function nextSetAsidePath(path: string): string {
  return setAsidePath(path, setAsidePaths(path).length + 1);
}

function setAsidePath(path: string, number: number): string {
  return number === 1 ? `${path}.damaged` : `${path}.damaged.${number}`;
}
