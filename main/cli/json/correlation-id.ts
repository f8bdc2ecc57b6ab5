/** The correlation id of a command, its `ref` field: an arbitrary JSON value that the events answering it echo. */
import { safeJson } from '../../export/json-writer.ts';

/** The value as JSON text; undefined if the command had no `ref`. */
export type CorrelationId = string | undefined;

/** Null if the value cannot be echoed: JSON.parse accepts deeper nesting than JSON.stringify. */
export function correlationIdOf(ref: unknown): CorrelationId | null {
  try {
    return ref === undefined ? undefined : safeJson(ref);
  } catch {
    return null;
  }
}

/** The `ref` field with its leading comma; empty if the command had no `ref`. */
export function refField(correlationId: CorrelationId): string {
  return correlationId === undefined ? '' : `,"ref":${correlationId}`;
}
