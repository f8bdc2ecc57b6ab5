/** The user's services, which load together, after the first screen. */
import { ClubMover, type ClubMoverDeps } from './club-mover.ts';
import type { DirectServiceDeps } from './direct/direct-context.ts';
import { DirectService } from './direct/direct-service.ts';
import type { PeopleServiceDeps } from './people/people-context.ts';
import { PeopleService } from './people/people-service.ts';
import type { RecoveryContext } from './recovery/recovery-file-store.ts';
import { RecoveryService } from './recovery/recovery-service.ts';

export { DeviceService } from './devices/device-service.ts';

export type ServicesDeps = ClubMoverDeps &
  DirectServiceDeps &
  Omit<PeopleServiceDeps, 'direct'> &
  Omit<RecoveryContext, 'onBoxesChanged' | 'recoveryStore'>;

export class Services {
  readonly direct: DirectService;
  readonly people: PeopleService;
  readonly recovery: RecoveryService;
  readonly clubMover: ClubMover;

  constructor(deps: ServicesDeps) {
    this.direct = new DirectService(deps);
    this.people = new PeopleService({ ...deps, direct: this.direct });
    const onBoxesChanged = (): void => this.people.reconciler.reconcile();
    this.recovery = new RecoveryService({ ...deps, onBoxesChanged });
    this.clubMover = new ClubMover(deps);
  }

  /** Call when a group has been opened or removed, or its members have changed. */
  reconcile(): void {
    for (const { reconciler } of [this.recovery, this.direct, this.people]) reconciler.reconcile();
  }
}
