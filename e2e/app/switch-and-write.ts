/** Goes to another conversation and writes at once, on a slow phone. The long suite does so once, and switch-and-write-trial.ts often. */
import type { Locator } from '@playwright/test';
import type { Phone } from './phone.ts';

/** Slows the page down six times, until the returned function is called. */
export async function throttle({ app: { page } }: Phone): Promise<() => Promise<void>> {
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', { rate: 6 });
  return async () => void (await session.send('Emulation.setCPUThrottlingRate', { rate: 1 }));
}

/** Runs in the page. The driver takes so long between two steps that the new conversation would have loaded. */
async function inPage(control: HTMLElement, { fragment, isBack, text }): Promise<void> {
  const after = (type: string) =>
    new Promise((resolve) => {
      addEventListener(type, () => setTimeout(resolve), { once: true, capture: true });
    });
  if (isBack || fragment !== undefined) {
    const navigated = after(isBack ? 'popstate' : 'hashchange');
    if (isBack) history.back();
    else location.hash = fragment;
    await navigated;
  } else {
    control.click();
    // React renders in a microtask. No answer of the worker can come before the text is sent.
    await Promise.resolve();
  }
  const field = [...document.querySelectorAll<HTMLTextAreaElement>('.composer-field')].at(-1);
  if (field === undefined) throw new Error('the new conversation has no field');
  // React ignores a value that is set through the element's own property.
  Reflect.set(HTMLTextAreaElement.prototype, 'value', text, field);
  field.dispatchEvent(new Event('input', { bubbles: true }));
  await Promise.resolve();
  field.form.querySelector<HTMLElement>('[type=submit]').click();
}

/** `by` is a control to tap, the back gesture, or the fragment of a tapped notification. */
export async function switchAndWrite(
  { app: { page } }: Phone,
  by: Locator | 'back' | `#${string}`,
  text: string,
): Promise<void> {
  if (typeof by !== 'string') return by.evaluate(inPage, { text });
  const how = by === 'back' ? { isBack: true } : { fragment: by };
  return page.locator('body').evaluate(inPage, { ...how, text });
}
