/**
 * The promise of this peer: it accepts nothing from an epoch below it. Only this file changes it, and the
 * highest epoch number that this peer has heard of.
 */
import { afterWrites, write } from '../output.ts';
import { type State, hasHistory } from '../state.ts';
import { type Epoch, compareEpochs } from '../types.ts';

/** The fields of the state that change here. */
interface Promised {
  promised: Epoch;
  promisedOther: Epoch;
  durablePromised: Epoch;
  highestNumber: number;
}

/** Raises the promise. Every entry is stored together with a promise of at least its epoch (S3). */
export function raisePromise(s: State, epoch: Epoch): void {
  if (compareEpochs(epoch, s.promised) <= 0) return;
  (s as Promised).promised = epoch;
  (s as Promised).highestNumber = Math.max(s.highestNumber, epoch.number);
  if (epoch.leader !== s.self.id) (s as Promised).promisedOther = epoch;
  write(s, { kind: 'promise', epoch });
  afterWrites(s, { kind: 'promise-stored', epoch });
}

/** The disk has stored a promise. */
export function notePromiseStored(s: State, epoch: Epoch): void {
  (s as Promised).durablePromised = epoch;
}

/**
 * Somebody speaks of an epoch with this number: an epoch of our own must be above it. A newcomer without a history
 * can't lead one, and would carry the number of a liar into the group.
 */
export function hearOfNumber(s: State, number: number): void {
  if (hasHistory(s) && number > s.highestNumber) (s as Promised).highestNumber = number;
}
