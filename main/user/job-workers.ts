/** The one table from a job's kind to its worker. */
import type { GroupRef } from '../../shared/ipc/contract.ts';
import type { PersonKey } from '../../shared/model.ts';
import { windowNamesOf } from '../../shared/names.ts';
import { devicesOf } from '../../shared/persons.ts';
import type { GroupManager } from '../groups/group-manager.ts';
import type { CallService } from './calls/call-service.ts';
import type { JobFailure } from './jobs/job-failures.ts';
import type { Job } from './jobs/job.ts';
import type { WorkerTable } from './jobs/worker.ts';
import type { Leaving } from './leaving.ts';
import type { Services } from './services.ts';

export interface WorkerSources {
  readonly manager: GroupManager;
  readonly services: () => Promise<Services>;
  readonly calls: () => Promise<CallService>;
  readonly leaving: () => Promise<Leaving>;
}

export function workerTable({ calls, leaving, manager, services }: WorkerSources): WorkerTable {
  const direct = async () => (await services()).direct;
  const people = async () => (await services()).people;
  const recovery = async () => (await services()).recovery;
  const titleOf = (ref: GroupRef) => manager.get(ref)?.card().name;
  /** A failure that names the job's group and person. */
  const about =
    (text: JobFailure['text']) =>
    (job: { readonly group: string; readonly person: PersonKey }): JobFailure => ({
      text,
      group: manager.findByGroupId(job.group)?.card().name,
      person: nameIn(manager, job.group, job.person),
    });
  return {
    'lock-out': { load: people, failure: about('lockOut') },
    'keep-out': { load: people, failure: null },
    distrust: { load: people, failure: null },
    removal: { load: people, failure: about('removal') },
    report: { load: people, failure: null },
    founding: { load: people, failure: (job) => ({ text: 'founding', group: job.groupName }) },
    acceptance: { load: people, failure: () => ({ text: 'acceptance' }) },
    'chat-founding': { load: direct, failure: about('chatFounding') },
    'chat-acceptance': { load: direct, failure: () => ({ text: 'acceptance' }) },
    claim: {
      load: people,
      failure: ({ name, ref }) => ({ text: 'claim', group: titleOf(ref), person: name }),
    },
    invitation: {
      load: people,
      failure: (job) => ({
        ...about('invitation')(job),
        group: manager.findByGroupId(job.target)?.card().name,
      }),
    },
    renaming: { load: people, failure: ({ ref }) => ({ text: 'renaming', group: titleOf(ref) }) },
    call: { load: calls, failure: null },
    revocation: { load: recovery, failure: null },
    'passkey-upload': { load: recovery, failure: null },
    // The group's card says that a move was refused.
    'club-move': { load: async () => (await services()).clubMover, failure: null },
    leaving: { load: leaving, failure: null, isEager: true },
  } satisfies WorkerTable;
}

/** See `JobListDeps.mayLackRecords`. */
export function mayLackRecordsFor(manager: GroupManager, job: Job): boolean {
  const sessions = [
    ...('group' in job ? manager.membershipsIn(job.group) : []),
    ...('ref' in job ? [manager.get(job.ref)] : []),
  ];
  return sessions.some((session) => session?.lastStatus?.mayLackRecords === true);
}

function nameIn(manager: GroupManager, origin: string, person: PersonKey): string | undefined {
  const members = manager.findByGroupId(origin)?.lastStatus?.members ?? [];
  const [device] = devicesOf(person, members);
  return device && windowNamesOf(members).get(device.key);
}
