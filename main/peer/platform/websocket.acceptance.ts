/** The acceptance suite of `WebSockets`. */
import type { WebSockets } from './websocket.ts';
import { expect, onTestFinished, test } from 'vitest';

/**
 * A `ws://` server on loopback. It echoes text, except that it answers `binary` with a binary message, `large` with 2,000
 * bytes, and `bye` by closing. It redirects `/moved` to `/`.
 */
export interface EchoServer {
  readonly url: string;
  /** TCP connections so far, and WebSockets that are open now. */
  readonly counts: () => { readonly accepted: number; readonly open: number };
}

export function describeWebSocketContract(
  webSockets: WebSockets,
  serve: () => Promise<EchoServer>,
): void {
  function dial(url: string, sends: readonly string[] = [], isPublicOnly = false) {
    const heard: string[] = [];
    const client = webSockets.connect(
      url,
      { isPublicOnly, messageBytesMax: 1_000 },
      {
        opened: () => {
          heard.push('opened');
          for (const text of sends) client.send(text);
        },
        message: (text) => void heard.push(text),
        ended: (cause) => void heard.push(cause),
      },
    );
    onTestFinished(() => client.close());
    expect(heard).toEqual([]);
    return { client, heard };
  }

  test('text arrives in order, also right before the server closes', async () => {
    const { heard } = dial((await serve()).url, ['Grüße 👋', '', 'last', 'bye']);
    await expect.poll(() => heard).toEqual(['opened', 'Grüße 👋', '', 'last', 'lost']);
  });

  test.each(['binary', 'large'])('a %s message ends the connection', async (request) => {
    const { heard } = dial((await serve()).url, [request, 'after']);
    await expect.poll(() => heard).toEqual(['opened', 'lost']);
  });

  test('the listener hears nothing after close, even before the connection has opened', async () => {
    const server = await serve();
    const early = dial(server.url);
    early.client.send('ignored');
    early.client.close();
    const { client, heard } = dial(server.url);
    await expect.poll(() => heard).toEqual(['opened']);
    client.send('unheard');
    client.close();
    await expect.poll(() => server.counts().open).toBe(0);
    expect([early.heard, heard]).toEqual([[], ['opened']]);
  });

  test('a redirect is not followed, and a malformed URL does not throw', async () => {
    const server = await serve();
    const dials = [dial(`${server.url}/moved`), dial('no url')];
    await expect.poll(() => dials.map(({ heard }) => heard)).toEqual([['lost'], ['lost']]);
    expect(server.counts().accepted).toBe(1);
  });

  test('the SSRF guard refuses this computer, by address and by name, without connecting', async () => {
    const server = await serve();
    const secure = server.url.replace('ws:', 'wss:');
    const hosts = ['127.0.0.1', 'localhost', '2130706433', '[::ffff:127.0.0.1]'];
    for (const url of [server.url, ...hosts.map((host) => secure.replace('127.0.0.1', host))]) {
      const { heard } = dial(url, [], true);
      await expect.poll(() => heard).toEqual(['forbidden']);
    }
    expect(server.counts().accepted).toBe(0);
  });
}
