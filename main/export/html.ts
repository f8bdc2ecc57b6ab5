/** Renders a message's text as static HTML, with the same markup as in the app. */
import { t } from '../../shared/i18n/texts.ts';
import { texOf } from '../../shared/markup/formulas.ts';
import { nodesOfMessage } from '../../shared/markup/program-text.ts';
import type { TextNode } from '../../shared/markup/text-node.ts';
import { typeset } from '../../shared/markup/typeset.ts';
import type { PersonKey } from '../../shared/model.ts';
import type { Row } from '../../shared/view/row.ts';
import { NO_SEQ } from '../view/export-source.ts';
import { exportedName, type Names, exportedSender } from './row-text.ts';

const ENTITIES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
};

/** Escapes text for HTML content and attribute values. */
export function escapeExportHtml(text: string): string {
  return text.replaceAll(/[&<>"]/g, (character) => ENTITIES[character] ?? character);
}

/** A person's name, isolated from the text direction around it. */
export function nameHtml(names: Names, who: PersonKey): string {
  return `<bdi>${escapeExportHtml(exportedName(names, who))}</bdi>`;
}

/** Like {@link nameHtml}, for the name above a message. */
export function senderHtml(names: Names, row: Row): string {
  return `<bdi>${escapeExportHtml(exportedSender(names, row))}</bdi>`;
}

/** A link to a row, labelled with its author and seq; only the name if the row is not final. */
export function rowLinkHtml(names: Names, row: Row): string {
  const { seq } = row;
  const name = senderHtml(names, row);
  return seq === NO_SEQ ? name : `<a href="#n${seq}">${name}, #${seq}</a>`;
}

export function markupToHtml(message: Parameters<typeof nodesOfMessage>[0]): string {
  return nodesOfMessage(message).map(htmlOf).join('');
}

function htmlOf(node: TextNode): string {
  if (typeof node === 'string') return escapeExportHtml(node);
  const { align, children, href = '', language, level = 0, seq, tag } = node;
  const inner = children.map(htmlOf).join('');
  switch (tag) {
    case 'a':
      return `<a href="${escapeExportHtml(href)}" dir="auto" rel="noreferrer">${inner}</a>`;
    case 'number':
      return `<a href="#n${seq}">${inner}</a>`;
    case 'mention':
      return `<b dir="auto">${inner}</b>`;
    case 'sign':
      return `<span class="sign">${inner}</span>`;
    case 'spoiler':
      // The page has no scripts; its style sheet shows the words while the box is checked.
      return `<label class="spoiler"><input type="checkbox" aria-label="${t.formatting.reveal}"><span>${inner}</span></label>`;
    case 'th':
    case 'td':
      return `<${tag}${align === undefined ? '' : ` style="text-align: ${align}"`}>${inner}</${tag}>`;
    case 'omitted':
    case 'item':
      return `<p>${inner}</p>`;
    case 'heading': {
      // The page's own headings are its title and the days.
      const heading = level > 2 ? 'h4' : 'h3';
      return `<${heading} dir="auto">${inner}</${heading}>`;
    }
    case 'checkbox':
      return inner;
    case 'pre':
      return `<pre dir="ltr">${language === undefined ? '' : `<small>${escapeExportHtml(language)}</small>`}<code>${inner}</code></pre>`;
    case 'blockquote':
      return `<blockquote dir="auto">${inner}</blockquote>`;
    case 'formula':
      return formulaHtml(children.filter((child) => typeof child === 'string').join(''));
    case 'code':
      return `<code dir="ltr">${inner}</code>`;
    default:
      return `<${tag}>${inner}</${tag}>`;
  }
}

/** A formula that the typesetter refuses is shown as its source. */
function formulaHtml(source: string): string {
  const { isDisplay, tex } = texOf(source);
  const math = typeset(tex, isDisplay) as TemmlNode | null;
  const escaped = escapeExportHtml(source);
  if (math === null) return `<code dir="ltr">${escaped}</code>`;
  return `<span class="formula${isDisplay ? ' display' : ''}" dir="ltr" title="${escaped}">${mathHtml(math)}</span>`;
}

/** An element, a text or a fragment of Temml's tree. An element without a `type` is a `span`. */
interface TemmlNode {
  readonly type?: string;
  readonly text?: string;
  readonly attributes?: Readonly<Record<string, unknown>>;
  readonly classes?: readonly string[];
  readonly style?: Readonly<Record<string, string>>;
  readonly children?: readonly TemmlNode[];
}

/** Temml's own `toMarkup` does not escape styles. */
function mathHtml(node: TemmlNode): string {
  const { attributes, children = [], classes = [], style = {}, text, type = 'span' } = node;
  if (text !== undefined) return escapeExportHtml(text);
  const inner = children.map(mathHtml).join('');
  if (attributes === undefined) return inner;
  const declarations = Object.entries(style).map(([name, value]) =>
    name === 'cssText' ? value : `${name.replaceAll(/[A-Z]/g, '-$&').toLowerCase()}:${value}`,
  );
  const all: Readonly<Record<string, unknown>> = {
    ...attributes,
    ...(classes.length > 0 && { class: classes.join(' ') }),
    ...(declarations.length > 0 && { style: declarations.join(';') }),
  };
  const list = Object.entries(all).map(
    ([name, value]) => ` ${name}="${escapeExportHtml(String(value))}"`,
  );
  return `<${type}${list.join('')}>${inner}</${type}>`;
}
