/**
 * The message ids that a record's content names, found without knowing its type. Every layout writes an id as its 16 bytes, of which 74 bits
 * are a digest, so other bytes don't equal one by chance.
 */
import type { MessageId } from '../../../shared/model.ts';
import { readUuid, UUID_BYTES, writeUuid } from '../../../shared/protocol/wire/uuid.ts';

/** Each place at which the content may have an id, with that id. */
export function* idsIn(content: Uint8Array): Generator<readonly [at: number, id: MessageId]> {
  for (let at = 0; at + UUID_BYTES <= content.length; at++) {
    const id = readUuid(content, at);
    if (id !== null) yield [at, id];
  }
}

export function withIdsReplaced(
  content: Uint8Array,
  newIds: ReadonlyMap<MessageId, MessageId>,
): Uint8Array {
  const replaced = Uint8Array.from(content);
  for (const [at, id] of idsIn(content)) {
    const newId = newIds.get(id);
    if (newId !== undefined) writeUuid(newId, replaced, at);
  }
  return replaced;
}
