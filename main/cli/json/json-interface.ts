/**
 * The JSON interface: newline-delimited JSON, commands in and events out. This file parses each line and dispatches it to
 * commands/index.ts; event-writer.ts serialises the events. Field names and error messages are a public contract
 * (../README.md): fields may be added, none may change.
 */
import { parseJson } from '../../../shared/util/parse-json.ts';
import { SerialTaskQueue } from '../serial-queue.ts';
import type { HeadlessInterface } from '../user-interface.ts';
import type { CommandFields } from './commands/command.ts';
import { jsonCommands } from './commands/index.ts';
import { type CommandOutcome, JsonEventWriter } from './event-writer.ts';
import { type CorrelationId, correlationIdOf } from './correlation-id.ts';
import { isMessageIdField } from './commands/fields.ts';

export class JsonInterface extends JsonEventWriter implements HeadlessInterface {
  /** Keeps commands in input order when one of them has to read from disk first. */
  readonly #queue = new SerialTaskQueue();
  /** A run of picks overlaps. This resolves once they are answered, which any other command waits for. */
  #picksAnswered: Promise<void> | null = null;

  handleLine(line: string): void {
    if (line.trim() === '') return;
    const fields = parseObject(line);
    // The lookups of all waiting commands go to the disk together, and the store remembers them.
    const target = fields?.['message'] ?? fields?.['re'];
    if (isMessageIdField(target)) void this.headless.peer()?.history.find(target);
    this.#queue.enqueue(() => this.#dispatch(fields));
  }

  idle(): Promise<void> | null {
    return this.#queue.idle();
  }

  readonly answerPick = (outcome: Promise<CommandOutcome>, correlationId: CorrelationId): void => {
    const inOrder = this.#picksAnswered?.then(() => outcome) ?? outcome;
    this.#picksAnswered = this.answerLater(inOrder, correlationId);
  };

  /** Returns a promise if later commands must wait for this one. */
  #dispatch(fields: CommandFields | null): Promise<void> | null {
    const picksAnswered = this.#picksAnswered;
    if (picksAnswered !== null && fields?.['cmd'] !== 'pick') {
      this.#picksAnswered = null;
      return picksAnswered.then(() => this.#dispatch(fields) ?? undefined);
    }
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
    if (command !== undefined)
      return command(fields, { peer, headless: this.headless, events: this, correlationId });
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
