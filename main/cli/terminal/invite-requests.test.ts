import { expect, test } from 'vitest';
import { InviteRequests } from '../../peer/network/invite-requests.ts';
import { answerInviteRequests } from './invite-requests.ts';

test('/admit without a number does not take a request that has just replaced another', () => {
  const outcomes = [];
  const requests = new InviteRequests(
    {
      audienceOf: () => 'local',
      inviteTo: () => Promise.resolve('link'),
      onAdded: () => undefined,
      onRemoved: ({ name }, outcome) => outcomes.push(`${name} ${outcome}`),
    },
    () => 0,
  );
  const from = { host: '10.0.0.2', isLocal: true, gone: new Promise(() => {}) };
  requests.handle(null, { ...from, name: 'Ben', number: '1111' });
  requests.settle(1, 'unanswered');
  requests.handle(null, { ...from, name: 'Eve', number: '2222' });
  answerInviteRequests(requests, '', '/admit');
  answerInviteRequests(requests, '2222', '/decline');
  expect(outcomes).toEqual(['Ben unanswered', 'Eve declined']);
});
