/** Receives the notes about direct chats, and keeps the user's answers in step between their devices. */
import { currentDevicesOf } from '../../../../shared/direct.ts';
import type { GroupRef } from '../../../../shared/ipc/contract.ts';
import type { PersonKey } from '../../../../shared/model.ts';
import { personOf, selfOf } from '../../../../shared/persons.ts';
import { type Note, NOTE_RECIPIENTS_MAX } from '../../notes/notes.ts';
import type { GroupPeer } from '../peer-handle.ts';
import type { Running } from '../running-group.ts';
import { ANSWERS_MAX, decodeDirectNote, type DirectNote, encodeDirectNote } from './direct-note.ts';
import type { DirectStore, Inbox, Invitation } from './direct-store.ts';
import { provenChatOf } from './invitation-proof.ts';

/** Invitations that are kept of one device, the newest ones. Only the last is shown. */
const INVITATIONS_MAX = 4;

export class DirectInbox {
  readonly #store: DirectStore;
  readonly #onChange: () => void;
  readonly #subscribed = new Map<GroupRef, GroupPeer>();

  constructor(store: DirectStore, onChange: () => void) {
    this.#store = store;
    this.#onChange = onChange;
  }

  /** Whether this instance of a group's peer is being listened to. A subscription ends with its peer. */
  hears(ref: GroupRef, peer: GroupPeer): boolean {
    return this.#subscribed.get(ref) === peer;
  }

  forget(ref: GroupRef): void {
    this.#subscribed.delete(ref);
  }

  /** Reads the notes that have come since the last start, and subscribes to the next ones. */
  async listen(via: Running): Promise<void> {
    const { group, id, peer } = via;
    if (this.hears(group.ref, peer)) return;
    this.#subscribed.set(group.ref, peer);
    const inbox = this.#store.inboxOf(id);
    const { commit, groupId = '' } = peer.status();
    if (inbox.fork !== groupId) Object.assign(inbox, { fork: groupId, from: 1 });
    for (const note of await peer.notes.read('direct', { from: inbox.from })) this.#take(via, note);
    // A peer that closes meanwhile reads nothing.
    if (group.opener.attempt?.peer?.last !== peer) return;
    inbox.from = Math.max(inbox.from, commit + 1);
    delete inbox.hasLostAnswers;
    const hear = (note: Note): void => {
      this.#take(via, note);
      this.#store.save();
      this.#onChange();
    };
    peer.notes.subscribe('direct', hear, { from: inbox.from });
  }

  answer(via: Running, invitation: Invitation, state: 'ignored' | 'closed'): void {
    invitation.state = state;
    this.#store.inboxOf(via.id).told = [];
  }

  setBlocked(via: Running, person: PersonKey, isOn: boolean): void {
    const inbox = this.#store.inboxOf(via.id);
    const before = inbox.blocks.find((one) => one.person === person)?.at ?? 0;
    takeBlock(inbox, { person, isOn, at: Math.max(Date.now(), before + 1) });
    inbox.told = [];
  }

  /** Sends the answers to those of the user's devices that lack them. */
  async tellOwnDevices({ id, peer, status }: Running): Promise<void> {
    const inbox = this.#store.inboxOf(id);
    const chatsThatAre = (state: Invitation['state']): string[] =>
      inbox.invitations
        .flatMap((one) => (one.state === state ? [one.chat] : []))
        .slice(-ANSWERS_MAX);
    const [ignored, closed] = [chatsThatAre('ignored'), chatsThatAre('closed')];
    const blocks = inbox.blocks.slice(-ANSWERS_MAX);
    const to = currentDevicesOf(selfOf(status), status)
      .map(({ key }) => key)
      .filter((key) => key !== status.key && !inbox.told.includes(key))
      .slice(0, NOTE_RECIPIENTS_MAX);
    if (to.length === 0 || blocks.length + ignored.length + closed.length === 0) return;
    const note = encodeDirectNote({ kind: 'answers', blocks, ignored, closed });
    if ((await peer.notes.write('direct', note, { to })).ok) inbox.told.push(...to);
  }

  #take({ id, peer }: Running, { author, content, sentAt }: Note): void {
    const [note, status] = [decodeDirectNote(content), peer.status()];
    if (note === null) return;
    const inbox = this.#store.inboxOf(id);
    const person = personOf(author, status.members);
    const isOwn = person === selfOf(status);
    if (note.kind === 'answers') {
      const isCurrent = currentDevicesOf(person, status).some(({ key }) => key === author);
      if (isOwn && isCurrent) takeAnswers(inbox, note);
    } else if (note.kind !== 'invitation') {
      const sent = inbox.invitations.find((one) => one.chat === note.chat && one.author === author);
      if (sent === undefined) return;
      if (note.kind === 'first-texts') sent.texts = note.texts;
      else Object.assign(sent, { state: 'closed', isWithdrawn: true });
    } else if (!isOwn) {
      const [chat, { aliases, link }] = [provenChatOf(note, id, author), note];
      if (chat !== null) takeInvitation(inbox, { chat, author, sentAt, link, aliases });
    }
  }
}

function takeInvitation(inbox: Inbox, sent: Omit<Invitation, 'state'>): void {
  const earlier = inbox.invitations.filter(({ author }) => author === sent.author);
  const known = earlier.find((one) => one.chat === sent.chat);
  if (known === undefined) {
    for (const one of earlier) if (one.state === 'open') one.state = 'ignored';
    const dropped = earlier.slice(0, 1 - INVITATIONS_MAX);
    const kept = inbox.invitations.filter((one) => !dropped.includes(one));
    const state = inbox.hasLostAnswers === true ? 'ignored' : 'open';
    inbox.invitations = [...kept, { ...sent, state }];
  } else if (sent.sentAt > known.sentAt && known.isWithdrawn !== true) {
    // Sent again, so it is still unused. That does not make the user answer twice.
    Object.assign(known, sent, known.state === 'closed' && { state: 'ignored' });
  }
}

function takeAnswers(inbox: Inbox, note: Extract<DirectNote, { kind: 'answers' }>): void {
  for (const block of note.blocks) takeBlock(inbox, block);
  for (const invitation of inbox.invitations) {
    if (note.closed.includes(invitation.chat)) invitation.state = 'closed';
    else if (invitation.state === 'open' && note.ignored.includes(invitation.chat)) {
      invitation.state = 'ignored';
    }
  }
}

/** The newest decision counts. */
function takeBlock(inbox: Inbox, block: Inbox['blocks'][number]): void {
  if (inbox.blocks.some(({ at, person }) => person === block.person && at >= block.at)) return;
  inbox.blocks = [...inbox.blocks.filter(({ person }) => person !== block.person), block];
}
