/** What the window and a running export tell each other. */

/** A ZIP file with the web page and all files, the web page alone, plain text, or verifiable JSON. */
export const EXPORT_FORMAT_NAMES = ['zip', 'page', 'text', 'json'] as const;

export type ExportFormat = (typeof EXPORT_FORMAT_NAMES)[number];

export const EXPORT_EXTENSIONS: Readonly<Record<ExportFormat, string>> = {
  zip: 'zip',
  page: 'html',
  text: 'txt',
  json: 'json',
};

/** `skip` ends the wait for downloads. `retry` and `save-anyway` answer the question about missing files. */
export const EXPORT_CHOICES = ['cancel', 'skip', 'retry', 'save-anyway'] as const;

export type ExportChoice = (typeof EXPORT_CHOICES)[number];

export interface MissingFile {
  readonly name: string;
  readonly size: number;
  /** The export has a reduced picture in its place. */
  readonly hasReducedPicture: boolean;
}

export type ExportProgress =
  /** `share` goes from 0 to 1, and is null while the amount of work is unknown. */
  | { readonly step: 'checking' | 'fetching' | 'writing'; readonly share: number | null }
  | {
      readonly step: 'asking';
      /** The first of the `count` files that the export lacks. */
      readonly missing: readonly MissingFile[];
      readonly count: number;
      /** False for a group that is not open, which can download nothing. */
      readonly canRetry: boolean;
    };
