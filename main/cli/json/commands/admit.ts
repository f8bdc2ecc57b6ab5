/** The JSON command that answers an `asks` event. */
import * as v from 'valibot';
import { ok } from '../../../../shared/util/result.ts';
import { JoinRequests } from '../../join-requests.ts';
import { awaitedCommand, type JsonCommand, replyWith } from './command.ts';
import { onField } from './fields.ts';

const BAD_ADMIT = '"admit" needs the "request" of an "asks" event, and "on" is true or false';

export function admitCommand(): JsonCommand {
  return awaitedCommand(
    v.object(
      { request: v.union([v.number(), v.string()], BAD_ADMIT), on: onField(BAD_ADMIT) },
      BAD_ADMIT,
    ),
    ({ on, request }, context) => {
      const answered = new JoinRequests(context.peer, context.headless.inviteRequests)
        .answer([request], on)
        .then((outcome) => (outcome.ok ? ok({ request, on }) : outcome));
      return replyWith('admit', answered, context);
    },
  );
}
