/** JSON commands for pins, the description, pictures and the timer. Each finishes before the next command starts. */
import * as v from 'valibot';
import { setPictureFrom } from '../../files.ts';
import { type JsonCommand, type JsonCommandTable, blockingCommand } from './command.ts';
import { message, MISSING, on } from './fields.ts';

export function jsonGroupInfoCommands(): JsonCommandTable {
  return {
    pin: blockingCommand(v.object({ message, on }, MISSING), ({ message, on }, { peer }) =>
      peer.info.pinMessage({ message, isOn: on }),
    ),
    unpin: blockingCommand(v.object({ message }, MISSING), ({ message }, { peer }) =>
      peer.info.pinMessage({ message, isOn: false }),
    ),
    description: blockingCommand(
      v.object({ text: v.string('is a text') }, MISSING),
      (fields, { peer }) => peer.info.setGroupDescription(fields),
    ),
    picture: pictureCommand('self'),
    'group-picture': pictureCommand('group'),
    disappear: blockingCommand(
      v.object({ seconds: v.number('is a number') }, MISSING),
      (fields, { peer }) => peer.expiries.setLifetime(fields),
    ),
    'restrict-info': blockingCommand(v.object({ on }), ({ on }, { peer }) =>
      peer.info.restrictInfo({ isOn: on }),
    ),
  };
}

function pictureCommand(of: 'self' | 'group'): JsonCommand {
  return blockingCommand(
    v.object({ file: v.nullable(v.string('is a path, or null')) }, MISSING),
    ({ file }, { peer }) => setPictureFrom(peer, of, file),
  );
}
