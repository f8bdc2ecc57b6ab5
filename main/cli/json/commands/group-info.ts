/** JSON commands for pins, the description and pictures. Each finishes before the next command starts. */
import * as v from 'valibot';
import { setPictureFrom } from '../../files.ts';
import { type JsonCommand, blockingCommand } from './command.ts';
import { message, MISSING, on } from './fields.ts';

export function jsonGroupInfoCommands(): Readonly<Record<string, JsonCommand>> {
  return {
    pin: blockingCommand(
      v.object({ message, on }, MISSING),
      ({ message, on }, { peer, correlationId }) =>
        peer.info.pinMessage({ message, isOn: on }, correlationId),
    ),
    unpin: blockingCommand(v.object({ message }, MISSING), ({ message }, { peer, correlationId }) =>
      peer.info.pinMessage({ message, isOn: false }, correlationId),
    ),
    description: blockingCommand(
      v.object({ text: v.string('is a text') }, MISSING),
      (fields, { peer, correlationId }) => peer.info.setGroupDescription(fields, correlationId),
    ),
    picture: pictureCommand('self'),
    'group-picture': pictureCommand('group'),
    'restrict-info': blockingCommand(v.object({ on }), ({ on }, { peer, correlationId }) =>
      peer.info.restrictInfo({ isOn: on }, correlationId),
    ),
  };
}

function pictureCommand(of: 'self' | 'group'): JsonCommand {
  return blockingCommand(
    v.object({ file: v.nullable(v.string('is a path, or null')) }, MISSING),
    ({ file }, { peer, correlationId }) => setPictureFrom(peer, of, file, correlationId),
  );
}
