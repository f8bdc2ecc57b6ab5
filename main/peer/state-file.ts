/** The one reader of small JSON files of state. It tells damage from absence, since a lost file may have denied something. */
import * as v from 'valibot';
import { files } from '#platform/files';
import type { NodeError } from '../../shared/model.ts';
import type { Logger } from './logger.ts';

export interface StateFileOptions<Data> {
  readonly folder: string;
  readonly name: string;
  readonly schema: v.GenericSchema<unknown, Data>;
  readonly log: Logger;
}

export type StateFile<Data> =
  | { readonly kind: 'missing' }
  | { readonly kind: 'read'; readonly data: Data }
  | DamagedFile;

/** The caller goes on with a state that grants nothing, saves it if it may, and shows the warning. */
interface DamagedFile {
  readonly kind: 'damaged';
  /** False if the file could not be read or renamed. It is still in its place then, and must not be written in this run. */
  readonly isSetAside: boolean;
  /** The content, if it is JSON at all; otherwise null. */
  readonly json: unknown;
  readonly why: string;
  readonly warning: NodeError;
}

/**
 * Never throws. A file with invalid content is renamed to `NAME.damaged`, `NAME.damaged.2` and so on. It counts as damaged until a
 * new one is written, so a crash in between does not make it a missing one.
 */
export function readStateFile<Data>(options: StateFileOptions<Data>): StateFile<Data> {
  const { folder, log, name, schema } = options;
  const path = files.join(folder, name);
  const damaged = (why: string, isSetAside: boolean, json: unknown = null): DamagedFile => {
    log.warn('state-file-damaged', { name, why, isSetAside });
    return damagedFile(name, why, isSetAside, json);
  };
  try {
    const text = files.documents.read(path);
    if (text === null)
      return setAsidePaths(path).length === 0 ? { kind: 'missing' } : damaged('not replaced', true);
    const json = parseJson(text);
    const parsed = v.safeParse(schema, json);
    if (parsed.success) return { kind: 'read', data: parsed.output };
    files.documents.rename(path, setAsidePath(path, setAsidePaths(path).length + 1));
    // A parser's message may quote a secret.
    return damaged('invalid content', true, json);
  } catch (error) {
    return damaged((error as Error).message, false);
  }
}

/**
 * For a file that is written with `files.writeAtomically`. A browser keeps that apart from its documents, and can't set it aside.
 */
export async function readLargeStateFile<Data>(
  options: StateFileOptions<Data>,
): Promise<StateFile<Data>> {
  const { folder, name, schema } = options;
  try {
    const text = await files.readText(files.join(folder, name));
    return { kind: 'read', data: v.parse(schema, JSON.parse(text)) };
  } catch (error) {
    const file = readStateFile(options);
    const isMissing = (error as { readonly code?: unknown }).code === 'ENOENT';
    return isMissing || file.kind !== 'missing'
      ? file
      : damagedFile(name, 'unreadable', false, null);
  }
}

function damagedFile(name: string, why: string, isSetAside: boolean, json: unknown): DamagedFile {
  const message = `${name} is damaged or unreadable. It is kept, and this peer goes on without it.`;
  const warning = { code: 'DAMAGED', message, fatal: false, about: name } as const;
  return { kind: 'damaged', isSetAside, json, why, warning };
}

/** The damaged predecessors of a file, oldest first. Throws if one can't be read. */
export function setAsidePaths(path: string): readonly string[] {
  const paths: string[] = [];
  for (;;) {
    const next = setAsidePath(path, paths.length + 1);
    if (files.documents.read(next) === null) return paths;
    paths.push(next);
  }
}

function setAsidePath(path: string, number: number): string {
  return number === 1 ? `${path}.damaged` : `${path}.damaged.${number}`;
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}
