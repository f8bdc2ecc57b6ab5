/** The export formats. */
import type { ExportFormat } from '../../shared/ipc/contract.ts';
import type { ExportSource } from '../view/export-source.ts';
import { jsonExportOf } from './json.ts';
import { plainTextOf } from './plain-text.ts';
import { webPageOf } from './web-page.ts';

interface ExportFormatWriter {
  /** The file extension. */
  readonly extension: string;
  readonly write: (source: ExportSource) => AsyncIterable<string | Uint8Array>;
}

export const EXPORT_FORMATS: Readonly<Record<ExportFormat, ExportFormatWriter>> = {
  page: { extension: 'html', write: webPageOf },
  text: { extension: 'txt', write: plainTextOf },
  json: { extension: 'json', write: jsonExportOf },
};
