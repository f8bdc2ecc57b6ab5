/** A command that reads the disk has two phases, so that several can read at once and still queue their records in order. */
import type { MessageId, PeerError } from '../../../shared/model.ts';
import type { Result } from '../../../shared/util/result.ts';

/** A refusal, or a function that queues the command's record synchronously, and resolves once the record is durable or rejected. */
export type Prepared<Value = MessageId> = Result<
  () => Promise<Result<Value, PeerError>>,
  PeerError
>;

export async function submit<Value>(prepared: Prepared<Value>): Promise<Result<Value, PeerError>> {
  return prepared.ok ? prepared.value() : prepared;
}
