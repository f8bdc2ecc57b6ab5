import { MailPoster } from './mail-poster.ts';
import { expect, onTestFinished, test, vi } from 'vitest';

test('a post is not cancelled for want of the token that it has taken itself', async () => {
  let tokens = 3;
  const welcome = { kind: 'welcome', task: 'welcome', relays: ['a'], device: { member: {} } };
  const composeWelcome = vi.fn(async () => null);
  const poster = new MailPoster({
    guard: (work) => void work(),
    transfers: {},
    composeWelcome,
    composer: {
      snapshot: async () => ({}),
      decide: async (_, { relays }) =>
        relays[0].tokens > 2 ? welcome : { kind: 'wait', until: 1e9 },
    },
    relays: {
      post: ({ build }) => {
        tokens--;
        return build();
      },
    },
    pushSender: { claimUrgency: async () => 'none' },
    sealer: { prepare: async () => undefined },
    topology: { relays: ['a'], devices: [] },
    mailStore: {
      machine: {
        relays: ['a'],
        pacing: { trackFailed: vi.fn(), planAt: () => 1e9 },
        nextEventTime: () => 0,
        toCheck: () => [],
      },
    },
    availabilityOf: (url) => ({ url, state: 'synced', tokens }),
    onChange: vi.fn(),
  });
  onTestFinished(() => poster.close());
  await poster.flush();
  expect(composeWelcome).toHaveBeenCalledOnce();
});
