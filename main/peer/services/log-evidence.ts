/** Turns what connections and letters show of the other members' logs into events for shared/recovery/recovery.ts. */
import { isSigner } from '../../../shared/mailbox/finality.ts';
import type { Letter } from '../../../shared/mailbox/letter.ts';
import {
  isLive,
  type MessageId,
  type PeerId,
  type PeerKey,
  type Seq,
} from '../../../shared/model.ts';
import type { CoreEvent } from '../../../shared/protocol/ready.ts';
import { bytesEqual } from '../../../shared/protocol/types.ts';
import { FEATURES } from '../../../shared/record/record-types.ts';
import { UNWRITTEN } from '../../../shared/recovery/recovery.ts';
import type { Situation } from '../../../shared/recovery/stance.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { wallNow } from '../../util/clock.ts';
import type { GroupParts } from '../group/parts.ts';
import { recordOf } from '../record/encoded-record.ts';

type LogEvidenceDeps = Pick<
  GroupParts,
  | 'checkedOptions'
  | 'directories'
  | 'group'
  | 'history'
  | 'lifecycle'
  | 'outbox'
  | 'recovery'
  | 'runner'
  | 'status'
>;

export class LogEvidence {
  readonly #deps: LogEvidenceDeps;

  constructor(deps: LogEvidenceDeps) {
    this.#deps = deps;
  }

  /** Writes the record whose receipts count as answers. Its content says nothing new; its id is the nonce. */
  challenge(): void {
    const { checkedOptions, outbox, recovery } = this.#deps;
    recovery.dispatch({ kind: 'challenged', challenge: UNWRITTEN });
    outbox.enqueue(
      { ...recordOf(FEATURES, checkedOptions), sentAt: wallNow() },
      {
        omitsEvent: true,
        // If it fails, the peer is closing, and the next start writes another.
        settle: (sent) => {
          if (sent.ok) recovery.dispatch({ kind: 'challenged', challenge: sent.value });
        },
      },
    );
  }

  /** Call with another member's newest letter. */
  onLetter({ groupId, receipt, sender }: Letter): void {
    const { group, recovery } = this.#deps;
    const { doubt } = recovery.current;
    if (doubt === null || group.id === null || !bytesEqual(groupId, group.id)) return;
    const holdsChallenge = receipt.ackRanges.some(
      ({ author, last }) => author === group.self && this.#follows(last, doubt.challenge),
    );
    this.#trackAnswer(sender.key, receipt.commit, holdsChallenge);
  }

  /** Whether a pending record is `first`, or was written after it. */
  #follows(id: MessageId | null, first: MessageId | null): boolean {
    let at = id;
    while (at !== null && at !== first) at = this.#deps.runner.pendingMessage(at)?.after ?? null;
    return at !== null;
  }

  #trackAnswer(by: PeerKey, commit: Seq, isFresh: boolean): void {
    const { group, recovery } = this.#deps;
    if (by === group.self) return;
    const isAttester = this.#isAttester(by);
    recovery.dispatch({ kind: 'answered', by, commit, isFresh, isAttester, now: wallNow() });
  }

  /** Takes the answers of the connected peers, and says what the stance needs to judge a doubt. */
  observe({ peers }: PeerStatus): Pick<Situation, 'isChallengeFinal' | 'attesters'> {
    const { group, history, recovery } = this.#deps;
    const { doubt } = recovery.current;
    if (doubt === null) return { attesters: [], isChallengeFinal: false };
    for (const peer of peers)
      if (isLive(peer) && peer.commit > 0) this.#trackAnswer(peer.key, peer.commit, true);
    const { roster } = group;
    const { challenge } = doubt;
    return {
      attesters: [...roster.admittedDevices.keys()].filter(
        (key) => roster.isCurrentMember(key) && this.#isAttester(key),
      ),
      isChallengeFinal:
        challenge !== null &&
        challenge !== UNWRITTEN &&
        history.snapshot()?.uncommitted.every(({ id }) => id !== challenge) === true,
    };
  }

  /** A device that was only just admitted has its history from its admitter, so it counts if that one does. */
  #isAttester(key: PeerKey): boolean {
    const { roster, self } = this.#deps.group;
    if (key === self) return false;
    if (roster.isAuthorisedByFinalLog(key)) return true;
    const admitter = roster.admittedDevices.get(key)?.record?.author;
    return admitter !== undefined && this.#isAttester(admitter);
  }

  /** A connection has shown another hash (S8). */
  onDiverged({ peer, seq, stopped }: Extract<CoreEvent, { kind: 'diverged' }>): void {
    const key = this.#deps.status.current().peers.find(({ id }) => id === peer)?.key;
    if (key !== undefined) this.#trackContradiction(key, seq, stopped);
    this.#warn(peer, seq);
  }

  /** The core believes such a refusal only from a voter. An old copy may know none of the present ones. */
  onRefusedAsDiverged(by: PeerKey): void {
    const { directories, runner } = this.#deps;
    if (!isSigner(directories.trust(), by)) this.#trackContradiction(by, runner.commitIndex, false);
  }

  /** A signer's entries for a hole at `seq` don't fit between this log's. */
  onOtherHistory(by: PeerKey, seq: Seq): void {
    this.#trackContradiction(by, seq, false);
  }

  /** A signer's newest letter has another hash at `seq` (M5). A letter from before this log's end may be of a history that it has abandoned. */
  onConflict(by: PeerKey, seq: Seq, sentAt: number): void {
    const { directories, recovery, runner, status } = this.#deps;
    const endsAt = runner.replica?.inspect().entryAt(runner.commitIndex)?.sentAt ?? 0;
    if (sentAt < endsAt && endsAt <= wallNow()) return;
    const isNew = recovery.current.conflict?.by.includes(by) !== true;
    // A signer that only the other history introduces shows that the vote has moved on there.
    this.#trackContradiction(by, seq, !isSigner(directories.trust(), by));
    recovery.dispatch({ kind: 'heard', by, hasYielded: false });
    const signer = status.current().members.find(({ key }) => key === by);
    if (signer !== undefined && isNew) this.#warn(signer.id, seq);
  }

  #trackContradiction(by: PeerKey, seq: Seq, isDecisive: boolean): void {
    const { directories, group, recovery, status } = this.#deps;
    const weight = isDecisive
      ? 'decisive'
      : isSigner(directories.trust(), by)
        ? 'signer'
        : 'member';
    const seen = { by, seq, weight, status: status.current(), now: wallNow() } as const;
    recovery.dispatch({ kind: 'contradicted', ...seen, departure: group.roster.departureOf(by) });
  }

  /** A device's final log ends at `seq` with this log's hash. `isOwnWord`: no forwarded checkpoint shows that. */
  onAgreement(by: PeerKey, seq: Seq, isOwnWord: boolean): void {
    const { directories, recovery } = this.#deps;
    if (recovery.current.conflict === null) return;
    const isSigned = isOwnWord && isSigner(directories.trust(), by);
    recovery.dispatch({ kind: 'agreed', by, seq, isSigned });
  }

  #warn(peer: PeerId, seq: Seq): void {
    const { lifecycle, recovery } = this.#deps;
    const who = recovery.differs ? 'This peer has stopped' : `Peer ${peer} is left out`;
    const message = `The histories here and at peer ${peer} differ at ${seq}. ${who}.`;
    lifecycle.emit({ kind: 'error', error: { code: 'DIVERGED', message, fatal: false } });
  }
}
