/** The JSON command that answers an `asks` event. */
import * as v from 'valibot';
import { ok } from '../../../../shared/util/result.ts';
import { jsonCommand, type JsonCommand, replyWith } from './command.ts';
import { onField } from './fields.ts';

const BAD_ADMIT = '"admit" needs the "request" of an "asks" event, and "on" is true or false';

export function admitCommand(): JsonCommand {
  return jsonCommand(
    v.object(
      { request: v.union([v.number(), v.string()], BAD_ADMIT), on: onField(BAD_ADMIT) },
      BAD_ADMIT,
    ),
    ({ on, request }, context) => {
      const { correlationId, events, headless, peer } = context;
      if (typeof request === 'string') {
        const answered = peer.approvals
          .answerApplicants({ applicants: [request], isAccepted: on })
          .then((outcome) => (outcome.ok ? ok({ request, on }) : outcome));
        return replyWith('admit', answered, context);
      }
      if (headless.inviteRequests.settle(request, on ? 'admitted' : 'declined'))
        events.reply('admit', { request, on }, correlationId);
      else events.reject('unknown-request', 'no such request is waiting', correlationId);
      return undefined;
    },
  );
}
