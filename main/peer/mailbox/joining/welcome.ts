/** Composes the welcome for a peer that was admitted by mail: the whole history if it fits, or else what it needs to take part. */
import { encodeLetter, type Letter } from '../../../../shared/mailbox/letter.ts';
import { sizeOf } from '../../../../shared/mailbox/select-records.ts';
import { isFormerMember, type PeerKey, type Seq } from '../../../../shared/model.ts';
import { type Message, messageOf } from '../../../../shared/protocol/types.ts';
import { shortKeyOf } from '../../../../shared/short-key.ts';
import { compactionKeyOf, subjectOf } from '../../../../shared/record/context.ts';
import { payloadOf } from '../../../../shared/record/payload.ts';
import { MAILBOX, REDUCED_PICTURE, TOPIC } from '../../../../shared/record/record-types.ts';
import { isAdmission, recordTypeOf } from '../../../../shared/record/record.ts';
import type { GroupState } from '../../group/group-state.ts';
import type { History } from '../../group/history.ts';
import type { GroupParts } from '../../group/parts.ts';
import { encodeCredentials } from '../../network/connection/credentials.ts';
import type { LetterComposer, ReplicaSnapshot } from '../letter-composer.ts';
import { byLogOrder, totalSizeOf } from './record-index.ts';
import { highlightRecords } from './welcome-highlights.ts';
import { isHole } from '../../../../shared/holes/holes.ts';

const WELCOME_BYTES_MAX = 64 * 1024;
/** The bytes reserved for the newest messages in a welcome without the history. In a large group, highlights may take up to half. */
const NEWEST_BYTES = 12 * 1024;
const NEWEST_ENTRIES_MAX = 400;
/** The size limit of the bootstrap records: enough for about twenty members. */
const DIRECTORY_BYTES_MAX = 16 * 1024;
/** The share of the room that topics may take. A group's topics can be larger than a welcome, and must not displace its members. */
const TOPIC_SHARE = 1 / 3;
/** The maximum number of members whose addresses a welcome lists. */
const ADDRESSES_MAX = 8;

export interface WelcomeDeps extends Pick<
  GroupParts,
  'detachedMessages' | 'directories' | 'group' | 'history' | 'status' | 'store'
> {
  readonly composer: LetterComposer;
}

/** Composes the welcome for `who`; null while this peer's own admission is unknown here. */
export async function composeWelcome(
  deps: WelcomeDeps,
  who: PeerKey,
  { blank, commit, pending: attached }: ReplicaSnapshot,
): Promise<Letter | null> {
  const { composer, detachedMessages, group, status, store } = deps;
  // Include detached records such as the relay choice. Otherwise the new member could use relays that this peer knows to be replaced.
  const context = detachedMessages
    .all()
    .filter((record) => compactionKeyOf(record, 'welcome') !== null);
  const pending = [...attached, ...context];
  const uncommitted = [...detachedMessages.all(), ...attached];
  const credentials = group.admissionControl?.credentialsOf(group.self) ?? null;
  if (credentials === null) return null;
  const current = status.current().members.filter((member) => !isFormerMember(member));
  const members = current
    .toSorted((a, b) => Number(b.voter) - Number(a.voter))
    .slice(0, ADDRESSES_MAX)
    .map(({ address, id, key, name }) => ({ id, key, name, address }))
    .sort((a, b) => a.id - b.id);
  const welcome = { credentials: encodeCredentials(credentials), hasHistory: true, members };
  const empty = { ...blank, recipients: [shortKeyOf(who)], fork: new Uint8Array(0), welcome };
  const room = WELCOME_BYTES_MAX - encodeLetter(empty).length - 1024;
  const entries = await store.readEntries({ from: 1, to: commit, bytesMax: room });
  if (entries.length === commit && totalSizeOf([...entries, ...pending]) <= room) {
    return composer.withEntries({ ...empty, messages: pending }, entries);
  }
  const messages = await partialRecords(deps, { who, commit, pending }, uncommitted, room);
  return { ...empty, messages, welcome: { ...welcome, hasHistory: false } };
}

/** The records of a welcome without the history. They are in log order, so that the new member judges each record by the rights that its author had then. */
async function partialRecords(
  deps: WelcomeDeps,
  scope: Scope,
  uncommitted: readonly Message[],
  room: number,
): Promise<readonly Message[]> {
  const { group, history } = deps;
  const control = await membershipRecords(deps, scope, room - NEWEST_BYTES);
  const admitted = new Set(control.filter(({ body }) => isAdmission(body)).map(subjectOf));
  const isIntroduced = (device: PeerKey): boolean =>
    admitted.has(device) || group.roster.admittedDevices.get(device)?.admission === null;
  const free = room - totalSizeOf(control);
  const highlights = await highlightRecords(
    deps,
    { commit: scope.commit, uncommitted, isIntroduced },
    free - Math.min(NEWEST_BYTES, free / 2),
  );
  const newest = await newestRecords(history, scope, [...control, ...highlights], room);
  const arrival = new Map(uncommitted.map(({ id }, at) => [id, at]));
  const others = [...highlights, ...newest].sort(
    (a, b) => (arrival.get(a.id) ?? -1) - (arrival.get(b.id) ?? -1),
  );
  return distinct([...control, ...others].sort(byLogOrder)).filter(
    (record) => !isVoidAdmission(record, group),
  );
}

function distinct(records: readonly Message[]): readonly Message[] {
  return [...new Map(records.map((record) => [record.id, messageOf(record)])).values()];
}

/** The records that this peer needs to reconnect after losing its log, such as the relays and the mail keys. */
export async function bootstrapRecordsOf(
  deps: Pick<WelcomeDeps, 'directories' | 'group' | 'history'>,
  { commit, pending }: Pick<Scope, 'commit' | 'pending'>,
): Promise<readonly Message[]> {
  const scope = { who: deps.group.self, commit, pending };
  const records = await membershipRecords(deps, scope, DIRECTORY_BYTES_MAX);
  return records.filter((record) => !isVoidAdmission(record, deps.group)).map(messageOf);
}

/**
 * Whether a record is a void admission, which a welcome must leave out. The joining peer lacks the revocation that voided it, and would
 * seal its letters for a non-member.
 */
function isVoidAdmission({ body, id }: Message, { roster }: GroupState): boolean {
  const payload = payloadOf(body);
  return (
    payload.kind === 'admission' && roster.admittedDevices.get(payload.joiner)?.record?.id !== id
  );
}

interface Scope {
  readonly who: PeerKey;
  readonly commit: Seq;
  readonly pending: readonly Message[];
}

/**
 * The records that define the roster, the names, the topics and the mailbox's directory, in log order. If they exceed `room`, the newest
 * members are left out first. Removals, and the admission chains of this peer and of `who`, have priority. Of the topics, the
 * oldest records are kept that fit {@link TOPIC_SHARE}.
 */
async function membershipRecords(
  { directories, group, history }: Pick<WelcomeDeps, 'directories' | 'group' | 'history'>,
  { commit, pending, who }: Scope,
  room: number,
): Promise<readonly Message[]> {
  const { roster } = group;
  const choices = new Set(directories.mail.choices(roster).map(({ id }) => id));
  const latest = new Map<string, Message>();
  const keepLatest = (record: Message): void => {
    const key = compactionKeyOf(record, 'welcome');
    if (key === null || (recordTypeOf(record.body) === MAILBOX && !choices.has(record.id))) return;
    latest.delete(key);
    latest.set(key, record);
  };
  for await (const entries of history.all('control-records', commit)) entries.forEach(keepLatest);
  pending.forEach(keepLatest);
  const chains = [who, group.self].flatMap((key) => roster.admissionChainOf(key) ?? []);
  const neededDevices = new Set([
    who,
    group.self,
    ...chains.flatMap((admission) => [admission.joiner, admission.invite.maker]),
  ]);
  const isNeeded = (record: Message): boolean => neededDevices.has(subjectOf(record) ?? who);
  let topicBytes = 0;
  const all = [...latest.values()].filter(
    (record) =>
      recordTypeOf(record.body) !== TOPIC || (topicBytes += sizeOf(record)) <= room * TOPIC_SHARE,
  );
  let usedBytes = 0;
  const tryFit = (record: Message): boolean => (usedBytes += sizeOf(record)) <= room;
  const selected = new Set([
    ...all.filter(isNeeded).filter(tryFit),
    ...all.filter((record) => !isNeeded(record)).filter(tryFit),
  ]);
  return all.filter((record) => selected.has(record));
}

/** Selects the newest records that fit into `room` bytes together with `chosen`. Reduced pictures have the lowest priority. */
async function newestRecords(
  history: History,
  { commit, pending }: Scope,
  chosen: readonly Message[],
  room: number,
): Promise<readonly Message[]> {
  const entries = await history.entries(
    Math.max(1, commit - NEWEST_ENTRIES_MAX + 1),
    NEWEST_ENTRIES_MAX,
  );
  const ids = new Set(chosen.map(({ id }) => id));
  // Skip picks for a list in `chosen`, which has its current picks already. Any other pick could give a seat to a member who has left.
  const isCovered = ({ body, id }: Message): boolean => {
    const payload = payloadOf(body);
    return ids.has(id) || (payload.kind === 'pick' && ids.has(payload.message));
  };
  const records = [
    ...entries.filter((entry) => entry.kind === 'message' && entry.seq <= commit && !isHole(entry)),
    ...pending,
  ].filter((record) => !isCovered(record));
  const newest = new Set<Message>();
  let usedBytes = totalSizeOf(chosen);
  for (const isPicture of [false, true]) {
    for (const record of records.toReversed()) {
      if ((recordTypeOf(record.body) === REDUCED_PICTURE) !== isPicture) continue;
      if (usedBytes + sizeOf(record) > room) break;
      usedBytes += sizeOf(record);
      newest.add(record);
    }
  }
  return records.filter((record) => newest.has(record));
}
