/** Stores what a tap asks for before any of it is done, and takes the steps: at once, or at the start after a kill. */
import { t } from '../../../shared/i18n/texts.ts';
import { isCurrentMember, type PersonKey } from '../../../shared/model.ts';
import { personKeyOf, personsOf } from '../../../shared/persons.ts';
import { NOTE_RECIPIENTS_MAX } from '../../peer/note.ts';
import type { ActiveMembership } from '../common/active-membership.ts';
import { type Contact, deviceKeysOf, foundThrough } from '../common/through-carrier.ts';
import { isStillMember, type PeopleContext, sendNote } from './people-context.ts';
import type { Task } from './people-store.ts';
import { addInvitation } from './sent-invitations.ts';

/** Resolves with the names of the groups that are closed, or have refused. The closed ones' steps stay stored. */
export async function beginTasks(
  context: PeopleContext,
  tasks: readonly Task[],
): Promise<readonly string[]> {
  context.store.data.tasks.push(...tasks);
  await context.store.saveDurably();
  const outcomes = await Promise.all(tasks.map((task) => run(context, task)));
  return tasks.flatMap(({ group, kind }, at) =>
    outcomes[at] === true || kind === 'report'
      ? []
      : (context.manager.findByGroupId(group)?.card().name ?? []),
  );
}

export async function finishTasks(context: PeopleContext): Promise<void> {
  const { data } = context.store;
  data.tasks = data.tasks.filter(({ group }) => isStillMember(context, group));
  await Promise.all(data.tasks.map((task) => run(context, task)));
}

/** A slow disk lets the next reconciliation begin while these run. */
const running = new WeakSet<Task>();

async function run(context: PeopleContext, task: Task): Promise<boolean> {
  const { book, manager, store } = context;
  const carrier = book.groupWith(task.group);
  if (carrier === undefined || running.has(task)) return false;
  running.add(task);
  const isDone = await take(context, carrier, task).finally(() => running.delete(task));
  if (isDone || !manager.isShutDown)
    store.data.tasks = store.data.tasks.filter((other) => other !== task);
  return isDone;
}

async function take(
  context: PeopleContext,
  carrier: ActiveMembership,
  task: Task,
): Promise<boolean> {
  switch (task.kind) {
    case 'lock-out':
      return retireDevices(context, { carrier, person: task.person }, task.invitation);
    case 'removal': {
      const { person: who, revokesInvites } = task;
      return (await carrier.peer.membership.removeMember({ who, revokesInvites })).ok;
    }
    case 'report':
      await tellAdmins({ carrier, person: task.person });
      return true;
    case 'founding': {
      const founded = await foundThrough(context, carrier, task);
      if (!founded.ok) return false;
      for (const { group: origin, person } of task.people)
        addInvitation(context, founded.value, { carrier: { origin }, person });
      await sayFarewell(context.book.groupWith(task.succeeds ?? ''), task.groupName);
      return true;
    }
  }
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
): Promise<boolean> {
  if ((await carrier.peer.persons.lockOut(person)).ok) return true;
  store.data.lockOuts = store.data.lockOuts.filter(
    (job) => job.group !== carrier.origin || job.person !== person,
  );
  const sent = store.data.sent.find(({ id }) => id === invitation);
  if (sent !== undefined) sent.isWithdrawn = true;
  return false;
}

export function otherAdminsOf({ carrier: { status }, person }: Contact): readonly PersonKey[] {
  return personsOf(status.members)
    .filter((member) => member.admin === true && isCurrentMember(member))
    .map(({ key }) => key)
    .filter((key) => key !== person && key !== personKeyOf(status));
}

/** The admins get the user's word, and decide for themselves. */
async function tellAdmins(contact: Contact): Promise<void> {
  const { carrier } = contact;
  const devices = deviceKeysOf(contact).slice(0, NOTE_RECIPIENTS_MAX);
  const to = otherAdminsOf(contact).flatMap((admin) => deviceKeysOf({ carrier, person: admin }));
  if (devices.length > 0 && to.length > 0) await sendNote(carrier, { kind: 'lost', devices }, to);
}
