/**
 * This peer's promise (as in Paxos): it accepts nothing from a lower epoch. Only this file changes the promise and the
 * highest epoch number seen.
 */
import { afterWrites, write } from '../output.ts';
import { type ReplicaState, hasHistory } from '../state.ts';
import { type Epoch, compareEpochs } from '../types.ts';

/** Mutable view of the state fields that this file owns. */
interface Promised {
  promised: Epoch;
  promisedOther: Epoch;
  durablePromised: Epoch;
  highestNumber: number;
}

/** Raises the promise. Every entry is stored together with a promise of at least its epoch (S3). */
export function raisePromise(s: ReplicaState, epoch: Epoch): void {
  if (compareEpochs(epoch, s.promised) <= 0) return;
  (s as Promised).promised = epoch;
  (s as Promised).highestNumber = Math.max(s.highestNumber, epoch.number);
  if (epoch.leader !== s.self.id) (s as Promised).promisedOther = epoch;
  write(s, { kind: 'promise', epoch });
  afterWrites(s, { kind: 'promise-stored', epoch });
}

/** Records that a promise is durable. */
export function trackPromiseStored(s: ReplicaState, epoch: Epoch): void {
  (s as Promised).durablePromised = epoch;
}

/**
 * Records an epoch number seen in a frame; this peer's next epoch must exceed it. A joining peer with an empty log
 * ignores it: it cannot lead, and would carry a malicious peer's number into the group.
 */
export function observeEpochNumber(s: ReplicaState, number: number): void {
  if (hasHistory(s) && number > s.highestNumber) (s as Promised).highestNumber = number;
}
