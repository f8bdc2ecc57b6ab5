import { expect, test } from 'vitest';
import { ok } from '../../../shared/util/result.ts';
import { ProgramHost } from './program-host.ts';

test('a hook’s text and a request to send wait for an earlier command, but not for each other’s disk', async () => {
  const sent: string[] = [];
  const messages = {
    messageOf: () => Promise.resolve(null),
    sendText: ({ text }) => new Promise(() => void sent.push(text)),
  };
  const host = new ProgramHost({});
  host.writingPeer = () => ok({ messages });
  const earlier = Promise.withResolvers<void>();
  host.queue.enqueue(() => earlier.promise);
  void host.handlers.send({ tap: 'tap', text: 'requested' });
  void host.sendText({ text: 'posted' });
  await new Promise(setImmediate);
  expect(sent).toEqual([]);
  earlier.resolve();
  await host.queue.idle();
  expect(sent).toEqual(['requested', 'posted']);
});
