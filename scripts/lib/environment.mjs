/**
 * Cleans the environment for the app. Editors built on Electron, Node or GTK leak variables into their integrated
 * terminals that keep other apps from starting.
 */

/**
 * Variables that turn Electron into plain Node, or pass it Node options that it rejects or that wait for a debugger.
 */
const forNode = /^(?:ELECTRON_RUN_AS_NODE|ELECTRON_FORCE_IS_PACKAGED|NODE_OPTIONS)$/;

/** Library paths of an editor installed as a snap, which are incompatible with other programs. */
const forLibraries = /^(?:GTK|GDK|GIO|GSETTINGS)_|^LOCPATH$/;

/**
 * The environment to start the app with. Unwanted variables are set to undefined, so that they are also removed when
 * the result is spread over another environment.
 * @param {NodeJS.ProcessEnv} inherited
 * @returns {NodeJS.ProcessEnv}
 */
export function environmentOfApp(inherited) {
  return Object.fromEntries(
    Object.entries(inherited).map(([name, value]) => {
      const isForeign =
        forNode.test(name) || (forLibraries.test(name) && value?.includes('/snap/') === true);
      return [name, isForeign ? undefined : value];
    }),
  );
}
