/** Roving tabindex for groups whose buttons come and go. */

const ITEMS = 'button:enabled, input[type=checkbox]';

const STEPS: Readonly<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowUp: -1,
  ArrowRight: 1,
  ArrowDown: 1,
};

/** A ref callback that makes the element's buttons one tab stop, within which the arrow keys move. */
export function rovingFocus(group: HTMLElement | null): (() => void) | undefined {
  if (group === null) return undefined;
  const items = (): HTMLElement[] => [...group.querySelectorAll<HTMLElement>(ITEMS)];
  let last: EventTarget | null = null;
  const update = (): void => {
    const all = items();
    const stop = all.find((item) => item === last) ?? all[0];
    for (const item of all) item.tabIndex = item === stop ? 0 : -1;
  };
  const onFocus = ({ target }: FocusEvent): void => {
    if (items().some((item) => item === target)) last = target;
    update();
  };
  const onKey = (event: KeyboardEvent): void => {
    const all = items();
    const index = all.findIndex((item) => item === event.target);
    const step = STEPS[event.key];
    if (index < 0 || step === undefined || event.altKey || event.metaKey) return;
    event.preventDefault();
    all.at((index + step) % all.length)?.focus();
  };
  const observer = new MutationObserver(update);
  observer.observe(group, { subtree: true, childList: true, attributeFilter: ['disabled'] });
  group.addEventListener('focusin', onFocus);
  group.addEventListener('keydown', onKey);
  update();
  return () => {
    observer.disconnect();
    group.removeEventListener('focusin', onFocus);
    group.removeEventListener('keydown', onKey);
  };
}
