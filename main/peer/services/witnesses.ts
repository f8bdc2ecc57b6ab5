/** Raises doubts about this peer's log, and collects the other members' answers. shared/stance.ts decides when they suffice. */
import { recordFeaturesIn } from '../../../shared/features.ts';
import type { Letter } from '../../../shared/mailbox/letter.ts';
import { isLive, type MessageId, type PeerKey, type Seq } from '../../../shared/model.ts';
import { bytesEqual } from '../../../shared/protocol/types.ts';
import { encodeFeatures } from '../../../shared/record/contents.ts';
import { FEATURES } from '../../../shared/record/record-types.ts';
import { type Doubt, DOUBT_KINDS, needsChallenge } from '../../../shared/stance.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { wallNow } from '../../util/clock.ts';
import type { GroupParts } from '../group/parts.ts';

type WitnessesDeps = Pick<
  GroupParts,
  'checkedOptions' | 'doubts' | 'group' | 'history' | 'outbox' | 'runner'
>;

export class Witnesses {
  readonly #deps: WitnessesDeps;
  #isChallenging = false;

  constructor(deps: WitnessesDeps) {
    this.#deps = deps;
  }

  /** Does nothing beside a doubt that is as strong. */
  raise(kind: Doubt['kind'], since: number): void {
    const { doubts } = this.#deps;
    const { doubt } = doubts.current;
    if (doubt !== null && DOUBT_KINDS.indexOf(doubt.kind) >= DOUBT_KINDS.indexOf(kind)) return;
    doubts.update({ doubt: { kind, since, challenge: null, answers: {}, firstAnswerAt: null } });
  }

  /** Writes the record whose receipts count as answers, unless there is one. Its content says nothing new; its id is the nonce. */
  challenge(): void {
    const { checkedOptions, doubts, outbox } = this.#deps;
    const { doubt } = doubts.current;
    if (doubt?.challenge !== null || !needsChallenge(doubt.kind) || this.#isChallenging) return;
    this.#isChallenging = true;
    const content = encodeFeatures(recordFeaturesIn(checkedOptions.features));
    outbox.enqueue(
      { type: FEATURES, content, sentAt: wallNow() },
      {
        omitsEvent: true,
        settle: (sent) => {
          const open = doubts.current.doubt;
          this.#isChallenging = false;
          if (sent.ok && open !== null)
            doubts.update({ doubt: { ...open, challenge: sent.value } });
        },
      },
    );
  }

  /** Call with another member's newest letter. */
  onLetter({ groupId, receipt, sender }: Letter): void {
    const { doubts, group } = this.#deps;
    const { doubt } = doubts.current;
    if (doubt === null || group.id === null || !bytesEqual(groupId, group.id)) return;
    const held = receipt.ackRanges.find(({ author }) => author === group.self)?.last ?? null;
    const isFresh = sender.key in doubt.answers || this.#follows(held, doubt.challenge);
    if (isFresh || !needsChallenge(doubt.kind)) this.#trackAnswer(sender.key, receipt.commit);
  }

  /** Whether a pending record is `first`, or was written after it. */
  #follows(id: MessageId | null, first: MessageId | null): boolean {
    let at = id;
    while (at !== null && at !== first) at = this.#deps.runner.pendingMessage(at)?.after ?? null;
    return at !== null;
  }

  #trackAnswer(key: PeerKey, commit: Seq): void {
    const { doubts } = this.#deps;
    const { doubt } = doubts.current;
    if (doubt === null || doubt.answers[key] === commit || !this.#isWitness(key)) return;
    const answers = { ...doubt.answers, [key]: commit };
    const firstAnswerAt = doubt.firstAnswerAt ?? (commit > 0 ? wallNow() : null);
    doubts.update({ doubt: { ...doubt, answers, firstAnswerAt } });
  }

  /** The doubt as it stands, with the answers of the connected peers. */
  observe({ peers }: PeerStatus): Doubt | null {
    const { doubts, group, history } = this.#deps;
    for (const peer of peers)
      if (isLive(peer) && peer.commit > 0) this.#trackAnswer(peer.key, peer.commit);
    const { doubt } = doubts.current;
    if (doubt === null) return null;
    const { roster } = group;
    const { challenge } = doubt;
    const answers = Object.entries(doubt.answers).filter(([key]) => roster.isAuthorised(key));
    return {
      ...doubt,
      answers: Object.fromEntries(answers),
      witnesses: [...roster.admittedDevices.keys()].filter(
        (key) => roster.isCurrentMember(key) && this.#isWitness(key),
      ),
      isChallengeFinal:
        challenge !== null &&
        history.snapshot()?.uncommitted.every(({ id }) => id !== challenge) === true,
    };
  }

  /** A device that was only just admitted has its history from its admitter, so it counts if that one does. */
  #isWitness(key: PeerKey): boolean {
    const { roster, self } = this.#deps.group;
    if (key === self) return false;
    if (roster.isAuthorisedByFinalLog(key)) return true;
    const admitter = roster.admittedDevices.get(key)?.record?.author;
    return admitter !== undefined && this.#isWitness(admitter);
  }
}
