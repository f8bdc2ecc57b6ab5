/**
 * The command table of the JSON interface. To add a command, add one entry to one of these groups, and describe it in
 * ../../README.md. The error for an unknown `cmd` lists the names in this order.
 */
import { lazy } from '../../../../shared/util/lazy.ts';
import type { CommandFields, JsonCommand } from './command.ts';
import { jsonDeviceCommands } from './devices.ts';
import { jsonFileCommands } from './files.ts';
import { jsonGroupInfoCommands } from './group-info.ts';
import { jsonListAndTopicCommands } from './lists-and-topics.ts';
import { jsonMailboxCommands } from './mailbox.ts';
import { jsonMembershipCommands } from './membership.ts';
import { jsonMessageCommands } from './messages.ts';
import { sendCommand } from './send.ts';
import { jsonLifecycleCommands } from './lifecycle.ts';
import { admitCommand } from './admit.ts';

/** Built on first use, to keep the schemas out of the start-up time. */
export const jsonCommands: () => ReadonlyMap<unknown, JsonCommand> = lazy(
  () =>
    new Map(
      Object.entries({
        send: sendCommand,
        ...jsonFileCommands(),
        ...jsonMessageCommands(),
        ...jsonListAndTopicCommands(),
        ...jsonMembershipCommands(),
        ...jsonLifecycleCommands(),
        ...jsonMailboxCommands(),
        ...jsonGroupInfoCommands(),
        ...jsonDeviceCommands(),
        admit: admitCommand(),
      }),
    ),
);

/** The checks of these commands don't depend on earlier commands of the same name. */
const BATCHED: ReadonlySet<unknown> = new Set([
  'delete',
  'edit',
  'hide',
  'move',
  'pick',
  'preview',
  'react',
]);

/** Whether a command may read the disk together with adjacent ones of its name: see `CommandQueue.enqueueBatched`. */
export function isBatched({ cmd, file, re, thread }: CommandFields): boolean {
  return cmd === 'send' ? file === undefined && (re ?? thread) !== undefined : BATCHED.has(cmd);
}

/** The commands that write no record, and so need not wait for a file. */
export const QUERIES: ReadonlySet<unknown> = new Set([
  'check',
  'code',
  'devices',
  'fetch',
  'group-code',
  'history',
  'invites',
  'mail-deliveries',
  'result',
  'save',
  'status',
]);
