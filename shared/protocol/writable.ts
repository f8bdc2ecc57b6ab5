/** Lifts `readonly` for the one module that may set a field of the replica's state. The field's comment names that module. */
import type { ReplicaState } from './state.ts';

export function writable(s: ReplicaState): {
  -readonly [Key in keyof ReplicaState]: ReplicaState[Key];
} {
  return s;
}
