/**
 * The JSON interface: newline-delimited JSON, commands in and events out. This file parses each line and dispatches it to
 * commands/index.ts; event-writer.ts serialises the events. Field names and error messages are a public contract
 * (../README.md): fields may be added, none may change.
 */
import { parseJson } from '../../../shared/util/parse-json.ts';
import { CommandQueue } from '../command-queue.ts';
import type { BufferedStdout } from '../output.ts';
import type { HeadlessActions, HeadlessInterface, ShownEvent } from '../user-interface.ts';
import type { CommandFields } from './commands/command.ts';
import { isBatched, jsonCommands, QUERIES } from './commands/index.ts';
import { type CommandOutcome, JsonEventWriter } from './event-writer.ts';
import { type CorrelationId, correlationIdOf } from './correlation-id.ts';

export class JsonInterface extends JsonEventWriter implements HeadlessInterface {
  readonly #queue: CommandQueue;
  #lastAnswer: Promise<void> = Promise.resolve();
  #hasJoined = false;

  constructor(
    output: BufferedStdout,
    headless: HeadlessActions,
    verifies = false,
    queue = new CommandQueue(),
  ) {
    super(output, headless, verifies);
    this.#queue = queue;
  }

  override show(event: ShownEvent): void {
    if (event.kind === 'ready') this.#hasJoined = true;
    super.show(event);
  }

  handleLine(line: string): void {
    if (line.trim() === '') return;
    const fields = parseObject(line);
    const cmd = fields?.['cmd'];
    // A file waits for the join, which may never come.
    const isQuery = QUERIES.has(cmd) || (cmd === 'quit' && !this.#hasJoined);
    if (isQuery) this.#queue.enqueueQuery(() => this.#dispatch(fields));
    else if (fields !== null && isBatched(fields))
      this.#queue.enqueueBatched(cmd, () => this.#dispatch(fields));
    else this.#queue.enqueue(() => this.#dispatch(fields));
  }

  idle(): Promise<void> | null {
    return this.#queue.idle();
  }

  backlog(): Promise<unknown> | null {
    return this.#queue.backlog();
  }

  answerInOrder(outcome: Promise<CommandOutcome>, correlationId: CorrelationId): Promise<void> {
    this.#lastAnswer = this.answerLater(
      this.#lastAnswer.then(() => outcome),
      correlationId,
    );
    return this.#lastAnswer;
  }

  /** Returns a promise if later commands must wait for this one. */
  #dispatch(fields: CommandFields | null): Promise<void> | null {
    if (fields === null) {
      this.reject('unreadable-line', 'not a JSON object', undefined);
      return null;
    }
    const correlationId = correlationIdOf(fields['ref']);
    if (correlationId === null) {
      this.reject('invalid-argument', '"ref" is nested too deep to be echoed', undefined);
      return null;
    }
    const peer = this.headless.peer();
    if (peer === null) return null;
    const command = jsonCommands().get(fields['cmd']);
    const { headless } = this;
    if (command !== undefined)
      return command(fields, { peer, headless, events: this, queue: this.#queue, correlationId });
    this.reject(
      'unknown-command',
      `"cmd" is none of ${[...jsonCommands().keys()].join(', ')}`,
      correlationId,
    );
    return null;
  }
}

function parseObject(line: string): CommandFields | null {
  const value = parseJson(line);
  const isObject = typeof value === 'object' && value !== null && !Array.isArray(value);
  return isObject ? (value as CommandFields) : null;
}
