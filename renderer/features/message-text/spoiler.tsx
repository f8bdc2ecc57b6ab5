/** A spoiler. Until it is revealed, its words are not in the DOM: no screen reader, selection or search finds them. */
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { splitAtSpoilers } from '../../../shared/markup/spoilers.ts';
import './spoiler.css';

/** Widest cover, in characters. */
const COVER_MAX = 24;

/** `length` is that of the hidden words. */
export function Spoiler(props: { readonly length: number; readonly children: ReactNode }) {
  const [isRevealed, setIsRevealed] = useState(false);
  const words = useRef<HTMLSpanElement>(null);
  // Take over the focus from the cover button, which has just unmounted.
  useEffect(() => words.current?.focus({ preventScroll: true }), [isRevealed]);
  if (isRevealed) {
    return (
      <span ref={words} className="spoiler" tabIndex={-1}>
        {props.children}
      </span>
    );
  }
  return (
    <button
      type="button"
      className="spoiler-cover"
      style={{ width: `${Math.min(Math.max(props.length, 4), COVER_MAX) * 0.85}ch` }}
      aria-label={t.formatting.reveal}
      title={t.formatting.reveal}
      onClick={(event) => {
        event.stopPropagation();
        setIsRevealed(true);
      }}
    />
  );
}

/** Renders the spoilers of a text in the marked form, but no other markup. `render` renders each segment, inside or outside a spoiler. */
export function TextWithSpoilers(props: {
  readonly text: string;
  readonly render?: (run: string) => ReactNode;
}) {
  const { render = (run) => run } = props;
  return splitAtSpoilers(props.text).map((run, index) => {
    // The key includes the text, so that a revealed spoiler is covered again when its text changes.
    const key = `${index} ${run}`;
    if (index % 2 === 0) return <span key={key}>{render(run)}</span>;
    return (
      <Spoiler key={key} length={run.length}>
        {render(run)}
      </Spoiler>
    );
  });
}
