import { trimCandidates } from './candidates.ts';
import { OfferBackoff } from './offer-backoff.ts';
import { expect, test } from 'vitest';

/** The seconds at which a page that is asked every two seconds sends offers, none of which is answered. */
function offersIn(seconds: number, countersAt: (second: number) => object = () => ({})) {
  const backoff = new OfferBackoff();
  const sent: number[] = [];
  for (let second = 0; second < seconds; second += 2) {
    const now = { now: second * 1_000, demand: 0, returns: 0, ...countersAt(second) };
    if (!backoff.isDue(now)) continue;
    sent.push(second);
    backoff.onAttemptEnded(now);
  }
  return sent;
}

test('an idle page sends three offers in a day', () => {
  expect(offersIn(86_400)).toEqual([0, 10, 40]);
});

test('steady demand leads to one offer in five minutes, and a return to one at once', () => {
  expect(offersIn(1_100, (demand) => ({ demand }))).toEqual([0, 10, 40, 130, 400, 700, 1_000]);
  expect(offersIn(60, (second) => ({ returns: Number(second > 50) }))).toEqual([0, 10, 40, 52]);
});

test('only a connection that has lasted resets the backoff', () => {
  const [backoff, now] = [new OfferBackoff(), { now: 0, demand: 0, returns: 0 }];
  backoff.onAttemptEnded(now, 1_000);
  expect(backoff.isDue(now)).toBe(false);
  backoff.onAttemptEnded(now, 60_000);
  expect(backoff.isDue(now)).toBe(true);
});

test('a description keeps twelve UDP candidates with IP addresses', () => {
  const line = (host: string, protocol = 'UDP') =>
    `a=candidate:1 1 ${protocol} 9 ${host} 5000 typ host`;
  const many = Array.from({ length: 20 }, (_, i) => line(`192.0.2.${i}`));
  const sdp = ['v=0', line('host.invalid'), line('192.0.2.1', 'tcp'), ...many, ''].join('\n');
  expect(trimCandidates(sdp)).toBe(['v=0', ...many.slice(0, 12), ''].join('\r\n'));
});
