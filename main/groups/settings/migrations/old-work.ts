/**
 * Turns the unfinished work that earlier versions kept in fields of their own into jobs (main/user/jobs/job.ts). Old folders and old backups
 * both come by here, at a start. The job list validates the jobs.
 */
import { parseJson } from '../../../../shared/util/parse-json.ts';
import { isDeepEqual } from '../../../util/deep-equal.ts';
import { HEAD } from '../../store/split-table.ts';
import { textOf, type UserStore } from '../../store/user-store.ts';
import type { SettingsTables } from '../settings-tables.ts';
import * as v from 'valibot';

const JOBS = 'jobs';

type Fields = Record<string, unknown>;
type AddJob = (job: unknown) => void;

/** Call it within a scope of the store, after the old files have entered it. It bears being repeated. */
export function turnOldWorkIntoJobs(store: UserStore, tables: SettingsTables): void {
  const cells = store.cells(JOBS);
  const listed = (): unknown[] => [...cells.values()].map((cell) => parseJson(textOf(cell)));
  const add: AddJob = (job) => {
    if (listed().some((known) => isDeepEqual(known, job))) return;
    const key = Math.max(0, ...[...cells.keys()].map(Number)) + 1;
    store.put(JOBS, String(key), { text: JSON.stringify(job) });
  };
  for (const { inCallSince: since, leaving: mode, ...membership } of tables.memberships.values()) {
    const { ref } = membership;
    const isLeaving = (job: Fields): boolean => job['kind'] === 'leaving' && job['ref'] === ref;
    if (mode !== undefined && !itemsOf(listed()).some(isLeaving))
      add({ kind: 'leaving', ref, mode, stage: mode === 'depart' ? 'departing' : 'announcing' });
    if (membership.clubMove?.stage === 'running') add({ kind: 'club-move', ref });
    if (since !== undefined) add({ kind: 'call', ref, since });
    if (mode !== undefined || since !== undefined) tables.memberships.set(ref, membership);
  }
  editHead(store, 'people', (people) => takeFromPeople(people, add));
  editHead(store, 'direct', (direct) => takeFromDirect(direct, add));
  editHead(store, 'recovery', (recovery) => takeFromRecovery(recovery, add));
}

function takeFromPeople(people: Fields, add: AddJob): void {
  for (const task of take(people, 'tasks')) add(task);
  for (const { group: ref, ...claim } of take(people, 'claims'))
    add({ kind: 'claim', ref, ...claim });
  for (const lockOut of take(people, 'lockOuts')) add({ kind: 'keep-out', ...lockOut });
  // The invitations stay, as the list that the user sees. So one whose job was lost to damage gets a new one too.
  for (const { carrier, group, id, person } of itemsOf(people['sent']))
    add({ kind: 'invitation', invitation: id, group: carrier, person, target: group });
  for (const [group, invitation] of invitationsIn(people)) {
    if (invitation['isAccepted'] === true)
      add({ kind: 'acceptance', group, invitation: invitation['id'] });
    delete invitation['isAccepted'];
  }
}

function takeFromDirect(direct: Fields, add: AddJob): void {
  for (const founding of take(direct, 'foundings')) add({ kind: 'chat-founding', ...founding });
  for (const [group, { chat, isAccepted, state }] of invitationsIn(direct))
    if (isAccepted === true && state === 'open') add({ kind: 'chat-acceptance', group, chat });
}

function takeFromRecovery(recovery: Fields, add: AddJob): void {
  for (const { groups } of take(recovery, 'endedFiles'))
    for (const [group, covered] of Object.entries(isFields(groups) ? groups : {}))
      if (isFields(covered)) add({ kind: 'revocation', group, invites: covered['invites'] });
}

/** An old file enters the store whole, as its table's head. */
function editHead(store: UserStore, table: string, edit: (head: Fields) => void): void {
  const cell = store.cells(table).get(HEAD);
  const head = cell && parseJson(textOf(cell));
  if (!isFields(head)) return;
  const before = JSON.stringify(head);
  edit(head);
  const text = JSON.stringify(head);
  if (text !== before) store.put(table, HEAD, { text });
}

/** Each with the origin of the group that has carried it. */
function invitationsIn({ inboxes }: Fields): readonly (readonly [string, Fields])[] {
  return Object.entries(isFields(inboxes) ? inboxes : {}).flatMap(([origin, inbox]) =>
    itemsOf(isFields(inbox) && inbox['invitations']).map((one) => [origin, one] as const),
  );
}

/** Removes a list from a document. */
function take(document: Fields, field: string): readonly Fields[] {
  const items = itemsOf(document[field]);
  delete document[field];
  return items;
}

function itemsOf(list: unknown): readonly Fields[] {
  return Array.isArray(list) ? list.filter(isFields) : [];
}

function isFields(value: unknown): value is Fields {
  return v.is(v.looseObject({}), value);
}
