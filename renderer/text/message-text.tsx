/**
 * A message's text on screen: React elements made from parse-text's nodes, never HTML. Links go through the
 * bridge; the page itself never navigates. A very long text is folded; its button shows the rest and folds it
 * again, and stays where it is in the page's order, so that the keyboard keeps its place.
 */
import { memo, useLayoutEffect, useRef } from 'react';
import type { CSSProperties, MouseEvent, ReactNode } from 'react';
import type { Mention, PersonKey, Seq } from '../../shared/model.ts';
import { namesOf } from '../../shared/names.ts';
import { isSelf } from '../store/selectors.ts';
import { useActions, useChat } from '../store/store-context.tsx';
import { fitLength } from '../../shared/markup/truncate.ts';
import { parseText } from '../../shared/markup/parse-text.ts';
import { withReferences } from '../../shared/markup/references.ts';
import type { TextNode, TextTag } from '../../shared/markup/text-node.ts';
import { t } from '../../shared/i18n/texts.ts';
import { Code } from './code.tsx';
import { lazy } from '../../shared/lazy.ts';

/** A text with more than this is folded: about half a window. Length in UTF-16 units. */
const FOLDED_ABOVE = { length: 1_600, lines: 20 } as const;

/** What is left of it then. It is clearly less, so that a fold always hides more than its button takes. */
const LEFT = { length: 1_000, lines: 12 } as const;

/** The word that a text is cut in; a longer one is cut itself. */
const CUT_WORD = /\s\S{0,40}$/;

/** A few emoji and nothing else: they are shown large. Written as text, because the flag is newer than our target. */
const fewEmoji = lazy(() => new RegExp('^(?:\\p{RGI_Emoji}\\s*){1,5}$', 'v'));

/** That pattern lists thousands of emoji and takes long to make. Most texts show at once that they don't need it. */
function isFewEmoji(text: string): boolean {
  return !/[a-z]/i.test(text) && fewEmoji().test(text);
}

/** Widest indent of an item's further lines, in characters. */
const INDENT_MAX = 12;

/**
 * Code runs from left to right in every language. A quote has its line on the side where its first words begin. The lines
 * of a paragraph have their directions from the style sheet, each its own.
 */
const DIRECTIONS: Partial<Record<TextTag, 'auto' | 'ltr'>> = { blockquote: 'auto', code: 'ltr' };

/** What is shown of a folded text. */
export function foldText(text: string): string {
  const isLong =
    text.length > FOLDED_ABOVE.length ||
    text.split('\n', FOLDED_ABOVE.lines + 1).length > FOLDED_ABOVE.lines;
  if (!isLong) return text;
  const lines = text.split('\n', LEFT.lines).join('\n');
  return lines.length <= LEFT.length ? lines : fitLength(lines, LEFT.length).replace(CUT_WORD, '');
}

/** The text with its marks; `unfolded` shows all of a long one, and `onToggle` asks for the other way. */
export const MessageText = memo(function MessageText(props: {
  readonly text: string;
  readonly mentions?: readonly Mention[] | undefined;
  readonly unfolded: boolean;
  readonly onToggle: () => void;
}) {
  const folded = foldText(props.text);
  const isLong = folded.length < props.text.length;
  const button = useRef<HTMLButtonElement>(null);
  const was = useRef(props.unfolded);
  useLayoutEffect(() => {
    // The text may have been far longer than the screen: what is left of it must not be out of sight.
    if (was.current && !props.unfolded) button.current?.scrollIntoView({ block: 'nearest' });
    was.current = props.unfolded;
  }, [props.unfolded]);
  return (
    <div className="text" data-emoji={isFewEmoji(props.text)}>
      {withReferences(parseText(props.unfolded ? props.text : folded), props.mentions ?? []).map(
        render,
      )}
      {isLong && (
        <button
          ref={button}
          type="button"
          className="link-button"
          aria-expanded={props.unfolded}
          onClick={props.onToggle}
        >
          {props.unfolded ? t.message.showLess : t.message.showAll(props.text.length)}
        </button>
      )}
    </div>
  );
});

function render(node: TextNode, key: number): ReactNode {
  if (typeof node === 'string') return node;
  const children = node.children.map(render);
  switch (node.tag) {
    case 'a':
      return (
        <OutsideLink key={key} href={node.href ?? ''}>
          {children}
        </OutsideLink>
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
    case 'item':
      return (
        <div key={key} dir="auto" style={hangingBy(node.indent ?? 0)}>
          {children}
        </div>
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
        <Tag key={key} dir={DIRECTIONS[node.tag]}>
          {children}
        </Tag>
      );
    }
  }
}

/** The second line of an item begins about where its first word does. */
function hangingBy(characters: number): CSSProperties {
  // Signs and blanks are narrower than the figure that `ch` measures.
  const indent = Math.min(characters, INDENT_MAX) * 0.75;
  return { paddingInlineStart: `${indent}ch`, textIndent: `-${indent}ch` };
}

/** Somebody who is called by name. Names change: it is the one that they have now. */
function MentionedName(props: { readonly who: PersonKey | null; readonly children: ReactNode }) {
  const { who } = props;
  const isCalled = useChat(({ status }) => who === null || isSelf(status, who));
  const name = useChat(({ status }) =>
    status === null || who === null ? undefined : namesOf(status.members).get(who),
  );
  return (
    <span className="mention" dir="auto" data-self={isCalled}>
      {name === undefined ? props.children : `@${name}`}
    </span>
  );
}

/** `#1042` leads to what has this number, once something has. No button: it is copied with the text. */
function NumberLink(props: { readonly seq: Seq; readonly children: ReactNode }) {
  const { goTo } = useActions();
  const isThere = useChat(({ conversation }) => props.seq <= conversation.seq);
  if (!isThere) return props.children;
  return (
    <span
      className="number-link"
      role="link"
      tabIndex={0}
      onClick={() => goTo(props.seq)}
      onKeyDown={(event) => {
        if (event.key === 'Enter') goTo(props.seq);
      }}
    >
      {props.children}
    </span>
  );
}

/** Opens outside of the app. */
export function OutsideLink(props: {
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
  // The middle button would open a window; main refuses that, and here it opens the browser as well.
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
