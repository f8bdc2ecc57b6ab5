/** Receives the notes about direct chats, and follows the user's responses to invitations (ignored, closed, blocked), which are synced values. */
import { personOf, personKeyOf } from '../../../shared/persons.ts';
import { wallNow } from '../../util/clock.ts';
import type { ServiceDeps } from '../common/lazy-service.ts';
import { timestampAfter } from '../../groups/synced/last-writer-wins.ts';
import { type ParsedNote, NoteBus } from '../common/note-bus.ts';
import type { ActiveMembership } from '../common/active-membership.ts';
import { type Contact, deviceKeysOf } from '../common/through-carrier.ts';
import { rowsOfDirectNote } from '../../groups/synced/old-formats.ts';
import type { SyncedValues } from '../../groups/synced/synced-values.ts';
import { type ChatFinder, chatStageOf } from './chat-finder.ts';
import { applyMailKeys } from './chat-reach.ts';
import { type DirectNote, directNote } from './direct-note.ts';
import type { DirectStore, ChatInvitation } from './direct-store.ts';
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
    { settingsStore }: ServiceDeps,
  ) {
    this.#synced = settingsStore.synced;
    this.#synced.onReceived(onChange);
    this.#directStore = store;
    this.#finder = finder;
    this.notes = new NoteBus({
      channel: 'direct',
      schema: directNote,
      cursorOf: ({ origin }) => store.inboxOf(origin),
      onRead: ({ origin }, cursor) =>
        store.changeInbox(origin, { ...cursor, hasLostAnswers: undefined }),
      handle: (carrier, note) => this.#onNote(carrier, note),
      onLiveNote: onChange,
      store: settingsStore.store,
    });
  }

  /** Applies the responses that the user has given on other devices. */
  followAnswers(): void {
    for (const [origin, { invitations }] of this.#directStore.inboxes.entries())
      for (const invitation of invitations) {
        const answer = this.#synced.get(origin, 'chatAnswer', invitation.chat)?.value;
        if (answer !== undefined && invitation.state !== 'closed')
          this.#directStore.changeInvitation(origin, invitation, { state: answer });
      }
  }

  setBlocked(contact: Contact, isOn: boolean): void {
    const at = timestampAfter(this.#finder().book.blockOf(contact), wallNow());
    this.#directStore.storeBlock(contact, { isOn, at });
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
        for (const choice of choices) this.#directStore.storeBlock(contact, choice);
    }
    for (const [contact, choice] of this.#finder().book.blockChoices())
      this.#directStore.storeBlock(contact, choice);
  }

  #onNote(
    carrier: ActiveMembership,
    { author, content: note, sentAt }: ParsedNote<DirectNote>,
  ): 'done' | 'later' {
    const { origin, status } = carrier;
    const person = personOf(author, status.members);
    const isOwn = person === personKeyOf(status);
    const isCurrent = deviceKeysOf({ carrier, person }).includes(author);
    if (note.kind === 'answers') {
      if (isOwn && isCurrent) this.#synced.receive(rowsOfDirectNote(origin, note));
    } else if (note.kind === 'invitation') {
      const chat = provenChatOf(note, origin, author);
      const { aliases, link } = note;
      if (isOwn || chat === null) return 'done';
      this.#applyInvitation(origin, { chat, author, sentAt, link, aliases });
    } else if (note.kind === 'mail-keys') {
      return this.#inChat(note.chat, (chat) => applyMailKeys(chat, note.keys));
    } else {
      // Only the device that has sent an invitation can attach the first messages to it, or withdraw it.
      this.#directStore.changeInvitation(
        origin,
        { author, chat: note.chat },
        note.kind === 'first-texts'
          ? { texts: note.texts, times: note.times }
          : { state: 'closed', isWithdrawn: true },
      );
      if (note.kind === 'withdrawal' && isCurrent)
        return this.#inChat(note.chat, (chat) => this.#applyDeparture(chat, { carrier, person }));
    }
    return 'done';
  }

  #applyInvitation(origin: string, sent: Omit<ChatInvitation, 'state'>): void {
    const store = this.#directStore;
    const known = store.invitation(origin, sent);
    if (known === undefined) {
      const { hasLostAnswers, invitations } = store.inboxOf(origin);
      const earlier = invitations.filter(({ author }) => author === sent.author);
      const dropped = earlier.slice(0, 1 - INVITATIONS_MAX);
      const kept = invitations
        .filter((one) => !dropped.includes(one))
        .map((one): ChatInvitation =>
          earlier.includes(one) && one.state === 'open' ? { ...one, state: 'ignored' } : one,
        );
      const state = hasLostAnswers === true ? 'ignored' : 'open';
      store.changeInbox(origin, { invitations: [...kept, { ...sent, state }] });
    } else if (sent.sentAt > known.sentAt && known.isWithdrawn !== true) {
      // It was sent again, so it is still unused. It becomes usable again, but the user is not asked twice.
      if (known.state === 'closed') store.answer(origin, known, { ...sent, state: 'ignored' });
      else store.changeInvitation(origin, known, sent);
    }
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
