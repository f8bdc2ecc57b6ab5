import { once } from 'node:events';
import { createServer } from 'node:http';
import { expect, onTestFinished, test } from 'vitest';
import { UpdaterRequests } from './updater-requests.ts';

/** A release page on this computer that redirects to its file, as GitHub's does. */
async function releases() {
  const seen = [];
  const server = createServer(({ headers, url }, response) => {
    seen.push(headers);
    if (url === '/download/app') response.writeHead(302, { location: '../store/app' }).end();
    else response.end(`file at ${url}`);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    server.closeAllConnections();
    server.close();
  });
  const { port } = server.address();
  return {
    seen,
    port,
    options: { protocol: 'http:', hostname: '127.0.0.1', port, path: '/download/app' },
  };
}

test('a redirect is emitted as the event that differential downloads expect', async () => {
  const { options, port } = await releases();
  const outcome = await new Promise((resolve) => {
    const request = new UpdaterRequests().createRequest(options, () => resolve('a response'));
    request.on('redirect', (...args) => resolve(args)).end();
  });
  expect(outcome).toEqual([302, 'GET', `http://127.0.0.1:${port}/store/app`]);
});

test('the library follows the redirect, and no request identifies the computer', async () => {
  const { options, seen } = await releases();
  const headers = { 'x-user-staging-id': 'ada' };
  expect(await new UpdaterRequests().request({ ...options, headers })).toBe('file at /store/app');
  expect(seen.map((each) => each['x-user-staging-id'])).toEqual([undefined, undefined]);
});
