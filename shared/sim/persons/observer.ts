/** One simulated peer's derived state: the product's roster, profile directory and fold, fed as a real peer feeds them. */
import type { MessageId, PeerKey } from '../../model.ts';
import type { Entry, Message } from '../../protocol/types.ts';
import { ProfileDirectory } from '../../record/directories/profile-directory.ts';
import { isControlRecord } from '../../record/record.ts';
import { Roster } from '../../record/roster/roster.ts';
import { type MessageChange, rowAfter } from '../../view/changes.ts';
import { foldEntries, foldStateAfter } from '../../view/fold.ts';
import { memberLeftIn, type Row } from '../../view/row.ts';
import type { MemberLeftEvent } from '../../view/seats.ts';
import { verify } from './intents.ts';

const SIGNED = (): boolean => true;

export class Observer {
  readonly roster: Roster;
  readonly profiles: ProfileDirectory;
  /** The number of log entries applied to the roster. The view lags behind it, as the view worker does. */
  applied = 0;
  readonly #seen = new Set<MessageId>();
  #view = foldStateAfter(1);
  readonly #rows = new Map<MessageId, { row: Row; changes: (MessageChange | MemberLeftEvent)[] }>();

  constructor(founder: PeerKey) {
    this.roster = new Roster(founder, { hasValidSignature: SIGNED, verify });
    this.profiles = new ProfileDirectory(SIGNED, () => this.roster);
  }

  applyPending(message: Message): void {
    if (this.#seen.has(message.id) || !isControlRecord(message.body)) return;
    this.#seen.add(message.id);
    this.profiles.applyPending(message);
    this.roster.applyPending(message);
  }

  /** Applies the log up to this length. Its first entry has seq 2. */
  commit(log: readonly Entry[], length: number): void {
    for (const entry of log.slice(this.applied, length)) {
      this.#seen.add(entry.id);
      if (!isControlRecord(entry.body)) continue;
      this.profiles.applyFinal(entry);
      this.roster.applyFinal(entry);
    }
    this.applied = Math.max(this.applied, length);
  }

  /** Folds at most this many more of the applied entries. */
  project(log: readonly Entry[], count: number): void {
    const from = this.#view.seq - 1;
    const entries = log.slice(from, Math.min(this.applied, from + count));
    const rulings = this.roster.rulingsFrom(this.#view.seq + 1);
    const { updates, state } = foldEntries(this.#view, entries, SIGNED, rulings);
    this.#view = state;
    for (const change of updates) {
      if (change.kind !== 'added') {
        this.#rows.get(change.message)?.changes.push(change);
        continue;
      }
      const left = memberLeftIn(change.row);
      if (left !== null) for (const earlier of this.#rows.values()) earlier.changes.push(left);
      this.#rows.set(change.row.id, { row: change.row, changes: [] });
    }
  }

  get rows(): readonly Row[] {
    return Array.from(this.#rows.values(), ({ changes, row }) => rowAfter(row, changes));
  }
}
