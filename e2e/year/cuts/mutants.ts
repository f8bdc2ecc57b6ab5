/** For each rule of main/user/README.md, a bug that the checker of cuts must find, and a tap that shows it. */
import { rows } from '../../../main/platform/rows.ts';
import { Announcements } from '../../../main/peer/push/announcements.ts';
import { Outbox } from '../../../main/peer/runtime/outbox.ts';
import { Debts } from '../../../main/peer/services/debts.ts';
import { TapJournal } from '../../../renderer/store/tap-journal.ts';
import { PushScheduler } from '../../../shared/push/push-scheduler.ts';
import { DepartureProof } from '../../../main/peer/services/departure-proof.ts';
import { Leaving } from '../../../main/user/leaving.ts';
import { sleep } from '../../../main/util/clock.ts';
import { StateWriter } from '../../../main/util/state-writer.ts';
import { PostingNeeds } from '../../../shared/mailbox/needs.ts';
import { RETENTION_MS } from '../../../shared/mailbox/state.ts';
import { REVOCATION } from '../../../shared/record/record-types.ts';
import { timeOfId } from '../../../shared/record/record.ts';
import { Roster } from '../../../shared/record/roster/roster.ts';
import { ok } from '../../../shared/util/result.ts';
import type { Faults } from './faults.ts';

interface CutMutant {
  readonly tap: string;
  /** Without them, the bug does not show. */
  readonly faults?: Faults;
  /** Changes the product for the rest of the process. */
  readonly apply: () => void;
}

function holdPushes(ms: number): void {
  const takeDue = Reflect.get(PushScheduler.prototype, 'takeDue');
  const since = new WeakMap<PushScheduler, number>();
  PushScheduler.prototype.takeDue = function (now, ...rest) {
    if (!since.has(this) && this.isWaiting) since.set(this, now.monotonic);
    return now.monotonic < (since.get(this) ?? 0) + ms ? [] : takeDue.call(this, now, ...rest);
  };
}

export const CUT_MUTANTS: Readonly<Record<string, CutMutant>> = {
  /** A tap is only posted to the worker. */
  'no-journal': {
    tap: 'text@browser',
    apply() {
      TapJournal.prototype.replay = () => undefined;
    },
  },
  /** The peer takes a replayed tap again. */
  'taken-twice': {
    tap: 'text@browser',
    apply() {
      Outbox.prototype.once = (_tap, command) => command();
    },
  },
  /** A group is founded before the intent to invite its people is stored. */
  'unstored-intent': {
    tap: 'found@browser',
    apply() {
      const { commit } = rows;
      rows.commit = (root, changes) =>
        commit(
          root,
          changes.filter(([table]) => table !== 'jobs'),
        );
    },
  },
  /** A push counts as sent once it is decided on, so the next start owes nothing. It is held until that is stored. */
  'marked-first': {
    tap: 'let-in@phones',
    apply() {
      holdPushes(2_000);
      const begin = Reflect.get(Announcements.prototype, 'begin');
      Announcements.prototype.begin = function (name, alert) {
        const isNew = begin.call(this, name, alert);
        this.onAnswered([alert]);
        return isNew;
      };
    },
  },
  /** Pushes leave a second after their letter. */
  'late-push': {
    tap: 'text@phones',
    apply: () => holdPushes(1_000),
  },
  /** What is on the disk counts as done. */
  'early-done': {
    tap: 'remove@phones',
    apply() {
      Object.defineProperty(Debts.prototype, 'current', { get: () => null });
    },
  },
  /** A failed write is neither shown nor repeated. */
  'silent-write': {
    tap: 'accept-group@phones',
    faults: ['failed-write'],
    apply() {
      StateWriter.prototype.write = (_path, write) => {
        try {
          write();
        } catch {
          // That is the bug.
        }
        return ok(null);
      };
    },
  },
  /** The log gets a moment to store a record, and then the record counts as stored. */
  'impatient-answer': {
    tap: 'name-in-group@phones',
    faults: ['slow-disk'],
    apply() {
      const send = Reflect.get(Outbox.prototype, 'send');
      Outbox.prototype.send = function (...args) {
        return Promise.race([send.apply(this, args), sleep(300).then(() => ok(''))]);
      };
    },
  },
  /** A left group's data is deleted as soon as no debt is known. */
  'no-proof': {
    tap: 'leave@phones',
    faults: ['offline'],
    apply() {
      DepartureProof.prototype.holds = () => true;
    },
  },
  /** A record that is older than any mail counts as delivered. */
  'given-up': {
    tap: 'text@phones',
    faults: ['month'],
    apply() {
      const ofMessages = Reflect.get(PostingNeeds.prototype, 'ofMessages');
      PostingNeeds.prototype.ofMessages = function (pending, committed) {
        const isOld = pending.map(({ id }) => Date.now() - timeOfId(id) > RETENTION_MS);
        const needs = ofMessages.call(this, pending, committed);
        return needs.map((need, at) => (isOld[at] === true ? { kind: 'acknowledged' } : need));
      };
    },
  },
  /** A recovery invite outlasts its maker's departure, and the restored device stays. */
  'left-restored': {
    tap: 'leave@phones',
    faults: ['recovery-file'],
    apply() {
      const leave = Reflect.get(Leaving.prototype, 'leave');
      // Only a restored device leaves without terms.
      Leaving.prototype.leave = function (session, terms) {
        return terms === undefined ? Promise.resolve() : leave.call(this, session, terms);
      };
      const send = Reflect.get(Outbox.prototype, 'sendWithoutEvent');
      Outbox.prototype.sendWithoutEvent = function (type, ...rest) {
        return type === REVOCATION ? Promise.resolve(true) : send.call(this, type, ...rest);
      };
      const evidenceFor = Reflect.get(Roster.prototype, 'revocationEvidenceFor');
      Roster.prototype.revocationEvidenceFor = function ({ key, maker }) {
        return evidenceFor.call(this, { key, maker });
      };
      for (const method of ['admissionProblem', 'unverifiedAdmissionProblem'] as const) {
        const check = Roster.prototype[method];
        Roster.prototype[method] = function (admission, at) {
          const problem = check.call(this, admission, at);
          return problem === 'revoked' && admission.invite.device !== undefined ? null : problem;
        };
      }
    },
  },
};
