/** A small JSON document that is held in memory and changed in place. */
import { files } from '#platform/files';
import * as v from 'valibot';
import type { Logger } from './logger.ts';

export interface JsonDocumentOptions<Data> {
  readonly folder: string;
  readonly name: string;
  readonly schema: v.GenericSchema<unknown, Data>;
  /** Used if the file is missing or unreadable. */
  readonly empty: Data;
  /** The file's presence means something, so even `empty` is saved. */
  readonly savesEmpty?: boolean;
  readonly log: Logger;
}

export class JsonDocument<Data> {
  readonly data: Data;
  readonly #options: JsonDocumentOptions<Data>;
  readonly #path: string;
  #saved: string | null;

  constructor(options: JsonDocumentOptions<Data>) {
    const { empty, folder, log, name, savesEmpty = false, schema } = options;
    this.#options = options;
    this.#path = files.join(folder, name);
    this.data = empty;
    try {
      const text = files.documents.read(this.#path);
      if (text !== null) this.data = v.parse(schema, JSON.parse(text));
    } catch (error) {
      log.warn('document-unreadable', { name, why: (error as Error).message });
    }
    this.#saved = savesEmpty && this.data === empty ? null : JSON.stringify(this.data);
  }

  /** Writes synchronously, unless nothing has changed. False if that fails. */
  save(): boolean {
    const { folder, log, name } = this.#options;
    const text = JSON.stringify(this.data);
    if (text === this.#saved) return true;
    try {
      files.documents.makeFolder(folder);
      files.documents.write(this.#path, text);
      this.#saved = text;
      return true;
    } catch (error) {
      log.error('document-not-written', { name, why: (error as Error).message });
      return false;
    }
  }
}
