/** The header section of the plain text and HTML exports: the group's description and pinned messages, and in HTML the pictures. */
import { pictureTypeOf } from '../../shared/group-info/picture-format.ts';
import { t } from '../../shared/i18n/texts.ts';
import type { PersonKey } from '../../shared/model.ts';
import { base64Of } from '../../shared/util/base64.ts';
import type { Row } from '../../shared/view/row.ts';
import { type ExportSource, NO_SEQ } from '../view/export-source.ts';
import { escapeExportHtml, markupToHtml, nameHtml, rowLinkHtml } from './html.ts';
import { exportedFileLabel, exportedName, exportedRowText, exportedSender } from './row-text.ts';

interface PinnedRow {
  readonly row: Extract<Row, { readonly kind: 'text' }>;
  /** “Pinned by Ann”. */
  readonly by: string;
}

async function pinnedRowsOf(source: ExportSource): Promise<readonly PinnedRow[]> {
  const { findRows, info: { pins = [] } = {}, names, pendingRows = [] } = source;
  if (pins.length === 0) return [];
  const rows = [...(await findRows(pins.map(({ message }) => message))), ...pendingRows];
  return pins.flatMap(({ by, message }) => {
    const row = rows.find(({ id }) => id === message);
    return row?.kind === 'text' ? [{ row, by: t.pins.by(exportedName(names, by)) }] : [];
  });
}

/**
 * The description and the pins as paragraphs of plain text. Each begins with a label that the export adds, and the caller
 * indents its further lines, so that a member's text cannot pose as a line of the export.
 */
export async function infoParagraphsOf(source: ExportSource): Promise<readonly string[]> {
  const { info: { description } = {}, names } = source;
  const pins = (await pinnedRowsOf(source)).map(({ by, row }) => {
    const number = row.seq === NO_SEQ ? '?' : row.seq;
    return `${by}: #${number} ${exportedSender(names, row)}: ${exportedRowText(row, names)}`;
  });
  if (description === undefined) return pins;
  return [
    `${t.groupInfo.description} (${exportedName(names, description.by)}): ${description.text}`,
    ...pins,
  ];
}

export async function infoHtmlOf(source: ExportSource): Promise<string> {
  const { info: { description } = {}, names } = source;
  const pins = (await pinnedRowsOf(source)).map(({ by, row }) => {
    const link = rowLinkHtml(names, row);
    const file = exportedFileLabel(row);
    const label = file === '' ? '' : `<small>${escapeExportHtml(file)}</small>`;
    return `<blockquote class="pin"><small>${escapeExportHtml(by)} · ${link}</small>${label}<div class="text">${markupToHtml(row)}</div></blockquote>\n`;
  });
  const head =
    description === undefined
      ? ''
      : `<div class="text">${markupToHtml(description)}</div><small>${t.groupInfo.description} · ${nameHtml(names, description.by)}</small>\n`;
  return head + pins.join('');
}

/** The pictures that are on this disk, as style rules for the classes of {@link pictureClassOf}, so that each is embedded once. */
export async function pictureRulesOf({
  pictures,
}: ExportSource): Promise<ReadonlyMap<PersonKey | null, string>> {
  const rules = new Map<PersonKey | null, string>();
  for (const [owner, read] of pictures ?? []) {
    const bytes = await read().catch(() => null);
    const type = bytes && pictureTypeOf(bytes);
    if (bytes === null || type === null) continue;
    const url = `data:${type};base64,${base64Of(bytes)}`;
    rules.set(owner, `.${pictureClassOf(owner)} { background-image: url(${url}); }\n`);
  }
  return rules;
}

/** The CSS class for a member's picture, or for the group's picture if `owner` is null. */
export function pictureClassOf(owner: PersonKey | null): string {
  return `of-${owner ?? 'group'}`;
}
