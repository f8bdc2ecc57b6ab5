/** A message as plain text without markup, with the same lines as on screen. Spoilers are concealed. Pure. */
import { hrefOf } from './markdown.ts';
import { parseText } from './parse-text.ts';
import { withoutInvisibleEscapes } from './program-text.ts';
import { CONCEALED } from './spoilers.ts';
import type { TextNode, TextTag } from './text-node.ts';

/** Block-level elements. */
const BLOCKS: ReadonlySet<TextTag> = new Set([
  'p',
  'heading',
  'item',
  'pre',
  'blockquote',
  'table',
  'thead',
  'tbody',
  'tr',
  'omitted',
]);

export function plainText(text: string): string {
  return textOf(parseText(text));
}

/** Plain text for the clipboard: a table or a checkbox is copied as its source, so that it can be pasted again. */
export function copiedText(text: string): string {
  return textOf(withSources(parseText(text)));
}

/** A program's message for the clipboard. Its markup is ours and not the program's, so it is left out, and a link's URL follows its label. */
export function copiedProgramText(text: string): string {
  return withoutInvisibleEscapes(textOf(withUrls(withSources(parseText(text)))));
}

function withUrls(nodes: readonly TextNode[]): readonly TextNode[] {
  return nodes.map((node) => {
    if (typeof node === 'string') return node;
    if (node.href === undefined) return { ...node, children: withUrls(node.children) };
    const label = textOf(node.children);
    return hrefOf(label) === node.href ? label : `${label} (${node.href})`;
  });
}

function withSources(nodes: readonly TextNode[]): readonly TextNode[] {
  return nodes.flatMap((node): readonly TextNode[] => {
    if (typeof node === 'string') return [node];
    if (node.tag === 'omitted') return [];
    const children = node.source === undefined ? withSources(node.children) : [node.source];
    return [{ ...node, children }];
  });
}

/**
 * Plain text without quotes, unless the message is only a quote. A preview with the author's name would misattribute
 * them.
 */
export function plainOwnText(text: string): string {
  const nodes = parseText(text);
  const own = textOf(nodes.filter((node) => typeof node === 'string' || node.tag !== 'blockquote'));
  return own.trim() === '' ? textOf(nodes) : own;
}

function textOf(nodes: readonly TextNode[]): string {
  return nodes
    .map((node, index) => {
      const before = nodes[index - 1];
      const startsLine = before !== undefined && (isBlock(before) || isBlock(node));
      return (startsLine ? '\n' : '') + textOfNode(node);
    })
    .join('');
}

function textOfNode(node: TextNode): string {
  if (typeof node === 'string') return node;
  if (node.tag === 'tr') return node.children.map(textOfNode).join(' | ');
  // A paragraph that ends in an empty line has one more newline, for browsers.
  if (node.tag === 'p') return textOf(node.children).replace(/\n$/, '');
  return node.tag === 'spoiler' ? CONCEALED : textOf(node.children);
}

function isBlock(node: TextNode): boolean {
  return typeof node !== 'string' && BLOCKS.has(node.tag);
}
