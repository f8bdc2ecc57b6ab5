/**
 * Switches touch mode on in a browser whose primary pointer is a finger. The desktop app never enters it, whatever its
 * width or screen. Style sheets see the mode as `:root[data-touch]`.
 */
import { type ReactNode, useEffect, useInsertionEffect } from 'react';
import { useCapabilities } from '../../hooks/use-capabilities.ts';
import { useMediaQuery } from '../../hooks/use-media-query.ts';
import { isFormField } from '../../hooks/input-method.ts';
import { TouchContext } from '../../ui/touch/touch-context.ts';

/** A viewport below this height belongs to a phone in landscape with its keyboard open, pixels. */
const LOW_HEIGHT = 240;

export function TouchMode({ children }: { readonly children: ReactNode }) {
  const isCoarse = useMediaQuery('(pointer: coarse)');
  const isTouch = useCapabilities().host === 'browser' && isCoarse;
  // Runs before the children measure themselves, which would otherwise lay the page out twice.
  useInsertionEffect(() => {
    document.documentElement.toggleAttribute('data-touch', isTouch);
  }, [isTouch]);
  useEffect(() => {
    if (!isTouch) return undefined;
    const end = new AbortController();
    followVisualViewport(end.signal);
    followInputKind(end.signal);
    followFieldFocus(end.signal);
    return () => end.abort();
  }, [isTouch]);
  return <TouchContext value={isTouch}>{children}</TouchContext>;
}

/**
 * Sets `:root[data-tapped]` on a touch, and clears it on a key press. `:focus-visible` is not enough: when a script moves the focus out
 * of a text field, as after a long press, the newly focused element matches `:focus-visible` too.
 */
function followInputKind(signal: AbortSignal): void {
  const mark = ({ type }: Event): void =>
    void document.documentElement.toggleAttribute('data-tapped', type === 'pointerdown');
  for (const type of ['pointerdown', 'keydown']) {
    document.addEventListener(type, mark, { capture: true, signal });
  }
}

/** Sets `:root[data-field-focused]` if the element that was focused last is a field, to `composer` for a message's. */
function followFieldFocus(signal: AbortSignal): void {
  const mark = (): void => {
    const { activeElement, documentElement } = document;
    if (activeElement?.matches('input, textarea') === true)
      documentElement.dataset['fieldFocused'] = activeElement.matches('.composer-field')
        ? 'composer'
        : '';
    else delete documentElement.dataset['fieldFocused'];
  };
  mark();
  document.addEventListener('focusin', mark, { signal });
}

/**
 * Safari's keyboard covers the layout viewport instead of shrinking it. Until `signal` aborts, this sets CSS variables for the
 * heights hidden above and below, and sets `:root[data-low]` while the visible area is short, which a media query cannot detect.
 */
function followVisualViewport(signal: AbortSignal): void {
  const viewport = window.visualViewport;
  const root = document.documentElement;
  const publish = (event?: Event): void => {
    // Pinch zoom shrinks the visual viewport too, and must not reflow the page.
    if (!viewport || viewport.scale > 1.01) return;
    const below = Math.max(0, root.clientHeight - viewport.height - viewport.offsetTop);
    root.style.setProperty('--hidden-above', `${viewport.offsetTop}px`);
    root.style.setProperty('--hidden-below', `${below}px`);
    root.toggleAttribute('data-low', viewport.height < LOW_HEIGHT);
    // The browser scrolled the focused field into view before its sheet or form shrank, so do that again.
    const field = document.activeElement;
    if (event?.type === 'resize' && isFormField(field)) field?.scrollIntoView({ block: 'nearest' });
  };
  publish();
  for (const type of ['resize', 'scroll']) {
    viewport?.addEventListener(type, publish, { signal });
  }
}
