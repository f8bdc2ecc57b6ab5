/** The export formats. */
import type { ExportForm } from '../../shared/ipc/contract.ts';
import { jsonOf } from './json.ts';
import { plainTextOf } from './plain-text.ts';
import type { Source } from './source.ts';
import { webPageOf } from './web-page.ts';

interface Form {
  /** The file extension. */
  readonly ending: string;
  readonly write: (source: Source) => AsyncIterable<string | Uint8Array>;
}

export const FORMS: Readonly<Record<ExportForm, Form>> = {
  page: { ending: 'html', write: webPageOf },
  text: { ending: 'txt', write: plainTextOf },
  json: { ending: 'json', write: jsonOf },
};
