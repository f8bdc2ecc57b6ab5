/**
 * Renders a message's text as React elements built from the parsed markup, never as HTML. Links open through the
 * bridge; the renderer never navigates. A very long text is collapsed. Its toggle button keeps its DOM position, so
 * that it keeps the focus.
 */
import { memo, useLayoutEffect, useRef } from 'react';
import type { CSSProperties, MouseEvent, ReactNode } from 'react';
import type { Mention, PersonKey, Seq } from '../../../shared/model.ts';
import { windowNamesOf } from '../../../shared/names.ts';
import { useGrowingCount } from '../../hooks/use-growing-count.ts';
import { isSelfPerson } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { truncateToLength } from '../../../shared/markup/truncate.ts';
import { linksIn } from '../../../shared/markup/links.ts';
import { parseText } from '../../../shared/markup/parse-text.ts';
import { nodesOfMessage } from '../../../shared/markup/program-text.ts';
import { withSpoilerMarks } from '../../../shared/markup/spoilers.ts';
import type { TextNode, TextTag } from '../../../shared/markup/text-node.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { Button } from '../../ui/button.tsx';
import { Spoiler } from './spoiler.tsx';
import { Code } from './code.tsx';
import { copySources } from './copy-sources.ts';
import { isFewEmoji } from './few-emoji.ts';
import { firstNodes, weightOf } from './first-nodes.ts';
import { Formula } from './formula.tsx';
import { Table, TableNote } from './table.tsx';

/** Longer texts are collapsed: about half a window. Length in UTF-16 units. */
const FOLDED_ABOVE = { length: 1_600, lines: 20 } as const;

/**
 * Size of a collapsed text. It is well below the threshold, so collapsing always saves more room than the button takes.
 */
const FOLDED_SIZE = { length: 1_000, lines: 12 } as const;

/** More than a collapsed text usually has, so that it has its final height at once. */
const ELEMENTS_PER_FRAME = 400;

/** Matches the partial word at the cut; a longer word is cut in the middle. */
const CUT_WORD = /\s\S{0,40}$/;

/** Maximum hanging indent of a list item, in characters. */
const INDENT_MAX = 12;

/**
 * Code is always left to right. A quote's bar follows the direction of its first words. The style sheet gives each line
 * of a paragraph its own direction.
 */
const DIRECTIONS: Partial<Record<TextTag, 'auto' | 'ltr'>> = { blockquote: 'auto', code: 'ltr' };

/** The visible part of a collapsed text. */
export function foldText(text: string): string {
  const isLong =
    text.length > FOLDED_ABOVE.length ||
    text.split('\n', FOLDED_ABOVE.lines + 1).length > FOLDED_ABOVE.lines;
  if (!isLong) return text;
  const lines = text.split('\n', FOLDED_SIZE.lines).join('\n');
  return lines.length <= FOLDED_SIZE.length
    ? lines
    : truncateToLength(lines, FOLDED_SIZE.length).replace(CUT_WORD, '');
}

/** The rendered text. `unfolded` expands a long one, and `onToggle` requests the opposite state. */
export const MessageText = memo(function MessageText(props: {
  readonly text: string;
  readonly mentions?: readonly Mention[] | undefined;
  /** The program that has posted the text. */
  readonly program?: string | undefined;
  readonly unfolded: boolean;
  readonly onToggle: () => void;
}) {
  const isLong = foldText(props.text).length < props.text.length;
  const text = isLong && !props.unfolded ? foldText(withSpoilerMarks(props.text)) : props.text;
  const nodes = nodesOfMessage({ ...props, text });
  const button = useRef<HTMLButtonElement>(null);
  const wasUnfolded = useRef(props.unfolded);
  useLayoutEffect(() => {
    // Collapsing a text much taller than the viewport could leave it out of view.
    if (wasUnfolded.current && !props.unfolded)
      button.current?.scrollIntoView({ block: 'nearest' });
    wasUnfolded.current = props.unfolded;
  }, [props.unfolded]);
  return (
    <div className="text" data-emoji={isFewEmoji(props.text)} onCopy={copySources}>
      {isLong ? <LongText nodes={nodes} /> : nodes.map(render)}
      {isLong && (
        <Button ref={button} look="link" aria-expanded={props.unfolded} onClick={props.onToggle}>
          {props.unfolded ? t.message.showLess : t.message.showAll(props.text.length)}
        </Button>
      )}
    </div>
  );
});

/** Mounts over several frames: a table or formulas can make thousands of elements. */
function LongText({ nodes }: { readonly nodes: readonly TextNode[] }): ReactNode {
  return firstNodes(nodes, useGrowingCount(weightOf(nodes), ELEMENTS_PER_FRAME)).map(render);
}

/** A line that is no markup, but whose addresses are links. */
export function LinkedLine({ text }: { readonly text: string }): ReactNode {
  return text
    .split(/(\s+)/)
    .flatMap((word) => {
      const [block = word] = parseText(word);
      return typeof block === 'string' || linksIn([block]).length === 0 ? word : block.children;
    })
    .map(render);
}

function render(node: TextNode, key: number): ReactNode {
  if (typeof node === 'string') return node;
  const children = node.children.map(render);
  switch (node.tag) {
    case 'a':
      return (
        <BrowserLink key={key} href={node.href ?? ''}>
          {children}
        </BrowserLink>
      );
    case 'mention':
      return (
        <MentionedName key={key} who={node.who ?? null}>
          {children}
        </MentionedName>
      );
    case 'number':
      return (
        <NumberLink key={key} seq={node.seq ?? 0}>
          {children}
        </NumberLink>
      );
    case 'sign':
      return (
        <span key={key} className="sign">
          {children}
        </span>
      );
    case 'spoiler': {
      // The key includes the words, so that a revealed spoiler is covered again when an edit changes them.
      const words = plainTextOf(node);
      return (
        <Spoiler key={`${key} ${words}`} length={words.length}>
          {children}
        </Spoiler>
      );
    }
    case 'item':
      return (
        <div key={key} dir="auto" style={hangingIndent(node.indent ?? 0)}>
          {children}
        </div>
      );
    case 'heading': {
      const Heading = (node.level ?? 0) > 2 ? 'h3' : 'h2';
      return (
        <Heading key={key} dir="auto">
          {children}
        </Heading>
      );
    }
    case 'checkbox':
      return (
        <span
          key={key}
          className="task-box"
          role="img"
          aria-label={node.isChecked === true ? t.formatting.done : t.formatting.notDone}
          data-checked={node.isChecked}
          data-source={node.source}
        />
      );
    case 'formula':
      return <Formula key={key} source={plainTextOf(node)} />;
    case 'table':
      return (
        <Table key={key} source={node.source}>
          {children}
        </Table>
      );
    case 'omitted':
      return (
        <TableNote key={key}>{t.table.omitted(plainTextOf(node).split('\n').length)}</TableNote>
      );
    case 'pre':
      return (
        <pre key={key} dir="ltr">
          {node.language !== undefined && <span className="code-language">{node.language}</span>}
          <Code
            text={node.children.filter((child) => typeof child === 'string').join('')}
            language={node.language}
          />
        </pre>
      );
    default: {
      const Tag = node.tag;
      return (
        <Tag key={key} dir={DIRECTIONS[node.tag]} data-align={node.align}>
          {children}
        </Tag>
      );
    }
  }
}

function plainTextOf(node: TextNode): string {
  return typeof node === 'string' ? node : node.children.map(plainTextOf).join('');
}

/** A hanging indent that roughly aligns with the item's first word. */
function hangingIndent(characters: number): CSSProperties {
  // Punctuation and spaces are narrower than the digit that defines `ch`.
  const indent = Math.min(characters, INDENT_MAX) * 0.75;
  return { paddingInlineStart: `${indent}ch`, textIndent: `-${indent}ch` };
}

/** A mention, shown with the member's current name. */
function MentionedName(props: { readonly who: PersonKey | null; readonly children: ReactNode }) {
  const { who } = props;
  const mentionsUser = useChat(({ status }) => who === null || isSelfPerson(status, who));
  const name = useChat(({ status }) =>
    status === null || who === null ? undefined : windowNamesOf(status.members).get(who),
  );
  return (
    <span className="mention" dir="auto" data-self={mentionsUser}>
      {name === undefined ? props.children : `@${name}`}
    </span>
  );
}

/**
 * `#1042` links to the message with that sequence number, once it exists. Not a button, so that it is copied with the
 * text.
 */
function NumberLink(props: { readonly seq: Seq; readonly children: ReactNode }) {
  const { goTo } = useActions();
  const exists = useChat(({ conversation }) => props.seq <= conversation.seq);
  if (!exists) return props.children;
  return (
    <span
      className="number-link"
      role="link"
      tabIndex={0}
      onClick={() => goTo({ seq: props.seq })}
      onKeyDown={(event) => {
        if (event.key === 'Enter') goTo({ seq: props.seq });
      }}
    >
      {props.children}
    </span>
  );
}

/** A link that opens outside the app. */
export function BrowserLink(props: {
  readonly href: string;
  readonly children: ReactNode;
  readonly className?: string;
  readonly tabIndex?: number;
}) {
  const { openLink } = useActions();
  function open(event: MouseEvent): void {
    event.preventDefault();
    void openLink({ url: props.href });
  }
  // A middle click would open a new window, which the main process denies; open the browser instead.
  function openWithMiddle(event: MouseEvent): void {
    if (event.button === 1) open(event);
  }
  return (
    <a
      href={props.href}
      dir="auto"
      title={props.href}
      className={props.className}
      tabIndex={props.tabIndex}
      rel="noreferrer"
      onClick={open}
      onAuxClick={openWithMiddle}
    >
      {props.children}
    </a>
  );
}
