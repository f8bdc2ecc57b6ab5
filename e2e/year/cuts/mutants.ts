/** For each rule of main/user/README.md, a bug that the checker of cuts must find, and a tap that shows it. */
import { JsonDocument } from '../../../main/util/json-document.ts';
import { Announcements } from '../../../main/peer/push/announcements.ts';
import { Outbox } from '../../../main/peer/runtime/outbox.ts';
import { Debts } from '../../../main/peer/services/debts.ts';
import { TapJournal } from '../../../renderer/store/tap-journal.ts';
import { PushScheduler } from '../../../shared/push/push-scheduler.ts';

interface CutMutant {
  readonly tap: string;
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
  /** A lock-out is begun before its intent is stored. */
  'unstored-intent': {
    tap: 'lock-out@phones',
    apply() {
      JsonDocument.prototype.saveDurably = () => Promise.resolve({ ok: true, value: null });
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
};
