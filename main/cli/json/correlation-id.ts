/** The correlation id of a command, its `ref` field: an arbitrary JSON value that the events answering it echo. */

/** An object or array `ref`, serialised once. */
class RawJson {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

export const TOO_DEEP = Symbol('a ref that cannot be echoed');

/** Serialises a nested `ref` up front, so that a command whose `ref` cannot be echoed is rejected before it runs. */
export function prepareCorrelationId(correlationId: unknown): unknown {
  if (typeof correlationId !== 'object' || correlationId === null) return correlationId;
  try {
    return new RawJson(JSON.stringify(correlationId));
  } catch {
    // JSON.parse accepts deeper nesting than JSON.stringify.
    return TOO_DEEP;
  }
}

/** The `ref` field with its leading comma; empty if the command had no `ref`. */
export function refField(correlationId: unknown): string {
  if (correlationId === undefined) return '';
  return `,"ref":${correlationId instanceof RawJson ? correlationId.text : JSON.stringify(correlationId)}`;
}
