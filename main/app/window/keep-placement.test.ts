import { EventEmitter } from 'node:events';
import { expect, test } from 'vitest';
import { keepPlacement } from './keep-placement.ts';

/** A window that has started hidden. */
function hiddenWindow(maximized: boolean) {
  const bounds = { x: 0, y: 0, width: 800, height: 600 };
  const state = { isVisible: false, isMaximized: false, stored: { ...bounds, maximized } };
  const window = Object.assign(new EventEmitter(), {
    isVisible: () => state.isVisible,
    isMaximized: () => state.isMaximized,
    isMinimized: () => false,
    isFullScreen: () => false,
    getNormalBounds: () => bounds,
    maximize: () => happen('maximize', { isMaximized: true }),
  });
  const happen = (event, change = {}) => (Object.assign(state, change), window.emit(event));
  keepPlacement(window, {
    windowBounds: () => state.stored,
    saveWindowBounds: (stored) => Object.assign(state, { stored }),
  });
  return { happen, state };
}

test.each([true, false])('a hidden window appears as it was left: maximised %s', (maximized) => {
  const { happen, state } = hiddenWindow(maximized);
  expect(state.isMaximized).toBe(false);
  happen('show', { isVisible: true });
  expect(state.isMaximized).toBe(maximized);
});

test('a run in which the window never appears changes nothing', () => {
  const { happen, state } = hiddenWindow(true);
  happen('close');
  expect(state.stored.maximized).toBe(true);
});

test.each([
  ['the user', true, false],
  ['hiding', false, true],
])('after %s has unmaximised it', (_who, isVisible, comesBackMaximised) => {
  const { happen, state } = hiddenWindow(true);
  happen('show', { isVisible: true });
  happen('unmaximize', { isVisible, isMaximized: false });
  happen('show', { isVisible: true });
  expect(state.isMaximized).toBe(comesBackMaximised);
});
