/** Building blocks of the command table: the type of an entry, schema validation, and replies. */
import * as v from 'valibot';
import type { PeerError, SendOutcome } from '../../../../shared/model.ts';
import type { Result } from '../../../../shared/util/result.ts';
import { badCommand, type Rejected } from '../../../peer/command-errors.ts';
import { type Prepared, submit } from '../../../peer/commands/prepared.ts';
import type { Peer } from '../../../peer/assembly/peer.ts';
import type { CommandQueue } from '../../command-queue.ts';
import type { HeadlessActions } from '../../user-interface.ts';
import type { CommandOutcome, JsonEventWriter } from '../event-writer.ts';
import type { CorrelationId } from '../correlation-id.ts';

/** A parsed input line, not yet validated. */
export type CommandFields = Readonly<Record<string, unknown>>;

export interface JsonCommandContext {
  readonly peer: Peer;
  readonly headless: HeadlessActions;
  /** `answerInOrder` is like `answerLater`, but keeps the order of the answers within a batch. */
  readonly events: JsonEventWriter & { readonly answerInOrder: JsonEventWriter['answerLater'] };
  readonly queue: Pick<CommandQueue, 'inOrder' | 'whileCopying'>;
  readonly correlationId: CorrelationId;
}

/** Validates and runs a command. Returns a promise if later commands must wait for it, otherwise null. */
export type JsonCommand = (
  fields: CommandFields,
  context: JsonCommandContext,
) => Promise<void> | null;

/** Commands by the value of their `cmd` field. */
export type JsonCommandTable = Readonly<Record<string, JsonCommand>>;

/**
 * A command that validates its fields and calls `run`; later commands do not wait for `run`. The first issue's message is
 * the error, verbatim, so the order of the schema's fields is part of the contract.
 */
export function jsonCommand<Fields>(
  schema: v.GenericSchema<unknown, Fields>,
  run: (fields: Fields, context: JsonCommandContext) => unknown,
): JsonCommand {
  return (fields, context) => {
    const parsed = v.safeParse(schema, fields, { abortEarly: true });
    if (parsed.success) run(parsed.output, context);
    else context.events.reject('invalid-argument', parsed.issues[0].message, context.correlationId);
    return null;
  };
}

/** Like {@link jsonCommand}, but later commands wait for `run`. */
export function awaitedCommand<Fields>(
  schema: v.GenericSchema<unknown, Fields>,
  run: (fields: Fields, context: JsonCommandContext) => Promise<void>,
): JsonCommand {
  return (fields, context) => {
    let running: Promise<void> | null = null;
    void jsonCommand(schema, (valid) => (running = run(valid, context)))(fields, context);
    return running;
  };
}

/** A {@link jsonCommand} that puts a record into the outbox synchronously. Its answer is an `accepted` or an `error` event. */
export function recordCommand<Fields>(
  schema: v.GenericSchema<unknown, Fields>,
  send: (fields: Fields, context: JsonCommandContext) => Promise<SendOutcome>,
): JsonCommand {
  return jsonCommand(schema, (fields, context) =>
    context.events.answerLater(send(fields, context), context.correlationId),
  );
}

/** Like {@link awaitedCommand}, but `run` returns the outcome, and a validation error starts with the field's path. */
export function blockingCommand<Fields>(
  schema: v.GenericSchema<unknown, Fields>,
  run: (fields: Fields, context: JsonCommandContext) => Promise<CommandOutcome>,
): JsonCommand {
  return (fields, context) =>
    context.events.answerLater(
      runChecked(schema, fields, (valid) => run(valid, context)),
      context.correlationId,
    );
}

/** Like {@link blockingCommand}, for a command that `isBatched` lists. */
export function batchedCommand<Fields>(
  schema: v.GenericSchema<unknown, Fields>,
  prepare: (fields: Fields, context: JsonCommandContext) => Promise<Prepared>,
): JsonCommand {
  return async (fields, context) => {
    const preparing = runChecked(schema, fields, (valid) => prepare(valid, context));
    const prepared = await context.queue.inOrder(preparing);
    await context.events.answerInOrder(submit(prepared), context.correlationId);
  };
}

async function runChecked<Fields, Outcome>(
  schema: v.GenericSchema<unknown, Fields>,
  fields: CommandFields,
  run: (fields: Fields) => Promise<Outcome>,
): Promise<Outcome | Rejected> {
  const { issues, output, success } = v.safeParse(schema, fields, { abortEarly: true });
  return success
    ? run(output)
    : badCommand('invalid-argument', `"${v.getDotPath(issues[0])}" ${issues[0].message}`);
}

/** A command that takes no fields. */
export function fieldlessCommand(run: (context: JsonCommandContext) => unknown): JsonCommand {
  return (_, context) => {
    run(context);
    return null;
  };
}

/** Replies with `event` on success, and with `error` on failure. */
export async function replyWith(
  event: string,
  outcome: Promise<Result<object, PeerError>>,
  { events, correlationId }: JsonCommandContext,
): Promise<void> {
  const settled = await outcome;
  if (settled.ok) events.reply(event, settled.value, correlationId);
  else events.showError(settled.error, correlationId);
}
