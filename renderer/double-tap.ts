/**
 * Keeps the second half of a double tap or click from what has replaced the tapped control: the microphone after Send, Stop after Download,
 * the next request's Accept. A control that stays as it was takes every tap.
 *
 * A transparent shield covers the spot, so that neither pointer, touch, mouse nor focus events reach what lies below. Safari counts no taps
 * in `detail`.
 */

/** The longest pause within a double tap. It is Windows' default for a double click. */
const DOUBLE_TAP_MS = 500;

/** The shield's diameter, px: a fingertip. */
const SHIELD_PX = 48;

const CONTROL = 'button, a[href], [role="button"], [role="option"], [role^="menuitem"]';

const SHIELDED_EVENTS = ['pointerdown', 'touchstart', 'mousedown', 'mouseup', 'click', 'dblclick'];

interface Press {
  readonly control: Element;
  readonly name: string | null;
}

export function guardAgainstDoubleTaps(): void {
  const shield = document.createElement('div');
  // A popover lies above dialogs and sheets.
  shield.popover = 'manual';
  shield.style.cssText = `width: ${SHIELD_PX}px; height: ${SHIELD_PX}px; margin: 0; padding: 0; border: 0; opacity: 0; translate: -50% -50%`;
  let press: Press | null = null;
  let frame = 0;

  function end(): void {
    cancelAnimationFrame(frame);
    shield.remove();
  }

  /** The swap may wait for a request's answer, so each frame looks for it. */
  function watch({ control, name }: Press, x: number, y: number, until: number): void {
    frame = requestAnimationFrame(() => {
      if (performance.now() >= until) return end();
      const hit = document.elementFromPoint(x, y);
      if (hit !== null && hit !== shield && !(control.contains(hit) && nameOf(control) === name)) {
        Object.assign(shield.style, { inset: `${y}px auto auto ${x}px` });
        // All that is outside a modal dialog is inert.
        (hit.closest('dialog') ?? document.body).append(shield);
        shield.showPopover();
      }
      return watch({ control, name }, x, y, until);
    });
  }

  const options = { capture: true };
  for (const type of SHIELDED_EVENTS) {
    const swallow = (event: Event): void => {
      if (event.target !== shield) return;
      event.stopImmediatePropagation();
      // The focus stays where it is, and so does a phone's keyboard.
      if (type === 'mousedown') event.preventDefault();
    };
    addEventListener(type, swallow, options);
  }
  const onPress = ({ button, target }: PointerEvent): void => {
    end();
    const control = button === 0 && target instanceof Element ? target.closest(CONTROL) : null;
    press = control && { control, name: nameOf(control) };
  };
  const onRelease = ({ clientX, clientY }: PointerEvent): void => {
    if (press !== null) watch(press, clientX, clientY, performance.now() + DOUBLE_TAP_MS);
    press = null;
  };
  addEventListener('pointerdown', onPress, options);
  addEventListener('pointerup', onRelease, options);
  // A tap after typing is a new one.
  for (const type of ['keydown', 'beforeinput']) addEventListener(type, end, options);
}

function nameOf(control: Element): string | null {
  return control.getAttribute('aria-label') ?? control.textContent;
}
