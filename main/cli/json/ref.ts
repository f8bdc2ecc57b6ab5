/** A command's `ref`: an arbitrary JSON value that the events answering the command echo. */

/** An object or array `ref`, serialised once. */
class RawJson {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

export const REF_TOO_DEEP = Symbol('a ref that cannot be echoed');

/** Serialises a nested `ref` up front, so that a command whose `ref` cannot be echoed is rejected before it runs. */
export function prepareRef(ref: unknown): unknown {
  if (typeof ref !== 'object' || ref === null) return ref;
  try {
    return new RawJson(JSON.stringify(ref));
  } catch {
    // JSON.parse accepts deeper nesting than JSON.stringify.
    return REF_TOO_DEEP;
  }
}

/** The `ref` field with its leading comma; empty if the command had no `ref`. */
export function refField(ref: unknown): string {
  if (ref === undefined) return '';
  return `,"ref":${ref instanceof RawJson ? ref.text : JSON.stringify(ref)}`;
}
