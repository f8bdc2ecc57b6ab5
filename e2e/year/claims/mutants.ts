/** Bugs that the checker must find. */
import { CoreRunner } from '../../../main/peer/runtime/core-runner.ts';
import { isLive } from '../../../shared/model.ts';
import { statusQuorumOf } from '../../../shared/quorum-view.ts';
import type { MutantName } from './plans.ts';
import { READINGS, type Readings } from './readings.ts';

/** Each returns the readings to check, and may change the product for the rest of the process. */
export const MUTANTS: Readonly<Record<MutantName, () => Readings>> = {
  /** A message that the leader has ordered counts as delivered to every member that seems connected. */
  'guessed-tick': () => ({
    ...READINGS,
    tickOf(screen, row) {
      const tick = READINGS.tickOf(screen, row);
      const isGuessed = row.state !== 'in-flight' && screen.status?.peers.some(isLive) === true;
      return tick === 'sending' && isGuessed ? 'delivered' : tick;
    },
  }),
  /** A storage receipt does not wait for the disk. */
  'early-receipt'() {
    CoreRunner.prototype.whenDurable = () => Promise.resolve();
    return READINGS;
  },
  /** Enough connected voters are taken for a quorum, whether or not their votes count. */
  'counted-quorum': () => ({
    ...READINGS,
    panelOf(status) {
      const panel = READINGS.panelOf(status);
      if (panel.kind !== 'waiting' || panel.leader === null) return panel;
      const led = {
        ...panel,
        kind: 'led',
        leader: panel.leader,
        reason: { kind: 'highest' },
      } as const;
      return statusQuorumOf(status).isQuorum ? led : panel;
    },
  }),
};
