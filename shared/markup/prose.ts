/** The author's own prose in a parsed message: its text runs without URLs, code, formulas and quotes. Pure. */
import type { TextNode } from './text-node.ts';

export function proseIn(nodes: readonly TextNode[]): readonly string[] {
  return nodes.flatMap((node) => {
    if (typeof node === 'string') return [node];
    const isOwn = !/^(?:a|blockquote|code|formula|omitted|pre)$/.test(node.tag);
    return isOwn ? proseIn(node.children) : [];
  });
}
