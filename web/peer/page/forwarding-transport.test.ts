import { expect, onTestFinished, test, vi } from 'vitest';
import { forwardingTransport } from './forwarding-transport.ts';

const PUSH = { endpoint: 'a', authorization: 'b', topic: 'c', body: 'x'.repeat(4_000) };

const pushesIn = (init) => JSON.parse(new TextDecoder().decode(init.body));

function setUp(answer: (init?: RequestInit) => Response | Promise<Response>) {
  const fetch = vi.spyOn(globalThis, 'fetch').mockImplementation(async (_, init) => answer(init));
  onTestFinished(() => fetch.mockRestore());
  return { fetch, transport: forwardingTransport('https://forwarder.invalid/') };
}

test.each([
  ['no connection', () => Promise.reject(new TypeError('offline'))],
  ["the forwarder's own 404", () => Response.json([404], { status: 404 })],
  ['a web page', () => new Response('<html>')],
  ['too few statuses', () => Response.json([])],
  ['an unknown status', () => Response.json(['gone'])],
])('with %s, a push is unreachable', async (_, answer) => {
  expect(await setUp(answer).transport([PUSH])).toEqual({
    statuses: ['unreachable'],
    serverTime: null,
  });
});

test('requests under way share the keepalive budget, and carry neither credentials nor referrer', async () => {
  const { fetch, transport } = setUp(() => Response.json([]));
  const send = (count: number) => transport(Array.from({ length: count }, () => PUSH));
  await Promise.all([10, 10, 1].map(send));
  await send(15);
  expect(fetch.mock.calls.map(([, init]) => [pushesIn(init).length, init?.keepalive])).toEqual([
    [10, true],
    [5, true],
    [5, false],
    [1, false],
    [15, true],
  ]);
  expect(fetch.mock.lastCall?.[1]).toMatchObject({
    credentials: 'omit',
    referrerPolicy: 'no-referrer',
  });
});

test('a batch beyond the budget is split, and its statuses keep their order', async () => {
  const { fetch, transport } = setUp((init) =>
    Response.json(pushesIn(init).map(({ topic }) => Number(topic))),
  );
  const numbers = Array.from({ length: 50 }, (_, index) => index);
  const { statuses } = await transport(numbers.map((topic) => ({ ...PUSH, topic: `${topic}` })));
  expect(statuses).toEqual(numbers);
  expect(fetch.mock.calls.map(([, init]) => init?.keepalive)).toEqual([true, false]);
});
