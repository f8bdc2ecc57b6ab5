/**
 * Keeps the second half of a double tap or click from what has replaced the tapped control: the microphone after Send, Stop after Download,
 * the next request's Accept. A control that stays as it was takes every tap.
 *
 * A transparent shield covers the spot, so that neither pointer, touch, mouse nor focus events reach what lies below. Safari counts no taps
 * in `detail`.
 */

/** The longest pause within a double tap. It is Windows' default for a double click. */
const DOUBLE_TAP_MS = 500;

/** Time for a second press that began at the last moment to end. */
const PRESS_MS = 200;

/** The shield's diameter, px: a fingertip. */
const SHIELD_PX = 48;

const CONTROL = 'button, a[href], [role="button"], [role="option"], [role^="menuitem"]';

const SHIELDED_EVENTS = ['pointerdown', 'touchstart', 'mousedown', 'mouseup', 'click', 'dblclick'];

interface Press {
  readonly control: Element;
  readonly name: string | null;
}

interface Tap extends Press {
  readonly x: number;
  readonly y: number;
  readonly at: number;
}

export function guardAgainstDoubleTaps(): void {
  const shield = document.createElement('div');
  // A popover lies above dialogs and sheets.
  shield.popover = 'manual';
  shield.style.cssText = `width: ${SHIELD_PX}px; height: ${SHIELD_PX}px; margin: 0; padding: 0; border: 0; opacity: 0; translate: -50% -50%`;
  let press: Press | null = null;
  let tap: Tap | null = null;
  let isSecondPress = false;
  let frame = 0;

  function end(): void {
    cancelAnimationFrame(frame);
    shield.remove();
    tap = null;
    isSecondPress = false;
  }

  function update(): void {
    const lifetime = DOUBLE_TAP_MS + (isSecondPress ? PRESS_MS : 0);
    if (tap !== null && performance.now() - tap.at >= lifetime) end();
    if (tap === null) return;
    const { control, name, x, y } = tap;
    const hit = document.elementFromPoint(x, y);
    if (hit === null || hit === shield || (control.contains(hit) && nameOf(control) === name))
      return;
    shield.style.inset = `${y}px auto auto ${x}px`;
    // All that is outside a modal dialog is inert.
    (hit.closest('dialog') ?? document.body).append(shield);
    shield.showPopover();
  }

  /** The swap may wait for a request's answer, so each frame looks for it. */
  function watch(): void {
    frame = requestAnimationFrame(() => {
      update();
      if (tap !== null) watch();
    });
  }

  function onPress({ button, clientX, clientY, target }: PointerEvent): void {
    // A busy page gets the second press before the next frame.
    update();
    isSecondPress =
      target === shield ||
      (shield.isConnected && document.elementFromPoint(clientX, clientY) === shield);
    if (!isSecondPress) end();
    const control = button === 0 && target instanceof Element ? target.closest(CONTROL) : null;
    press = control === null || isSecondPress ? null : { control, name: nameOf(control) };
  }

  function onRelease({ clientX: x, clientY: y }: PointerEvent): void {
    if (press === null) return;
    tap = { ...press, x, y, at: performance.now() };
    press = null;
    watch();
  }

  function swallow(event: Event): void {
    if (!isSecondPress) return;
    event.stopImmediatePropagation();
    // No form is submitted, and the focus stays where it is, with a phone's keyboard.
    if (event.type === 'mousedown' || event.type === 'click') event.preventDefault();
  }

  const options = { capture: true };
  addEventListener('pointerdown', onPress, options);
  addEventListener('pointerup', onRelease, options);
  for (const type of SHIELDED_EVENTS) addEventListener(type, swallow, options);
  // A tap after typing is a new one.
  for (const type of ['keydown', 'beforeinput']) addEventListener(type, end, options);
}

function nameOf(control: Element): string | null {
  return control.getAttribute('aria-label') ?? control.textContent;
}
