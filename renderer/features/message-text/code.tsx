/** A code block, with syntax highlighting if its language is given and supported. */
import { useMemo } from 'react';
import type { ReactNode } from 'react';
import { useAsyncValue } from '../../hooks/use-async-value.ts';
import type { CodePart } from './grammars.ts';

/** Longer code is not highlighted: it is untrusted input and must not block the UI. UTF-16 units. */
const HIGHLIGHT_LENGTH_MAX = 20_000;

const loadHighlighter = () => import('./grammars.ts');
const loadNothing = async (): Promise<null> => null;

export function Code(props: {
  readonly text: string;
  /** The info string after the opening fence, if any. */
  readonly language: string | undefined;
}) {
  const { language, text } = props;
  const name = /^[\w+#-]+/.exec(language ?? '')?.[0] ?? null;
  const highlighter = useAsyncValue(name === null ? loadNothing : loadHighlighter);
  const parts = useMemo(
    () =>
      highlighter === null || name === null || text.length > HIGHLIGHT_LENGTH_MAX
        ? null
        : highlighter.partsOf(text, name),
    [highlighter, name, text],
  );
  return <code>{parts === null ? text : parts.map(render)}</code>;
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
