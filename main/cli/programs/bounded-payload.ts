/** Bounds the work of converting a hook's payload, whose body may be many times longer than a message. */
import { terminalTextOf } from './terminal-text.ts';

/** In characters. A payload of half this size stays whole. */
const BUDGET = 512 * 1024;
/** What any value takes of the budget, besides its characters: the least that it takes in JSON. */
const VALUE_COST = 2;
/** Nothing that Slack shows lies deeper, and JSON can nest deeper than the stack. */
const DEPTH_MAX = 32;

/**
 * Copies a JSON value until the budget is spent. A string gets at most half of what is left, so that the fields behind a huge text
 * survive. Strings become what a terminal would show, without zero bytes.
 */
export function boundedPayloadOf(payload: unknown): {
  readonly bounded: unknown;
  readonly isCut: boolean;
} {
  let left = BUDGET;
  let isCut = false;
  const copy = (value: unknown, depth: number): unknown => {
    left -= VALUE_COST;
    if (typeof value === 'string') {
      const kept = value.slice(0, Math.max(0, left) / 2);
      isCut ||= kept.length < value.length;
      left -= kept.length;
      return terminalTextOf(kept.replaceAll('\0', ''));
    }
    if (typeof value !== 'object' || value === null) return value;
    if (depth === DEPTH_MAX) return null;
    const entries: [key: number | string, value: unknown][] = [];
    for (const [key, inner] of Array.isArray(value) ? value.entries() : Object.entries(value)) {
      if (left <= 0) {
        isCut = true;
        break;
      }
      entries.push([key, copy(inner, depth + 1)]);
    }
    return Array.isArray(value) ? entries.map(([, inner]) => inner) : Object.fromEntries(entries);
  };
  const bounded = copy(payload, 0);
  return { bounded, isCut };
}
