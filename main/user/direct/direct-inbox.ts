/**
 * Receives the notes about direct chats, and syncs the user's responses to invitations (ignored, closed, blocked) between their
 * devices.
 */
import type { PeerKey } from '../../../shared/model.ts';
import { personOf, personKeyOf } from '../../../shared/persons.ts';
import { wallNow } from '../../util/clock.ts';
import { isDeepEqual } from '../../util/deep-equal.ts';
import type { Logger } from '../../util/logger.ts';
import { type BlockChoice, currentIdsOf } from '../common/address-book.ts';
import { timestampAfter, lastWriteOf } from '../common/last-writer-wins.ts';
import { type ParsedNote, NoteBus, type ReadRecovered, writeNoteFor } from '../common/note-bus.ts';
import type { ActiveMembership } from '../common/active-membership.ts';
import { type Contact, deviceKeysOf } from '../common/through-carrier.ts';
import { type ChatFinder, chatStageOf } from './chat-finder.ts';
import { applyMailKeys } from './chat-reach.ts';
import { ANSWERS_MAX, CLOSINGS_MAX, type DirectNote, directNote } from './direct-note.ts';
import type { DirectStore, Inbox, ChatInvitation } from './direct-store.ts';
import { provenChatOf } from './invitation-proof.ts';

/** How many of one device's newest invitations are kept. Only the last is shown. */
const INVITATIONS_MAX = 4;

type Block = Inbox['blocks'][number];

export class DirectInbox {
  readonly notes: NoteBus<DirectNote>;
  readonly #directStore: DirectStore;
  readonly #finder: () => ChatFinder;

  constructor(store: DirectStore, finder: () => ChatFinder, onChange: () => void, logger: Logger) {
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

  /** Stores the user's response to an invitation, and marks it as due for their other devices. */
  answer(carrier: ActiveMembership, invitation: ChatInvitation, state: 'ignored' | 'closed'): void {
    invitation.state = state;
    this.#directStore.inboxOf(carrier.origin).told = [];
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
    const inbox = this.#directStore.inboxOf(contact.carrier.origin);
    if (applyBlock(inbox, { person: contact.person, ...choice })) inbox.told = [];
  }

  /** Syncs blocks, closings and responses to invitations to those of the user's devices that lack them, and the first two to the recovery `files`. */
  async notifyOwnDevices(carrier: ActiveMembership, files: readonly string[]): Promise<void> {
    const { origin, peer, status } = carrier;
    const inbox = this.#directStore.inboxOf(origin);
    const chatsInState = (state: ChatInvitation['state']): string[] =>
      inbox.invitations
        .flatMap((invitation) => (invitation.state === state ? [invitation.chat] : []))
        .slice(-ANSWERS_MAX);
    const ignored = chatsInState('ignored');
    const closed = chatsInState('closed');
    const blocks = inbox.blocks.slice(-ANSWERS_MAX);
    const closings = Object.entries(this.#directStore.data.closings ?? {})
      .sort(([, a], [, b]) => a.at - b.at)
      .slice(-CLOSINGS_MAX);
    const lasting = blocks.length + closings.length;
    const ownDeviceKeys = deviceKeysOf({ carrier, person: personKeyOf(status) });
    const to = ownDeviceKeys.filter((key) => key !== status.key && !inbox.told.includes(key));
    const boxes = lasting === 0 ? [] : files.filter((box) => !inbox.told.includes(box));
    if (to.length + boxes.length === 0 || lasting + ignored.length + closed.length === 0) return;
    const note: DirectNote = { kind: 'answers', blocks, ignored, closed, closings };
    if ((await writeNoteFor(peer, 'direct', note, { devices: to, boxes })) !== null)
      inbox.told.push(...to, ...boxes);
  }

  /** Resolves with whether a block has changed. */
  async applyRecovered({ origin }: ActiveMembership, read: ReadRecovered): Promise<boolean> {
    const notes = await read('direct', directNote);
    const inbox = this.#directStore.inboxOf(origin);
    return notes
      .map(({ content }) => content.kind === 'answers' && this.#applyAnswers(inbox, content))
      .includes(true);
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
      // The recovery files have yet to hear of a block that another device has made.
      if (isOwn && isCurrent && this.#applyAnswers(inbox, note))
        inbox.told = inbox.told.filter((key) => status.members.some((one) => one.key === key));
    } else if (note.kind === 'invitation') {
      const chat = provenChatOf(note, origin, author);
      const { aliases, link } = note;
      if (!isOwn && chat !== null) applyInvitation(inbox, { chat, author, sentAt, link, aliases });
    } else if (note.kind === 'mail-keys') {
      return this.#inChat(note.chat, (chat) => applyMailKeys(chat, note.keys));
    } else {
      applyUpdate(inbox, author, note);
      if (note.kind === 'withdrawal' && isCurrent)
        return this.#inChat(note.chat, (chat) => this.#applyDeparture(chat, { carrier, person }));
    }
    return 'done';
  }

  /** Returns whether a block or a closing has changed. */
  #applyAnswers(inbox: Inbox, note: Extract<DirectNote, { kind: 'answers' }>): boolean {
    const changed = note.closings?.filter((closing) => this.#directStore.mergeClosing(...closing));
    return applyAnswers(inbox, note) || (changed ?? []).length > 0;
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

function applyInvitation(inbox: Inbox, sent: Omit<ChatInvitation, 'state'>): void {
  const earlier = inbox.invitations.filter(({ author }) => author === sent.author);
  const known = earlier.find((invitation) => invitation.chat === sent.chat);
  if (known === undefined) {
    for (const invitation of earlier) if (invitation.state === 'open') invitation.state = 'ignored';
    const dropped = earlier.slice(0, 1 - INVITATIONS_MAX);
    const kept = inbox.invitations.filter((invitation) => !dropped.includes(invitation));
    const state = inbox.hasLostAnswers === true ? 'ignored' : 'open';
    inbox.invitations = [...kept, { ...sent, state }];
  } else if (sent.sentAt > known.sentAt && known.isWithdrawn !== true) {
    // The invitation was sent again, so it is still unused. It becomes usable again, but the user is not asked twice.
    Object.assign(known, sent, known.state === 'closed' && { state: 'ignored' });
  }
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

/** Returns whether a block has changed. */
function applyAnswers(inbox: Inbox, note: Extract<DirectNote, { kind: 'answers' }>): boolean {
  const changed = note.blocks.filter((block) => applyBlock(inbox, block));
  for (const invitation of inbox.invitations) {
    if (note.closed.includes(invitation.chat)) invitation.state = 'closed';
    else if (invitation.state === 'open' && note.ignored.includes(invitation.chat)) {
      invitation.state = 'ignored';
    }
  }
  return changed.length > 0;
}

/** False if the inbox has that block, or a later one. */
function applyBlock(inbox: Inbox, block: Block): boolean {
  const known = inbox.blocks.find(({ person }) => person === block.person);
  if (isDeepEqual(lastWriteOf(known, block), known)) return false;
  inbox.blocks = [...inbox.blocks.filter((other) => other !== known), block];
  return true;
}
