/** Extracts the links from a parsed message. Pure. */
import type { TextNode } from './text-node.ts';

/** The links' URLs in document order. */
export function linksIn(nodes: readonly TextNode[]): readonly string[] {
  return nodes.flatMap((node) => {
    if (typeof node === 'string') return [];
    return node.tag === 'a' ? [node.href ?? ''] : linksIn(node.children);
  });
}
