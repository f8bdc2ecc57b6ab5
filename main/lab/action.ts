/** Validates the actions that the lab's renderer requests. */
import * as v from 'valibot';
import { type LabAction, SCENARIOS } from '../../shared/ipc/inspector.ts';

const peer = v.pipe(v.number(), v.safeInteger(), v.minValue(1));

const act = v.variant('kind', [
  v.strictObject({
    kind: v.literal('say'),
    peer,
    text: v.pipe(v.string(), v.minLength(1), v.maxLength(200)),
  }),
  v.strictObject({ kind: v.picklist(['kill', 'start', 'pause', 'resume', 'cross']), peer }),
  v.strictObject({
    kind: v.literal('treat'),
    from: peer,
    to: peer,
    how: v.picklist(['whole', 'slow', 'lossy', 'cut']),
  }),
  v.strictObject({ kind: v.literal('join') }),
  v.strictObject({ kind: v.literal('play'), scenario: v.picklist(SCENARIOS) }),
]) satisfies v.GenericSchema<unknown, LabAction>;

/** Null for an invalid action. */
export function decodeLabAction(asked: unknown): LabAction | null {
  const decoded = v.safeParse(act, asked);
  return decoded.success ? decoded.output : null;
}
