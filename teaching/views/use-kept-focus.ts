/** Keeps the keyboard's focus in place when the control that has it is removed or disabled. */
import { useEffect } from 'react';

export function useKeptFocus(): void {
  useEffect(() => {
    /** The focused control and its ancestors, innermost first; empty while a pointer is in use. */
    let path: HTMLElement[] = [];
    const track = (event: Event): void => {
      if (event.type === 'focusin' && path.length === 0) return;
      path = event.composedPath().filter((target) => target instanceof HTMLElement);
    };
    const forget = (): void => {
      path = [];
    };
    const observer = new MutationObserver(() => refocus(path));
    observer.observe(document.body, {
      subtree: true,
      childList: true,
      attributeFilter: ['disabled'],
    });
    const listening = new AbortController();
    const options = { capture: true, signal: listening.signal };
    document.addEventListener('keydown', track, options);
    document.addEventListener('focusin', track, options);
    document.addEventListener('pointerdown', forget, options);
    return () => {
      observer.disconnect();
      listening.abort();
    };
  }, []);
}

/** A removed control hands the focus to the first button near it. A disabled one hands it to its parent, where Enter does nothing. */
function refocus([control, ...ancestors]: readonly HTMLElement[]): void {
  if (control === undefined || (control.isConnected && !control.matches(':disabled'))) return;
  const { activeElement, body } = document;
  if (activeElement !== control && activeElement !== body) return;
  const place = ancestors.find(({ isConnected }) => isConnected);
  if (place === undefined) return;
  const button = control.isConnected ? null : place.querySelector<HTMLElement>('button:enabled');
  if (button === null && !place.hasAttribute('tabindex')) place.tabIndex = -1;
  (button ?? place).focus();
}
