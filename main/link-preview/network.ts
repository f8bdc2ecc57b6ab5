/** Real DNS and TLS for link previews, which the app fetches only after a click. */
// Called through their modules, so that a window test can redirect them to a server of its own.
import dns from 'node:dns/promises';
import { once } from 'node:events';
import tls from 'node:tls';
import type { LinkPreviewNetwork } from './fetch-page.ts';

export const LINK_PREVIEW_NETWORK: LinkPreviewNetwork = {
  lookUp: async (name) => {
    const found = await dns.lookup(name, { all: true });
    return found.map(({ address }) => address);
  },
  connect: async ({ address, name }, signal) => {
    const socket = tls.connect({
      host: address,
      port: 443,
      servername: name,
      rejectUnauthorized: true,
      ALPNProtocols: ['http/1.1'],
    });
    try {
      await once(socket, 'secureConnect', { signal });
    } catch (error) {
      socket.destroy();
      throw error;
    }
    return socket;
  },
};
