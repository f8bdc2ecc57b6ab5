/** A small JSON document that is held in memory and changed in place. */
import { files } from '#platform/files';
import type { PeerError } from '../../shared/model.ts';
import { readStateFile, type StateFileOptions } from './state-file.ts';

export interface JsonDocumentDeps<Data> extends StateFileOptions<Data> {
  /** Used if the file is missing. */
  readonly empty: Data;
  /** The fail-safe content that replaces a damaged file, and is saved at once. It must permit nothing that the file may have forbidden. */
  readonly failSafe: () => Data;
  readonly damage: { readonly report: (warning: PeerError) => void };
  /** Makes `save` write even unchanged `empty` data, for a file whose mere existence carries information. */
  readonly savesEmpty?: boolean;
}

export class JsonDocument<Data> {
  readonly data: Data;
  readonly #deps: JsonDocumentDeps<Data>;
  readonly #isWritable: boolean;
  #saved: string | null = null;

  constructor(deps: JsonDocumentDeps<Data>) {
    const { failSafe, damage, empty, savesEmpty = false } = deps;
    const file = readStateFile(deps);
    this.#deps = deps;
    this.#isWritable = file.kind !== 'damaged' || file.isSetAside;
    if (file.kind === 'damaged') {
      this.data = failSafe();
      this.save();
      damage.report(file.warning);
    } else {
      this.data = file.kind === 'read' ? file.data : empty;
      if (file.kind === 'read' || !savesEmpty) this.#saved = JSON.stringify(this.data);
    }
  }

  /** Like {@link save}, and waits for a browser's late write. An intent must last before any of its effects does. */
  async saveDurably(): Promise<boolean> {
    return this.save() && (await files.documents.whenDurable());
  }

  /** Writes synchronously, unless nothing has changed. False if that fails, or would replace a file that could not be read. */
  save(): boolean {
    const { folder, logger, name } = this.#deps;
    if (!this.#isWritable) return false;
    const text = JSON.stringify(this.data);
    if (text === this.#saved) return true;
    try {
      files.documents.makeFolder(folder);
      files.documents.write(files.join(folder, name), text);
      this.#saved = text;
      return true;
    } catch (error) {
      logger.error('document-not-written', { name, why: (error as Error).message });
      return false;
    }
  }
}
