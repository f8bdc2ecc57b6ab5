/** Looks up the user's direct chats with a group member, and that member's invitations, regardless of the group in which they began. */
import { currentDevicesOf, partnerOf } from '../../../shared/direct-partner.ts';
import {
  firstDeviceOf,
  isFormerMember,
  type PeerKey,
  personKeyFrom,
} from '../../../shared/model.ts';
import { devicesOf, personOf, personKeyOf } from '../../../shared/persons.ts';
import { bytesOfBase64Url } from '../../../shared/util/base64.ts';
import { lazy, lazyFor } from '../../../shared/util/lazy.ts';
import { AliasIndex, type AliasStatement } from '../../peer/keys/alias.ts';
import { hexOf } from '../../util/bytes.ts';
import { indexed } from '../../util/indexed.ts';
import { joinTargetOf } from '../../groups/opener/join-target.ts';
import type { LazyDeviceService } from '../devices/lazy-device-service.ts';
import type { GroupSession } from '../../groups/session/group-session.ts';
import {
  allActiveMemberships,
  openMembershipOf,
  type ActiveMembership,
} from '../common/active-membership.ts';
import { AddressBook, contactsIn, isSameContact } from '../common/address-book.ts';
import { isLostDevice } from '../common/identity.ts';
import type { ServiceDeps } from '../common/lazy-service.ts';
import { type Contact, deviceKeysOf, recordedNameOf } from '../common/through-carrier.ts';
import type { DirectStore, ChatInvitation } from './direct-store.ts';

/** An invitation with its sender. */
export interface ReceivedInvitation extends Contact {
  /** As it is stored at the time of reading, so an answer shows in a finder that was made before it. */
  readonly invitation: ChatInvitation;
}

/**
 * - `joined`: both people are in it.
 * - `inviting`: the user has begun it, and the other person has not joined.
 * - `joining`: the user has accepted it, and waits for admission or for its history.
 */
export type DirectChatStage = 'joined' | 'inviting' | 'joining';

export interface FoundChat {
  readonly session: GroupSession;
  readonly origin: string;
  readonly stage: DirectChatStage;
}

const STAGES_BEST_FIRST: readonly DirectChatStage[] = ['joined', 'inviting', 'joining'];

export interface ChatFinderDeps extends ServiceDeps {
  readonly directStore: DirectStore;
  readonly devices: Pick<LazyDeviceService, 'isUntrusted'>;
}

/** A snapshot of the user's groups; make a new one after each change. */
export class ChatFinder {
  readonly book: AddressBook;
  /** The open groups, excluding direct chats. */
  readonly groups: readonly ActiveMembership[];
  readonly chats: readonly ActiveMembership[];
  /** The invitations of people who are still members. */
  readonly received: readonly ReceivedInvitation[];
  readonly #deps: ChatFinderDeps;
  readonly #everybody = lazy(() => contactsIn(this.groups));
  readonly #byName = lazy(() => indexed(this.#everybody(), (one) => [recordedNameOf(one) ?? '']));
  /** The members of the groups in which the user stays out, or did. */
  readonly #inRefusedGroups = lazy(() =>
    contactsIn(this.groups.filter(({ session }) => session.settings?.stayedOutAt !== undefined)),
  );

  /** It takes over the address book of `earlier` if neither the groups nor the blocks have changed. */
  constructor(deps: ChatFinderDeps, earlier: ChatFinder | null) {
    this.#deps = deps;
    const running = allActiveMemberships(deps.manager);
    const groups = running.filter(({ status }) => status.direct === undefined);
    const { blocks } = deps.directStore;
    const isSame = earlier?.book.isOf(groups, blocks) === true;
    this.book = isSame ? earlier.book : new AddressBook(groups, { blocks });
    this.groups = groups.map(
      (group) => this.book.groups.find(({ session }) => session === group.session) ?? group,
    );
    this.chats = running.filter(({ status }) => status.direct !== undefined);
    this.received = this.groups.flatMap((carrier) =>
      deps.directStore.inboxOf(carrier.origin).invitations.flatMap((invitation) => {
        const person = personOf(invitation.author, carrier.status.members);
        const isMember = deviceKeysOf({ carrier, person }).includes(invitation.author);
        if (!isMember) return [];
        return {
          carrier,
          person,
          get invitation(): ChatInvitation {
            return deps.directStore.invitation(carrier.origin, invitation) ?? invitation;
          },
        };
      }),
    );
  }

  /** The open direct chats, also those that are closed. */
  get allChats(): readonly ActiveMembership[] {
    const closed = this.#deps.manager
      .list()
      .filter(({ directChat, hasMembershipEnded }) => hasMembershipEnded && directChat.isDirect);
    return [
      ...this.chats,
      ...closed.flatMap((session) => openMembershipOf(session, session.currentStatus) ?? []),
    ];
  }

  /** The chats with a contact, the best one first: by stage, then the newest. */
  chatsWith(contact: Contact): readonly FoundChat[] {
    const found = new Map<string, FoundChat>();
    for (const { invitation } of this.#invitationsOf(contact)) {
      const { chat: origin, isAccepted } = invitation;
      const session = isAccepted === true ? this.sessionWithOrigin(origin) : null;
      if (session === null || session.hasMembershipEnded) continue;
      const chat = this.chats.find((candidate) => candidate.origin === origin);
      const stage = chat === undefined ? 'joining' : chatStageOf(chat);
      if (stage !== null) found.set(origin, { session, origin, stage });
    }
    for (const chat of this.chats) {
      const stage = chatStageOf(chat);
      if (stage !== null && !isOrphan(chat) && this.#isWith(chat, contact))
        found.set(chat.origin, { ...chat, stage });
    }
    const joinedAt = ({ session }: FoundChat): number => session.settings?.joinedAt ?? 0;
    const rank = ({ stage }: FoundChat): number => STAGES_BEST_FIRST.indexOf(stage);
    return [...found.values()].sort((a, b) => rank(a) - rank(b) || joinedAt(b) - joinedAt(a));
  }

  /**
   * Whether the chat is with `contact`, by the partner's alias or by the addressee in the chat's first record. That record is trusted only
   * on the founder's own devices, and only if no thief of a device could have written it or used the invite.
   */
  #isWith({ session, origin, peer, status }: ActiveMembership, contact: Contact): boolean {
    const { terms } = peer.direct;
    const aliases = aliasesIn(peer);
    const partner = partnerOf(status);
    if (partner !== null && isAliasOf(contact, aliases, { chat: origin, person: partner.key }))
      return true;
    return (
      terms?.person === contact.person &&
      hexOf(terms.group) === contact.carrier.origin &&
      status.direct?.founder === personKeyOf(status) &&
      !status.members.some(
        ({ key, retired }) => key === firstDeviceOf(personKeyOf(status)) && retired === true,
      ) &&
      !this.#deps.devices.isUntrusted(session.ref)
    );
  }

  /** The running chats and joins with the owner of `device`, which may have been removed from `carrier`. */
  sessionsWithDevice(carrier: ActiveMembership, device: PeerKey): readonly GroupSession[] {
    const chats = this.chats.filter((chat) => {
      const addressee = this.addresseeOf(chat);
      if (addressee?.carrier === carrier)
        return addressee.person === personOf(device, carrier.status.members);
      const person = partnerOf(chat.status)?.key;
      return (
        person !== undefined &&
        aliasesIn(chat.peer).proves({
          chat: chat.origin,
          person,
          origin: carrier.origin,
          device,
        })
      );
    });
    const accepted = this.#deps.directStore
      .inboxOf(carrier.origin)
      .invitations.filter(({ author, isAccepted }) => author === device && isAccepted === true)
      .flatMap(({ chat }) => this.sessionWithOrigin(chat) ?? [])
      .filter(({ peerHandle }) => peerHandle !== null);
    return [...chats.map(({ session }) => session), ...accepted];
  }

  /** The closed chat with a contact who is blocked, or whom another group has locked out or replaced. A new one would be closed as well. */
  closedChatWith(contact: Contact): ActiveMembership | undefined {
    return this.allChats
      .filter(
        ({ session: { closing, directChat } }) =>
          directChat.replacement !== undefined || closing.choice?.isOn === true,
      )
      .find((chat) => this.#isWith(chat, contact));
  }

  /** All invitations from a contact, whatever their state. */
  #invitationsOf(contact: Contact): readonly ReceivedInvitation[] {
    return this.received.filter((received) => isFrom(received, contact));
  }

  usableInvitationsOf(contact: Contact): readonly ReceivedInvitation[] {
    return this.#invitationsOf(contact).filter((received) => this.isUsable(received));
  }

  /** Whether the user can still join with this invitation. */
  isUsable(received: ReceivedInvitation): boolean {
    const { chat, state } = received.invitation;
    return state !== 'closed' && this.sessionWithOrigin(chat) === null && !this.isBlocked(received);
  }

  /** Whether the invitation's sender is blocked, or was after sending it. Its chat may then hold what they have written meanwhile. */
  isBlocked(received: ReceivedInvitation): boolean {
    const choice = this.book.blockOf(received);
    return choice !== undefined && (choice.isOn || received.invitation.sentAt < choice.at);
  }

  /** The session of the user's group with this origin, open or not, or of the pending join to it. */
  sessionWithOrigin(origin: string): GroupSession | null {
    const { manager, settingsStore } = this.#deps;
    const stored =
      settingsStore.groups().find((group) => group.origin === origin) ??
      settingsStore.joins().find((join) => joinTargetOf(join).groupId === origin);
    return stored === undefined ? null : manager.get(stored.ref);
  }

  /** The person to whom the user has addressed a chat; null if the other person has begun it, or its group is not open. */
  addresseeOf({ peer, status }: ActiveMembership): Contact | null {
    const { terms } = peer.direct;
    if (terms === null || status.direct?.founder !== personKeyOf(status)) return null;
    const carrier = this.book.groupWith(hexOf(terms.group));
    return carrier === undefined ? null : { carrier, person: terms.person };
  }

  /**
   * The invitations that prompt the user. Excludes senders with whom the user has also started a chat: the tie-break between the two chats
   * resolves those invitations without a prompt.
   */
  unanswered(): readonly ReceivedInvitation[] {
    const addressees = this.chats
      .filter((chat) => chatStageOf(chat) === 'inviting' && !isOrphan(chat))
      .filter(({ session }) => !this.#deps.devices.isUntrusted(session.ref))
      .flatMap((chat) => this.addresseeOf(chat) ?? []);
    return this.received.filter(
      (received) =>
        received.invitation.state === 'open' &&
        this.isUsable(received) &&
        !addressees.some((contact) => isFrom(received, contact)),
    );
  }

  /** An invitation's sender in each group in which its aliases identify them. */
  sendersOf(received: ReceivedInvitation, among = this.#everybody()): readonly Contact[] {
    return among.filter((contact) => isFrom(received, contact));
  }

  /** The other person of a chat (its invitation's addressee or sender), in the group where the chat began. */
  initialContactOf(chat: ActiveMembership): Contact | null {
    return (
      this.addresseeOf(chat) ??
      this.received.find(({ invitation }) => invitation.chat === chat.origin) ??
      null
    );
  }

  /**
   * The chat's partner as a contact in up to two groups: the group where the chat began, and the shared group most likely to deliver a
   * note. The first is included whenever it is known, because in other groups the partner may lack the alias that identifies the user.
   */
  partnersIn(chat: ActiveMembership): readonly Contact[] {
    const initial = this.initialContactOf(chat);
    const best = this.#likelyPartnersIn(chat)[0];
    const partners = initial === null ? [] : [initial];
    return best === undefined || best.carrier === initial?.carrier ? partners : [...partners, best];
  }

  /** The chat's partner among these members, also in the groups that the partner has left or was removed from. */
  everPartnersIn(chat: ActiveMembership, among = this.#everybody()): readonly Contact[] {
    const person = partnerOf(chat.status)?.key;
    const aliases = aliasesIn(chat.peer);
    const wasPartner = ({ carrier: { origin, status }, person: member }: Contact): boolean =>
      devicesOf(member, status.members).some(
        (device) =>
          person !== undefined &&
          isFormerMember(device) &&
          !isLostDevice(device) &&
          aliases.proves({ chat: chat.origin, person, origin, device: device.key }),
      );
    const current = among.filter((contact) => this.#isWith(chat, contact));
    return [...this.#withInitial(chat, current), ...among.filter(wasPartner)];
  }

  /** The chat's partner as a contact in each group that both people are known to share. */
  allPartnersIn(chat: ActiveMembership): readonly Contact[] {
    return this.#withInitial(chat, this.#likelyPartnersIn(chat));
  }

  #withInitial(chat: ActiveMembership, partners: readonly Contact[]): readonly Contact[] {
    const initial = this.initialContactOf(chat);
    if (initial === null) return partners;
    return [initial, ...partners.filter(({ carrier }) => carrier !== initial.carrier)];
  }

  /**
   * The chat's partner in each group, those first that deliver a note best. An alias can only be tested against a guess, so it is
   * tested against the members who have the partner's name or one of their devices, and against all others only if none of those fits.
   * A refusal of public servers must not be missed, so all members of such a group are tested.
   */
  #likelyPartnersIn(chat: ActiveMembership): readonly Contact[] {
    const isPartner = (contact: Contact): boolean => this.#isWith(chat, contact);
    const initial = this.initialContactOf(chat);
    const partner = partnerOf(chat.status);
    const namesakes = (partner && this.#byName().get(partner.name)) ?? [];
    const known = [...(initial === null ? [] : [initial]), ...namesakes.filter(isPartner)];
    const linked = known.flatMap((contact) => this.book.everywhere(contact)).filter(isPartner);
    const others = linked.length > 0 ? this.#inRefusedGroups() : this.#everybody();
    const rankOf = ({ carrier }: Contact): number => this.book.groups.indexOf(carrier);
    return [...linked, ...others.filter(isPartner)]
      .filter((one, at, all) => all.findIndex((other) => isSameContact(one, other)) === at)
      .sort((a, b) => rankOf(a) - rankOf(b));
  }
}

/** Each index lasts as long as its list, which is replaced when an alias is added. */
const indexOf = lazyFor((aliases: readonly Uint8Array[]) => new AliasIndex(aliases));
const indexOfEncoded = lazyFor(
  (aliases: readonly string[]) => new AliasIndex(aliases.map(bytesOfBase64Url)),
);

/** The aliases of both people in a chat. */
export function aliasesIn({ direct }: ActiveMembership['peer']): AliasIndex {
  return indexOf(direct.aliases);
}

/** A chat's stage; null once the other person has left. */
export function chatStageOf({ session, status }: ActiveMembership): DirectChatStage | null {
  if (session.settings?.hasPartnerLeft === true) return null;
  const partner = partnerOf(status);
  if (partner !== null) return currentDevicesOf(partner.key, status).length > 0 ? 'joined' : null;
  return status.direct?.founder === personKeyOf(status) ? 'inviting' : 'joining';
}

export function isOpeningOrJoining({ phase }: GroupSession): boolean {
  return phase.kind === 'opening' || phase.kind === 'joining';
}

/** Whether the chat can never be joined: it has no second person, and the device that holds its invitation is gone. */
export function isOrphan(chat: ActiveMembership): boolean {
  const { direct, members } = chat.status;
  const hasFounderDevice = members.some(
    (member) => personKeyFrom(member.key) === direct?.founder && !isFormerMember(member),
  );
  return chatStageOf(chat) === 'inviting' && !hasFounderDevice;
}

function isFrom({ invitation, person, carrier }: ReceivedInvitation, contact: Contact): boolean {
  if (carrier.origin === contact.carrier.origin) return person === contact.person;
  // The aliases name the note's author, so another member cannot pass them off as its own.
  const sender = { chat: invitation.chat, person: invitation.author };
  return isAliasOf(contact, indexOfEncoded(invitation.aliases), sender);
}

/** Aliases of a retired device are ignored: otherwise the thief of that device could pose as its owner in a chat with the user. */
function isAliasOf(
  contact: Contact,
  aliases: AliasIndex,
  inChat: Pick<AliasStatement, 'chat' | 'person'>,
): boolean {
  return deviceKeysOf(contact).some((device) =>
    aliases.proves({ ...inChat, origin: contact.carrier.origin, device }),
  );
}
