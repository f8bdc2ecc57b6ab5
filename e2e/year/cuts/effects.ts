/** Reports each lasting effect, right after it has happened and before an app learns of it. */
import { basename } from 'node:path';
import { LogDatabase } from '../../../main/peer/storage/database.ts';
import { files } from '../../../main/platform/files.ts';
import type { Device } from '../club.ts';
import { blobs, relayAt } from '../services.ts';
import { ALL_RELAYS } from './snapshot.ts';
import { rows, ROWS_FILE } from '../../../main/platform/rows.ts';

export const DOCUMENT_WRITES = ['write', 'rename', 'remove'] as const;
export const ROW_WRITES = ['commit', 'rewrite'] as const;
export const FILE_WRITES = [
  'write',
  'writeAtomically',
  'rename',
  'remove',
  'removeFolder',
] as const;

/** Returns the function that puts the method back. */
export function wrapMethod<Owner extends object>(
  owner: Owner,
  method: keyof Owner,
  wrapper: (call: () => unknown, ...args: never[]) => unknown,
): () => void {
  const own = Object.getOwnPropertyDescriptor(owner, method);
  const original = owner[method] as (...args: never[]) => unknown;
  function value(this: unknown, ...args: never[]): unknown {
    return wrapper(() => original.apply(this, args), ...args);
  }
  Object.defineProperty(owner, method, { value, configurable: true, writable: true });
  return () => {
    if (own === undefined) Reflect.deleteProperty(owner, method);
    else Object.defineProperty(owner, method, own);
  };
}

export function fileNameOf(path: string): string {
  return basename(path).replace(/^[\da-f-]{16,}/, '…');
}

/**
 * Watches the files and pushes of one device, and the logs, posts and uploads of all: what a connection has carried shows in the other
 * end's log. Returns the function that ends the watch.
 */
export function watchEffects(device: Device, onEffect: (name: string) => void): () => void {
  const undo: (() => void)[] = [];

  function after<Owner extends object>(
    owner: Owner,
    method: keyof Owner,
    nameOf: (...args: never[]) => string | false,
  ): void {
    const wrapper = (call: () => unknown, ...args: never[]): unknown => {
      const [result, name] = [call(), nameOf(...args)];
      if (name === false) return result;
      const report = (): void => onEffect(name);
      if (result instanceof Promise) result.then(report, () => undefined);
      else report();
      return result;
    };
    undo.push(wrapMethod(owner, method, wrapper));
  }

  const onOwnFile = (verb: string) => (path: string) =>
    path.startsWith(`${device.folder}/`) && `${verb} ${fileNameOf(path)}`;
  after(LogDatabase.prototype, 'transaction', () => 'log');
  for (const method of DOCUMENT_WRITES) after(files.documents, method, onOwnFile(method));
  for (const method of ROW_WRITES)
    after(rows, method, (root: string) => onOwnFile(method)(`${root}/${ROWS_FILE}`));
  for (const method of FILE_WRITES) after(files, method, onOwnFile(method));
  for (const url of ALL_RELAYS) after(relayAt(url).events, 'push', () => 'post');
  after(blobs, 'set', () => 'upload');
  after(device.pushed, 'push', () => 'push');
  return () => undo.forEach((step) => step());
}
