/** Validates the actions that the lab's renderer requests. */
import { type LabAction, SCENARIOS } from './inspector.ts';
import * as v from 'valibot';

const peer = v.pipe(v.number(), v.safeInteger(), v.minValue(1));

export const labAction = v.variant('kind', [
  v.strictObject({
    kind: v.literal('say'),
    peer,
    text: v.pipe(v.string(), v.minLength(1), v.maxLength(200)),
  }),
  /** `cross` moves the peer to the other side of a network partition, or back. */
  v.strictObject({ kind: v.picklist(['kill', 'start', 'pause', 'resume', 'cross']), peer }),
  /** Sets the network condition from `from` to `to`; the opposite direction is separate. */
  v.strictObject({
    kind: v.literal('treat'),
    from: peer,
    to: peer,
    how: v.picklist(['whole', 'slow', 'lossy', 'cut']),
  }),
  /** Adds a new peer to the group. */
  v.strictObject({ kind: v.literal('join') }),
  v.strictObject({ kind: v.literal('play'), scenario: v.picklist(SCENARIOS) }),
]);

/** Null for an invalid action. */
export function decodeLabAction(input: unknown): LabAction | null {
  const decoded = v.safeParse(labAction, input);
  return decoded.success ? decoded.output : null;
}
