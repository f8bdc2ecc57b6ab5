/** A code block, with syntax highlighting if its language is given and supported. */
import { useEffect, useMemo, useState } from 'react';
import type { ReactNode } from 'react';
import type { CodePart, partsOf } from './grammars.ts';

/** Longer code is not highlighted: it is untrusted input and must not block the UI. UTF-16 units. */
const HIGHLIGHT_LENGTH_MAX = 20_000;

interface Highlighter {
  readonly partsOf: typeof partsOf;
}

/** The lazily loaded highlighter, cached so that later blocks are highlighted on their first render. */
let cachedHighlighter: Highlighter | null = null;

export function Code(props: {
  readonly text: string;
  /** The info string after the opening fence, if any. */
  readonly language: string | undefined;
}) {
  const { language, text } = props;
  const name = /^[\w+#-]+/.exec(language ?? '')?.[0] ?? null;
  const highlighter = useHighlighter(name !== null);
  const parts = useMemo(
    () =>
      highlighter === null || name === null || text.length > HIGHLIGHT_LENGTH_MAX
        ? null
        : highlighter.partsOf(text, name),
    [highlighter, name, text],
  );
  return <code>{parts === null ? text : parts.map(render)}</code>;
}

function useHighlighter(isWanted: boolean): Highlighter | null {
  const [highlighter, setHighlighter] = useState(cachedHighlighter);
  useEffect(() => {
    if (!isWanted || highlighter !== null) return;
    void import('./grammars.ts').then((loaded) => {
      cachedHighlighter = loaded;
      setHighlighter(loaded);
    });
  }, [highlighter, isWanted]);
  return highlighter;
}

function render(part: CodePart, key: number): ReactNode {
  if (part.type === 'text') return part.value;
  if (part.type !== 'element') return null;
  const names = part.properties['className'];
  return (
    <span key={key} className={Array.isArray(names) ? names.join(' ') : ''}>
      {part.children.map(render)}
    </span>
  );
}
