/** Extracts one version's section from a changelog. */

/**
 * The text under the heading of a version, up to that of the next one; empty where there is none.
 * @param {string} version
 * @param {string} changelog
 */
export function notesOf(version, changelog) {
  const [, ...sections] = changelog.split(/^## /m);
  const section = sections.find((text) => text.split(/\s/, 1)[0] === version);
  return section === undefined ? '' : section.slice(section.indexOf('\n')).trim();
}
