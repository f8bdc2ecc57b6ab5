/** Where Chromium's network service runs. The app makes no request through it. */
import { app } from 'electron';

/**
 * Runs the network service inside the main process, which saves launching a process at every start. Linux only: there the
 * separate process has no sandbox, so none is lost. Must run before the app is ready.
 */
export function runNetworkServiceInProcess(): void {
  if (process.platform !== 'linux') return;
  // Setting `--enable-features` overwrites it, so keep the user's entries.
  const enabled = app.commandLine.getSwitchValue('enable-features').split(',');
  const features = [...enabled.filter((name) => name !== ''), 'NetworkServiceInProcess2'];
  app.commandLine.appendSwitch('enable-features', features.join());
}
