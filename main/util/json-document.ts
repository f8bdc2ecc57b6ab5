/** A small JSON document that is held in memory and changed in place. */
import { files } from '#platform/files';
import { t } from '../../shared/i18n/texts.ts';
import type { PeerError } from '../../shared/model.ts';
import { err, ok, type Result } from '../../shared/util/result.ts';
import { readStateFile, type StateFileOptions } from './state-file.ts';
import { type StateWriter, UnreadFileError, type WriteOutcome } from './state-writer.ts';

export interface JsonDocumentDeps<Data> extends StateFileOptions<Data> {
  /** Used if the file is missing. */
  readonly empty: Data;
  /** The fail-safe content that replaces a damaged file, and is saved at once. It must permit nothing that the file may have forbidden. */
  readonly failSafe: () => Data;
  readonly damage: { readonly report: (warning: PeerError) => void };
  readonly writer: StateWriter;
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
      if (file.isSetAside) this.save();
      else if (!savesEmpty) this.#saved = JSON.stringify(this.data);
      damage.report(file.warning);
    } else {
      this.data = file.kind === 'read' ? file.data : empty;
      if (file.kind === 'read' || !savesEmpty) this.#saved = JSON.stringify(this.data);
    }
  }

  /**
   * Like {@link save}, and waits for a browser's late write. An intent must last before any of its effects does. On a failure the caller
   * refuses the tap with the error, and `takeBack` undoes the change in {@link data}, which a retry would otherwise store after all.
   */
  async saveDurably(takeBack?: () => void): Promise<Result<null, PeerError>> {
    const written = this.#write();
    if (written.ok && (await files.documents.whenDurable())) return ok(null);
    if (takeBack !== undefined) {
      takeBack();
      this.save();
    }
    const remedy = t.unsaved.remedies[written.ok ? 'full' : written.error.cause];
    return err({ code: 'NOT_READY', message: `${t.unsaved.refused} ${remedy}`, fatal: false });
  }

  /** Writes synchronously, unless nothing has changed. False if that has failed: the writer then reports it, and retries. */
  save(): boolean {
    return this.#write().ok;
  }

  #write(): WriteOutcome {
    const { folder, name, writer } = this.#deps;
    const path = files.join(folder, name);
    return writer.write(path, () => {
      const text = JSON.stringify(this.data);
      if (text === this.#saved) return;
      if (!this.#isWritable) throw new UnreadFileError(`${name} could not be read`);
      files.documents.makeFolder(folder);
      files.documents.write(path, text);
      this.#saved = text;
    });
  }
}
