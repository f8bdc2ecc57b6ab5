/** Receives the notes about direct chats, and stores the user's responses to invitations (ignored, closed, blocked) as synced values. */
import type { PeerKey } from '../../../shared/model.ts';
import { personOf, personKeyOf } from '../../../shared/persons.ts';
import { wallNow } from '../../util/clock.ts';
import type { Logger } from '../../util/logger.ts';
import { type BlockChoice, currentIdsOf } from '../common/address-book.ts';
import { timestampAfter, lastWriteOf } from '../common/last-writer-wins.ts';
import { type ParsedNote, NoteBus } from '../common/note-bus.ts';
import type { ActiveMembership } from '../common/active-membership.ts';
import { type Contact, deviceKeysOf } from '../common/through-carrier.ts';
import { rowsOfDirectNote } from '../synced/old-formats.ts';
import { rowOf, type SyncedValues } from '../synced/synced-values.ts';
import { type ChatFinder, chatStageOf } from './chat-finder.ts';
import { applyMailKeys } from './chat-reach.ts';
import { type DirectNote, directNote } from './direct-note.ts';
import type { DirectStore, Inbox, ChatInvitation } from './direct-store.ts';
import { provenChatOf } from './invitation-proof.ts';

/** How many of one device's newest invitations are kept. Only the last is shown. */
const INVITATIONS_MAX = 4;

export class DirectInbox {
  readonly notes: NoteBus<DirectNote>;
  readonly #directStore: DirectStore;
  readonly #synced: SyncedValues;
  readonly #finder: () => ChatFinder;

  constructor(
    store: DirectStore,
    finder: () => ChatFinder,
    onChange: () => void,
    { logger, synced }: { logger: Logger; synced: SyncedValues },
  ) {
    this.#synced = synced;
    synced.onReceived(onChange);
    this.#directStore = store;
    this.#finder = finder;
    this.notes = new NoteBus({
      channel: 'direct',
      schema: directNote,
      cursorOf: ({ origin }) => store.inboxOf(origin),
      onRead: ({ origin }, cursor) => {
        const inbox = store.inboxOf(origin);
        Object.assign(inbox, cursor);
        delete inbox.hasLostAnswers;
      },
      handle: (carrier, note) => this.#onNote(carrier, note),
      onLiveNote: onChange,
      logger,
    });
  }

  /** Stores the user's response to an invitation, for all their devices. */
  answer(carrier: ActiveMembership, invitation: ChatInvitation, state: 'ignored' | 'closed'): void {
    invitation.state = state;
    this.#synced.set(carrier.origin, 'chatAnswer', invitation.chat, state);
  }

  /** Applies the responses that the user has given on other devices. */
  followAnswers(): void {
    for (const [origin, { invitations }] of Object.entries(this.#directStore.data.inboxes))
      for (const invitation of invitations) {
        const answer = this.#synced.get(origin, 'chatAnswer', invitation.chat)?.value;
        if (answer !== undefined && invitation.state !== 'closed') invitation.state = answer;
      }
  }

  setBlocked(contact: Contact, isOn: boolean): void {
    const at = timestampAfter(this.#finder().book.blockOf(contact), wallNow());
    this.storeBlock(contact, { isOn, at });
    this.spreadBlocks();
  }

  /** Stores each person's block under all that is known of them, so that it outlasts any one group, and reaches the user's other devices. */
  spreadBlocks(): void {
    if (this.#directStore.blocks.size === 0) return;
    const finder = this.#finder();
    // A sender may have proved no device id, but the aliases in its invitations say who it is.
    for (const received of finder.received) {
      const blocked = finder.sendersOf(received, finder.book.everBlocked());
      const choices = blocked.flatMap((contact) => finder.book.blockOf(contact) ?? []);
      for (const contact of choices.length === 0 ? [] : finder.sendersOf(received))
        for (const choice of choices) this.storeBlock(contact, choice);
    }
    for (const [contact, choice] of this.#finder().book.blockChoices())
      this.storeBlock(contact, choice);
  }

  /** Keeps the later choice. */
  storeBlock(contact: Contact, choice: BlockChoice): void {
    const byId = (this.#directStore.data.blocks ??= {});
    for (const id of currentIdsOf(contact)) byId[id] = lastWriteOf(byId[id], choice);
    const stamped = { value: choice.isOn, at: choice.at };
    this.#synced.merge([rowOf(contact.carrier.origin, 'block', contact.person, stamped)]);
  }

  #onNote(
    carrier: ActiveMembership,
    { author, content: note, sentAt }: ParsedNote<DirectNote>,
  ): 'done' | 'later' {
    const { origin, status } = carrier;
    const inbox = this.#directStore.inboxOf(origin);
    const person = personOf(author, status.members);
    const isOwn = person === personKeyOf(status);
    const isCurrent = deviceKeysOf({ carrier, person }).includes(author);
    if (note.kind === 'answers') {
      if (isOwn && isCurrent) this.#synced.receive(rowsOfDirectNote(origin, note));
    } else if (note.kind === 'invitation') {
      const chat = provenChatOf(note, origin, author);
      const { aliases, link } = note;
      if (isOwn || chat === null) return 'done';
      const resent = applyInvitation(inbox, { chat, author, sentAt, link, aliases });
      // It was sent again, so it is still unused. It becomes usable again, but the user is not asked twice.
      if (resent?.state === 'closed') this.answer(carrier, resent, 'ignored');
    } else if (note.kind === 'mail-keys') {
      return this.#inChat(note.chat, (chat) => applyMailKeys(chat, note.keys));
    } else {
      applyUpdate(inbox, author, note);
      if (note.kind === 'withdrawal' && isCurrent)
        return this.#inChat(note.chat, (chat) => this.#applyDeparture(chat, { carrier, person }));
    }
    return 'done';
  }

  /** Applies a note to the chat that it names, or defers it until that chat is open. */
  #inChat(origin: string, apply: (chat: ActiveMembership) => 'done' | 'later'): 'done' | 'later' {
    const finder = this.#finder();
    const chat = finder.chats.find((candidate) => candidate.origin === origin);
    if (chat !== undefined) return apply(chat);
    return finder.sessionWithOrigin(origin)?.closing.isReadOnly === false ? 'later' : 'done';
  }

  /** Records that the partner has left a chat. The note has an effect only if `sender` is that chat's partner. */
  #applyDeparture(chat: ActiveMembership, sender: Contact): 'done' | 'later' {
    const isFromPartner = this.#finder()
      .chatsWith(sender)
      .some((found) => found.origin === chat.origin && found.stage !== 'joining');
    if (isFromPartner) chat.session.directChat.onPartnerLeft();
    // Otherwise defer the note, because the chat's log may not identify the partner yet.
    return isFromPartner || chatStageOf(chat) === null ? 'done' : 'later';
  }
}

/** Returns the invitation if this is a later copy of it. */
function applyInvitation(inbox: Inbox, sent: Omit<ChatInvitation, 'state'>): ChatInvitation | null {
  const earlier = inbox.invitations.filter(({ author }) => author === sent.author);
  const known = earlier.find((invitation) => invitation.chat === sent.chat);
  if (known === undefined) {
    for (const invitation of earlier) if (invitation.state === 'open') invitation.state = 'ignored';
    const dropped = earlier.slice(0, 1 - INVITATIONS_MAX);
    const kept = inbox.invitations.filter((invitation) => !dropped.includes(invitation));
    const state = inbox.hasLostAnswers === true ? 'ignored' : 'open';
    inbox.invitations = [...kept, { ...sent, state }];
  } else if (sent.sentAt > known.sentAt && known.isWithdrawn !== true) {
    return Object.assign(known, sent);
  }
  return null;
}

/** Only the device that has sent an invitation can attach the first messages to it, or withdraw it. */
function applyUpdate(
  inbox: Inbox,
  author: PeerKey,
  note: Extract<DirectNote, { kind: 'first-texts' | 'withdrawal' }>,
): void {
  const sent = inbox.invitations.find(
    (invitation) => invitation.chat === note.chat && invitation.author === author,
  );
  if (sent === undefined) return;
  if (note.kind === 'first-texts') Object.assign(sent, { texts: note.texts, times: note.times });
  else Object.assign(sent, { state: 'closed', isWithdrawn: true });
}
