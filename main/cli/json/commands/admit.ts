/** The JSON command that answers an `asks` event. */
import * as v from 'valibot';
import { jsonCommand, type JsonCommand } from './command.ts';
import { onField } from './fields.ts';

const BAD_ADMIT = '"admit" needs the "request" of an "asks" event, and "on" is true or false';

export function admitCommand(): JsonCommand {
  return jsonCommand(
    v.object({ request: v.number(BAD_ADMIT), on: onField(BAD_ADMIT) }, BAD_ADMIT),
    ({ on, request }, { correlationId, events, headless }) => {
      if (headless.inviteRequests.settle(request, on ? 'admitted' : 'declined'))
        events.reply('admit', { request, on }, correlationId);
      else events.reject('unknown-request', 'no such request is waiting', correlationId);
    },
  );
}
