/** The state that follows from the records about learners, members that never ask for a vote. */
import type { PeerInfo, MessageId, PeerId, PeerKey, Seq } from '../../model.ts';
import type { Learner } from '../../protocol/ready.ts';
import type { Message } from '../../protocol/types.ts';
import type { ValueOf } from '../declaration.ts';
import { type SignatureCheck, type PayloadOfKind, verifiedPayloadOf } from '../payload.ts';
import { BROWSER_POLICY, LEARNER } from '../record-types.ts';
import { recordTypeOf } from '../record.ts';
import type { Roster } from '../roster/roster.ts';

/** Says whether a member is a learner, and under which id. */
type LearnerStatement = ValueOf<typeof LEARNER>;

/** An admin's decision whether learners may connect. */
export type BrowserPolicy = ValueOf<typeof BROWSER_POLICY>;

type Rights = Pick<
  Roster,
  'admins' | 'admittedDevices' | 'isAuthorised' | 'isFinalAdmin' | 'isAuthorisedByFinalLog'
>;

/** A statement with its record's author and predecessor, by which it is authorised. */
type AuthoredStatement = LearnerStatement & Pick<Message, 'after' | 'author'>;

/**
 * Tracks which members are learners, and whether learners are forbidden. A member declares its own status. Its admitter may
 * declare it too, but only in the record right after the admission, and the member's own record overrides that.
 */
export class LearnerDirectory {
  readonly #hasValidSignature: SignatureCheck;
  readonly #roster: () => Rights;
  readonly #final = new Map<PeerKey, LearnerStatement>();
  /** The first learner to be recorded with an id keeps it. */
  readonly #ids = new Map<PeerId, PeerKey>();
  /** Pending statements in arrival order. They are validated on reading, because the admission may arrive later. */
  readonly #pending = new Map<MessageId, AuthoredStatement>();
  #isForbidden = false;
  readonly #pendingPolicies = new Map<MessageId, BrowserPolicy & Pick<Message, 'author'>>();

  constructor(hasValidSignature: SignatureCheck, roster: () => Rights) {
    this.#hasValidSignature = hasValidSignature;
    this.#roster = roster;
  }

  /** Applies a final message; call in log order. Returns true if the state may have changed. */
  applyFinal(entry: Message & { readonly seq: Seq }): boolean {
    const payload = this.#payloadOf(entry);
    const rights = this.#roster();
    if (payload === null) return false;
    const { after, author, id, seq } = entry;
    this.#pending.delete(id);
    this.#pendingPolicies.delete(id);
    if (payload.kind === 'browsers') {
      if (rights.isFinalAdmin(author, seq)) this.#isForbidden = !payload.isAllowed;
    } else if (rights.isAuthorisedByFinalLog(payload.member.key)) {
      const isRecorded = this.#final.has(payload.member.key);
      if (mayDeclareLearner({ ...payload, after, author }, rights, isRecorded))
        this.#commit(payload);
    }
    return true;
  }

  #commit(statement: LearnerStatement): void {
    const { id, key } = statement.member;
    const before = this.#final.get(key)?.member.id;
    if (before !== undefined && this.#ids.get(before) === key) this.#ids.delete(before);
    if (statement.isLearner && !this.#ids.has(id)) this.#ids.set(id, key);
    this.#final.set(key, statement);
  }

  /** Applies a pending message. Returns true if the state may have changed. */
  applyPending(message: Message): boolean {
    const { after, author, id } = message;
    const payload = this.#payloadOf(message);
    if (payload?.kind === 'learner') this.#pending.set(id, { ...payload, after, author });
    if (payload?.kind === 'browsers') this.#pendingPolicies.set(id, { ...payload, author });
    return payload !== null;
  }

  /** The learners by key. Pending records count. */
  get all(): ReadonlyMap<PeerKey, Learner> {
    const learners = new Map<PeerKey, Learner>();
    const pendingKeys = Array.from(this.#pending.values(), ({ member }) => member.key);
    for (const key of new Set([...this.#final.keys(), ...pendingKeys])) {
      const member = this.memberOf(key);
      if (member !== null)
        learners.set(key, { member, isFinal: this.memberWithId(member.id) === key });
    }
    return learners;
  }

  /** The learner's entry from its newest record; null if the key is not a learner's. */
  memberOf(key: PeerKey): PeerInfo | null {
    const rights = this.#roster();
    let newest = this.#final.get(key);
    for (const statement of this.#pending.values()) {
      if (statement.member.key !== key || !rights.isAuthorised(key)) continue;
      if (mayDeclareLearner(statement, rights, newest !== undefined)) newest = statement;
    }
    return newest?.isLearner === true ? newest.member : null;
  }

  has(key: PeerKey): boolean {
    return this.memberOf(key) !== null;
  }

  /** True if a final record makes this key a learner. */
  isFinalLearner(key: PeerKey): boolean {
    return this.#final.get(key)?.isLearner === true;
  }

  /** The learner to which a final record has bound this id; null if there is none. */
  memberWithId(id: PeerId): PeerKey | null {
    return this.#ids.get(id) ?? null;
  }

  /** Whether learners are forbidden, according to the newest BROWSER_POLICY record by an admin, pending or final. */
  get areBrowsersForbidden(): boolean {
    const admins = this.#roster().admins;
    const pending = [...this.#pendingPolicies.values()].findLast(({ author }) =>
      admins.has(author),
    );
    return pending === undefined ? this.#isForbidden : !pending.isAllowed;
  }

  #payloadOf(message: Message): PayloadOfKind<'learner' | 'browsers'> | null {
    if (recordTypeOf(message.body) !== LEARNER && recordTypeOf(message.body) !== BROWSER_POLICY)
      return null;
    const payload = verifiedPayloadOf(message, this.#hasValidSignature);
    return payload.kind === 'learner' || payload.kind === 'browsers' ? payload : null;
  }
}

function mayDeclareLearner(
  { after, author, member }: AuthoredStatement,
  rights: Rights,
  isRecorded: boolean,
): boolean {
  if (author === member.key) return true;
  const voucher = rights.admittedDevices.get(member.key)?.record;
  return !isRecorded && voucher?.author === author && voucher.id === after;
}
