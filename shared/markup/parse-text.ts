/**
 * Parses a message's light markdown into a small syntax tree. Lines, spaces, numbers and single marks stay as typed; only other
 * delimiters that become formatting are removed. Input may be hostile: nesting is limited and parsing takes linear time.
 */
import { hrefOf, isOpenable, markdown, newParseEnv, type ParseEnv } from './markdown.ts';
import { CONCEALED, splitAtSpoilers, withSpoilerMarks } from './spoilers.ts';
import type { TextNode, TextTag } from './text-node.ts';
import { SPACELESS_OR_HANGUL, CJK_PUNCTUATION } from './word-boundaries.ts';
import type { Token } from 'markdown-it';

/** Maximum nesting of inline formatting; deeper delimiters are shown as typed. */
const MARKS_MAX = 6;

/**
 * Fast path that skips markdown-it for most messages: one line that starts with a letter and has no delimiter or URL.
 */
const PLAIN = /^(?![^]*www\.)[a-z][^\n\r*_~`[:|$\\]*$/i;

/** Holds a spoiler's place while the text around it is parsed. */
const PLACEHOLDER = '\u2063';

export function parseText(text: string): readonly TextNode[] {
  if (text === '') return [];
  if (PLAIN.test(text)) return [{ tag: 'p', children: [text] }];
  const runs = splitAtSpoilers(withSpoilerMarks(text));
  const env = newParseEnv();
  return runs.length > 1 ? parseWithSpoilers(runs, env) : parseBlocks(text, env);
}

/** Each spoiler's content is parsed separately, so that markup which starts outside a spoiler cannot extend into it and reveal it. */
function parseWithSpoilers(runs: readonly string[], env: ParseEnv): readonly TextNode[] {
  const hidden = runs.filter((_, index) => index % 2 === 1).values();
  const nextSpoiler = (): TextNode => ({
    tag: 'spoiler',
    children: toNodes(markdown.parseInline(hidden.next().value ?? '', env).values()),
  });
  const skipSpoiler = (): TextNode => {
    hidden.next();
    return CONCEALED;
  };
  const fill = (nodes: readonly TextNode[], replacement: () => TextNode): readonly TextNode[] =>
    nodes.flatMap((node) => {
      if (typeof node === 'string')
        return node
          .split(PLACEHOLDER)
          .flatMap((run, at) => (at === 0 ? [run] : [replacement(), run]));
      // These hold only text.
      const inside = node.tag === 'pre' || node.tag === 'omitted' ? skipSpoiler : replacement;
      const children = fill(node.children, inside).filter((child) => child !== '');
      const source = node.source?.replaceAll(PLACEHOLDER, CONCEALED);
      return [{ ...node, children, ...(source !== undefined && { source }) }];
    });
  const visible = runs.map((run, at) =>
    at % 2 === 0 ? run.replaceAll(PLACEHOLDER, '') : PLACEHOLDER,
  );
  return fill(parseBlocks(visible.join(''), env), nextSpoiler);
}

function parseBlocks(text: string, env: ParseEnv): readonly TextNode[] {
  // A trailing newline starts a line too.
  const lines = `${text.replaceAll(/\r\n?/g, '\n')}\n`;
  const nodes = toNodes(markdown.parse(lines, env).values());
  // Delimiters around nothing would render as an invisible message.
  return nodes.some(isVisible) ? nodes : [{ tag: 'p', children: [text] }];
}

/** Consumes tokens up to the one that closes the current element. */
function toNodes(tokens: ArrayIterator<Token>): readonly TextNode[] {
  const nodes: TextNode[] = [];
  for (const token of tokens) {
    const isMark = token.nesting !== 0 && !token.block && token.tag !== 'a';
    if (isMark && token.level >= MARKS_MAX) appendNode(nodes, token.markup);
    else if (token.nesting === -1) break;
    else if (token.nesting === 1) nodes.push(...withSigns(token, toNodes(tokens)));
    else for (const node of toLeafNodes(token)) appendNode(nodes, node);
  }
  return nodes;
}

/** The element that `token` opens, between its marks if they are single. Those of `***both***` are not. */
function withSigns(token: Token, children: readonly TextNode[]): readonly TextNode[] {
  const element = toElement(token, children);
  const [first] = children;
  const isAroundStrong =
    children.length === 1 && typeof first === 'object' && first.tag === 'strong';
  if (!/^[*_~]$/.test(token.markup) || (token.markup === '*' && isAroundStrong)) return [element];
  const sign: TextNode = { tag: 'sign', children: [token.markup] };
  return [sign, element, sign];
}

function toElement(token: Token, children: readonly TextNode[]): TextNode {
  const node = { tag: token.tag as TextTag, children };
  const href = token.attrGet('href');
  if (typeof href === 'string') return { ...node, href };
  const align = /center|right/.exec(String(token.attrGet('style')))?.[0];
  if (align === 'center' || align === 'right') return { ...node, align };
  const source = token.meta?.['source'];
  if (typeof source === 'string') return { ...node, source };
  const level = token.meta?.['level'];
  if (typeof level === 'number') return { ...node, level };
  const indent = token.meta?.['indent'];
  return typeof indent === 'number' ? { ...node, indent } : node;
}

function toLeafNodes({ children, content, info, type }: Token): readonly TextNode[] {
  const language = info.trim();
  switch (type) {
    case 'formula':
    case 'omitted':
      return [{ tag: type, children: [content] }];
    case 'checkbox': {
      const isChecked = !content.endsWith(' ]');
      return [{ tag: type, children: [isChecked ? '☑' : '☐'], isChecked, source: content }];
    }
    case 'cell':
    case 'inline':
      return toNodes((children ?? []).values());
    case 'code_inline':
      return [{ tag: 'code', children: [content] }];
    case 'fence':
      return [
        {
          tag: 'pre',
          children: [content.replace(/\n$/, '')],
          ...(language !== '' && { language }),
        },
      ];
    default:
      return linkify(content);
  }
}

/**
 * URL boundaries: invisible characters, and words in scripts without spaces. If the URL's path contains such words,
 * only sentence punctuation ends it.
 */
const URL_BOUNDARY = new RegExp(
  String.raw`[\p{Cf}${CJK_PUNCTUATION}]|(?<=[a-z0-9])[${SPACELESS_OR_HANGUL}]|[${SPACELESS_OR_HANGUL}](?=(?:https?:|mailto:|lockstep:|www\.))`,
  'giu',
);

/** Linkifies URLs, keeping their full typed text. */
export function linkify(text: string): readonly TextNode[] {
  const nodes: TextNode[] = [];
  let at = 0;
  const searchable = text.replaceAll(URL_BOUNDARY, (character) => ' '.repeat(character.length));
  for (const { index, lastIndex } of markdown.linkify.match(searchable) ?? []) {
    const typed = text.slice(index, lastIndex);
    const href = hrefOf(typed);
    if (!isOpenable(href)) continue;
    nodes.push(text.slice(at, index), { tag: 'a', children: [typed], href });
    at = lastIndex;
  }
  return [...nodes, text.slice(at)];
}

/** Merges adjacent text nodes, since a message may have very many lines. */
function appendNode(nodes: TextNode[], node: TextNode): void {
  const last = nodes.at(-1);
  if (typeof last === 'string' && typeof node === 'string') nodes[nodes.length - 1] = last + node;
  else if (node !== '') nodes.push(node);
}

function isVisible(node: TextNode): boolean {
  if (typeof node === 'string') return node.trim() !== '';
  return node.language !== undefined || node.tag === 'table' || node.children.some(isVisible);
}
