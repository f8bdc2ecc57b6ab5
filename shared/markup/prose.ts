/** What the author of a text says in it, as pieces: no addresses, no code, and nothing that is quoted. Pure. */
import type { TextNode } from './text-node.ts';

export function ownWordsIn(nodes: readonly TextNode[]): readonly string[] {
  return nodes.flatMap((node) => {
    if (typeof node === 'string') return [node];
    const isOwn = !/^(?:a|blockquote|code|pre)$/.test(node.tag);
    return isOwn ? ownWordsIn(node.children) : [];
  });
}
