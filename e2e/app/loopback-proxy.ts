/** A SOCKS4a proxy that leads every host name to loopback, for a browser that has no such option of its own. */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server } from 'node:net';
import { pipeline } from 'node:stream';

const GRANTED = Uint8Array.of(0, 0x5a, 0, 0, 0, 0, 0, 0);

export async function startLoopbackProxy(): Promise<{ server: Server; url: string }> {
  const server = createServer((browser) => {
    browser.on('error', () => browser.destroy());
    browser.once('data', (request) => {
      const target = connect(request.readUInt16BE(2), '127.0.0.1', () => browser.write(GRANTED));
      pipeline(browser, target, browser, () => target.destroy());
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { server, url: `socks4a://127.0.0.1:${(server.address() as AddressInfo).port}` };
}
