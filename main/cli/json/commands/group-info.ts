/** JSON commands for pins, the description and pictures. Later commands wait for each. */
import * as v from 'valibot';
import { setPictureFrom } from '../../files.ts';
import { type JsonCommand, blockingCommand } from './command.ts';
import { message, MISSING, on } from './fields.ts';

export function jsonGroupInfoCommands(): Readonly<Record<string, JsonCommand>> {
  return {
    pin: blockingCommand(v.object({ message, on }, MISSING), ({ message, on }, { peer, ref }) =>
      peer.info.pinMessage({ message, isOn: on }, ref),
    ),
    unpin: blockingCommand(v.object({ message }, MISSING), ({ message }, { peer, ref }) =>
      peer.info.pinMessage({ message, isOn: false }, ref),
    ),
    description: blockingCommand(
      v.object({ text: v.string('is a text') }, MISSING),
      (fields, { peer, ref }) => peer.info.describeGroup(fields, ref),
    ),
    picture: pictureCommand('self'),
    'group-picture': pictureCommand('group'),
    'restrict-info': blockingCommand(v.object({ on }), ({ on }, { peer, ref }) =>
      peer.info.restrictInfo({ isOn: on }, ref),
    ),
  };
}

function pictureCommand(of: 'self' | 'group'): JsonCommand {
  return blockingCommand(
    v.object({ file: v.nullable(v.string('is a path, or null')) }, MISSING),
    ({ file }, { peer, ref }) => setPictureFrom(peer, of, file, ref),
  );
}
