/** Closes the chats with each person whom an admin has locked out or replaced. Nothing moves to the new person, whom only the admin vouches for. */
import type { PersonKey } from '../../../shared/model.ts';
import { devicesOf, personKeyOf, retirementOf } from '../../../shared/persons.ts';
import type { GroupSession } from '../../groups/session/group-session.ts';
import { openMembershipOf } from '../common/active-membership.ts';
import { type AddressBook, contactsIn, lockerOf, nameOf } from '../common/address-book.ts';
import type { Contact } from '../common/through-carrier.ts';
import type { ChatFinder } from './chat-finder.ts';

type LockedOut = Contact & { readonly locker: PersonKey };

export function closeLostChats(finder: ChatFinder, sessions: readonly GroupSession[]): void {
  closeOwnLostChats(finder, sessions);
  for (const lost of lockedOutIn(finder)) {
    const { carrier, locker, person } = lost;
    const group = carrier.session.ref;
    const heir = devicesOf(person, carrier.status.members).find(
      (one) => one.replacedBy,
    )?.replacedBy;
    const admin = nameOf({ carrier, person: locker });
    const closed = sessions.filter(({ directChat: { replacement: known } }) => {
      return known?.isLockOut === true && known.group === group && known.who === person;
    });
    const open = [lost, ...stillMemberAs(finder.book, lost, heir)].flatMap((contact) =>
      devicesOf(contact.person, contact.carrier.status.members).flatMap(({ key }) =>
        finder.sessionsWithDevice(contact.carrier, key),
      ),
    );
    for (const { directChat } of [...open, ...closed]) {
      if (heir === undefined) directChat.onPartnerLockedOut({ admin, group, who: person });
      else directChat.onPartnerReplaced({ admin, group, who: heir });
    }
  }
}

/** Closes the chats of a device that is locked out itself, with the members of that group. Their apps close them too. */
function closeOwnLostChats(finder: ChatFinder, sessions: readonly GroupSession[]): void {
  for (const { carrier, locker, person: who } of ownLockOutsIn(sessions)) {
    const admin = nameOf({ carrier, person: locker });
    for (const { key } of carrier.status.members)
      for (const { directChat } of finder.sessionsWithDevice(carrier, key))
        directChat.onPartnerLockedOut({ admin, group: carrier.session.ref, who, isOwn: true });
  }
}

export function ownLockOutsIn(sessions: readonly GroupSession[]): readonly LockedOut[] {
  return sessions
    .filter(({ lastStatus }) => retirementOf(lastStatus) === 'lockedOut')
    .flatMap((session) => openMembershipOf(session) ?? [])
    .flatMap((carrier) => {
      const self = { carrier, person: personKeyOf(carrier.status) };
      const locker = lockerOf(self);
      return locker === undefined ? [] : { ...self, locker };
    });
}

export function lockedOutIn(finder: ChatFinder): readonly LockedOut[] {
  return contactsIn(finder.groups).flatMap((contact) => {
    const locker = lockerOf(contact);
    return locker === undefined ? [] : { ...contact, locker };
  });
}

/** The lost devices in the groups that have not locked them out. None if an admin has confirmed that one was found again. */
function stillMemberAs(book: AddressBook, lost: Contact, heir?: PersonKey): readonly Contact[] {
  const same = book.everywhere(lost);
  if (same.some(({ person }) => person === heir)) return [];
  return same.filter((contact) => contact.carrier !== lost.carrier && book.isLost(contact));
}
