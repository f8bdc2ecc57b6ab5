/** Closes the chats with each person whom an admin has locked out or replaced. Nothing moves to the new person, whom only the admin vouches for. */
import { devicesOf, personsOf } from '../../../shared/persons.ts';
import type { GroupSession } from '../session/group-session.ts';
import { lockerOf, nameOf } from '../user/address-book.ts';
import type { ChatFinder } from './chat-finder.ts';

export function closeLostChats(finder: ChatFinder, sessions: readonly GroupSession[]): void {
  for (const carrier of finder.groups) {
    const { members } = carrier.status;
    const group = carrier.session.ref;
    for (const { key: person } of personsOf(members)) {
      const locker = lockerOf({ carrier, person });
      if (locker === undefined) continue;
      const devices = devicesOf(person, members);
      const heir = devices.find(({ replacedBy }) => replacedBy !== undefined)?.replacedBy;
      const admin = nameOf({ carrier, person: locker });
      const closed = sessions.filter(({ directChat: { replacement: known } }) => {
        return known?.isLockOut === true && known.group === group && known.who === person;
      });
      const open = devices.flatMap(({ key }) => finder.sessionsWithDevice(carrier, key));
      for (const { directChat } of [...open, ...closed]) {
        if (heir === undefined) directChat.onPartnerLockedOut({ admin, group, who: person });
        else directChat.onPartnerReplaced({ admin, group, who: heir });
      }
    }
  }
}
