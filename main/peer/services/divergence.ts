/** Collects the conflicts that connections (S8) and letters (M5) show, and reports when it is this peer's history that differs. */
import { isSigner } from '../../../shared/mailbox/finality.ts';
import type { PeerKey, Seq } from '../../../shared/model.ts';
import type { CoreEvent } from '../../../shared/protocol/ready.ts';
import { isQuorumOfEach } from '../../../shared/quorum-view.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { wallNow } from '../../util/clock.ts';
import { runningRepairOf } from '../data-folder/repair.ts';
import type { GroupParts } from '../group/parts.ts';
import type { StatusExtension } from '../group/status-reporter.ts';

type DivergenceDeps = Pick<
  GroupParts,
  'directories' | 'doubts' | 'lifecycle' | 'options' | 'runner' | 'status'
>;

export class Divergence implements StatusExtension {
  readonly #deps: DivergenceDeps;
  readonly #reported = new Set<PeerKey>();
  readonly #isRepaired: boolean;

  constructor(deps: DivergenceDeps) {
    this.#deps = deps;
    this.#isRepaired = deps.options.fork?.kind === 'repair' && deps.doubts.current.repair !== null;
  }

  /** Such a peer posts nothing, and sends no read receipt: its numbers mean other messages. */
  get differs(): boolean {
    return this.#deps.doubts.current.conflict?.differs === true;
  }

  extend(status: PeerStatus): PeerStatus {
    if (this.differs) return { ...status, diverged: true };
    return this.#isRepaired ? { ...status, isRepaired: true } : status;
  }

  onDiverged({ peer, seq, stopped }: Extract<CoreEvent, { kind: 'diverged' }>): void {
    const key = this.#deps.status.current().peers.find(({ id }) => id === peer)?.key;
    if (key !== undefined) this.#track(key, seq, stopped);
    this.#warn(peer, seq);
  }

  /** A signer's newest letter has another hash at `seq`. A letter from before this log's end may be of a history that it has abandoned. */
  onConflict(by: PeerKey, seq: Seq, sentAt: number): void {
    const { runner, status } = this.#deps;
    const endsAt = runner.replica?.inspect().entryAt(runner.commitIndex)?.sentAt ?? 0;
    if (sentAt < endsAt && endsAt <= wallNow()) return;
    // A signer that only the other history introduces shows that the vote has moved on there.
    this.#track(by, seq, !isSigner(this.#deps.directories.trust(), by));
    const signer = status.current().members.find(({ key }) => key === by);
    if (signer !== undefined && !this.#reported.has(by)) this.#warn(signer.id, seq);
    this.#reported.add(by);
  }

  /** A signer's newest word has this log's hash at `seq`. */
  onAgreement(by: PeerKey, seq: Seq): void {
    const { directories, doubts, status } = this.#deps;
    const { conflict, repair } = doubts.current;
    // The user's consent ends with the repair.
    if (repair !== null && seq > repair.after && isSigner(directories.trust(), by))
      doubts.update({ repair: null });
    if (conflict === null || seq < conflict.seq || !conflict.by.includes(by)) return;
    doubts.update({ conflict: null });
    status.invalidate();
  }

  #track(key: PeerKey, at: Seq, isDecisive: boolean): void {
    const { directories, doubts, status } = this.#deps;
    const { conflict, doubt } = doubts.current;
    if (doubt !== null && key in doubt.answers)
      doubts.update({ doubt: { ...doubt, answers: { ...doubt.answers, [key]: 0 } } });
    if (!isDecisive && !isSigner(directories.trust(), key)) return;
    const { members, voterSets } = status.current();
    const by = [...new Set([...(conflict?.by ?? []), key])];
    const seq = Math.min(at, conflict?.seq ?? at);
    const ids = members.flatMap((member) => (by.includes(member.key) ? member.id : []));
    // A log that was cut, or that ends before its fork begins, doesn't know the present quorum.
    const isCut = seq <= (runningRepairOf(doubts.current)?.after ?? 0) || voterSets.length === 0;
    const differs = this.differs || isDecisive || isCut || isQuorumOfEach(ids, voterSets);
    doubts.update({ conflict: { seq, by, differs } });
    status.invalidate();
  }

  #warn(peer: number, seq: Seq): void {
    const who = this.differs ? 'This peer has stopped' : `Peer ${peer} is left out`;
    const message = `The histories here and at peer ${peer} differ at ${seq}. ${who}.`;
    const error = { code: 'DIVERGED', message, fatal: false } as const;
    this.#deps.lifecycle.emit({ kind: 'error', error });
  }
}
