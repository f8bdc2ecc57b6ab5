/** Closes the chats with each person whom an admin has locked out or replaced. Nothing moves to the new person, whom only the admin vouches for. */
import type { PersonKey } from '../../../shared/model.ts';
import { devicesOf } from '../../../shared/persons.ts';
import type { GroupSession } from '../../groups/session/group-session.ts';
import { type AddressBook, lockerOf, nameOf } from '../common/address-book.ts';
import type { Contact } from '../common/through-carrier.ts';
import { type ChatFinder, contactsIn } from './chat-finder.ts';

export function closeLostChats(finder: ChatFinder, sessions: readonly GroupSession[]): void {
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

export function lockedOutIn(finder: ChatFinder): readonly (Contact & { locker: PersonKey })[] {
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
