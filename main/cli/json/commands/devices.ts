/** JSON commands for the user's other devices. A device is identified by its public key. */
import * as v from 'valibot';
import { devicesOf, personKeyOf } from '../../../../shared/persons.ts';
import { memberToJson } from '../../../../shared/status/json.ts';
import {
  fieldlessCommand,
  jsonCommand,
  type JsonCommandTable,
  recordCommand,
  replyWith,
} from './command.ts';
import { stringField } from './fields.ts';

export function jsonDeviceCommands(): JsonCommandTable {
  return {
    'link-device': jsonCommand(
      v.object({ recovery: v.optional(v.boolean('"recovery" is true or false'), false) }),
      ({ recovery }, context) => {
        const invite = context.peer.devices.makeInvite({ kind: recovery ? 'recovery' : 'link' });
        return replyWith('device-link', invite, context);
      },
    ),
    devices: fieldlessCommand(({ events, peer, correlationId }) => {
      const status = peer.status();
      const person = personKeyOf(status);
      const devices = devicesOf(person, status.members).map((device) =>
        memberToJson({ ...device, person }),
      );
      events.reply('devices', { person, devices, invites: peer.devices.invites() }, correlationId);
    }),
    retire: recordCommand(
      v.object({
        device: stringField('"retire" needs the key of a "device"'),
        lost: v.optional(v.boolean('"lost" is true or false'), false),
      }),
      ({ device, lost }, { peer }) => peer.devices.retire({ device, force: lost }),
    ),
  };
}
