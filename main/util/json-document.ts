/** A small JSON file outside the user's store, which is held in memory and changed in place. */
import { files } from '#platform/files';
import type { PeerError } from '../../shared/model.ts';
import { readStateFile, type StateFileOptions } from './state-file.ts';
import { type StateWriter, UnreadFileError } from './state-writer.ts';

export interface JsonDocumentDeps<Data> extends StateFileOptions<Data> {
  /** Used if the file is missing. */
  readonly empty: Data;
  /** The fail-safe content that replaces a damaged file, and is saved at once. It must permit nothing that the file may have forbidden. */
  readonly failSafe: () => Data;
  readonly damage: { readonly report: (warning: PeerError) => void };
  readonly writer: StateWriter;
}

export class JsonDocument<Data> {
  readonly data: Data;
  readonly #deps: JsonDocumentDeps<Data>;
  readonly #isWritable: boolean;
  #saved: string | null = null;

  constructor(deps: JsonDocumentDeps<Data>) {
    const { failSafe, damage, empty } = deps;
    const file = readStateFile(deps);
    this.#deps = deps;
    this.#isWritable = file.kind !== 'damaged' || file.isSetAside;
    if (file.kind === 'damaged') {
      this.data = failSafe();
      if (file.isSetAside) this.save();
      else this.#saved = JSON.stringify(this.data);
      damage.report(file.warning);
    } else {
      this.data = file.kind === 'read' ? file.data : empty;
      this.#saved = JSON.stringify(this.data);
    }
  }

  /** Writes synchronously, unless nothing has changed. False if that has failed: the writer then reports it, and retries. */
  save(): boolean {
    const { folder, name, writer } = this.#deps;
    const path = files.join(folder, name);
    return writer.write(path, () => {
      const text = JSON.stringify(this.data);
      if (text === this.#saved) return;
      if (!this.#isWritable) throw new UnreadFileError(`${name} could not be read`);
      files.documents.makeFolder(folder);
      files.documents.write(path, text);
      this.#saved = text;
    }).ok;
  }
}
