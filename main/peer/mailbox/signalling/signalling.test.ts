/** Signalling over relays in memory, on a fake clock. */
import { identityFromPrivateKey } from '../../keys/identity.ts';
import type { RelayEvent, RelayListener, Relays } from '../../network/nostr-relays.ts';
import { Sealer } from '../../sealing/envelope.ts';
import { rendezvousOf } from '../joining/join-request.ts';
import { mailIdentityOf } from '../../sealing/mail-identity.ts';
import { MailSignalling } from './mail-signalling.ts';
import type { SignallingDirectory } from './signalling-directory.ts';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const INVITE = rendezvousOf(new Uint8Array(32), 'ab'.repeat(32));
const keysOf = (seed: number) =>
  mailIdentityOf(identityFromPrivateKey(new Uint8Array(32).fill(seed)));
const [LEADER, FOLLOWER, MEMBER, REMOVED] = [keysOf(1), keysOf(2), keysOf(3), keysOf(4)];

function world() {
  const listeners = new Set<RelayListener>();
  const posted: RelayEvent[] = [];
  const deliver = (event: RelayEvent) =>
    [...listeners].forEach((listener) => listener.event(event));
  const start = (
    keys: typeof LEADER,
    role: 'offerer' | 'answerer',
    own: Partial<SignallingDirectory>,
  ) => {
    const relays: Pick<Relays, 'post' | 'subscribe'> = {
      subscribe(_filter, listener) {
        listeners.add(listener);
        return { update: () => undefined, close: () => void listeners.delete(listener) };
      },
      async post({ build }) {
        const built = await build();
        if (built === null) return null;
        const event = { ...built, id: '', author: keys.nostr, createdAt: Date.now() };
        posted.push(event);
        deliver(event);
        return { id: '', storedAt: [] };
      },
    };
    const directory = {
      relays: () => ['wss://relay.invalid'],
      memberTag: () => 'members',
      ownInvite: () => null,
      openInvites: () => [INVITE],
      members: () => [LEADER, FOLLOWER, MEMBER],
      computers: () => [LEADER, FOLLOWER],
      answerOrder: () => ({ place: keys === LEADER ? 0 : 1, of: 2 }),
      ...own,
    };
    return new MailSignalling(
      { directory, keys, relays: relays as Relays, sealer: new Sealer(keys) },
      role,
    );
  };
  const computer = (keys: typeof LEADER, answer: string | null, own = {}) => {
    const signalling = start(keys, 'answerer', own);
    signalling.setAnswerer(() => Promise.resolve(answer));
    signalling.refresh();
  };
  const offer = async (keys: typeof LEADER, { attempt = 0, isJoining = false } = {}) => {
    const browser = start(keys, 'offerer', isJoining ? { ownInvite: () => INVITE } : {});
    const { signal } = new AbortController();
    const answer = browser.exchange({
      attempt,
      signal,
      createSdp: () => Promise.resolve('v=0 offer'),
    });
    await vi.advanceTimersByTimeAsync(16_000);
    return answer;
  };
  return { computer, deliver, offer, posted };
}

test('one computer answers: the leader, and after a failure the next', async () => {
  const { computer, offer, posted } = world();
  computer(LEADER, 'v=0 leader');
  computer(FOLLOWER, 'v=0 follower');
  expect(await offer(MEMBER)).toBe('v=0 leader');
  expect(await offer(MEMBER, { attempt: 1 })).toBe('v=0 follower');
  expect(posted).toHaveLength(4);
});

test('the next computer answers if the leader cannot', async () => {
  const { computer, offer } = world();
  computer(LEADER, null);
  computer(FOLLOWER, 'v=0 follower');
  expect(await offer(REMOVED, { isJoining: true })).toBe('v=0 follower');
});

test('neither a removed member nor a closed invite gets an answer', async () => {
  const { computer, offer } = world();
  computer(LEADER, 'v=0 leader', { openInvites: () => [] });
  expect(await offer(REMOVED)).toBeNull();
  expect(await offer({ ...REMOVED, nostr: MEMBER.nostr })).toBeNull();
  expect(await offer(REMOVED, { isJoining: true })).toBeNull();
});

test('a replayed offer is ignored, and so is a stale one by a computer that has not seen it', async () => {
  const { computer, deliver, offer, posted } = world();
  computer(LEADER, 'v=0 leader');
  await offer(MEMBER);
  deliver(posted[0] as RelayEvent);
  await vi.advanceTimersByTimeAsync(60_000);
  computer(FOLLOWER, 'v=0 follower');
  deliver(posted[0] as RelayEvent);
  await vi.advanceTimersByTimeAsync(16_000);
  expect(posted).toHaveLength(2);
});

test('a crowd with an invite gets five answers, and a member still gets one', async () => {
  const { computer, offer } = world();
  computer(LEADER, 'v=0 leader');
  const crowd = Array.from({ length: 9 }, () => offer(REMOVED, { isJoining: true }));
  const [member, ...answers] = await Promise.all([offer(MEMBER), ...crowd]);
  expect([member, answers.filter((answer) => answer !== null).length]).toEqual(['v=0 leader', 5]);
});
