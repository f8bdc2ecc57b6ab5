/** Cuts a parsed text by the work of rendering it. Pure. */
import type { TextNode } from '../../../shared/markup/text-node.ts';

/** A formula becomes about this many elements. */
const FORMULA_WEIGHT = 30;

function ownWeightOf(node: TextNode): number {
  if (typeof node === 'string') return 0;
  return node.tag === 'formula' ? FORMULA_WEIGHT : 1;
}

/** About the number of elements that the nodes become. */
export function weightOf(nodes: readonly TextNode[]): number {
  return nodes.reduce(
    (sum, node) =>
      sum + ownWeightOf(node) + (typeof node === 'string' ? 0 : weightOf(node.children)),
    0,
  );
}

/** The beginning of a text, up to the first element that exceeds `weight`. */
export function firstNodes(all: readonly TextNode[], weight: number): readonly TextNode[] {
  let left = weight;
  const take = (nodes: readonly TextNode[]): readonly TextNode[] => {
    const taken: TextNode[] = [];
    for (const node of nodes) {
      if (typeof node !== 'string' && left <= 0) break;
      left -= ownWeightOf(node);
      taken.push(typeof node === 'string' ? node : { ...node, children: take(node.children) });
    }
    return taken;
  };
  return take(all);
}
