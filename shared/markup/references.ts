/** Turns @mentions and #number references in a parsed message into nodes of their own, except in code and formulas. Pure. */
import type { Mention } from '../model.ts';
import type { TextNode } from './text-node.ts';
import { REFERENCE_START, wordEndAfter } from './word-boundaries.ts';

const NUMBER = String.raw`[#＃]([1-9１-９][\d０-９]{0,14})${wordEndAfter('0')}`;

const NUMBERS = new RegExp(`${REFERENCE_START}${NUMBER}`, 'gu');

/** Adds mention and reference nodes. A name inside a quote is not a mention. */
export function withReferences(
  nodes: readonly TextNode[],
  mentions: readonly Mention[],
): readonly TextNode[] {
  const all = mentions.length === 0 ? NUMBERS : patternFor(mentions);
  const splitAll = (siblings: readonly TextNode[], pattern: RegExp): readonly TextNode[] =>
    siblings.flatMap((node) => {
      if (typeof node === 'string') return splitText(node, pattern, mentions);
      if (/^(?:a|code|formula|omitted|pre)$/.test(node.tag)) return [node];
      const inside = node.tag === 'blockquote' ? NUMBERS : pattern;
      return [{ ...node, children: splitAll(node.children, inside) }];
    });
  return splitAll(nodes, all);
}

/** Matches the longest name first: Ben Okafor is not Ben. */
function patternFor(mentions: readonly Mention[]): RegExp {
  const names = mentions
    .map(({ name }) => name)
    .toSorted((a, b) => b.length - a.length)
    .map((name) => name.replaceAll(/[\\^$.*+?()[\]{}|/]/g, String.raw`\$&`) + wordEndAfter(name));
  return new RegExp(`${REFERENCE_START}(?:${NUMBER}|@(${names.join('|')}))`, 'gu');
}

function splitText(
  text: string,
  pattern: RegExp,
  mentions: readonly Mention[],
): readonly TextNode[] {
  const nodes: TextNode[] = [];
  let at = 0;
  for (const { 0: found, 1: number, 2: name, index } of text.matchAll(pattern)) {
    if (index > at) nodes.push(text.slice(at, index));
    at = index + found.length;
    const mention = mentions.find((candidate) => candidate.name === name);
    if (mention === undefined)
      nodes.push({ tag: 'number', children: [found], seq: Number(number?.normalize('NFKC')) });
    else nodes.push({ tag: 'mention', children: [found], who: mention.who });
  }
  return at === 0 ? [text] : [...nodes, ...(at < text.length ? [text.slice(at)] : [])];
}
