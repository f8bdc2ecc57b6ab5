/** One-line message previews, for lists and quotes. Pure. */
import type { Mention } from '../../shared/model.ts';
import { sanitizeLine } from '../../shared/util/sanitize-line.ts';
import { beginningOf } from '../../shared/markup/spoilers.ts';
import { parseText } from '../../shared/markup/parse-text.ts';
import { plainOwnText } from '../../shared/markup/plain-text.ts';
import { withReferences } from '../../shared/markup/references.ts';
import type { TextNode } from '../../shared/markup/text-node.ts';

/** Preview length, more than any line displays, UTF-16 units. */
const LENGTH = 300;

/** A possible mention. The group list does not know each group's members, so it cannot be sure. */
const MENTION = /@([\p{L}\p{M}\p{N}_-]+)/gu;

export interface PreviewPart {
  readonly text: string;
  /** Text direction, if it may differ from that of the surrounding text; `auto` follows the first letter. */
  readonly dir: 'auto' | 'ltr' | null;
}

export function messagePreviewOf(text: string): string {
  return sanitizeLine(plainOwnText(beginningOf(text, LENGTH)));
}

/**
 * The preview in segments. Code, URLs and mentions are separate, so that they keep their order in right-to-left text.
 */
export function previewParts(text: string): readonly PreviewPart[] {
  const line = withoutIsolates(messagePreviewOf(text));
  const parts: PreviewPart[] = [];
  let at = 0;
  const mentions = Array.from(text.matchAll(MENTION), ([, name = '']): Mention => ({
    name,
    who: null,
  }));
  const nodes = withReferences(parseText(beginningOf(text, LENGTH)), mentions);
  for (const part of isolatedPartsIn(nodes)) {
    const found = line.indexOf(part.text, at);
    if (part.text === '' || found === -1) continue;
    parts.push({ text: line.slice(at, found), dir: null }, part);
    at = found + part.text.length;
  }
  return [...parts, { text: line.slice(at), dir: null }].filter((part) => part.text !== '');
}

function isolatedPartsIn(nodes: readonly TextNode[]): readonly PreviewPart[] {
  return nodes.flatMap((node): readonly PreviewPart[] => {
    if (typeof node === 'string') return [];
    const nodeText = withoutIsolates(
      sanitizeLine(node.children.filter((child) => typeof child === 'string').join('')),
    );
    switch (node.tag) {
      case 'spoiler':
        return [];
      case 'code':
      case 'formula':
      case 'pre':
        return [{ text: nodeText, dir: 'ltr' }];
      case 'a':
      case 'mention':
      case 'number':
        return [{ text: nodeText, dir: 'auto' }];
      default:
        return isolatedPartsIn(node.children);
    }
  });
}

function withoutIsolates(line: string): string {
  return line.replaceAll(/[\u2068\u2069]/gu, '');
}
