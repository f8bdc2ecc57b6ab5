/** The fallback for `field-sizing: content`, which not every supported browser has. */
import { type RefObject, useEffect, useLayoutEffect } from 'react';

const IS_NATIVE = CSS.supports('field-sizing', 'content');

/** Keeps a text area as high as its `text`, up to its `max-height`. */
export function useContentHeight(field: RefObject<HTMLTextAreaElement | null>, text: string): void {
  useLayoutEffect(() => {
    if (!IS_NATIVE) fit(field.current);
  }, [field, text]);
  useEffect(() => {
    if (IS_NATIVE || field.current === null) return undefined;
    // Refit on resize, because the lines rewrap. Defer it by a frame, because an observer must not resize its target within the same frame.
    const observer = new ResizeObserver(() => requestAnimationFrame(() => fit(field.current)));
    observer.observe(field.current);
    return () => observer.disconnect();
  }, [field]);
}

function fit(field: HTMLTextAreaElement | null): void {
  if (field === null) return;
  const { offsetHeight, scrollTop, style } = field;
  // While the field is collapsed for measuring, a margin fills its space; otherwise the conversation would lose its scroll position.
  Object.assign(style, { height: '0', marginTop: `${offsetHeight}px` });
  Object.assign(style, { height: `${field.scrollHeight}px`, marginTop: '' });
  field.scrollTop = scrollTop;
}
