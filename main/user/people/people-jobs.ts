/** The jobs that concern people in a group: lock-outs, removals, reports, and founding a group with them. */
import { t } from '../../../shared/i18n/texts.ts';
import {
  isCurrentMember,
  isFormerMember,
  type PeerError,
  type PersonKey,
} from '../../../shared/model.ts';
import { personKeyOf, personsOf } from '../../../shared/persons.ts';
import { ok, type Result } from '../../../shared/util/result.ts';
import { notReady } from '../../groups/error-text.ts';
import { NOTE_RECIPIENTS_MAX } from '../../peer/note.ts';
import { wallNow } from '../../util/clock.ts';
import type { ActiveMembership } from '../common/active-membership.ts';
import {
  type Contact,
  copyLifetime,
  deviceKeysOf,
  foundThrough,
} from '../common/through-carrier.ts';
import {
  type Attempt,
  attemptOf,
  DONE,
  impossible,
  isForGood,
  LATER,
  WAITING,
} from '../jobs/attempt.ts';
import type { JobOf } from '../jobs/job.ts';
import { isStillMember, type PeopleContext, sendNote } from './people-context.ts';
import { attemptInvitations, inviteOnce, LIFETIME_MS, takeBack } from './sent-invitations.ts';
import { followSuccessor } from './succeeded-groups.ts';

export type PeopleJob = JobOf<
  'distrust' | 'founding' | 'keep-out' | 'lock-out' | 'removal' | 'report'
>;

/** The error names the groups that have refused, beginning with `closed`, which got no job. */
export async function beginJobs(
  context: PeopleContext,
  jobs: readonly PeopleJob[],
  closed: readonly string[] = [],
): Promise<Result<null, PeerError>> {
  const begun = await context.jobs.begin(jobs);
  if (!begun.ok) return begun;
  await attemptInvitations(context);
  const groupsWhere = (outcome: Attempt['kind']): string[] =>
    jobs.flatMap((job, at) =>
      job.kind === 'distrust' || job.kind === 'report' || begun.value[at]?.kind !== outcome
        ? []
        : (context.manager.findByGroupId(job.group)?.card().name ?? []),
    );
  const refused = [...closed, ...groupsWhere('failed')];
  if (refused.length > 0) return notReady(t.contacts.refusedIn(refused));
  return groupsWhere('later').length > 0 ? notReady(t.errors.doneLater) : ok(null);
}

export async function workOn(context: PeopleContext, job: PeopleJob): Promise<Attempt> {
  if (job.kind === 'distrust') {
    const { settingsStore, store } = context;
    settingsStore.store.batch(() => {
      for (const sent of store.head.sent)
        if (job.invitations.includes(sent.id)) takeBack(context, sent);
      store.dismiss(job.warnings);
    });
    return DONE;
  }
  if (job.kind === 'keep-out') return keepOut(context, job);
  const carrier = context.book.groupWith(job.group);
  if (carrier === undefined) {
    if (isStillMember(context, job.group)) return LATER;
    const isLost = job.kind === 'founding' && context.manager.get(job.ref) === null;
    return isLost ? attemptOf(impossible(t.errors.notPossible)) : DONE;
  }
  switch (job.kind) {
    case 'lock-out':
      return retireDevices(context, carrier, job);
    case 'removal': {
      const { person: who, revokesInvites } = job;
      const removed = await carrier.peer.membership.removeMember({ who, revokesInvites });
      // An earlier attempt, or another admin, may have removed the person.
      const isOut = personsOf(carrier.peer.status().members).some(
        (member) => member.key === who && isFormerMember(member),
      );
      return isOut && !removed.ok && isForGood(removed.error) ? DONE : attemptOf(removed);
    }
    case 'report':
      return (await tellAdmins({ carrier, person: job.person })) ? DONE : LATER;
    case 'founding': {
      const founded = await foundThrough(context, carrier, job);
      if (!founded.ok) return attemptOf(founded);
      const former = context.book.groupWith(job.succeeds ?? '');
      if (former === undefined && isStillMember(context, job.succeeds ?? '')) return LATER;
      if (former !== undefined && !(await copyLifetime(former, founded.value))) return LATER;
      for (const { group: origin, person } of job.people)
        inviteOnce(context, founded.value, { carrier: { origin }, person });
      if (former === undefined) return DONE;
      await sayFarewell(former, job.groupName);
      followSuccessor(former, founded.value.origin);
      return DONE;
    }
  }
}

/** Marks a group that a new one has replaced. */
async function sayFarewell(former: ActiveMembership, successor: string): Promise<void> {
  const text = t.contacts.lost.onlyAdmin.farewell(successor);
  const { newest } = former.session.card();
  if (newest?.isSelf !== true || newest.text !== text)
    await former.peer.messages.sendText({ text });
}

async function retireDevices(
  context: PeopleContext,
  carrier: ActiveMembership,
  { group, heir, person }: JobOf<'lock-out'>,
): Promise<Attempt> {
  const { jobs, settingsStore } = context;
  const lockedOut = await carrier.peer.persons.lockOut(person);
  if (!lockedOut.ok) return attemptOf(lockedOut);
  settingsStore.store.batch(() => {
    for (const earlier of jobs.of('keep-out'))
      if (earlier.group === group && earlier.person === person) jobs.cancel(earlier);
    jobs.add({ kind: 'keep-out', group, person, until: wallNow() + LIFETIME_MS });
    if (heir === undefined) return;
    const { name, passesRights } = heir;
    const contact = { carrier: { origin: heir.group }, person: heir.person };
    inviteOnce(context, carrier, contact, { person, name, passesRights });
  });
  return DONE;
}

/** No refusal ends it: the next device that turns up must still be retired. */
async function keepOut(
  context: PeopleContext,
  { group, person, until }: JobOf<'keep-out'>,
): Promise<Attempt> {
  if (until <= wallNow() || !isStillMember(context, group)) return DONE;
  const persons = context.book.groupWith(group)?.peer.persons;
  if (persons?.mayRemove(person) !== true) return WAITING;
  return (await persons.lockOut(person)).ok ? WAITING : LATER;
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
