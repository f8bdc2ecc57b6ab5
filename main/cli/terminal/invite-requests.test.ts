import { expect, test } from 'vitest';
import { ok } from '../../../shared/util/result.ts';
import { InviteRequests } from '../../peer/network/invite-requests.ts';
import { JoinRequests } from '../join-requests.ts';
import { answerRequests, inviteRequestLine } from './invite-requests.ts';

const noApplicants = { status: () => ({}) };

test('/admit without a number does not take a request that has just replaced another', async () => {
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
  await answerRequests(new JoinRequests(noApplicants, requests), '', '/admit');
  await answerRequests(new JoinRequests(noApplicants, requests), '2222', '/decline');
  expect(outcomes).toEqual(['Ben unanswered', 'Eve declined']);
});

test.each(['שרה', 'علی\u200cرضا', '山田'])(
  '%s asks, and is admitted by the name as printed',
  async (name) => {
    const lines = [];
    const requests = new InviteRequests(
      {
        audienceOf: () => 'local',
        inviteTo: () => Promise.resolve('link'),
        onAdded: () => undefined,
        onRemoved: (request, outcome) =>
          lines.push(inviteRequestLine({ kind: 'ask-ended', request, outcome })),
      },
      () => 0,
    );
    const from = { host: '10.0.0.2', isLocal: true, gone: new Promise(() => {}) };
    requests.handle(null, { ...from, name, number: '1111' });
    await answerRequests(new JoinRequests(noApplicants, requests), `1111 "${name}"`, '/admit');
    expect(lines).toEqual([`-- 1111 "${name}" is let in`]);
  },
);

test('requests by address and by link are one list, and no applicant is admitted without an argument', async () => {
  const answers = [];
  const byAddress = new InviteRequests(
    {
      audienceOf: () => 'local',
      inviteTo: () => Promise.resolve('link'),
      onAdded: () => undefined,
      onRemoved: ({ name }, outcome) => answers.push(`${name} ${outcome}`),
    },
    () => 0,
  );
  const key = 'ab'.repeat(32);
  const peer = {
    status: () => ({ applicants: [{ key, name: 'Mia', message: 'Hi' }] }),
    approvals: { answerApplicants: async (answer) => ok(void answers.push(answer)) },
  };
  const requests = new JoinRequests(peer, byAddress);
  expect(await answerRequests(requests, '', '/admit')).toEqual(['-- abababab "Mia": "Hi"']);
  const gone = new Promise(() => {});
  byAddress.handle(null, { host: '10.0.0.2', isLocal: true, gone, name: 'Ben', number: '1111' });
  expect(await answerRequests(requests, 'Mia', '/admit')).toEqual([
    expect.stringContaining('one of: 1111 "Ben", abababab'),
  ]);
  expect(answers).toEqual([]);
  expect(await answerRequests(requests, 'all', '/decline')).toEqual([]);
  expect(answers).toEqual(['Ben declined', { applicants: [key], isAccepted: false }]);
});
