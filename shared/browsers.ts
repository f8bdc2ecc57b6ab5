/** The oldest browsers that can run the page. e2e/browser-support.test.ts checks the sources and the docs against them. */

/** These minimum versions also apply on phones. Every browser on an iPhone is the Safari of its iOS. */
export const BROWSERS = { Chrome: 125, Firefox: 125, Safari: 17.5 } as const;

/** The same browsers in the format of Vite's `build.target`. */
export const BUILD_TARGETS = Object.entries(BROWSERS).map(
  ([name, version]) => name.toLowerCase() + version,
);

/** Lists the minimum versions as in “Chrome 1, Firefox 2 or Safari 3”. `or` is the translated conjunction. */
export function listBrowsers(or: string): string {
  const all = Object.entries(BROWSERS).map(([name, version]) => `${name} ${version}`);
  return `${all.slice(0, -1).join(', ')} ${or} ${all[all.length - 1]}`;
}
