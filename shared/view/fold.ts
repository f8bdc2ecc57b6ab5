/**
 * Folds final log entries into updates of the conversation's rows. Pure: the same entries give the same rows, however
 * they are batched.
 */
import {
  firstDeviceOf,
  type MessageId,
  type PeerInfo,
  type PeerKey,
  type PersonKey,
  personKeyFrom,
  type Seq,
} from '../model.ts';
import { hasStoredCut, isStoredCutOf } from '../names.ts';
import type { Entry } from '../protocol/types.ts';
import { decodeVoters } from '../protocol/wire/codec.ts';
import { isInfoChangePermitted } from '../record/group-info.ts';
import {
  topicNamingIn,
  type SignatureCheck,
  type PayloadOfKind,
  verifiedPayloadOf,
} from '../record/payload.ts';
import { expiryOf, isThreadOnly, needsAdmin } from '../record/record.ts';
import { type TopicAssignments, topicOf } from '../record/topic.ts';
import { type Rulings, isRetiredAt, personAt, writerRightsAt } from '../record/roster/rulings.ts';
import { isHole } from '../holes/holes.ts';
import { type SeqRange, withSeq } from '../util/seq-ranges.ts';
import { barredTopicsOf } from '../topic-rights.ts';
import { assertNever } from '../util/assert.ts';
import { isChangePayload, type MessageChange } from './changes.ts';
import { type LeaderChange, leaderChangeAfter } from './leader-change.ts';
import type { RowIndex, ProtocolSummary, Row, RowContent } from './row.ts';

/** The fold's accumulator. It is stored in `view.db` as JSON, so a renamed key must be mapped in `stateAsStored`. */
export interface FoldState {
  /** Seq of the last folded entry. */
  readonly seq: Seq;
  /** The row count, which is also the index of the last row. */
  readonly rowCount: RowIndex;
  /** Elections and voter-set changes since the last row. */
  readonly protocolEventsAfter: ProtocolSummary | null;
  /** Absent until the view has folded an election. */
  readonly leaderChange?: LeaderChange;
  readonly groupName: string;
  /** Absent until an admin has said where the group works. */
  readonly isAnywhere?: boolean;
  /** Of new messages, seconds. Absent until somebody has set one. */
  readonly lifetime?: number;
  /** The holes that were folded. Once one is filled, the view is rebuilt. */
  readonly holes?: readonly SeqRange[];
  /** The last call that has a row. */
  readonly lastCall?: number;
  /** The last {@link RECENT_CALLS} calls that have a row. */
  readonly recentCalls?: readonly number[];
  /** Absent until an admin has switched the mailbox on. */
  readonly hasMailbox?: boolean;
  /** Only admins may change the group info. Absent until an admin first sets this. */
  readonly isInfoRestricted?: boolean;
  /** Only admins let people in. Absent until an admin first sets this. */
  readonly areInvitesRestricted?: boolean;
  /** By key: each person who was ever admitted or has set a name, and each device that was a voter. */
  readonly people: Readonly<Record<string, KnownPerson>>;
  /** Null in a view that starts mid-log, which can't determine who is new. */
  readonly voters: readonly PeerKey[] | null;
  /** Topic assignments whose message has not been folded yet, by the device that wrote them. */
  readonly topicAssignments: Readonly<TopicAssignments>;
  /** Each admin's latest replacement record. */
  readonly replacements?: Readonly<
    Record<string, { readonly id: MessageId; readonly who: PersonKey }>
  >;
}

export interface KnownPerson {
  readonly name: string;
  /** `name` comes from a `member-name` record, which overrides the name in voter sets. */
  readonly hasOwnName: boolean;
  /** The member has been in a voter set. */
  readonly wasVoter: boolean;
  /** The admission has produced a join row, so the member's first voter set produces none. */
  readonly isAdmitted?: true;
}

const RECENT_CALLS = 20;

const TRUST_NONE: SignatureCheck = () => false;

const UNKNOWN_PERSON: KnownPerson = { name: '', hasOwnName: false, wasVoter: false };

export const EMPTY_FOLD_STATE: FoldState = {
  seq: 0,
  rowCount: 0,
  protocolEventsAfter: null,
  groupName: '',
  people: {},
  voters: [],
  topicAssignments: {},
};

/**
 * The initial state of a view that skips all entries up to `seq`. It has only the later messages, numbered from row index
 * 1.
 */
export function foldStateAfter(seq: Seq): FoldState {
  return { ...EMPTY_FOLD_STATE, seq, voters: null };
}

/** What an entry does to the rows. */
export type FoldUpdate =
  | { readonly kind: 'added'; readonly row: Row }
  /** A change of a message whose row exists or may come later. `seq` is that of the change's own entry. */
  | (MessageChange & { readonly seq: Seq });

/** The state during one batch: a private copy, which is mutated in place. */
type BatchState = { -readonly [Key in keyof FoldState]: FoldState[Key] } & {
  readonly people: Record<string, KnownPerson>;
  readonly topicAssignments: TopicAssignments;
};

export const NO_RULINGS: Rulings = {
  forks: [],
  removals: [],
  heirs: new Map(),
  adminRecordSeqs: new Set(),
  members: new Map(),
  devices: new Map(),
  deviceOnlyDepartures: new Set(),
};

/** Folds the entries that follow `before.seq`. The roster's `rulings` must cover all of them. */
export function foldEntries(
  before: FoldState,
  entries: readonly Entry[],
  hasValidSignature: SignatureCheck,
  rulings = NO_RULINGS,
): { readonly state: FoldState; readonly updates: readonly FoldUpdate[] } {
  const updates: FoldUpdate[] = [];
  // Copied per batch: a malicious member can add any number of people, and a copy per entry would take minutes.
  const state: BatchState = {
    ...before,
    people: { ...before.people },
    topicAssignments: { ...before.topicAssignments },
  };
  for (const entry of entries) {
    state.seq = entry.seq;
    const update = foldEntry(state, entry, hasValidSignature, rulings);
    if (update !== null) updates.push(update);
  }
  return { state, updates };
}

function foldEntry(
  state: BatchState,
  entry: Entry,
  hasValidSignature: SignatureCheck,
  rulings: Rulings,
): FoldUpdate | null {
  switch (entry.kind) {
    case 'message':
      return isHole(entry)
        ? foldHole(state, withPersonAsAuthor(entry, rulings))
        : foldMessage(state, entry, hasValidSignature, rulings);
    case 'voters': {
      const byPerson = withPersonAsAuthor(entry, rulings);
      const joinRow = foldVoters(state, byPerson, rulings);
      const isFork = rulings.forks.some(({ from }) => from === entry.seq);
      const content = isFork ? ({ kind: 'forked' } as const) : joinRow;
      return content && addRow(state, byPerson, content);
    }
    case 'leader':
      state.protocolEventsAfter = withElection(state.protocolEventsAfter, entry);
      state.leaderChange = leaderChangeAfter(state.leaderChange, entry);
      return null;
  }
}

/** An entry whose author is the person who owns the signing device. Its signature no longer matches. */
type PersonEntry = Omit<Entry, 'author'> & { readonly author: PersonKey };

/** Whether the entry lies between its author's admission and removal. */
function isMemberAt(members: Rulings['members'], { author, seq }: PersonEntry): boolean {
  const [from, until] = members.get(author) ?? [Infinity, 0];
  return from <= seq && seq < until;
}

function withPersonAsAuthor(entry: Entry, rulings: Rulings): PersonEntry {
  const author = personAt(rulings, entry.author, entry.seq);
  return { ...entry, author };
}

/** Consecutive holes share one row. */
function foldHole(state: BatchState, entry: PersonEntry): FoldUpdate | null {
  const before = state.holes ?? [];
  state.holes = withSeq(before, entry.seq);
  return state.holes.length > before.length ? addRow(state, entry, { kind: 'hole' }) : null;
}

function foldMessage(
  state: BatchState,
  signed: Entry,
  hasValidSignature: SignatureCheck,
  rulings: Rulings,
): FoldUpdate | null {
  const { adminRecordSeqs, members, deviceOnlyDepartures } = rulings;
  const entry = withPersonAsAuthor(signed, rulings);
  const naming = topicNamingIn(entry.body);
  const topic = topicOf(state.topicAssignments, signed, naming);
  if (
    naming.kind === 'topic-assignment' ||
    (needsAdmin(entry.body) && !adminRecordSeqs.has(entry.seq))
  )
    return null;
  // A retired device's key may be stolen, so its signatures prove nothing.
  const isRetired = isRetiredAt(rulings, signed.author, signed.seq);
  const payload = verifiedPayloadOf(signed, isRetired ? TRUST_NONE : hasValidSignature);
  const barred = barredTopicsOf(payload, topic, (only) => writerRightsAt(rulings, signed, only));
  if (isChangePayload(payload)) {
    const isVoid = payload.kind === 'pick' && !isMemberAt(members, entry);
    return isVoid ? null : { ...payload, author: entry.author, seq: entry.seq, ...barred };
  }
  switch (payload.kind) {
    case 'text':
    case 'erased':
    case 'unknown':
      return addRow(
        state,
        entry,
        topic === undefined || barred.barredTopics ? payload : { ...payload, topic },
      );
    case 'departure':
      return deviceOnlyDepartures.has(entry.seq) ? null : addRow(state, entry, payload);
    case 'group-name':
      if (payload.name === state.groupName) return null;
      state.groupName = payload.name;
      return addRow(state, entry, payload);
    case 'mailbox':
      return foldMailbox(state, entry, payload);
    case 'reach':
      return foldReach(state, entry, payload);
    case 'lifetime':
      if (payload.seconds === (state.lifetime ?? 0)) return null;
      state.lifetime = payload.seconds;
      return addRow(state, entry, payload);
    case 'invite-restriction':
      if (payload.isOn === (state.areInvitesRestricted ?? false)) return null;
      state.areInvitesRestricted = payload.isOn;
      return addRow(state, entry, payload);
    case 'group-info':
      return foldInfo(state, entry, payload, members);
    case 'member-name':
      return foldName(state, entry, payload);
    case 'replacement':
      return foldReplacement(state, entry, payload);
    case 'removal':
    case 'retirement':
      return foldExclusion(state, entry, payload, rulings);
    case 'admission': {
      const who = personKeyFrom(payload.joiner);
      const isEffective = members.get(who)?.[0] === entry.seq;
      return isEffective ? foldAdmission(state, entry, who) : null;
    }
    case 'appointment': {
      const who = personAt(rulings, firstDeviceOf(payload.who), entry.seq);
      return adminRecordSeqs.has(entry.seq)
        ? addRow(state, entry, { kind: 'appointment', who })
        : null;
    }
    case 'call':
      return foldCall(state, entry, payload);
    case 'seat-notice':
      return state.people[signed.author]?.wasVoter === true ? addRow(state, entry, payload) : null;
    case 'learner':
      return foldFirstName(state, payload.member);
    case 'mailbox-key':
      return payload.keys && foldFirstName(state, payload.keys.member);
    case 'description':
    case 'member-picture':
    case 'invite':
    case 'revocation':
    case 'features':
    case 'checkpoint':
    case 'file-servers':
    case 'blob-pointer':
    case 'browsers':
    case 'topic-assignment':
    case 'topic':
    case 'opaque':
      return null;
    default:
      return assertNever(payload, 'record');
  }
}

/** A replacement has no row of its own: it amends that of its author's next record. */
function foldReplacement(
  state: BatchState,
  { author, id }: PersonEntry,
  { who }: PayloadOfKind<'replacement'>,
): null {
  state.replacements = { ...state.replacements, [author]: { id, who } };
  return null;
}

/** A removal or retirement gets a row if it took effect, unless a person retires their own device. */
function foldExclusion(
  state: BatchState,
  entry: PersonEntry,
  payload: PayloadOfKind<'removal' | 'retirement'>,
  rulings: Rulings,
): FoldUpdate | null {
  const device = payload.kind === 'removal' ? firstDeviceOf(payload.who) : payload.who;
  const who = personAt(rulings, device, entry.seq);
  const isShown =
    payload.kind === 'removal'
      ? rulings.removals.includes(entry.id)
      : rulings.devices.get(device)?.until === entry.seq && who !== entry.author;
  if (!isShown) return null;
  const replacement = state.replacements?.[entry.author];
  const isReplaced = payload.kind === 'removal' && replacement?.id === entry.after;
  const heir = payload.kind === 'removal' ? rulings.heirs.get(who) : undefined;
  return addRow(state, entry, {
    ...payload,
    who,
    ...(isReplaced && { replacedBy: replacement.who }),
    ...(heir !== undefined && { replacedBy: heir, isInherited: true as const }),
  });
}

/**
 * A new member can write before becoming a voter. So the admission produces the join row, which then precedes their
 * messages.
 */
function foldAdmission(state: BatchState, entry: PersonEntry, who: PersonKey): FoldUpdate | null {
  const known = state.people[who] ?? UNKNOWN_PERSON;
  if (known.wasVoter) return null;
  state.people[who] = { ...known, isAdmitted: true };
  return addRow(state, entry, { kind: 'joined', people: [who] });
}

/** Adds a row if the mailbox is switched on or off. Replacing the relays adds no row. */
function foldMailbox(
  state: BatchState,
  entry: PersonEntry,
  payload: PayloadOfKind<'mailbox'>,
): FoldUpdate | null {
  const isOn = payload.relays.length > 0;
  if (isOn === (state.hasMailbox ?? false)) return null;
  state.hasMailbox = isOn;
  return addRow(state, entry, { kind: 'mailbox', isOn });
}

/** Its row stands for the switching of the mailbox that follows it. */
function foldReach(
  state: BatchState,
  entry: PersonEntry,
  { isAnywhere }: PayloadOfKind<'reach'>,
): FoldUpdate | null {
  if (isAnywhere === state.isAnywhere) return null;
  state.isAnywhere = isAnywhere;
  state.hasMailbox = isAnywhere;
  return addRow(state, entry, { kind: 'reach', isAnywhere });
}

/** A caller that was closed while it rang writes its CUT_RING at its next start, and so maybe after other calls. */
function foldCall(
  state: BatchState,
  entry: PersonEntry,
  payload: PayloadOfKind<'call'>,
): FoldUpdate | null {
  const { call, reason } = payload;
  const { lastCall, recentCalls = [] } = state;
  if (call === lastCall || (reason !== undefined && recentCalls.includes(call))) return null;
  state.lastCall = call;
  state.recentCalls = [...recentCalls, call].slice(-RECENT_CALLS);
  return addRow(state, entry, payload);
}

function foldInfo(
  state: BatchState,
  entry: PersonEntry,
  payload: PayloadOfKind<'group-info'>,
  members: Rulings['members'],
): FoldUpdate | null {
  const { asAdmin, change } = payload;
  const isMember = isMemberAt(members, entry);
  if (!isMember || !isInfoChangePermitted(change, asAdmin, state.isInfoRestricted === true))
    return null;
  if (change.verb === 'restrict') state.isInfoRestricted = change.isOn;
  return addRow(state, entry, payload);
}

/** A learner, or a computer that has joined by mail, is in no voter set. So its first name comes from a record that follows its admission. */
function foldFirstName(state: BatchState, member: PeerInfo): null {
  const known = state.people[member.key];
  if (known?.name === '') state.people[member.key] = { ...known, name: member.name };
  return null;
}

/** An unchanged name gets no row. Nor does a long name that follows its stored cut, or precedes that of a joining member. */
function foldName(
  state: BatchState,
  entry: PersonEntry,
  payload: PayloadOfKind<'member-name'>,
): FoldUpdate | null {
  const { author } = entry;
  const known = state.people[author] ?? UNKNOWN_PERSON;
  const previousName = known.name;
  state.people[author] = { ...known, name: payload.name, hasOwnName: true };
  const isCompletion =
    previousName === '' ? hasStoredCut(payload.name) : isStoredCutOf(previousName, payload.name);
  if (payload.name === previousName || isCompletion) return null;
  return addRow(state, entry, { ...payload, previousName });
}

/** Returns the content of a row for the new members, if any need one. */
function foldVoters(state: BatchState, entry: PersonEntry, rulings: Rulings): RowContent | null {
  const { people, voters: before } = state;
  const decoded = decodeVoters(entry.body);
  if (!decoded.ok || before === null) return null;
  const voters = decoded.value.map(({ key }) => key);
  const joined = voters.filter((key) => people[key]?.wasVoter !== true);
  const needJoinRow = joined
    .filter((key) => firstDeviceOf(personAt(rulings, key, entry.seq)) === key)
    .filter((key) => people[key]?.isAdmitted !== true)
    .map(personKeyFrom);
  state.voters = voters;
  for (const { key, name } of decoded.value) {
    const known = people[key];
    const hasOwnName = known?.hasOwnName === true;
    people[key] = { name: hasOwnName ? known.name : name, hasOwnName, wasVoter: true };
  }
  if (entry.seq === 1) return { kind: 'founded' };
  const returnedVoters = without(voters, [...before, ...joined]);
  const droppedVoters = without(before, voters);
  const hasOnlyJoins =
    joined.length > 0 && returnedVoters.length === 0 && droppedVoters.length === 0;
  if (!hasOnlyJoins) {
    const change = { returnedVoters, droppedVoters };
    state.protocolEventsAfter = withVoters(state.protocolEventsAfter, entry.seq, change);
  }
  return needJoinRow.length === 0 ? null : { kind: 'joined', people: needJoinRow };
}

/** Appends a row, and attaches the protocol events since the previous one. */
function addRow(
  state: BatchState,
  entry: PersonEntry,
  content: RowContent & Pick<Row, 'topic'>,
): FoldUpdate | null {
  // The view corrects the time when it stores the row (written-at.ts).
  const { author, id, sentAt: writtenAt, seq } = entry;
  // The conversation may not show an answer in a thread, so the events wait for the next row.
  const expiresAt = entry.kind === 'message' ? expiryOf(entry.body) : null;
  const takesEvents = entry.kind !== 'message' || !isThreadOnly(entry.body);
  const protocolEventsBefore = takesEvents ? state.protocolEventsAfter : null;
  if (takesEvents) state.protocolEventsAfter = null;
  state.rowCount += 1;
  const row: Row = {
    rowIndex: state.rowCount,
    seq,
    id,
    author,
    writtenAt,
    protocolEventsBefore,
    ...(expiresAt !== null && { expiresAt }),
    ...content,
  };
  return { kind: 'added', row };
}

function withElection(summary: ProtocolSummary | null, { epoch, seq }: Entry): ProtocolSummary {
  const { elections, ...others } = summary ?? emptySummaryAt(seq);
  const previous = others.leader?.[1] ?? epoch.leader;
  const formerLeaders = [...(others.formerLeaders ?? []).slice(-1), previous];
  return {
    ...others,
    to: seq,
    elections: elections + 1,
    leader: [epoch.number, epoch.leader],
    ...(previous !== epoch.leader && { formerLeaders }),
  };
}

/** A voter that leaves and returns within one summary appears in neither list. */
function withVoters(
  before: ProtocolSummary | null,
  seq: Seq,
  { droppedVoters, returnedVoters }: Pick<ProtocolSummary, 'droppedVoters' | 'returnedVoters'>,
): ProtocolSummary {
  const summary = before ?? emptySummaryAt(seq);
  return {
    ...summary,
    to: seq,
    returnedVoters: [
      ...without(summary.returnedVoters, droppedVoters),
      ...without(returnedVoters, summary.droppedVoters),
    ],
    droppedVoters: [
      ...without(summary.droppedVoters, returnedVoters),
      ...without(droppedVoters, summary.returnedVoters),
    ],
  };
}

function emptySummaryAt(seq: Seq): ProtocolSummary {
  return { from: seq, to: seq, elections: 0, leader: null, returnedVoters: [], droppedVoters: [] };
}

function without(keys: readonly PeerKey[], others: readonly PeerKey[]): readonly PeerKey[] {
  const excluded = new Set(others);
  return keys.filter((key) => !excluded.has(key));
}
