/** Loads the kinds of files with the first file that is shown. */
import { useAsyncValue } from '../../hooks/use-async-value.ts';
import type { FileKind } from './file-kinds.ts';

/** Kept, so that later files have their kind in their first frame. */
let loaded: { readonly fileKindOf: (name: string) => FileKind | null } | null = null;

const load = async (): Promise<typeof loaded> =>
  (loaded ??= await import('./file-kinds.ts').catch(() => null));

/** Null for an unknown kind, and until the kinds are loaded. */
export function useFileKind(name: string): FileKind | null {
  return (useAsyncValue(load) ?? loaded)?.fileKindOf(name) ?? null;
}
