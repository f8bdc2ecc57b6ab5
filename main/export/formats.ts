/** The export formats that are one text. The ZIP file takes more steps, see whole-export.ts. */
import type { ExportFormat } from '../../shared/ipc/export.ts';
import type { ExportSource } from '../view/export-source.ts';
import { jsonExportOf } from './json.ts';

type TextWriter = (source: ExportSource) => AsyncIterable<string | Uint8Array>;

/** The page and the text load on demand, since their modules import the typesetter. */
export const TEXT_WRITERS: Readonly<Record<Exclude<ExportFormat, 'zip'>, TextWriter>> = {
  async *page(source) {
    yield* (await import('./web-page.ts')).webPageOf(source);
  },
  async *text(source) {
    yield* (await import('./plain-text.ts')).plainTextOf(source);
  },
  json: jsonExportOf,
};
