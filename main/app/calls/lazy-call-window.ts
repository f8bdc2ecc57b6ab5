/** Loads the call's window with the first call. */
import { app } from 'electron';
import type { CallWindow } from '../../user/calls/call-service.ts';
import type { CallWindowHost, CallWindowOptions } from './call-window.ts';

export function lazyCallWindow(options: CallWindowOptions): CallWindow {
  let host: Promise<CallWindowHost> | null = null;
  return {
    open: async (onGone) => {
      host ??= import('./call-window.ts').then(({ CallWindowHost }) => new CallWindowHost(options));
      return (await host).open(onGone);
    },
    focus: () => void host?.then((loaded) => loaded.focus()),
    close: () => void host?.then((loaded) => loaded.close()),
    listScreens: async () => (host === null ? [] : (await host).listScreens()),
    pickScreen: async (id) => (await host)?.pickScreen(id),
    asksAsTerminal: process.platform === 'darwin' && !app.isPackaged,
  };
}
