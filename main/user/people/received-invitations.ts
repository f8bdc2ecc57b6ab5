/** Receives invitations to groups, and carries out the user's answers. Until the user accepts, nothing leaves this device. */
import { currentDevicesOf } from '../../../shared/direct-partner.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { ReceivedInvitationView } from '../../../shared/ipc/people.ts';
import type { PeerError, PeerKey, PersonKey } from '../../../shared/model.ts';
import { personOf, selfMemberOf } from '../../../shared/persons.ts';
import { ok, type Result } from '../../../shared/util/result.ts';
import { parseInvite } from '../../peer/keys/invite.ts';
import { hexOf } from '../../util/bytes.ts';
import { wallNow } from '../../util/clock.ts';
import { notReady } from '../../groups/error-text.ts';
import { isRefusedJoin, joinsTo } from '../../groups/joins.ts';
import { joinTargetOf } from '../../groups/opener/join-target.ts';
import type { GroupSession } from '../../groups/session/group-session.ts';
import type { ActiveMembership } from '../common/active-membership.ts';
import { type Contact, joinThrough, recordedNameOf } from '../common/through-carrier.ts';
import { personViewOf } from '../common/address-book.ts';
import {
  type Attempt,
  attemptAtGroup,
  attemptOf,
  DONE,
  impossible,
  LATER,
  resultOf,
  WAITING,
} from '../jobs/attempt.ts';
import type { JobOf } from '../jobs/job.ts';
import { isStillMember, type PeopleContext } from './people-context.ts';
import type { NoteOfKind } from './people-note.ts';
import type { PeopleInbox, StoredInvitation } from './people-store.ts';
import { LIFETIME_MS } from './sent-invitations.ts';
import { followSuccessor } from './succeeded-groups.ts';

/** How many of one person's invitations through one group are shown, the newest ones. The next shows once one is answered. */
const SHOWN_PER_SENDER_MAX = 3;
/** How many are stored. Coming back takes one for each group. */
const STORED_PER_SENDER_MAX = 128;

type Acceptance = JobOf<'acceptance'>;

/** What the user answers with one tap: an invitation, or all of one admin's invitations to come back. */
export interface Offer {
  readonly sender: Contact;
  readonly invitations: readonly [StoredInvitation, ...StoredInvitation[]];
}

export function withInvitation(
  inbox: PeopleInbox,
  { status }: ActiveMembership,
  author: PeerKey,
  note: NoteOfKind<'invitation'>,
): PeopleInbox {
  const { earlier, group, id, link, until } = note;
  if (until < wallNow() || (link !== undefined && !parseInvite(link).ok)) return inbox;
  if (inbox.invitations.some((known) => known.id === id)) return inbox;
  const sender = personOf(author, status.members);
  const dropped = inbox.invitations
    .filter((known) => personOf(known.author, status.members) === sender)
    .slice(0, 1 - STORED_PER_SENDER_MAX);
  const kept = inbox.invitations.filter((known) => !dropped.includes(known));
  const added = { id, group, link, until, earlier, isSuccessor: note.isSuccessor, author };
  return { ...inbox, invitations: [...kept, { ...added, isOpen: true }] };
}

/** Call {@link closeSettled} first. */
export function offersOf(context: PeopleContext): readonly Offer[] {
  return context.book.groups.flatMap((carrier) => {
    const open = context.store.inboxOf(carrier.origin).invitations.filter(({ isOpen }) => isOpen);
    const senderOf = ({ author }: StoredInvitation): PersonKey =>
      personOf(author, carrier.status.members);
    return [...new Set(open.map(senderOf))].flatMap((person) =>
      offersFrom(
        context,
        { carrier, person },
        open.filter((one) => senderOf(one) === person),
      ),
    );
  });
}

function offersFrom(
  context: PeopleContext,
  sender: Contact,
  all: readonly StoredInvitation[],
): readonly Offer[] {
  const { book } = context;
  if (book.isBlocked(sender)) return [];
  const devices = currentDevicesOf(sender.person, sender.carrier.status);
  const current = all.filter(({ author }) => devices.some(({ key }) => key === author));
  const plain = current.filter(({ earlier }) => earlier === undefined).slice(-SHOWN_PER_SENDER_MAX);
  const [first, ...others] = current.filter((one) => isValidReturn(context, sender, one));
  const offers = plain.map((invitation): Offer => ({ sender, invitations: [invitation] }));
  const mayConfirm = first !== undefined && devices.some(({ admin }) => admin === true);
  return mayConfirm ? [{ sender, invitations: [first, ...others] }, ...offers] : offers;
}

/** In a group that the user is in, the sender must be an admin, and the earlier member must be locked out and have the name that is shown. */
function isValidReturn(
  context: PeopleContext,
  sender: Contact,
  invitation: StoredInvitation,
): boolean {
  const { earlier } = invitation;
  const session = sessionOf(context, invitation);
  if (earlier === undefined) return false;
  if (session === null || session.phase.kind === 'joining') return true;
  const there = context.book.everywhere(sender).find(({ carrier }) => carrier.session === session);
  if (there === undefined) return false;
  const { status } = there.carrier;
  return (
    currentDevicesOf(there.person, status).some(({ admin }) => admin === true) &&
    currentDevicesOf(earlier.person, status).length === 0 &&
    hasName(there.carrier, earlier)
  );
}

function hasName(
  group: ActiveMembership,
  { name, person }: NonNullable<StoredInvitation['earlier']>,
): boolean {
  return recordedNameOf({ carrier: group, person }) === name;
}

/** It names each of the offer's invitations. Their ids are the sender's choice, and unique only within the carrier. */
function offerIdOf({ invitations, sender }: Offer): string {
  return [sender.carrier.origin, ...invitations.map(({ id }) => id)].join();
}

/** Offers with one subject share a card. It is the group that the link leads to, since `group` is only the sender's word. */
export function subjectOf(offer: Offer): string {
  const [{ earlier, link = '' }] = offer.invitations;
  const parsed = parseInvite(link);
  return earlier === undefined && parsed.ok ? hexOf(parsed.value.groupId) : offerIdOf(offer);
}

/** What is still open of the offer that was shown under this id. Invitations arrive one by one, so it may have grown since. */
export function shownOffer(context: PeopleContext, offerId: string): Offer | null {
  const [origin, ...ids] = offerId.split(',');
  for (const { invitations, sender } of offersOf(context)) {
    const [first, ...others] = invitations.filter(({ id }) => ids.includes(id));
    if (first !== undefined && sender.carrier.origin === origin)
      return { sender, invitations: [first, ...others] };
  }
  return null;
}

export function offerViewOf(context: PeopleContext, offer: Offer): ReceivedInvitationView {
  const { invitations, sender } = offer;
  const { earlier } =
    invitations.find(({ group }) => group === sender.carrier.origin) ?? invitations[0];
  const groupNames = invitations.map((invitation) => {
    const groupName =
      sessionOf(context, invitation)?.card().name ??
      joinTargetOf({ inviteLink: invitation.link ?? null }).parsedLink?.groupName ??
      '';
    const name = invitation.earlier?.name;
    return name === undefined || name === earlier?.name
      ? groupName
      : t.contacts.as(groupName, name);
  });
  return {
    id: offerIdOf(offer),
    from: personViewOf(sender),
    groupNames,
    joinsAs: selfMemberOf(sender.carrier.status)?.name ?? '',
    ...(earlier && { earlierName: earlier.name }),
    ...(isSuccessor(invitations[0]) && { isSuccessor: true }),
  };
}

/** The card of an invitation to come back would not say that a group closes. */
function isSuccessor(invitation: StoredInvitation): boolean {
  return invitation.isSuccessor === true && invitation.earlier === undefined;
}

/** The user's membership in the invitation's group, or their pending join to it. */
function sessionOf(
  { manager, settingsStore }: PeopleContext,
  { group, link }: StoredInvitation,
): GroupSession | null {
  const target = joinTargetOf({ inviteLink: link ?? null });
  const linked = target.parsedLink && manager.findByGroupId(hexOf(target.parsedLink.groupId));
  const inviteKey = target.parsedLink?.bearerInvite.invite.key;
  const join = joinsTo(settingsStore, target).find(
    (one) =>
      joinTargetOf(one).parsedLink?.bearerInvite.invite.key === inviteKey ||
      !isRefusedJoin({ manager, settingsStore }, one),
  );
  return manager.findByGroupId(group) ?? linked ?? manager.get(join?.ref ?? '');
}

/** Drops the invitations that have expired, and closes those that are answered or offer nothing any more. */
export function closeSettled(context: PeopleContext): void {
  const [{ store }, { synced }] = [context, context.settingsStore];
  for (const [origin, { invitations }] of store.inboxes.entries()) {
    store.changeInbox(origin, {
      invitations: invitations.filter(({ until }) => until >= wallNow()),
    });
    store.closeInvitations(
      origin,
      (one) => synced.get(origin, 'isAnswered', one.id) !== undefined || isSettled(context, one),
    );
  }
}

/** The user may have accepted on another device, or another member's invitation. */
function isSettled(context: PeopleContext, invitation: StoredInvitation): boolean {
  const { earlier, link } = invitation;
  const session = sessionOf(context, invitation);
  if (session === null) return link === undefined;
  const isClaimDue = context.jobs
    .of('claim')
    .some(
      ({ name, person, ref }) =>
        ref === session.ref && person === earlier?.person && name === earlier.name,
    );
  return (
    earlier === undefined ||
    isClaimDue ||
    selfMemberOf(session.lastStatus)?.claimsToBe === earlier.person
  );
}

export function markAnswered(context: PeopleContext, { invitations, sender }: Offer): void {
  const [{ origin }, ids] = [sender.carrier, invitations.map(({ id }) => id)];
  context.settingsStore.store.batch(() => {
    context.store.closeInvitations(origin, ({ id }) => ids.includes(id));
    for (const id of ids) context.settingsStore.synced.set(origin, 'isAnswered', id, true);
  });
}

/** Begins the joins, under the name that the sender has ticked, and resolves with the first group. An invitation whose join fails stays open. */
export async function accept(
  context: PeopleContext,
  { invitations, sender }: Offer,
): Promise<Result<GroupRef | null, PeerError>> {
  const jobs = invitations.map(
    ({ id }) => ({ kind: 'acceptance', group: sender.carrier.origin, invitation: id }) as const,
  );
  const begun = await context.jobs.begin(jobs);
  if (!begun.ok) return begun;
  const outcomes = begun.value.map(resultOf);
  return outcomes.find((outcome) => !outcome.ok) ?? outcomes[0] ?? notReady(t.direct.isGone);
}

export async function joinInvited(context: PeopleContext, job: Acceptance): Promise<Attempt> {
  const carrier = context.book.groupWith(job.group);
  if (carrier === undefined && isStillMember(context, job.group)) return LATER;
  const invitation = context.store
    .inboxOf(job.group)
    .invitations.find(({ id }) => id === job.invitation);
  if (carrier === undefined || invitation === undefined)
    return attemptAtGroup(impossible(t.direct.isGone));
  const { author, earlier, isOpen, link = '', until } = invitation;
  const sender = { carrier, person: personOf(author, carrier.status.members) };
  const session = sessionOf(context, invitation);
  const parsed = parseInvite(link);
  const joined =
    session !== null
      ? ok(session.ref)
      : parsed.ok && isOpen
        ? await joinThrough(context, sender, parsed.value, earlier?.name)
        : impossible(t.direct.isGone);
  if (joined.ok && isSuccessor(invitation)) followSuccessor(carrier, invitation.group);
  if (joined.ok && isOpen)
    context.settingsStore.store.batch(() => {
      if (earlier !== undefined)
        context.jobs.add({ kind: 'claim', ref: joined.value, ...earlier, until });
      markAnswered(context, { sender, invitations: [invitation] });
    });
  return attemptAtGroup(joined);
}

/** Takes the earlier name, and claims the earlier seats, as soon as the group's log shows that the earlier person has that name. */
export async function writeClaim(
  { book, manager }: PeopleContext,
  claim: JobOf<'claim'>,
): Promise<Attempt> {
  const { name, person, ref, until } = claim;
  if (manager.get(ref)?.hasMembershipEnded !== false) return DONE;
  const group = book.groups.find(({ session }) => session.ref === ref);
  const self = selfMemberOf(group?.status ?? null);
  if (group === undefined || self === null || !hasName(group, claim))
    return wallNow() < until + LIFETIME_MS ? WAITING : attemptOf(impossible(t.direct.isGone));
  const renamed = self.name === name ? ok(null) : await group.peer.info.renameSelf({ name });
  if (!renamed.ok) return attemptOf(renamed);
  return (await group.peer.persons.claimToBe(person)) ? DONE : LATER;
}
