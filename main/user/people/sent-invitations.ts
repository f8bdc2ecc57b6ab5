/**
 * Invites contacts to a group, each with a single-use invite in a sealed note. Each invitation has a job, whose every step follows from
 * the logs and the `PeopleStore`. One to come back ends with the removal of the earlier person.
 */
import { currentDevicesOf } from '../../../shared/direct-partner.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { INVITE_GRACE_MS } from '../../../shared/invites/grace.ts';
import type { SentInvitationView } from '../../../shared/ipc/people.ts';
import {
  type InviteKey,
  isCurrentMember,
  isFormerMember,
  type MemberPerson,
} from '../../../shared/model.ts';
import { devicesOf, personsOf, selfMemberOf } from '../../../shared/persons.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { secureRandomBytes } from '../../peer/keys/identity.ts';
import { hexOf } from '../../util/bytes.ts';
import { wallNow } from '../../util/clock.ts';
import { isDeepEqual } from '../../util/deep-equal.ts';
import type { ActiveMembership } from '../common/active-membership.ts';
import {
  type Contact,
  deviceKeysOf,
  recordedNameOf,
  type StoredContact,
} from '../common/through-carrier.ts';
import { isSameContact, personViewOf } from '../common/address-book.ts';
import { markOf } from '../common/identity.ts';
import { isNoteHandedOff } from '../common/note-bus.ts';
import { type Attempt, attemptOf, DONE, impossible, LATER, WAITING } from '../jobs/attempt.ts';
import type { JobOf } from '../jobs/job.ts';
import { isStillMember, type PeopleContext, sendNote } from './people-context.ts';
import type { SentInvitation } from './people-store.ts';

/** Of an invitation, and of the repetition of a lock-out. */
export const LIFETIME_MS = 30 * DAY_MS;

type Earlier = NonNullable<SentInvitation['earlier']>;

/** Stores an invitation, with the job that sends it. It replaces one for the same earlier person. */
export function addInvitation(
  context: PeopleContext,
  { origin: group }: Pick<ActiveMembership, 'origin'>,
  { carrier, person }: StoredContact,
  earlier?: Earlier,
): SentInvitation {
  const { jobs, store } = context;
  for (const older of store.data.sent)
    if (earlier && older.group === group && older.earlier?.person === earlier.person)
      takeBack(context, older);
  const sent = {
    id: hexOf(secureRandomBytes(16)),
    group,
    carrier: carrier.origin,
    person,
    // Unique, since it identifies an invite whose key was not stored before a kill.
    until: Math.max(wallNow() + LIFETIME_MS, ...store.data.sent.map(({ until }) => until + 1)),
    told: [],
    ...(earlier && { earlier }),
  };
  store.batch(() => {
    store.data.sent.push(sent);
    jobs.add(jobFor(sent));
  });
  return sent;
}

/** The invitation's job revokes the invite, and tells the addressee. */
export function takeBack({ jobs }: PeopleContext, sent: SentInvitation): void {
  sent.isWithdrawn = true;
  jobs.add(jobFor(sent));
}

function jobFor({ carrier, group, id, person }: SentInvitation): JobOf<'invitation'> {
  return { kind: 'invitation', invitation: id, group: carrier, person, target: group };
}

/** Like {@link addInvitation}, for a job, which may be repeated. */
export function inviteOnce(
  context: PeopleContext,
  target: Pick<ActiveMembership, 'origin'>,
  contact: StoredContact,
  earlier?: Earlier,
): SentInvitation {
  const known = context.store.data.sent.find(
    (sent) =>
      sent.group === target.origin &&
      sent.isWithdrawn !== true &&
      sent.carrier === contact.carrier.origin &&
      sent.person === contact.person &&
      isDeepEqual(sent.earlier, earlier),
  );
  return known ?? addInvitation(context, target, contact, earlier);
}

export function isSentToAny(
  { carrier: origin, person }: SentInvitation,
  contacts: readonly Contact[],
): boolean {
  return contacts.some((contact) => isSameContact(contact, { carrier: { origin }, person }));
}

/** The group that an invitation leads to, and the one that carries it; undefined unless it is open. */
function groupsOf({ book }: PeopleContext, { carrier, group }: SentInvitation) {
  return { target: book.groupWith(group), carrier: book.groupWith(carrier) };
}

export function sentViewsOf(context: PeopleContext): readonly SentInvitationView[] {
  return context.store.data.sent.flatMap((sent) => {
    const { earlier, id, inviteKey, isWithdrawn, person } = sent;
    const { carrier, target } = groupsOf(context, sent);
    if (isWithdrawn === true || target === undefined || carrier === undefined) return [];
    return {
      id,
      group: target.session.ref,
      to: personViewOf({ carrier, person }),
      ...(inviteKey !== undefined && { inviteKey }),
      ...(earlier && { earlier: earlier.person }),
    };
  });
}

/** For a tap that has changed invitations, and answers once the notes are written. */
export function attemptInvitations({ jobs }: PeopleContext): Promise<void> {
  return jobs.attempt(jobs.of('invitation'));
}

export async function advanceInvitation(
  context: PeopleContext,
  job: JobOf<'invitation'>,
): Promise<Attempt> {
  const { data } = context.store;
  const sent = data.sent.find(({ id }) => id === job.invitation);
  if (sent === undefined) return DONE;
  if (sent.isWithdrawn !== true) renewIfRenamed(context, sent);
  const attempt = await advance(context, sent);
  if (attempt.kind !== 'done') return attempt;
  data.sent = data.sent.filter((other) => other !== sent);
  return sent.hasLapsed === true ? attemptOf(impossible(t.direct.isGone)) : DONE;
}

/** An heir accepts only the name that the log has, and the lost device may have changed it before this one heard of that. */
function renewIfRenamed(context: PeopleContext, sent: SentInvitation): void {
  const { earlier, person } = sent;
  const { carrier, target } = groupsOf(context, sent);
  if (earlier === undefined || target === undefined || carrier === undefined) return;
  const name = recordedNameOf({ carrier: target, person: earlier.person }) ?? earlier.name;
  if (name !== earlier.name)
    addInvitation(context, target, { carrier, person }, { ...earlier, name });
}

/** Takes the steps that are possible now. */
async function advance(context: PeopleContext, sent: SentInvitation): Promise<Attempt> {
  const { carrier, target } = groupsOf(context, sent);
  if (![sent.group, sent.carrier].every((origin) => isStillMember(context, origin)))
    sent.isWithdrawn = true;
  sent.inviteKey ??= target && unrecordedInviteOf(context, sent, target);
  if (sent.isWithdrawn === true) return withdraw(context, sent);
  if (target === undefined || carrier === undefined) return WAITING;
  const addressee = { carrier, person: sent.person };
  const member = addresseeIn(context, target, addressee, sent);
  if (member !== undefined)
    rememberJoin(context, addressee, { carrier: target, person: member.key });
  const invite = target.peer.membership.invites().find(({ key }) => key === sent.inviteKey);
  const hasLeft = personsOf(target.status.members).some(
    (one) => invite !== undefined && one.invitedWith === invite.key && isFormerMember(one),
  );
  const isVoid =
    deviceKeysOf(addressee).length === 0 ||
    (member === undefined && (hasLeft || (invite?.isRevoked === true && invite.used === 0)));
  const isDone =
    sent.earlier === undefined
      ? member !== undefined
      : !isVoid && (await advanceReturn(target, sent.earlier, member));
  // An answer that was given in time counts, however late this device reads it.
  const hasAllAnswers =
    target.status.mailbox?.isFetching !== true &&
    target.status.progress === null &&
    (sent.earlier === undefined ||
      (target.status.established && target.peer.status().pendingCount === 0));
  const isOverdue = wallNow() > sent.until + (hasAllAnswers ? INVITE_GRACE_MS : LIFETIME_MS);
  if (sent.unsentNote !== undefined && isNoteHandedOff(carrier, sent.unsentNote))
    delete sent.unsentNote;
  if (!isVoid && !isDone && !isOverdue) {
    const isTold = await tell(context, sent, { target, addressee, member });
    ring(context, sent, carrier);
    // No change of the members shows that a note has left, or that an heir's rights can be passed on now.
    const isClaimed = member && sent.earlier && hasClaimed(target, member, sent.earlier);
    return isTold && sent.unsentNote === undefined && isClaimed !== true ? WAITING : LATER;
  }
  const isUnsent = sent.told.length === 0 || sent.unsentNote !== undefined;
  if (!isVoid && member === undefined && isUnsent) sent.hasLapsed = true;
  // An addressee who has answered needs no word.
  if (
    member !== undefined &&
    (sent.earlier === undefined || hasClaimed(target, member, sent.earlier))
  )
    sent.told = [];
  sent.isWithdrawn = true;
  return withdraw(context, sent);
}

/** The app may have been closed after it had made the invite, and before it stored its key. */
function unrecordedInviteOf(
  { store }: PeopleContext,
  sent: SentInvitation,
  { peer }: ActiveMembership,
): InviteKey | undefined {
  const isFree = (key: InviteKey): boolean => store.data.sent.every((one) => one.inviteKey !== key);
  return peer.membership
    .invites()
    .find(({ key, link, until }) => link !== null && until === sent.until && isFree(key))?.key;
}

function rememberJoin({ store }: PeopleContext, invited: Contact, joiner: Contact): void {
  const pair: [string, string] = [markOf(invited), markOf(joiner)];
  if (!store.data.joined.some((known) => isDeepEqual(known, pair))) store.data.joined.push(pair);
}

function hasClaimed({ status }: ActiveMembership, heir: MemberPerson, earlier: Earlier): boolean {
  return devicesOf(heir.key, status.members)[0]?.claimsToBe === earlier.person;
}

/** The addressee as a member of the target, whether by this invitation or otherwise. */
function addresseeIn(
  { book }: PeopleContext,
  target: ActiveMembership,
  addressee: Contact,
  { earlier, inviteKey }: SentInvitation,
): MemberPerson | undefined {
  const linked = book
    .everywhere(addressee)
    .filter(({ carrier }) => carrier.origin === target.origin);
  return personsOf(target.status.members)
    .filter((member) => isCurrentMember(member) && member.key !== earlier?.person)
    .find(
      ({ invitedWith, key }) =>
        (inviteKey !== undefined && invitedWith === inviteKey) ||
        linked.some(({ person }) => person === key),
    );
}

/** Resolves with whether nothing is left to do: the heir has inherited, or an admin has decided otherwise. */
async function advanceReturn(
  target: ActiveMembership,
  earlier: Earlier,
  heir: MemberPerson | undefined,
): Promise<boolean> {
  const { peer, status } = target;
  const isRemoved = personsOf(status.members).some(
    ({ excluded, key }) => key === earlier.person && excluded === true,
  );
  if (selfMemberOf(status)?.admin !== true || (isRemoved && earlier.isRemoved !== true))
    return true;
  if (heir === undefined || !hasClaimed(target, heir, earlier)) return false;
  // Once, and only rights that no admin has taken since.
  const passesRights =
    earlier.passesRights && (isRemoved || peer.persons.standingOf(earlier.person).isAdmin);
  if (passesRights && !(await peer.membership.setAdmin({ who: heir.key, isAdmin: true })).ok)
    return false;
  earlier.passesRights = false;
  if (isRemoved) return true;
  return (await peer.membership.removeMember({ who: earlier.person, replacedBy: heir.key })).ok;
}

interface Parties {
  readonly target: ActiveMembership;
  readonly addressee: Contact;
  readonly member: MemberPerson | undefined;
}

/** Sends the note to each of the addressee's devices once. Resolves with false if a write has failed. */
async function tell(
  { labels, pages, pushes, store }: PeopleContext,
  sent: SentInvitation,
  { addressee, member, target }: Parties,
): Promise<boolean> {
  const { carrier, person } = addressee;
  const { earlier, group, id, until } = sent;
  const devices = currentDevicesOf(person, carrier.status);
  const to = devices.map(({ key }) => key).filter((key) => !sent.told.includes(key));
  if (pages?.isServing(carrier.session.ref) === true && devices.some(({ learner }) => learner))
    await pages.serve(target.session.ref);
  if (to.length === 0) return true;
  if (!(await store.whenDurable())) return false;
  const link = member === undefined ? await linkFor(sent, target) : undefined;
  if (link === null) return false;
  if (sent.inviteKey !== undefined) labels.trackInvite(addressee, sent.inviteKey);
  // The invite's key must be on the disk before its link leaves, or it could not be taken back.
  if (!(await store.whenDurable())) return false;
  const { choice } = carrier.session.closing;
  const isSuccessor = choice?.kind === 'succession' && choice.isOn && choice.successor === group;
  const note = await sendNote(
    carrier,
    {
      kind: 'invitation',
      id,
      group,
      link,
      until,
      earlier: earlier && { person: earlier.person, name: earlier.name },
      ...(isSuccessor && { isSuccessor }),
    },
    to,
  );
  if (note === null) return false;
  if (sent.told.length === 0) sent.unsentNote = note;
  sent.told.push(...to);
  const rings = to.filter((key) => pushes.tryTake(key)).map((device) => ({ device, note }));
  sent.rings = [...(sent.rings ?? []), ...rings];
  return true;
}

/** The peer rings each device once. */
function ring({ store }: PeopleContext, sent: SentInvitation, carrier: ActiveMembership): void {
  const { group, rings = [] } = sent;
  const isDue = (): boolean => sent.isWithdrawn !== true && store.data.sent.includes(sent);
  for (const { device, note } of rings)
    carrier.peer.pushSender.notifyDirect(device, {
      news: { kind: 'added', chat: group },
      note,
      isDue,
    });
}

async function linkFor(sent: SentInvitation, { peer }: ActiveMembership): Promise<string | null> {
  const known = peer.membership.invites().find(({ key }) => key === sent.inviteKey);
  if (known !== undefined) return known.link;
  const made = await peer.membership.makeInvite({ uses: 1, until: sent.until });
  if (!made.ok) return null;
  sent.inviteKey = made.value.key;
  return made.value.link;
}

/** Revokes the invite, and tells the addressee. */
async function withdraw(context: PeopleContext, sent: SentInvitation): Promise<Attempt> {
  const { carrier, target } = groupsOf(context, sent);
  const invite = target?.peer.membership.invites().find(({ key }) => key === sent.inviteKey);
  const isRevoked =
    target === undefined
      ? !isStillMember(context, sent.group)
      : invite === undefined ||
        invite.isRevoked ||
        invite.used > 0 ||
        (await target.peer.membership.revokeInvite({ inviteKey: invite.key })).ok;
  if (carrier !== undefined && sent.told.length > 0) {
    const note = await sendNote(carrier, { kind: 'withdrawal', id: sent.id }, sent.told);
    if (note !== null) sent.told = [];
  }
  if (isRevoked && (sent.told.length === 0 || !isStillMember(context, sent.carrier))) return DONE;
  return target === undefined || carrier === undefined ? WAITING : LATER;
}
