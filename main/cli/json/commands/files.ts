/** JSON commands for a message's file: download it, save it to a path, evict it from this disk. */
import * as v from 'valibot';
import { saveFileTo } from '../../files.ts';
import { type JsonCommand, jsonCommand } from './command.ts';
import { isMessageIdField, onField, stringField } from './fields.ts';

/** Already validated by {@link withFile}. */
const message = v.string();

export function jsonFileCommands(): Readonly<Record<string, JsonCommand>> {
  return {
    fetch: withFile(
      jsonCommand(v.object({ message, on: onField() }), ({ message, on }, { peer }) =>
        peer.files.want(message, on),
      ),
    ),
    save: withFile(
      jsonCommand(
        v.object({ message, to: stringField('"save" needs a path in "to"') }),
        async ({ message, to }, { events, peer, correlationId }) => {
          const failure = await saveFileTo(peer, message, to);
          if (failure === null) events.reply('saved', { message, to }, correlationId);
          else events.reject(failure, correlationId);
        },
      ),
    ),
    free: withFile(
      jsonCommand(
        v.object({ message, evenLast: v.optional(v.unknown()) }),
        async ({ evenLast, message }, { events, peer, correlationId }) => {
          if (await peer.files.evict(message, evenLast === true)) return;
          events.reject(
            'nobody else who is here has all of that file, or only newcomers',
            correlationId,
          );
        },
      ),
    ),
  };
}

/** Waits until the peer has loaded its files after a start, then runs `command` if `message` has a file. */
function withFile(command: JsonCommand): JsonCommand {
  return (fields, context) => {
    const { cmd, message } = fields;
    const { events, peer, correlationId } = context;
    return peer.files.loaded.then(() => {
      if (isMessageIdField(message) && peer.files.stateOf(message) !== null) {
        return command(fields, context) ?? undefined;
      }
      return events.reject(
        `"${String(cmd)}" needs the id of a "message" with a file`,
        correlationId,
      );
    });
  };
}
