/** The reference model: the rules for persons, applied to intents in log order. It shares no code with the roster or the fold. */
import { type MessageId, type PeerKey, type PersonKey, personKeyFrom } from '../../model.ts';
import type { Invite } from '../../record/membership.ts';
import type { Intent } from './intents.ts';

interface Device {
  readonly person: PersonKey;
  readonly invite: Invite | null;
}

interface InviteState {
  isRecorded: boolean;
  isEnded: boolean;
  used: number;
}

/** A message as its readers see it. `text` is null once it is deleted. */
export interface ModelMessage {
  readonly author: PersonKey;
  text: string | null;
  readonly isFlagged: boolean;
  readonly reactors: Set<PersonKey>;
  /** The people on each option of a list. */
  readonly options: readonly Set<PersonKey>[];
  readonly isSingle: boolean;
}

/** What the persons, their rights and their messages must be after the intents applied so far. */
export class Model {
  readonly devices = new Map<PeerKey, Device>();
  readonly retired = new Set<PeerKey>();
  readonly removed = new Set<PersonKey>();
  readonly admins = new Set<PersonKey>();
  readonly names = new Map<PersonKey, string>();
  readonly messages = new Map<MessageId, ModelMessage>();
  /** The people with a row that says that they have joined, or left. */
  readonly joined: PersonKey[] = [];
  readonly left: PersonKey[] = [];
  /** By the removed person. */
  readonly heirs = new Map<PersonKey, PersonKey>();
  /** How many places on lists have passed to heirs. */
  inheritedSeats = 0;
  readonly #claims = new Map<PersonKey, PersonKey>();
  /** The heir whom each device has named in its last record. */
  readonly #named = new Map<PeerKey, PersonKey>();
  readonly #departed = new Set<PeerKey>();
  readonly #inviteStates = new Map<Invite, InviteState>();

  constructor(founder: PeerKey) {
    this.devices.set(founder, { person: personKeyFrom(founder), invite: null });
    this.admins.add(personKeyFrom(founder));
  }

  personOf(device: PeerKey): PersonKey {
    return this.devices.get(device)?.person ?? personKeyFrom(device);
  }

  isAuthorised(device: PeerKey): boolean {
    return this.#hasPerson(device) && !this.retired.has(device);
  }

  #hasPerson(device: PeerKey): boolean {
    return this.devices.has(device) && !this.removed.has(this.personOf(device));
  }

  apply(author: PeerKey, id: MessageId, intent: Intent): void {
    const person = this.personOf(author);
    const named = this.#named.get(author);
    this.#named.delete(author);
    if (intent.kind === 'text' || intent.kind === 'list') {
      this.messages.set(id, {
        author: person,
        text: intent.kind === 'text' ? intent.text : 'list',
        isFlagged: this.retired.has(author),
        reactors: new Set(),
        options: intent.kind === 'list' ? [new Set(), new Set()] : [],
        isSingle: intent.kind === 'list' && intent.isSingle,
      });
    } else if (this.retired.has(author)) return;
    else if ('message' in intent) this.#amend(author, intent);
    else if (intent.kind === 'depart') this.#depart(author);
    else if (intent.kind === 'name') {
      this.names.set(person, intent.text);
      this.#departed.delete(author);
    } else if (!this.isAuthorised(author)) return;
    else if (intent.kind === 'claim') this.#claims.set(person, personKeyFrom(intent.who));
    else if (intent.kind === 'confirm') this.#named.set(author, personKeyFrom(intent.who));
    else this.#applyMembership(person, intent, named);
  }

  #amend(author: PeerKey, intent: Extract<Intent, { message: MessageId }>): void {
    const person = this.personOf(author);
    const target = this.messages.get(intent.message);
    if (target === undefined || target.text === null) return;
    if (intent.kind === 'react') target.reactors.add(person);
    else if (intent.kind === 'pick') {
      const option = this.isAuthorised(author) ? target.options[intent.option - 1] : undefined;
      if (!intent.isOn) option?.delete(person);
      else if (option?.has(person) === false) {
        if (target.isSingle) for (const people of target.options) people.delete(person);
        option.add(person);
      }
    } else if (target.author === person) target.text = intent.kind === 'edit' ? intent.text : null;
  }

  #depart(device: PeerKey): void {
    const person = this.personOf(device);
    this.#departed.add(device);
    if (this.#hasDevice(person)) return;
    this.left.push(person);
    this.#freeSeats(person);
  }

  #hasDevice(person: PersonKey): boolean {
    return [...this.devices.keys()].some(
      (key) => this.personOf(key) === person && this.isAuthorised(key) && !this.#departed.has(key),
    );
  }

  #remove(by: PersonKey, person: PersonKey, heir: PersonKey | undefined): void {
    this.removed.add(person);
    const isClaimed = heir !== undefined && this.#claims.get(heir) === person;
    if (isClaimed && heir !== by && this.#hasDevice(heir)) {
      this.heirs.set(person, heir);
      for (const message of this.messages.values()) this.#passSeats(message, person, heir);
    }
    this.#freeSeats(person);
  }

  #passSeats({ isSingle, options, text }: ModelMessage, earlier: PersonKey, heir: PersonKey): void {
    for (const people of options.filter((option) => option.has(earlier))) {
      if (isSingle && options.some((other) => other !== people && other.has(heir))) continue;
      const line = [...people];
      const place = line.findIndex((who) => who === earlier || who === heir);
      const others = line.filter((who) => who !== earlier && who !== heir);
      people.clear();
      for (const who of others.toSpliced(place, 0, heir)) people.add(who);
      if (text !== null) this.inheritedSeats += 1;
    }
  }

  #freeSeats(person: PersonKey): void {
    for (const { options } of this.messages.values())
      for (const people of options) people.delete(person);
  }

  #applyMembership(by: PersonKey, intent: Intent, heir: PersonKey | undefined): void {
    const isAdmin = this.admins.has(by);
    if (intent.kind === 'invite') this.#applyInvite(intent.invite);
    else if (intent.kind === 'admit') this.#admit(intent);
    else if (intent.kind === 'revoke') {
      const state = this.#inviteStates.get(intent.invite);
      if (state && (isAdmin || this.personOf(intent.invite.maker) === by)) state.isEnded = true;
    } else if ('who' in intent && this.#hasPerson(intent.who)) {
      const person = this.personOf(intent.who);
      if (intent.kind === 'retire' && (isAdmin || person === by)) this.#retire(intent.who);
      if (intent.kind === 'retire' || !isAdmin) return;
      if (intent.kind === 'appoint' && intent.isAdmin) this.admins.add(person);
      else this.admins.delete(person);
      if (intent.kind === 'remove') this.#remove(by, person, heir);
    }
  }

  /** If an ordinary invite's record arrives after the invite's first use, it reopens the invite, as it does in the roster. */
  #applyInvite(invite: Invite): void {
    const { isEnded = false, used = 0 } = this.#inviteStates.get(invite) ?? {};
    if (isEnded && invite.device !== undefined) return;
    this.#inviteStates.set(invite, { isRecorded: true, isEnded: false, used });
  }

  #admit({ forgery, invite, who }: Extract<Intent, { kind: 'admit' }>): void {
    const state = this.#inviteStates.get(invite) ?? { isRecorded: false, isEnded: false, used: 0 };
    const survivesRetirement = invite.device === 'recovery' && state.isRecorded;
    const isMakerEntitled = survivesRetirement
      ? this.#hasPerson(invite.maker)
      : this.isAuthorised(invite.maker);
    const isOpen = !state.isEnded && (invite.uses === 0 || state.used < invite.uses);
    if (forgery !== null || this.devices.has(who) || !isMakerEntitled || !isOpen) return;
    this.#inviteStates.set(invite, { ...state, used: state.used + 1 });
    const person = invite.device === undefined ? personKeyFrom(who) : this.personOf(invite.maker);
    this.devices.set(who, { person, invite });
    if (invite.device === undefined) this.joined.push(person);
  }

  #retire(device: PeerKey): void {
    this.retired.add(device);
    for (const [invite, state] of this.#inviteStates) {
      const survivesRetirement = invite.device === 'recovery' && state.isRecorded;
      if (invite.maker === device && !survivesRetirement) state.isEnded = true;
    }
  }
}
