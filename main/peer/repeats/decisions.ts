/** Reads final records as decisions (shared/recovery/overruled.ts). A void record decides nothing. */
import type { MessageId, PersonKey, Seq } from '../../../shared/model.ts';
import type { Entry, Message } from '../../../shared/protocol/types.ts';
import { type Payload, payloadOf } from '../../../shared/record/payload.ts';
import * as types from '../../../shared/record/record-types.ts';
import { decodeRecord, needsAdmin, recordTypeOf } from '../../../shared/record/record.ts';
import { isRetiredAt, personAt } from '../../../shared/record/roster/rulings.ts';
import { subjectsOf } from './subjects.ts';
import { type Decision, Overruled } from '../../../shared/recovery/overruled.ts';
import { hexOf } from '../../util/bytes.ts';
import type { GroupParts } from '../group/parts.ts';
import { sha256 } from '../keys/identity.ts';

export type DecisionsDeps = Pick<GroupParts, 'directories' | 'group' | 'history' | 'runner'>;

/**
 * The subjects of `control` records are followed through the whole log, which every start replays. Those that amend a `message` are too many
 * for that, and are read on demand.
 */
type Scope = 'control' | 'message';

const SCOPES = new Map<unknown, Scope>([
  ...[
    types.GROUP_NAME,
    types.MEMBER_NAME,
    types.APPOINTMENT,
    types.HIDING,
    types.LIST_PICK,
    types.STANDING_PICK,
    types.TOPIC,
    types.MAILBOX,
    types.BROWSER_POLICY,
    types.GROUP_INFO,
    types.ADMIN_GROUP_INFO,
    types.MEMBER_PICTURE,
    types.FILE_SERVERS,
    types.REACH,
    types.INVITE_RESTRICTION,
    types.LIFETIME,
  ].map((type) => [type, 'control'] as const),
  ...[
    types.EDIT,
    types.REACTION,
    types.TOPIC_MOVE,
    types.ADMIN_TOPIC_MOVE,
    types.SCHEDULE,
    types.ADMIN_RESCHEDULE,
    types.ADMIN_SCHEDULE,
  ].map((type) => [type, 'message'] as const),
]);

/** A person's records of these types compete only with each other. */
const PERSONAL: ReadonlySet<unknown> = new Set([
  types.MEMBER_NAME,
  types.MEMBER_PICTURE,
  types.LIST_PICK,
  types.STANDING_PICK,
  types.EDIT,
  types.REACTION,
]);

/** Null for a record that is no decision, or that cannot overrule one of this device. */
export function scopeOf({ author, body }: Message, group: DecisionsDeps['group']): Scope | null {
  const type = recordTypeOf(body);
  const scope = SCOPES.get(type);
  return scope === undefined || (PERSONAL.has(type) && !group.isSelfPerson(author)) ? null : scope;
}

/** The value is a digest, so that no text stays in memory. */
function decisionsIn(entry: Entry, payload: Payload, person: PersonKey): readonly Decision[] {
  const { author, body, id, sentAt } = entry;
  const value = hexOf(sha256(decodeRecord(body)?.content ?? body));
  return subjectsOf(payload, person).map((subject) => ({ id, subject, value, author, sentAt }));
}

/** The decisions in control records. */
export class ControlDecisions {
  readonly overruled = new Overruled();
  readonly #deps: DecisionsDeps;
  #isInfoRestricted = false;

  constructor(deps: DecisionsDeps) {
    this.#deps = deps;
  }

  /** Call in log order, right after the roster. Returns false for a void record. */
  apply(entry: Entry, payload: Payload): boolean {
    const person = this.#deps.group.roster.finalPersonOf(entry.author);
    if (!this.#hasEffect(entry, payload, person)) return false;
    if (payload.kind === 'group-info' && payload.change.verb === 'restrict')
      this.#isInfoRestricted = payload.change.isOn;
    for (const decision of decisionsIn(entry, payload, person)) this.overruled.apply(decision);
    return true;
  }

  #hasEffect(entry: Entry, payload: Payload, person: PersonKey): boolean {
    const { directories, group } = this.#deps;
    const { roster } = group;
    const { author, body, seq } = entry;
    const mayWrite =
      payload.kind === 'group-name'
        ? !roster.isRetirementFinal(author)
        : roster.isAuthorisedByFinalLog(author);
    if (!mayWrite || !group.hasValidSignature(entry)) return false;
    const isAdmin = (): boolean => roster.isFinalAdmin(author, seq);
    switch (payload.kind) {
      case 'appointment':
        // The roster has applied it, so an admin who steps down is none any more.
        return (
          (isAdmin() || payload.who === person) &&
          roster.isFinalAdminPerson(payload.who, seq) === payload.isAdmin
        );
      case 'mailbox':
      case 'file-servers':
      case 'lifetime':
        return roster.mayChooseServersAt(author, seq);
      case 'browsers':
        return isAdmin();
      case 'topic':
        if (payload.verb === 'announce') return isAdmin();
        return (
          isAdmin() ||
          directories.topics.all.some(({ by, id }) => id === payload.topic && by === person)
        );
      case 'group-info':
        return payload.asAdmin
          ? isAdmin()
          : !this.#isInfoRestricted && payload.change.verb !== 'restrict';
      default:
        return !needsAdmin(body) || isAdmin();
    }
  }
}

/** Reads the decisions about these messages. It scans the log from the oldest of them on. */
export async function readMessageDecisions(
  { group, history, runner }: DecisionsDeps,
  ids: readonly MessageId[],
): Promise<Overruled> {
  const overruled = new Overruled();
  const to = runner.commitIndex;
  const authors = new Map<MessageId, PersonKey>();
  let from: Seq = Infinity;
  for (const message of ids) {
    for (const { author, seq } of await history.read({ only: { message }, from: 1, to })) {
      authors.set(message, group.personOf(author));
      from = Math.min(from, seq);
    }
  }
  if (authors.size === 0) return overruled;
  const rulings = group.roster.rulingsFrom(from);
  for await (const entries of history.all('changes', to, from)) {
    for (const entry of entries) {
      const payload = scopeOf(entry, group) === null ? null : payloadOf(entry.body);
      const owner = payload && 'message' in payload ? authors.get(payload.message) : undefined;
      if (payload === null || owner === undefined) continue;
      const { author, body, seq } = entry;
      const person = personAt(rulings, author, seq);
      const hasRight = needsAdmin(body)
        ? rulings.adminRecordSeqs.has(seq)
        : payload.kind === 'reaction' || person === owner;
      if (!hasRight || isRetiredAt(rulings, author, seq) || !group.hasValidSignature(entry))
        continue;
      for (const decision of decisionsIn(entry, payload, person)) overruled.apply(decision);
    }
  }
  return overruled;
}
