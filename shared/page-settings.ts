/** Writes a site's settings into the built browser peer, as the meta elements that web/peer/page reads. */

/**
 * For each file that changes, the function that rewrites its text. The build's id changes with the settings, so that installed pages
 * update. `hash` returns hex.
 */
export function pageEditsFor(
  settings: Readonly<Record<string, string>>,
  hash: (text: string) => string,
): Readonly<Record<string, (text: string) => string>> {
  const elements = Object.entries(settings).map(([name, value]) => {
    const content = value.replaceAll('&', '&amp;').replaceAll('"', '&quot;');
    return `<meta name="${name}" content="${content}">`;
  });
  const html = elements.join('');
  return {
    'index.html': (page) => page.replace('</head>', (end) => html + end),
    'service-worker.js': (code) => code.replace('{"id":"', `{"id":"${hash(html).slice(0, 8)}`),
  };
}
