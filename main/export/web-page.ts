/** The HTML export format: a page without scripts, which loads nothing but the files that a ZIP export has packed beside it. */
import { language, locale, t } from '../../shared/i18n/texts.ts';
import type { PersonKey } from '../../shared/model.ts';
import { isMessageRow, type Row } from '../../shared/view/row.ts';
import { inTimeSlices } from '../util/clock.ts';
import {
  type ExportRowBatch,
  type ExportSource,
  NO_SEQ,
  readExportRows,
} from '../view/export-source.ts';
import { FILE_STYLE, fileHtml, type PackedFiles } from './file-html.ts';
import { TEMML_STYLE } from './formula-style.ts';
import { infoHtmlOf, pictureClassOf, pictureRulesOf } from './group-info.ts';
import { escapeExportHtml, markupToHtml, nameHtml, rowLinkHtml, senderHtml } from './html.ts';
import {
  exportedFileLabel,
  exportedRowText,
  exportedTopicLabel,
  linesBelow,
  localDayAndTime,
  namedThreadOf,
  sanitizeExportText,
} from './row-text.ts';
import { programOf } from '../../shared/sender.ts';

const DAY_FORMAT = { weekday: 'long', day: 'numeric', month: 'long', year: 'numeric' } as const;

/** Consecutive messages by one author within this interval share a heading. */
const SHARED_HEADER_MS = 5 * 60_000;

const STYLE = `
:root { color-scheme: light dark; --quiet: light-dark(#66655f, #a2a19a); --line: light-dark(#e8e7e3, #2c2e2c); }
body { max-width: 720px; margin: 0 auto; padding: 32px 24px; background: light-dark(#fff, #1b1c1b);
  color: light-dark(#1f1f1c, #e9e8e3); font: 15px/22px system-ui, sans-serif; }
h1 { font-size: 22px; line-height: 32px; overflow-wrap: anywhere; }
h2 { margin: 32px 0 8px; color: var(--quiet); font-size: 12px; text-align: center; }
section { content-visibility: auto; contain-intrinsic-size: auto 1000px; }
p, pre, blockquote, h3, h4 { margin: 0; }
.text { overflow-wrap: anywhere; white-space: pre-wrap; }
table { display: block; overflow-x: auto; border-collapse: collapse; }
th, td { padding: 2px 8px; border: 1px solid var(--line); text-align: start; overflow-wrap: normal; }
blockquote { padding-inline-start: 12px; border-inline-start: 2px solid var(--line); color: var(--quiet); }
.text p { unicode-bidi: plaintext; }
.sign { color: var(--quiet); }
.spoiler { position: relative; border-radius: 4px; background: var(--line); }
.spoiler input { position: absolute; opacity: 0; }
.spoiler:has(:focus-visible) { outline: 2px solid; }
.spoiler:not(:has(:checked)) { background: var(--quiet); cursor: pointer; }
.spoiler :not(:checked) + span { visibility: hidden; }
code { font: 13px ui-monospace, monospace; }
pre { padding: 8px 12px; border-radius: 8px; background: light-dark(#f6f6f4, #141514); overflow-x: auto; }
article { display: grid; grid-template-columns: minmax(0, 1fr) auto; gap: 0 16px; padding: 2px 0; }
article:has(header) { margin-top: 12px; }
article:target { background: light-dark(#e3efeb, #20332d); }
header { grid-column: 1 / 3; }
time, small, .number, .note { color: var(--quiet); font-size: 12px; }
small { display: block; }
.number { text-decoration: none; }
.pin { margin-top: 12px; color: inherit; }
.picture { display: inline-block; width: 1.5em; height: 1.5em; margin-inline-end: 8px; border-radius: 50%;
  background: center / cover; vertical-align: middle; }
a { color: light-dark(#2f6f5e, #7cc4ae); }
`;

/** As in the app, a formula's box clips it, because TeX can move its parts over other messages. */
const FORMULA_STYLE = `<style>${TEMML_STYLE}
.formula { display: inline-flex; max-width: 100%; max-height: 30em; padding: 0.5em 1px 0; margin-top: -0.5em; overflow: auto hidden; contain: paint;
  font-size: 1.1em; white-space: normal; overflow-wrap: normal; counter-reset: tmlEqnNo; }
.formula.display { display: flex; padding-block: 6px; margin-top: 0; overflow: auto; }
.formula math { font-family: 'Cambria Math', 'STIX Two Math', STIXTwoMath-Regular, 'Latin Modern Math', 'DejaVu Math TeX Gyre', 'Noto Sans Math', serif; }
</style>
`;

const POLICY = "default-src 'none'; style-src 'unsafe-inline'; font-src data:; img-src data:";
/** Browsers differ in whether `'self'` covers the neighbours of a local file. */
const POLICY_WITH_FILES = `${POLICY} 'self' file:; media-src 'self' file:`;

/** Streams the page in chunks. With `packed`, it shows those files, and marks all others as missing. */
export async function* webPageOf(
  source: ExportSource,
  packed?: PackedFiles,
): AsyncGenerator<string> {
  const title = sanitizeExportText(escapeExportHtml(source.title));
  const pictures = await pictureRulesOf(source);
  yield `<!doctype html>
<html lang="${language}">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta http-equiv="Content-Security-Policy" content="${packed === undefined ? POLICY : POLICY_WITH_FILES}">
<title>${title}</title>
<style>${STYLE}${packed === undefined ? '' : FILE_STYLE}${[...pictures.values()].join('')}</style>
<h1>${pictureOf(pictures, null)}<bdi>${title}</bdi></h1>
`;
  let hasFormulaStyle = false;
  const finished = (html: string): string => {
    const needsStyle = !hasFormulaStyle && html.includes('<math');
    hasFormulaStyle ||= needsStyle;
    return (needsStyle ? FORMULA_STYLE : '') + sanitizeExportText(html);
  };
  yield finished(await infoHtmlOf(source));
  const writer = new PageWriter(source, pictures, packed);
  for await (const { replyTargets, rows } of readExportRows(source)) {
    let html = '';
    // Typesetting is slow, and the peers share this thread.
    for await (const row of inTimeSlices(rows)) html += writer.add(row, replyTargets);
    yield finished(html);
  }
  yield '</section>\n</html>\n';
}

/** Renders rows in order, tracking the previous row and day for headings. */
class PageWriter {
  readonly #names: ExportSource['names'];
  readonly #topics: ExportSource['topics'];
  readonly #today = localDayAndTime(Date.now()).day;
  readonly #pictures: PictureRules;
  readonly #packed: PackedFiles | undefined;
  readonly #days = new Intl.DateTimeFormat(locale(), DAY_FORMAT);
  #day = '';
  #previous: Row | null = null;

  constructor({ names, topics }: ExportSource, pictures: PictureRules, packed?: PackedFiles) {
    this.#packed = packed;
    this.#pictures = pictures;
    this.#names = names;
    this.#topics = topics;
  }

  add(row: Row, answered: ExportRowBatch['replyTargets']): string {
    const { day } = localDayAndTime(row.writtenAt);
    // A message may become final days after it was written, so day headings only move forwards.
    const beginsDay = this.#previous === null || (day > this.#day && day <= this.#today);
    const isOfOtherDay = !beginsDay && day !== this.#day;
    const sharesHeader = !beginsDay && !isOfOtherDay && this.#sharesHeader(row);
    const section = beginsDay
      ? `${this.#previous === null ? '' : '</section>\n'}<section>\n<h2>${day === '' ? t.exported.timeUnknown : this.#days.format(row.writtenAt)}</h2>\n`
      : '';
    if (beginsDay) this.#day = day;
    this.#previous = row;
    if (!isMessageRow(row)) return section + this.#systemRow(row);
    const header = sharesHeader ? '' : this.#header(row, isOfOtherDay);
    const number = `<a class="number" href="#n${row.seq}">${row.seq}</a>`;
    const body = `<div>${this.#body(row, answered)}</div>`;
    if (row.seq === NO_SEQ) {
      return `${section}<article>${header}${body}<span class="number">${t.exported.notFinal}</span></article>\n`;
    }
    return `${section}<article id="n${row.seq}">${header}${body}${number}</article>\n`;
  }

  #sharesHeader(row: Row): boolean {
    const previous = this.#previous;
    if (previous === null || !isMessageRow(previous) || previous.author !== row.author)
      return false;
    return (
      programOf(previous) === undefined &&
      programOf(row) === undefined &&
      previous.topic === row.topic &&
      Math.abs(row.writtenAt - previous.writtenAt) <= SHARED_HEADER_MS
    );
  }

  #systemRow(row: Row): string {
    return `<p class="note" id="n${row.seq}">${escapeExportHtml(exportedRowText(row, this.#names))}</p>\n`;
  }

  #header(row: Row, isOfOtherDay: boolean): string {
    const { author, writtenAt } = row;
    const topic = exportedTopicLabel(row, this.#topics);
    const { day, time } = localDayAndTime(writtenAt);
    const when = isOfOtherDay ? t.dates.written(day, time) : time;
    const picture = programOf(row) === undefined ? pictureOf(this.#pictures, author) : '';
    return `<header>${picture}<b>${senderHtml(this.#names, row)}</b> <time>${when}</time>${topic === '' ? '' : ` <span class="note">${escapeExportHtml(topic)}</span>`}</header>`;
  }

  #body(row: Row, answered: ExportRowBatch['replyTargets']): string {
    if (row.kind !== 'text') return small(escapeExportHtml(exportedRowText(row, this.#names)));
    const parent = row.replyTo === undefined ? undefined : answered.get(row.replyTo);
    const unsignedWarning = t.message.unsigned(nameHtml(this.#names, row.author)).join('');
    const root = answered.get(namedThreadOf(row) ?? '');
    return [
      ...(root === undefined
        ? []
        : [small(t.exported.inThread(rowLinkHtml(this.#names, root)).join(''))]),
      ...(parent === undefined
        ? []
        : [small(t.exported.to(rowLinkHtml(this.#names, parent)).join(''))]),
      this.#file(row),
      `<div class="text">${markupToHtml(row)}</div>`,
      ...(row.isEdited === true ? [small(t.exported.edited)] : []),
      ...(row.mayBeForged === true ? [small(unsignedWarning)] : []),
      ...linesBelow(row, this.#names).map((line) => small(escapeExportHtml(line))),
    ].join('');
  }

  #file(row: Extract<Row, { readonly kind: 'text' }>): string {
    if (row.file === undefined) return '';
    const label = exportedFileLabel(row);
    if (this.#packed === undefined) return small(escapeExportHtml(label));
    return fileHtml(row.file, label, this.#packed.get(row.id));
  }
}

type PictureRules = ReadonlyMap<PersonKey | null, string>;

function pictureOf(rules: PictureRules, owner: PersonKey | null): string {
  return rules.has(owner) ? `<span class="picture ${pictureClassOf(owner)}"></span>` : '';
}

function small(html: string): string {
  return `<small>${html}</small>`;
}
