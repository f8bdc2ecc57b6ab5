/** How a program's message differs from a person's when it is shown. Pure. */
import type { Mention } from '../model.ts';
import { parseText } from './parse-text.ts';
import { withReferences } from './references.ts';
import type { TextNode } from './text-node.ts';

/** Released builds have stored these characters in hooks' texts, to stop the parser. They would break a copied command. */
export function withoutInvisibleEscapes(text: string): string {
  return text.replaceAll(/[\u2060\u2063]/g, '');
}

/** The tree that a message shows. A program's `#417` means its own build or issue, and not the group's message. */
export function nodesOfMessage(message: {
  readonly text: string;
  readonly mentions?: readonly Mention[] | undefined;
  readonly program?: string | undefined;
}): readonly TextNode[] {
  const nodes = withReferences(parseText(message.text), message.mentions ?? []);
  return message.program === undefined ? nodes : nodes.flatMap(asProgramShows);
}

function asProgramShows(node: TextNode): readonly TextNode[] {
  if (typeof node === 'string') return [withoutInvisibleEscapes(node)];
  const children = node.children.flatMap(asProgramShows);
  return node.tag === 'number' ? children : [{ ...node, children }];
}
