/** A message in one line, as lists and answers show it. Pure. */
import type { Mention } from '../../shared/model.ts';
import { oneLine } from '../../shared/sanitize-line.ts';
import { fitLength } from '../../shared/markup/truncate.ts';
import { parseText } from '../../shared/markup/parse-text.ts';
import { plainOwnText } from '../../shared/markup/plain-text.ts';
import { withReferences } from '../../shared/markup/references.ts';
import type { TextNode } from '../../shared/markup/text-node.ts';

/** More than any line shows, UTF-16 units. */
const LENGTH = 300;

/** What may be somebody's name; a list of groups does not know the members of each. */
const CALLED = /@([\p{L}\p{M}\p{N}_-]+)/gu;

/** A part of the line. */
export interface PreviewPart {
  readonly text: string;
  /** Its direction, if the words around it may have another one; `auto` is that of its first letter. */
  readonly dir: 'auto' | 'ltr' | null;
}

export function previewOf(text: string): string {
  return oneLine(plainOwnText(fitLength(text, LENGTH)));
}

/** The same line. Code, addresses and names are parts of their own, so that they stay in order among Hebrew words. */
export function previewParts(text: string): readonly PreviewPart[] {
  const line = withoutIsolates(previewOf(text));
  const parts: PreviewPart[] = [];
  let at = 0;
  const called = Array.from(text.matchAll(CALLED), ([, name = '']): Mention => ({
    name,
    who: null,
  }));
  const nodes = withReferences(parseText(fitLength(text, LENGTH)), called);
  for (const part of apartIn(nodes)) {
    const found = line.indexOf(part.text, at);
    if (part.text === '' || found === -1) continue;
    parts.push({ text: line.slice(at, found), dir: null }, part);
    at = found + part.text.length;
  }
  return [...parts, { text: line.slice(at), dir: null }].filter((part) => part.text !== '');
}

function apartIn(nodes: readonly TextNode[]): readonly PreviewPart[] {
  return nodes.flatMap((node): readonly PreviewPart[] => {
    if (typeof node === 'string') return [];
    const own = withoutIsolates(
      oneLine(node.children.filter((one) => typeof one === 'string').join('')),
    );
    switch (node.tag) {
      case 'code':
      case 'pre':
        return [{ text: own, dir: 'ltr' }];
      case 'a':
      case 'mention':
      case 'number':
        return [{ text: own, dir: 'auto' }];
      default:
        return apartIn(node.children);
    }
  });
}

function withoutIsolates(line: string): string {
  return line.replaceAll(/[\u2068\u2069]/gu, '');
}
