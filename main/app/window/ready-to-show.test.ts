import { EventEmitter } from 'node:events';
import { expect, test, vi } from 'vitest';
import { whenReadyToShow } from './ready-to-show.ts';

test.each([[['loaded']], [['painted']], [['painted', 'loaded']], [['loaded', 'painted']]])(
  'a window is shown once after %j',
  (events) => {
    const webContents = new EventEmitter();
    const window = Object.assign(new EventEmitter(), { webContents, isDestroyed: () => false });
    const show = vi.fn();
    whenReadyToShow(window, show);
    for (const event of events) {
      if (event === 'loaded') webContents.emit('did-finish-load');
      else window.emit('ready-to-show');
    }
    expect(show).toHaveBeenCalledOnce();
  },
);
