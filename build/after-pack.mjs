/**
 * electron-builder's afterPack hook: removes the default app of a development runtime, which would start instead of
 * ours, names Windows's crash helper after the program, and adds the runtime's licences to a Mac's package.
 */
import { existsSync } from 'node:fs';
import { copyFile, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';

/** @param {import('electron-builder').AfterPackContext} context */
export default async function afterPack(context) {
  const resources = context.packager.getResourcesDir(context.appOutDir);
  for (const name of ['app', 'default_app.asar']) {
    await rm(join(resources, name), { recursive: true, force: true });
  }
  // Electron looks for `<program>_wer.dll`, without which some crashes leave no dump. Electron 33 has none.
  const crashHelper = join(context.appOutDir, 'electron_wer.dll');
  if (existsSync(crashHelper)) {
    const name = `${context.packager.appInfo.productFilename}_wer.dll`;
    await rename(crashHelper, join(context.appOutDir, name));
  }
  if (context.electronPlatformName !== 'darwin') return;
  // They lie beside Electron.app, and of an unpacked `electronDist` electron-builder copies only that.
  const dist = String(context.packager.config.electronDist);
  await copyFile(join(dist, 'LICENSE'), join(resources, 'LICENSE.electron.txt'));
  await copyFile(join(dist, 'LICENSES.chromium.html'), join(resources, 'LICENSES.chromium.html'));
}
