/** Where Chromium's network service runs. The app makes no request through it. */
import { app } from 'electron';

/**
 * Saves the launch of a process at every start. Linux only, where that process has no sandbox to lose. Must run before
 * the app is ready.
 */
export function runNetworkServiceInProcess(): void {
  if (process.platform !== 'linux') return;
  // The switch has one value, and the user's own features must stay in it.
  const asked = app.commandLine.getSwitchValue('enable-features').split(',');
  const features = [...asked.filter((name) => name !== ''), 'NetworkServiceInProcess2'];
  app.commandLine.appendSwitch('enable-features', features.join());
}
