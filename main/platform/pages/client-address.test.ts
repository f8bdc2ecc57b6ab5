import { expect, test } from 'vitest';
import { clientOf } from './client-address.ts';

test.each([
  ['127.0.0.1', '192.0.2.1, 192.0.2.2', '192.0.2.2'],
  ['::ffff:127.0.0.1', '192.0.2.1', '192.0.2.1'],
  ['::1', '2001:db8:0:1::7', '2001:db8:0:1'],
  ['127.0.0.1', '192.0.2.1, unknown', '127.0.0.1'],
  ['127.0.0.1', undefined, '127.0.0.1'],
  ['192.0.2.9', '192.0.2.1', '192.0.2.9'],
])('a request from %s, forwarded for %s, counts for %s', (socket, header, client) => {
  expect(clientOf(socket, header)).toBe(client);
});
