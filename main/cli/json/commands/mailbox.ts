/** JSON commands for the mailbox. */
import * as v from 'valibot';
import { fieldlessCommand, type JsonCommandTable, jsonCommand, recordCommand } from './command.ts';
import { onField } from './fields.ts';

const BAD_RELAYS =
  '"mailbox" needs "relays", a list of URLs; an empty one switches the mailbox off';

export function jsonMailboxCommands(): JsonCommandTable {
  return {
    mailbox: recordCommand(
      v.object({ relays: v.array(v.string(BAD_RELAYS), BAD_RELAYS) }, BAD_RELAYS),
      (fields, { peer }) => peer.mailbox.servers.chooseRelays(fields),
    ),
    'stay-out': jsonCommand(
      v.object({ on: onField() }),
      async ({ on }, { events, peer, correlationId }) => {
        await peer.mailbox.setOptedOut({ isOut: on });
        events.reply('stay-out', { on }, correlationId);
      },
    ),
    'mail-deliveries': fieldlessCommand(({ events, peer, correlationId }) =>
      events.reply('mail-deliveries', { deliveries: peer.mailbox.deliveries() }, correlationId),
    ),
  };
}
