/** JSON commands that fork the group, query the peer, or stop the program. */
import * as v from 'valibot';
import {
  fieldlessCommand,
  jsonCommand,
  type JsonCommand,
  type JsonCommandTable,
} from './command.ts';
import type { ForkRequest } from '../../../peer/peer-options.ts';

/** Default number of entries in a `history` event. */
const HISTORY_LIMIT = 500;

const BAD_RANGE = '"from" and "limit" are whole numbers from 1';
const count = v.pipe(v.number(BAD_RANGE), v.safeInteger(BAD_RANGE), v.minValue(1, BAD_RANGE));

export function jsonLifecycleCommands(): JsonCommandTable {
  return {
    'go-on': forkCommand('create'),
    'come-along': forkCommand('follow'),
    'use-group-order': forkCommand('repair'),
    status: fieldlessCommand(({ events, peer }) => events.status(peer.status())),
    check: fieldlessCommand(async ({ events, peer, correlationId }) => {
      const [findings, relays, fileServers] = await Promise.all([
        peer.diagnose(),
        peer.mailbox.probeRelays(),
        peer.mailbox.probeFileServers(),
      ]);
      const probes = {
        ...(relays.length > 0 && { relays }),
        ...(fileServers.length > 0 && { fileServers }),
      };
      events.reply('findings', { findings, ...probes }, correlationId);
    }),
    history: jsonCommand(
      v.object({ from: v.optional(count, 1), limit: v.optional(count, HISTORY_LIMIT) }),
      ({ from, limit }, { events, peer, correlationId }) =>
        events.history(peer, from, limit, correlationId),
    ),
    leave: fieldlessCommand(({ headless }) => headless.quit('depart')),
    quit: fieldlessCommand(({ headless }) => headless.quit()),
  };
}

function forkCommand(kind: ForkRequest['kind']): JsonCommand {
  return fieldlessCommand(({ events, correlationId, headless }) => {
    if (!headless.fork(kind))
      events.reject('fork-refused', 'no group has gone on without this peer', correlationId);
  });
}
