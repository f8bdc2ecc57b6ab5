/** Decides whose checkpoints may extend this peer's log, in letters and in histories: the host's part of rule M3. */
import type { VerifiedCheckpoint } from '../../../../shared/mailbox/entry-buffer.ts';
import type { Letter } from '../../../../shared/mailbox/letter.ts';
import type { MemberDevice, PeerKey } from '../../../../shared/model.ts';
import { shortKeyOf } from '../../../../shared/short-key.ts';
import type { ServiceParts } from '../../services/parts.ts';
import { EXCLUSION_NOTICE_TIME } from '../exclusion-notices.ts';
import type { MailStore } from '../mail-store.ts';

interface CheckpointTrustDeps extends Pick<ServiceParts, 'directories' | 'group' | 'runner'> {
  readonly mailStore: MailStore;
}

/** `vouched`: the replica believes the signer only with `isVouched`, and only if the entries make it a voter. */
type Belief = 'voter' | 'vouched' | 'none';

export class CheckpointTrust {
  readonly #deps: CheckpointTrustDeps;

  constructor(deps: CheckpointTrustDeps) {
    this.#deps = deps;
  }

  /** `mayStartLog`: the checkpoint's source, such as a welcome, makes up for a signer that is no {@link isAnchor anchor}. */
  beliefIn(
    { by, isRecord }: Pick<VerifiedCheckpoint, 'by' | 'isRecord'>,
    mayStartLog: boolean,
  ): Belief {
    if (this.#deps.runner.replica?.trustsCheckpointBy(by) === true)
      return mayStartLog || this.isAnchor(by) ? 'voter' : 'none';
    // Any member could bring an admin's record from another fork, with that fork's entries.
    return isRecord !== true && this.#vouchesFor(by) ? 'vouched' : 'none';
  }

  /**
   * A replica without a voter set trusts any signer: its log is empty, or ends before its fork begins. Its next checkpoint must therefore
   * come from the founder, the fork's author or an earlier voter. Once there is a voter set, the replica decides alone.
   */
  isAnchor(key: PeerKey): boolean {
    const { group, runner } = this.#deps;
    const roots = group.knownGroup?.roots;
    if (key === roots?.founder || key === roots?.fork?.by || runner.wasEverVoter(key)) return true;
    return runner.commitIndex >= (roots?.fork?.from ?? 1);
  }

  /** A peer forwards only voters' checkpoints, and addresses only members. So an admin's letter shows which signers it believes. */
  trackLetter({ checkpoints, recipients, sender, sentAt, welcome }: Letter): void {
    const { group, mailStore } = this.#deps;
    const isToAllMembers = welcome === null && sentAt !== EXCLUSION_NOTICE_TIME;
    if (!isToAllMembers || !group.roster.mayChooseServers(sender.key)) return;
    const signers = [...new Set(checkpoints.map(({ by }) => by))];
    mailStore.trackBelievedBy(
      sender.key,
      signers.filter((key) => recipients.includes(shortKeyOf(key))),
    );
  }

  /**
   * A peer may learn that the old voters are gone before it has the entries that name a new one, and then believes nobody. An admin's
   * word suffices there, as it does for a takeover: for itself, or for a signer that it believes.
   */
  #vouchesFor(key: PeerKey): boolean {
    const { group, mailStore, runner } = this.#deps;
    if (runner.replica === null || group.hasTypedIds) return false;
    if (runner.wasEverVoter(key) || this.#isGone(key)) return false;
    const believers = Object.entries(mailStore.data.believedBy).flatMap(([device, signers]) =>
      signers.includes(key) ? device : [],
    );
    if (![key, ...believers].some((device) => group.roster.mayChooseServers(device))) return false;
    const { members, voterSets } = runner.replica.status();
    const remains = (member: MemberDevice): boolean => member.voter && !this.#isGone(member.key);
    return voterSets.length > 0 && !members.some(remains);
  }

  /** Asks the roster, because the replica learns of a former member only in its next turn. */
  #isGone(key: PeerKey): boolean {
    const { directories, group } = this.#deps;
    const { departed, excluded } = group.roster;
    return excluded.has(key) || (departed.has(key) && directories.handovers.by(key) === null);
  }
}
