/** The service workers' answer to an invitation's address, which leads to the chat without a network. */

/** A page that goes on to `target` with its own fragment, which is the invite. A service worker can't rely on being told that fragment. */
export function forwardingPage(target: string): Response {
  const script = `location.replace(${JSON.stringify(target)} + location.hash)`;
  const html = `<!doctype html><meta name="color-scheme" content="light dark"><link rel="icon" href="data:,"><script>${script}</script>`;
  return new Response(html, { headers: { 'content-type': 'text/html' } });
}
