/**
 * What a peer knows of the people of its group: their names, who belongs to it, and who never comes back. It learns that
 * from their messages, and ends the links of those who do not belong to the group any more.
 */
import { type Offer, reactionTo } from '../../../../shared/fork-policy.ts';
import { type Features, OWN_FEATURES, readingIn } from '../../../../shared/features.ts';
import type {
  FatalCode,
  MemberEntry,
  PeerId,
  PeerKey,
  PeerView,
  ReplicaStatus,
  TopicView,
} from '../../../../shared/model.ts';
import type { ConnectedPeer } from '../../../../shared/protocol/ready.ts';
import type { Entry, Message } from '../../../../shared/protocol/types.ts';
import { encodeFeatures } from '../../../../shared/record/contents.ts';
import { GroupProfile } from '../../../../shared/record/group-state.ts';
import { FEATURES, isAct } from '../../../../shared/record/record.ts';
import { Topics } from '../../../../shared/record/topics.ts';
import type { ConnectionRefused, Refusal } from '../../network/connections.ts';
import { monotonicNow } from '../../clock.ts';
import { decodeEvidence, WAIT } from './admission.ts';
import { forkIn } from './fork.ts';
import type { Parts } from '../parts.ts';
import { fatal } from '../runtime/refusals.ts';
import { membersOf } from '../runtime/status.ts';

type Needs = Pick<
  Parts,
  | 'changed'
  | 'core'
  | 'door'
  | 'fail'
  | 'group'
  | 'identity'
  | 'isSigned'
  | 'links'
  | 'options'
  | 'own'
  | 'removed'
  | 'status'
  | 'tell'
>;

export class Members {
  readonly #peer: Needs;
  readonly #self: PeerKey;
  /** What the group and its people are called. */
  readonly #state: GroupProfile;
  readonly #topics: Topics;
  /** The keys of the linked peers, by their ids. */
  readonly #linked = new Map<PeerId, PeerKey>();
  /** Whom the linked members hear, by the id of who says so. */
  readonly #heard = new Map<PeerId, readonly PeerId[]>();
  /** What the apps of members could read when they were linked last, and what this one can read. */
  readonly #greetedWith = new Map<PeerKey, Features>();
  #hasToldFeatures = false;
  /** When the last link with somebody ended. */
  readonly #partedAt = new Map<PeerKey, number>();
  /** Those of whom the core knows that they will never come back. */
  #gone: ReadonlySet<PeerKey> = new Set();
  /** Since when this peer sees no quorum; null while there is one. */
  #withoutQuorumSince: number | null = monotonicNow();
  /** The voters while there is no quorum; else nobody. */
  #missed: readonly PeerId[] = [];
  /** The group has gone on without this peer, as members say. */
  #offer: (Offer & { readonly roots: Uint8Array }) | null = null;
  /** Those of whom it was told that they have gone on. */
  readonly #toldOf = new Set<PeerKey>();

  constructor(peer: Needs) {
    this.#peer = peer;
    this.#self = peer.identity.publicKey;
    this.#greetedWith.set(this.#self, readingIn(peer.options.features ?? OWN_FEATURES));
    this.#state = new GroupProfile(peer.isSigned);
    this.#topics = new Topics(peer.isSigned);
  }

  /** The topics that members have opened, the oldest first. */
  get topics(): readonly TopicView[] {
    return this.#topics.all;
  }

  /** What the group is called; empty while nobody has named it. */
  get groupName(): string {
    return this.#state.groupName;
  }

  /** Adds what the protocol does not tell of a member: its newest name, how it came, and whether others hear it. */
  describe(member: MemberEntry, peers: readonly PeerView[]): MemberEntry {
    const { id, key } = member;
    const since = this.#state.sinceOf(key);
    const joined = this.#state.joinedOf(key);
    // Somebody may have gone back to an older app, which tells the group nothing.
    const features = this.#greetedWith.get(key) ?? this.#state.featuresOf(key);
    return {
      ...{ ...member, name: this.#state.nameOf(key) ?? member.name, ...this.#belongingOf(key) },
      ...(since !== null && { since }),
      ...(joined !== null && { joined }),
      ...(features !== 0 && { features }),
      ...(this.#state.departed.has(key) && { departed: true as const }),
      ...(key !== this.#self && this.#isHeardByOthers(id, peers) && { heard: true as const }),
    };
  }

  /**
   * Tells the group what this app can read, unless its log says so already. Only with a quorum: the first release shows a
   * line for a record that it does not know as long as that is not final.
   */
  tellFeatures(): void {
    const own = this.#greetedWith.get(this.#self) ?? 0;
    if (this.#hasToldFeatures || this.#state.featuresOf(this.#self) === own) return;
    this.#hasToldFeatures = true;
    void this.#peer.own.sayUnasked(FEATURES, encodeFeatures(own));
  }

  #isHeardByOthers(id: PeerId, peers: readonly PeerView[]): boolean {
    const peer = peers.find((one) => one.id === id);
    if (peer?.connected === true && !peer.suspected) return false;
    return [...this.#heard.values()].some((ids) => ids.includes(id));
  }

  /** A linked member says whom it hears. */
  noteHeard(by: PeerId, ids: readonly PeerId[]): void {
    this.#heard.set(by, ids);
    this.#peer.links()?.expect(ids);
  }

  #belongingOf(
    key: PeerKey,
  ): Pick<
    MemberEntry,
    'admin' | 'removed' | 'removedBy' | 'uninvited' | 'invitedBy' | 'invitedWith' | 'admitted'
  > {
    const roster = this.#peer.door()?.roster;
    if (roster === undefined) return {};
    const entrant = roster.entrants.get(key);
    const removal = roster.removed.get(key);
    // A member on a list of voters was let in before that.
    const isUninvited = entrant === undefined && this.#state.sinceOf(key) !== null;
    return {
      ...(roster.admins.has(key) && { admin: true }),
      ...(removal !== undefined && { removed: true, removedBy: removal.author }),
      ...(isUninvited && { uninvited: true }),
      ...(entrant?.admission && {
        invitedBy: entrant.admission.invite.maker,
        invitedWith: entrant.admission.invite.key,
      }),
      ...(entrant?.admission && entrant.seq !== null && { admitted: entrant.seq }),
    };
  }

  linkUp({ id, key }: ConnectedPeer, features: Features): void {
    this.#greetedWith.set(key, readingIn(features));
    this.#linked.set(id, key);
  }

  /** Returns whose link it was. */
  linkDown(id: PeerId): PeerKey | null {
    const key = this.#linked.get(id) ?? null;
    if (key !== null) this.#partedAt.set(key, monotonicNow());
    this.#linked.delete(id);
    this.#heard.delete(id);
    return key;
  }

  /** Takes a final list of voters, which shows who has come along with a group that has gone on. */
  noteComing(list: Entry): void {
    const voters = membersOf(list).map(({ key }) => key);
    this.#peer.door()?.noteVoters(list.seq, voters);
  }

  /** Takes a final entry, in the order of the log; true if it may have changed something. */
  noteFinal(entry: Entry): boolean {
    const door = this.#peer.door();
    if (entry.kind === 'voters') {
      this.noteComing(entry);
      return this.#state.noteVoters(entry.seq, membersOf(entry));
    }
    if (entry.kind !== 'message' || !isAct(entry.body)) return false;
    if (door !== null && this.#topics.noteFinal(entry, door.roster)) return true;
    const isNamed = this.#state.noteFinal(entry);
    const isAboutPeople = door?.noteFinal(entry) === true;
    if (isAboutPeople) this.#noteFailure(entry);
    return isAboutPeople || isNamed;
  }

  /** The log has not let somebody in whom a member had let in for the moment. */
  #noteFailure(act: Entry): void {
    const isHere = (who: PeerKey): boolean =>
      who === this.#self || [...this.#linked.values()].includes(who);
    const failure = this.#peer.door()?.failureOf(act, isHere) ?? null;
    if (failure === null) return;
    const { refusal, who } = failure;
    if (who === this.#self) this.#peer.fail(fatal(refusal.code as FatalCode, refusal.message));
    for (const [id, key] of this.#linked) if (key === who) this.#disconnect(id, refusal);
  }

  /** Takes a message that will become final; true if it may have changed something. */
  noteWaiting(message: Message): boolean {
    if (!isAct(message.body)) return false;
    const door = this.#peer.door();
    if (door !== null && this.#topics.noteWaiting(message, door.roster)) return true;
    const isNamed = this.#state.noteWaiting(message);
    return door?.noteWaiting(message) === true || isNamed;
  }

  /**
   * Takes such a message; true if it may have changed something. Then {@link closeDoor} has to be called, once for all
   * messages of a turn.
   */
  hear(message: Message): boolean {
    if (!this.noteWaiting(message)) return false;
    this.#keepOwnRemoval(message, 'back');
    this.#peer.changed();
    return true;
  }

  /** This peer has left for good, and not come back since. */
  get hasLeft(): boolean {
    return this.#state.departed.has(this.#self);
  }

  /**
   * A peer that has the word of an admin about a removal stops talking with the removed member at once: that member
   * has no part in making it final. Anybody can send any number of removals that remove nobody, so these are not kept.
   */
  hearRemovals(messages: readonly Message[]): void {
    const roster = this.#peer.door()?.roster;
    // Entries of other kinds are no records, and begin with other bytes than any act.
    let isNews = false;
    for (const message of messages) {
      if (roster?.wouldRemove(message) === true) isNews = this.hear(message) || isNews;
    }
    if (isNews) this.closeDoor();
  }

  /**
   * Takes what others show when they refuse a link: that an admin has removed this peer, or that the group has gone on
   * without it. False if they refuse it for another reason.
   */
  hearRefusal({ code, evidence }: ConnectionRefused): boolean {
    if (evidence === undefined) return false;
    if (code === 'GONE_ON') this.#onGoneOn(evidence);
    else if (code !== 'REMOVED' || !this.#isRemovedBy(evidence)) return false;
    else this.#peer.removed();
    return true;
  }

  #onGoneOn(evidence: Uint8Array): void {
    const group = this.#peer.group();
    if (group === null) return;
    const branch = forkIn(group, evidence)?.roots.branch;
    if (!branch || this.#peer.door()?.isBranchOfMember(branch.by, evidence) !== true) return;
    const { by, from } = branch;
    if (this.#toldOf.has(by)) return;
    const heardAt = monotonicNow();
    const since = this.#offer?.by === by ? this.#offer.since : heardAt;
    this.#offer = { by, from, roots: evidence, since, heardAt };
    this.considerOffer();
  }

  /** Takes whether there is a quorum, and who votes. */
  noteQuorum({ established, lists }: Pick<ReplicaStatus, 'established' | 'lists'>): void {
    this.#missed = established ? [] : lists.flat();
    if (established) this.#withoutQuorumSince = null;
    else this.#withoutQuorumSince ??= monotonicNow();
  }

  /** Without a quorum this peer goes on calling the voters often: the end of a partition tells nobody. */
  expectVoters(): void {
    this.#peer.links()?.expect(this.#missed);
  }

  /** Tells once that the group has gone on without this peer, as soon as that means something here. */
  considerOffer(): void {
    if (this.#offer === null) return;
    const { by, roots } = this.#offer;
    const reaction = reactionTo(this.#offer, {
      now: monotonicNow(),
      withoutQuorumSince: this.#withoutQuorumSince,
      partedAt: this.#partedAt.get(by) ?? null,
      status: () => this.#peer.status(),
    });
    if (reaction === 'wait') return;
    this.#offer = null;
    if (reaction === 'forget') return;
    this.#toldOf.add(by);
    this.#peer.tell({ kind: 'gone-on', by, isHere: reaction === 'come-along', roots });
  }

  #isRemovedBy(evidence: Uint8Array): boolean {
    const shown = decodeEvidence(evidence);
    const door = this.#peer.door();
    if (shown === null || door === null) return false;
    const { isFinal, message } = shown;
    if (door.roster.wouldRemove(message)) {
      if (door.noteWaiting(message)) this.#keepOwnRemoval(message, 'back');
    } else if (isFinal && !door.roster.removed.has(this.#self) && door.noteDecided(message)) {
      // This user has removed that admin, too, and was later.
      this.#keepOwnRemoval(message, 'front');
    }
    return door.roster.removed.has(this.#self);
  }

  /** If this message removes this peer, the next start has to know it, too: perhaps nobody is there to say it again. */
  #keepOwnRemoval(message: Message, at: 'front' | 'back'): void {
    const removal = this.#peer.door()?.roster.removed.get(this.#self);
    if (removal?.id === message.id) this.#peer.core.keep(message, at);
  }

  /** Closes the links of those who do not belong to the group any more, and tells the core that they never come back. */
  closeDoor(): void {
    const door = this.#peer.door();
    const removed = door?.roster.removed ?? new Map<PeerKey, Message>();
    if (removed.has(this.#self)) {
      this.#peer.removed();
      return;
    }
    for (const [id, key] of this.#linked) {
      const objection = door?.objectionTo(key) ?? null;
      if (objection !== null) this.#disconnect(id, objection);
    }
    const gone = new Set([...this.#state.departed, ...removed.keys()]);
    if (gone.size === this.#gone.size && [...gone].every((key) => this.#gone.has(key))) return;
    this.#gone = gone;
    this.#peer.core.input({ kind: 'former', keys: gone });
  }

  /** Closes the links of those who said without a quorum that they belong to the group, if the log knows nothing of them. */
  endPretenders(): void {
    const pretenders = this.#peer.door()?.pretenders(monotonicNow()) ?? [];
    if (pretenders.length === 0) return;
    for (const [id, key] of this.#linked) if (pretenders.includes(key)) this.#disconnect(id, WAIT);
  }

  #disconnect(id: PeerId, why: Refusal): void {
    this.#peer.links()?.disconnect(id, why);
  }
}
