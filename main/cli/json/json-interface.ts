/**
 * The JSON interface: newline-delimited JSON, commands in and events out. This file parses each line and dispatches it to
 * commands/index.ts; event-writer.ts serialises the events. Field names and error messages are a public contract
 * (../README.md): fields may be added, none may change.
 */
import type { PeerError } from '../../../shared/model.ts';
import { parseJson } from '../../../shared/parse-json.ts';
import type { Entry } from '../../../shared/protocol/types.ts';
import type { ReportedTraceEvent } from '../../../shared/trace/events.ts';
import { NOTHING_DECIDED } from '../../../shared/view/fold.ts';
import type { BufferedStdout } from '../output.ts';
import { SerialTaskQueue } from '../serial-queue.ts';
import type { SessionActions, ShownEvent, HeadlessInterface } from '../user-interface.ts';
import type { CommandFields } from './commands/command.ts';
import { jsonCommands } from './commands/index.ts';
import { JsonEventWriter } from './event-writer.ts';
import { prepareCorrelationId, TOO_DEEP } from './correlation-id.ts';

export class JsonInterface implements HeadlessInterface {
  readonly #events: JsonEventWriter;
  readonly #session: SessionActions;
  readonly #verifies: boolean;
  /** Keeps commands in input order when one of them has to read from disk first. */
  readonly #queue = new SerialTaskQueue();

  /** `verifies`: check the signature of each final message and report the result, which costs time. */
  constructor(output: BufferedStdout, session: SessionActions, verifies = false) {
    this.#events = new JsonEventWriter(output, () => session.peer()?.status());
    this.#session = session;
    this.#verifies = verifies;
  }

  show(event: ShownEvent): void {
    this.#events.peerEvent(event);
  }

  flush(): void {
    this.#events.flush();
  }

  showFinal(entries: readonly Entry[]): void {
    const peer = this.#session.peer();
    const decided = peer?.decisionsFrom(entries[0]?.seq ?? 1) ?? NOTHING_DECIDED;
    this.#events.final(entries, this.#verifies ? peer : null, decided);
  }

  showError(error: PeerError, correlationId?: unknown): void {
    this.#events.error(error, correlationId);
  }

  showFacts(facts: readonly ReportedTraceEvent[]): void {
    this.#events.trace(facts);
  }

  handleLine(line: string): void {
    this.#queue.enqueue(() => this.#dispatch(line));
  }

  idle(): Promise<void> | null {
    return this.#queue.idle();
  }

  /** Returns a promise if later commands must wait for this one. */
  #dispatch(line: string): Promise<void> | null {
    if (line.trim() === '') return null;
    const events = this.#events;
    const fields = parseObject(line);
    if (fields === null) {
      events.reject('not a JSON object', undefined);
      return null;
    }
    const correlationId = prepareCorrelationId(fields['ref']);
    if (correlationId === TOO_DEEP) {
      events.reject('"ref" is nested too deep to be echoed', undefined);
      return null;
    }
    const peer = this.#session.peer();
    if (peer === null) return null;
    const command = jsonCommands().get(fields['cmd']);
    if (command !== undefined)
      return command(fields, { peer, session: this.#session, events, correlationId });
    events.reject(`"cmd" is none of ${[...jsonCommands().keys()].join(', ')}`, correlationId);
    return null;
  }
}

function parseObject(line: string): CommandFields | null {
  const value = parseJson(line);
  const isObject = typeof value === 'object' && value !== null && !Array.isArray(value);
  return isObject ? (value as CommandFields) : null;
}
