/** JSON commands for the mailbox. */
import * as v from 'valibot';
import { fieldlessCommand, jsonCommand, type JsonCommand, reportRejection } from './command.ts';
import { onField } from './fields.ts';

const BAD_RELAYS =
  '"mailbox" needs "relays", a list of URLs; an empty one switches the mailbox off';

export function jsonMailboxCommands(): Readonly<Record<string, JsonCommand>> {
  return {
    mailbox: jsonCommand(
      v.object({ relays: v.array(v.string(BAD_RELAYS), BAD_RELAYS) }, BAD_RELAYS),
      (fields, context) =>
        reportRejection(context.peer.mailbox.chooseRelays(fields, context.ref), context),
    ),
    'stay-out': jsonCommand(v.object({ on: onField() }), async ({ on }, { events, peer, ref }) => {
      await peer.mailbox.stayOut({ isOut: on });
      events.reply('stay-out', { on }, ref);
    }),
    'mail-deliveries': fieldlessCommand(({ events, peer, ref }) =>
      events.reply('mail-deliveries', { deliveries: peer.mailbox.deliveries() }, ref),
    ),
  };
}
