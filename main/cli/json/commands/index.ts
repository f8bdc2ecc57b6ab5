/**
 * The command table of the JSON interface. To add a command, add one entry to one of these groups, and describe it in
 * ../../README.md. The error for an unknown `cmd` lists the names in this order.
 */
import type { JsonCommand } from './command.ts';
import { FILE_COMMANDS } from './files.ts';
import { LIST_AND_TOPIC_COMMANDS } from './lists-and-topics.ts';
import { GROUP_COMMANDS } from './membership.ts';
import { MESSAGE_COMMANDS } from './messages.ts';
import { SESSION_COMMANDS } from './session.ts';
import { sendCommand } from './send.ts';

export const JSON_COMMANDS: ReadonlyMap<unknown, JsonCommand> = new Map(
  Object.entries({
    send: sendCommand,
    ...FILE_COMMANDS,
    ...MESSAGE_COMMANDS,
    ...LIST_AND_TOPIC_COMMANDS,
    ...GROUP_COMMANDS,
    ...SESSION_COMMANDS,
  }),
);
