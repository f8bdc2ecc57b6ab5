/** Leaves groups for good, and cancels joins. A group vanishes from the list at once. Its data stays until a relay or another member has all that the user has sent. */
import type { AppView, GroupRef } from '../../shared/ipc/contract.ts';
import type { PeerError } from '../../shared/model.ts';
import type { Debt } from '../../shared/status/debt.ts';
import { ok, type Result } from '../../shared/util/result.ts';
import { withdrawnKeyOf } from '../groups/group-drafts/early-messages.ts';
import type { GroupManager } from '../groups/group-manager.ts';
import type { GroupSession } from '../groups/session/group-session.ts';
import type { SettingsStore } from '../groups/settings/settings-store.ts';
import type { Peer } from '../peer/assembly/peer.ts';
import { waitAtMost } from '../util/wait-at-most.ts';
import type { LeavingTerms } from './common/lazy-service.ts';
import { type Attempt, DONE, LATER } from './jobs/attempt.ts';
import type { BeginOptions, JobList } from './jobs/job-list.ts';
import type { JobOf } from './jobs/job.ts';
import { hasOpenRequest, unlistJoin, Withdrawals } from './withdrawal.ts';

/** A tap waits this long for the other groups to start, for the notes, and for the departure to reach a relay or a member. */
const ANSWER_MS = 5_000;

type LeavingJob = JobOf<'leaving'>;
type Outcome = Result<null, PeerError>;

export interface LeavingDeps {
  readonly manager: GroupManager;
  readonly settingsStore: SettingsStore;
  readonly jobs: JobList;
  /** Writes the notes that tell the user's other devices, and a chat's partner. Rejects if a page can't fetch the code. */
  readonly announce: (session: GroupSession) => Promise<unknown>;
}

export class Leaving {
  readonly #deps: LeavingDeps;
  readonly #withdrawals: Withdrawals;
  /** The taps that wait for their answer. Each is called when its group's data is deleted. */
  readonly #onGone = new Map<GroupRef, () => void>();

  constructor(deps: LeavingDeps) {
    const { jobs, manager } = deps;
    this.#deps = deps;
    this.#withdrawals = new Withdrawals(deps);
    for (const { join, ref, stage } of jobs.of('leaving')) {
      if (stage === 'withdrawing' && join !== undefined) unlistJoin(deps, join);
      const session = manager.get(ref);
      session?.markLeaving();
      if (session !== null && stage !== 'announcing') manager.unlist(session);
    }
  }

  /** Present while a departure is on its way. */
  get debt(): Debt | null {
    const isOnItsWay = ({ ref, stage }: LeavingJob): boolean => {
      if ((stage !== 'departing' && stage !== 'withdrawing') || this.#onGone.has(ref)) return true;
      const session = this.#deps.manager.sessionOf(ref);
      return session?.phase.kind === 'opening' || session?.debt !== null;
    };
    return this.#deps.jobs.of('leaving').some(isOnItsWay) ? 'actions' : null;
  }

  /** See `AppView.leaving`. */
  get waiting(): NonNullable<AppView['leaving']> {
    return this.#deps.jobs.of('leaving').flatMap(({ ref, stage }) => {
      const session = this.#deps.manager.sessionOf(ref);
      if (session === null || stage === 'deleting' || this.#onGone.has(ref)) return [];
      return {
        ref,
        name: session.card().name,
        ...(stage === 'withdrawing' && { isJoin: true as const }),
      };
    });
  }

  /** Whether the user is leaving this group already. */
  has(ref: GroupRef): boolean {
    return this.#jobFor(ref) !== undefined;
  }

  /** For the user's tap, which is refused if it can't be stored. Without `stage`, nobody gets a note. Resolves once the data is deleted, or after a few seconds. */
  leaveByTap(session: GroupSession, terms: LeavingTerms): Promise<Outcome> {
    return this.#begin(session, terms, {});
  }

  /** Like {@link leaveByTap}, for a leave that follows from other state. It goes on if the disk refuses it. */
  async leave(session: GroupSession, terms: LeavingTerms = {}): Promise<void> {
    await this.#begin(session, terms, { ifUnsaved: 'go-on' });
  }

  /**
   * Ends a join, and withdraws its request if there is one. Resolves like {@link leaveByTap}, and calls `onStored` just before the join
   * vanishes from the list. A device link's join only ends.
   */
  async cancelJoin(session: GroupSession, onStored: () => void): Promise<Outcome> {
    const { manager, settingsStore } = this.#deps;
    const join = settingsStore.join(session.ref);
    if (join !== null && join.isDevice !== true && hasOpenRequest(session.phase))
      return this.#begin(session, { mode: 'depart', stage: 'withdrawing', join }, { onStored });
    const forget = (): void => {
      session.earlyMessages.write([]);
      settingsStore.forgetJoin(session.ref);
    };
    // No start resumes a join that was never stored, so the disk can't refuse its end.
    const saved = join === null ? ok(forget()) : settingsStore.store.transact(forget);
    if (!saved.ok) return saved;
    onStored();
    await manager.removeAndStop(session);
    return ok(null);
  }

  async #begin(
    session: GroupSession,
    terms: Partial<Omit<LeavingJob, 'kind' | 'ref'>>,
    options: BeginOptions,
  ): Promise<Outcome> {
    const { ref } = session;
    if (this.#jobFor(ref) !== undefined) return ok(null);
    const gone = new Promise<void>((resolve) => this.#onGone.set(ref, resolve));
    const job: LeavingJob = {
      kind: 'leaving',
      ref,
      mode: 'depart-as-person',
      stage: 'departing',
      ...terms,
    };
    const { jobs } = this.#deps;
    // An unfinished founding would bring the group back.
    const alongside = (): void => {
      for (const other of jobs.all) if ('ref' in other && other.ref === ref) jobs.cancel(other);
    };
    let outcome: Outcome = ok(null);
    const begun = jobs.begin([job], { ...options, alongside }).then((result) => {
      if (!result.ok) outcome = result;
    });
    await waitAtMost(begun, 2 * ANSWER_MS);
    if (this.#jobFor(ref) !== undefined && session.debt !== null) await waitAtMost(gone, ANSWER_MS);
    this.#onGone.delete(ref);
    this.#deps.manager.notifyChanged();
    return outcome;
  }

  /** The user gives up what nobody has yet. */
  async giveUp(ref: GroupRef): Promise<void> {
    const job = this.#jobFor(ref);
    if (job === undefined) return;
    await this.#deps.jobs.update(job, { stage: 'deleting' });
    await this.#deps.jobs.attempt([job]);
  }

  /** Answers the taps that still wait. Their jobs go on at the next start. */
  close(): void {
    for (const answer of this.#onGone.values()) answer();
  }

  #jobFor(ref: GroupRef): LeavingJob | undefined {
    return this.#deps.jobs.of('leaving').find((job) => job.ref === ref);
  }

  async work(job: LeavingJob): Promise<Attempt> {
    const { jobs, manager, settingsStore } = this.#deps;
    if (job.stage === 'withdrawing' && job.join !== undefined) {
      const outcome = await this.#withdrawals.advance(job.join);
      if (outcome === 'later') return LATER;
      // The user may have given up meanwhile.
      if (jobs.current(job).stage === 'withdrawing')
        await jobs.update(job, { stage: outcome === 'admitted' ? 'departing' : 'deleting' });
    }
    const session = manager.sessionOf(job.ref);
    if (session !== null && jobs.current(job).stage !== 'deleting') {
      session.markLeaving();
      if (job.stage === 'announcing') {
        if (!(await this.#announce(session))) return LATER;
        // The user may have given up meanwhile.
        if (jobs.current(job).stage === 'announcing')
          await jobs.update(job, { stage: 'departing' });
      }
      manager.unlist(session);
      if (!(await this.#depart(session, job)) || manager.isShutDown) return LATER;
      await jobs.update(job, { stage: 'deleting' });
    }
    await manager.deleteGroup(job.ref, job.mode);
    settingsStore.saveEarlyMessages(withdrawnKeyOf(job.ref), []);
    this.#onGone.get(job.ref)?.();
    return DONE;
  }

  /** Resolves with false if the notes may be missing. */
  async #announce(session: GroupSession): Promise<boolean> {
    const { announce, manager } = this.#deps;
    if (session.phase.kind === 'opening') return false;
    // The notes go through the other groups too.
    await waitAtMost(
      Promise.all(manager.list().map(({ opener }) => opener.whenStarted())),
      ANSWER_MS,
    );
    const peer = await runningPeerOf(session);
    await announce(session);
    return !manager.isShutDown && peer?.notes.isClosed !== true;
  }

  /** Writes the departure, unless the log has it. Resolves with whether nothing is owed any more. */
  async #depart(session: GroupSession, { isProofWaived, mode }: LeavingJob): Promise<boolean> {
    const peer = await runningPeerOf(session);
    await peer?.depart(mode);
    if (session.debt !== null || session.phase.kind === 'opening') return false;
    if (isProofWaived === true || session.hasMembershipEnded || session.settings === null)
      return true;
    return peer?.isAllDelivered(mode) === true;
  }
}

async function runningPeerOf(session: GroupSession): Promise<Peer | undefined> {
  return session.opener.betweenRestarts(() => session.openGroup?.peerHandle.whenRunning());
}
