import { JoinProgress } from './join-progress.ts';
import { expect, test } from 'vitest';

const refused = { state: 'joining', isRequestRefused: true, isFull: true };

test.each([
  ['on a connection', (progress) => progress.applyWarning({ code: 'GROUP_FULL' })],
  ['by mail', (progress) => progress.applyStatus({ mailbox: refused })],
])('a full group that refuses %s is not taken for a wrong address', (_, refuse) => {
  const progress = new JoinProgress({ kind: 'address', parsedLink: null, seeds: [] });
  expect(refuse(progress)).toBe(true);
  progress.applyWarning({ code: 'UNREACHABLE', joinFailure: 'other-group' });
  expect(progress.phase).toMatchObject({ hint: null, isFull: true });
});

test('a club server’s obstacle shows until a relay is usable', () => {
  const progress = new JoinProgress({ kind: 'address', parsedLink: null, seeds: [] });
  const url = `wss://club.test/lockstep-relay/${'a'.repeat(32)}`;
  const relays = [{ url, state: 'unreachable', obstacle: 'certificate' }];
  expect(progress.applyStatus({ mailbox: { state: 'joining', relays } })).toBe(true);
  progress.applyWarning({ code: 'UNREACHABLE', joinFailure: 'other-group' });
  expect(progress.phase.server).toMatchObject({
    origin: 'https://club.test',
    obstacle: 'certificate',
  });
  progress.applyStatus({ mailbox: { state: 'joining', relays: [...relays, { state: 'ok' }] } });
  expect(progress.phase.server).toBeUndefined();
});

test('an address that macOS may block is not hidden by a silent one', () => {
  const progress = new JoinProgress({ kind: 'address', parsedLink: null, seeds: [] });
  progress.applyWarning({ code: 'UNREACHABLE', about: '10.8.0.2:6001', joinFailure: 'silent' });
  progress.applyWarning({ code: 'UNREACHABLE', about: '10.0.0.2:6001', joinFailure: 'kept-away' });
  expect(progress.phase.joinFailure).toBe('kept-away');
});
