import { BrowserBanMail } from './browser-ban-mail.ts';
import { expect, test } from 'vitest';

test.each([
  [-60_000, 1],
  [60_000, 0],
])(
  'with a letter %i ms after it, a notice is reported %i times, whatever its event’s time',
  (offset, count) => {
    const errors = [];
    const refusalPoster = new BrowserBanMail({
      group: { id: new Uint8Array(16), knownGroup: {}, learners: {} },
      network: { isLearner: true },
      lifecycle: { emit: (event) => errors.push(event) },
      refusalPoster: {
        post: (tag, content) =>
          refusalPoster.receive({ tag, content, author: 'ada', createdAt: Date.now() + 90_000 }),
      },
      topology: { otherDevices: [{ nostr: 'ada' }] },
      mailStore: { data: { clock: 0, members: { ada: { letterAt: Date.now() + offset } } } },
    });
    refusalPoster.post();
    refusalPoster.report();
    expect(errors).toHaveLength(count);
  },
);
