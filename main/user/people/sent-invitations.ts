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
  type InviteView,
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
): void {
  const { jobs, settingsStore, store } = context;
  const sent = {
    id: hexOf(secureRandomBytes(16)),
    group,
    carrier: carrier.origin,
    person,
    // Unique, since it identifies an invite whose key was not stored before a kill.
    until: Math.max(wallNow() + LIFETIME_MS, ...store.head.sent.map(({ until }) => until + 1)),
    told: [],
    ...(earlier && { earlier }),
  };
  settingsStore.store.batch(() => {
    for (const older of store.head.sent)
      if (earlier && older.group === group && older.earlier?.person === earlier.person)
        takeBack(context, older);
    store.change({ sent: [...store.head.sent, sent] });
    jobs.add(jobFor(sent));
  });
}

/** The invitation's job revokes the invite, and tells the addressee. Call it within a scope of the store. */
export function takeBack({ jobs, store }: PeopleContext, sent: SentInvitation): void {
  store.changeSent(sent, { isWithdrawn: true });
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
): void {
  const isKnown = context.store.head.sent.some(
    (sent) =>
      sent.group === target.origin &&
      sent.isWithdrawn !== true &&
      sent.carrier === contact.carrier.origin &&
      sent.person === contact.person &&
      isDeepEqual(sent.earlier, earlier),
  );
  if (!isKnown) addInvitation(context, target, contact, earlier);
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
  return context.store.head.sent.flatMap((sent) => {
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
  const { store } = context;
  const sent = store.sentWith(job.invitation);
  if (sent === undefined) return DONE;
  if (sent.isWithdrawn !== true) renewIfRenamed(context, sent);
  const attempt = await advance(context, sent);
  if (attempt.kind !== 'done') return attempt;
  const hasLapsed = store.sentWith(sent.id)?.hasLapsed === true;
  store.change({ sent: store.head.sent.filter(({ id }) => id !== sent.id) });
  return hasLapsed ? attemptOf(impossible(t.direct.isGone)) : DONE;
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
  const { store } = context;
  const { carrier, target } = groupsOf(context, sent);
  const isInBoth = [sent.group, sent.carrier].every((origin) => isStillMember(context, origin));
  const inviteKey = sent.inviteKey ?? (target && unrecordedInviteOf(context, sent, target));
  sent = store.changeSent(sent, { inviteKey, ...(!isInBoth && { isWithdrawn: true }) });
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
  const isDone = !isVoid && (await advanceJoin(context, sent, target, member));
  // An answer that was given in time counts, however late this device reads it.
  const hasAllAnswers =
    target.status.mailbox?.isFetching !== true &&
    target.status.progress === null &&
    (sent.earlier === undefined ||
      (target.status.established && target.peer.status().pendingCount === 0));
  const isOverdue = wallNow() > sent.until + (hasAllAnswers ? INVITE_GRACE_MS : LIFETIME_MS);
  if (sent.unsentNote !== undefined && isNoteHandedOff(carrier, sent.unsentNote))
    sent = store.changeSent(sent, { unsentNote: undefined });
  if (!isVoid && !isDone && !isOverdue) {
    const isTold = await tell(context, sent, { target, addressee, member });
    sent = store.sentWith(sent.id) ?? sent;
    ring(context, sent, carrier);
    // No change of the members shows that a note has left, or that an heir's rights can be passed on now.
    const isClaimed = member && sent.earlier && hasClaimed(target, member, sent.earlier);
    return isTold && sent.unsentNote === undefined && isClaimed !== true ? WAITING : LATER;
  }
  const isUnsent = sent.told.length === 0 || sent.unsentNote !== undefined;
  const hasLapsed = !isVoid && member === undefined && isUnsent;
  // An addressee who has answered needs no word.
  const hasAnswered = member && (!sent.earlier || hasClaimed(target, member, sent.earlier));
  const ending = { ...(hasLapsed && { hasLapsed }), ...(hasAnswered && { told: [] }) };
  return withdraw(context, store.changeSent(sent, { ...ending, isWithdrawn: true }));
}

/** The app may have been closed after it had made the invite, and before it stored its key. */
function unrecordedInviteOf(
  { store }: PeopleContext,
  sent: SentInvitation,
  { peer }: ActiveMembership,
): InviteKey | undefined {
  const isFree = (key: InviteKey): boolean => store.head.sent.every((one) => one.inviteKey !== key);
  return peer.membership
    .invites()
    .find(({ key, link, until }) => link !== null && until === sent.until && isFree(key))?.key;
}

function rememberJoin({ store }: PeopleContext, invited: Contact, joiner: Contact): void {
  const pair: [string, string] = [markOf(invited), markOf(joiner)];
  const { joined } = store.head;
  if (!joined.some((known) => isDeepEqual(known, pair)))
    store.change({ joined: [...joined, pair] });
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

/** Resolves with whether nothing is left to do: the addressee has joined, and as an heir has inherited, unless an admin has decided otherwise. */
async function advanceJoin(
  { store }: PeopleContext,
  sent: SentInvitation,
  target: ActiveMembership,
  heir: MemberPerson | undefined,
): Promise<boolean> {
  const [{ earlier }, { peer, status }] = [sent, target];
  if (earlier === undefined) return heir !== undefined;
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
  store.changeSent(sent, { earlier: { ...earlier, passesRights: false } });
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
  { labels, pages, pushes, settingsStore, store }: PeopleContext,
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
  if (!(await settingsStore.store.whenDurable())) return false;
  const invite = member === undefined ? await inviteFor(sent, target) : undefined;
  if (invite === null || invite?.link === null) return false;
  const { inviteKey } = store.changeSent(sent, { inviteKey: invite?.key ?? sent.inviteKey });
  if (inviteKey !== undefined) labels.trackInvite(addressee, inviteKey);
  // The invite's key must be on the disk before its link leaves, or it could not be taken back.
  if (!(await settingsStore.store.whenDurable())) return false;
  const { choice } = carrier.session.closing;
  const isSuccessor = choice?.kind === 'succession' && choice.isOn && choice.successor === group;
  const note = await sendNote(
    carrier,
    {
      kind: 'invitation',
      id,
      group,
      link: invite?.link,
      until,
      earlier: earlier && { person: earlier.person, name: earlier.name },
      ...(isSuccessor && { isSuccessor }),
    },
    to,
  );
  if (note === null) return false;
  const rings = to.filter((key) => pushes.tryTake(key)).map((device) => ({ device, note }));
  store.changeSent(sent, {
    ...(sent.told.length === 0 && { unsentNote: note }),
    told: [...sent.told, ...to],
    rings: [...(sent.rings ?? []), ...rings],
  });
  return true;
}

/** The peer rings each device once. */
function ring({ store }: PeopleContext, sent: SentInvitation, carrier: ActiveMembership): void {
  const { group, rings = [] } = sent;
  const isDue = (): boolean =>
    store.head.sent.some(({ id, isWithdrawn }) => id === sent.id && isWithdrawn !== true);
  for (const { device, note } of rings)
    carrier.peer.pushSender.notifyDirect(device, {
      news: { kind: 'added', chat: group },
      note,
      isDue,
    });
}

async function inviteFor(
  sent: SentInvitation,
  { peer }: ActiveMembership,
): Promise<Pick<InviteView, 'key' | 'link'> | null> {
  const known = peer.membership.invites().find(({ key }) => key === sent.inviteKey);
  if (known !== undefined) return known;
  const made = await peer.membership.makeInvite({ uses: 1, until: sent.until });
  return made.ok ? made.value : null;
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
    if (note !== null) sent = context.store.changeSent(sent, { told: [] });
  }
  if (isRevoked && (sent.told.length === 0 || !isStillMember(context, sent.carrier))) return DONE;
  return target === undefined || carrier === undefined ? WAITING : LATER;
}
