/** The jobs that concern people in a group: lock-outs, removals, reports, and founding a group with them. */
import { t } from '../../../shared/i18n/texts.ts';
import { isCurrentMember, type PeerError, type PersonKey } from '../../../shared/model.ts';
import { personKeyOf, personsOf } from '../../../shared/persons.ts';
import { ok, type Result } from '../../../shared/util/result.ts';
import { NOTE_RECIPIENTS_MAX } from '../../peer/note.ts';
import type { ActiveMembership } from '../common/active-membership.ts';
import { type Contact, deviceKeysOf, foundThrough } from '../common/through-carrier.ts';
import { type Attempt, attemptOf, DONE, LATER } from '../jobs/job-list.ts';
import type { JobOf } from '../jobs/job.ts';
import { isStillMember, type PeopleContext, sendNote } from './people-context.ts';
import { addInvitation } from './sent-invitations.ts';

const KINDS = ['lock-out', 'removal', 'report', 'founding'] as const;

export type PeopleJob = JobOf<(typeof KINDS)[number]>;

/**
 * Resolves with the names of the groups that are closed, or have refused. The closed ones' jobs stay. `before` is the store's data without
 * the invitations and lock-outs that the tap has added for its jobs.
 */
export async function beginJobs(
  context: PeopleContext,
  jobs: readonly PeopleJob[],
  before = context.store.data,
): Promise<Result<readonly string[], PeerError>> {
  const { store } = context;
  const saved = await store.saveDurably();
  const begun = saved.ok
    ? await context.jobs.begin(jobs, (job: PeopleJob) => work(context, job))
    : saved;
  if (!begun.ok) {
    Object.assign(store.data, before);
    store.save();
    return begun;
  }
  const outcomes = begun.value;
  const refused = jobs.filter(({ kind }, at) => outcomes[at]?.ok !== true && kind !== 'report');
  return ok(
    refused.flatMap(({ group }) => context.manager.findByGroupId(group)?.card().name ?? []),
  );
}

export function resumeJobs(context: PeopleContext): Promise<void> {
  return context.jobs.resume(KINDS, (job) => work(context, job));
}

async function work(context: PeopleContext, job: PeopleJob): Promise<Attempt> {
  const carrier = context.book.groupWith(job.group);
  if (carrier === undefined) return isStillMember(context, job.group) ? LATER : DONE;
  const attempt = await take(context, carrier, job);
  context.store.save();
  return attempt;
}

async function take(
  context: PeopleContext,
  carrier: ActiveMembership,
  job: PeopleJob,
): Promise<Attempt> {
  switch (job.kind) {
    case 'lock-out':
      return retireDevices(context, { carrier, person: job.person }, job.invitation);
    case 'removal': {
      const { person: who, revokesInvites } = job;
      return attemptAt(await carrier.peer.membership.removeMember({ who, revokesInvites }));
    }
    case 'report':
      return (await tellAdmins({ carrier, person: job.person })) ? DONE : LATER;
    case 'founding': {
      const founded = await foundThrough(context, carrier, job);
      if (!founded.ok) return attemptOf(founded);
      for (const { group: origin, person } of job.people)
        addInvitation(context, founded.value, { carrier: { origin }, person });
      await sayFarewell(context.book.groupWith(job.succeeds ?? ''), job.groupName);
      return DONE;
    }
  }
}

/** A peer that has closed, as for a sleep or a full disk, has not refused the command. */
function attemptAt(outcome: Result<unknown, PeerError>): Attempt {
  const hasClosed = !outcome.ok && ['NOT_READY', 'DISK'].includes(outcome.error.code);
  return hasClosed ? LATER : attemptOf(outcome);
}

/** Marks a group that a new one has replaced. */
async function sayFarewell(former: ActiveMembership | undefined, successor: string): Promise<void> {
  if (former === undefined) return;
  const text = t.contacts.lost.onlyAdmin.farewell(successor);
  const { newest } = former.session.card();
  if (newest?.isSelf !== true || newest.text !== text)
    await former.peer.messages.sendText({ text });
  former.session.groupListPreferences.archiveGroup({ isOn: true });
}

async function retireDevices(
  { store }: PeopleContext,
  { carrier, person }: Contact,
  invitation?: string,
): Promise<Attempt> {
  const attempt = attemptAt(await carrier.peer.persons.lockOut(person));
  if (attempt.kind !== 'failed') return attempt;
  store.data.lockOuts = store.data.lockOuts.filter(
    (job) => job.group !== carrier.origin || job.person !== person,
  );
  const sent = store.data.sent.find(({ id }) => id === invitation);
  if (sent !== undefined) sent.isWithdrawn = true;
  return attempt;
}

export function otherAdminsOf({ carrier: { status }, person }: Contact): readonly PersonKey[] {
  return personsOf(status.members)
    .filter((member) => member.admin === true && isCurrentMember(member))
    .map(({ key }) => key)
    .filter((key) => key !== person && key !== personKeyOf(status));
}

/** The admins get the user's word, and decide for themselves. False if the note could not be stored. */
async function tellAdmins(contact: Contact): Promise<boolean> {
  const { carrier } = contact;
  const devices = deviceKeysOf(contact).slice(0, NOTE_RECIPIENTS_MAX);
  const to = otherAdminsOf(contact).flatMap((admin) => deviceKeysOf({ carrier, person: admin }));
  if (devices.length === 0 || to.length === 0) return true;
  return (await sendNote(carrier, { kind: 'lost', devices }, to)) !== null;
}
