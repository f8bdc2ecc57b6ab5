/** The links in a text that has been read. Pure. */
import type { TextNode } from './text-node.ts';

/** Where they lead, in their order. */
export function linksIn(nodes: readonly TextNode[]): readonly string[] {
  return nodes.flatMap((node) => {
    if (typeof node === 'string') return [];
    return node.tag === 'a' ? [node.href ?? ''] : linksIn(node.children);
  });
}
