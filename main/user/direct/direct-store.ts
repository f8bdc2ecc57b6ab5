/** What this device remembers about direct chats outside their logs. */
import { key } from '../../../shared/ipc/schemas.ts';
import type { PersonKey } from '../../../shared/model.ts';
import type { Inferred } from '../../../shared/util/inferred.ts';
import { SplitTable } from '../../groups/store/split-table.ts';
import type { Rows } from '../../groups/store/table.ts';
import { type BlockChoice, currentIdsOf } from '../common/address-book.ts';
import { markOf } from '../common/identity.ts';
import { lastWriteOf } from '../../groups/synced/last-writer-wins.ts';
import type { ServiceDeps } from '../common/lazy-service.ts';
import type { Contact } from '../common/through-carrier.ts';
import { rowOf, type SyncedValues } from '../../groups/synced/synced-values.ts';
import { alias, chatId } from './direct-note.ts';
import * as v from 'valibot';

const invitation = v.object({
  chat: chatId,
  /** The device that has sent the invitation. */
  author: key,
  sentAt: v.number(),
  link: v.string(),
  aliases: v.array(alias),
  /** `ignored`: not shown, but accepted if the user opens a chat with the sender. `closed`: accepted or withdrawn. */
  state: v.picklist(['open', 'ignored', 'closed']),
  /** This device has accepted it. */
  isAccepted: v.optional(v.boolean()),
  isWithdrawn: v.optional(v.boolean()),
  /** Written by earlier versions: the kind of the last push to the sender's browser. See direct-pushes.ts. */
  pushed: v.optional(v.picklist(['accepted', 'answered'])),
  /** The sender's first texts, until the chat opens here or the invitation ends. */
  texts: v.optional(v.array(v.string())),
  times: v.optional(v.array(v.number())),
});

const inbox = v.object({
  /** `from` and `fork` are the `NoteCursor`. */
  from: v.number(),
  fork: v.string(),
  invitations: v.array(invitation),
  /** Set if the user's responses were lost to damage. Invitations reread from the log are then stored as `ignored`. */
  hasLostAnswers: v.optional(v.boolean()),
});

/** A chat that this device has begun, until the addressee has joined it. */
const sentInvitation = v.object({
  group: chatId,
  person: key,
  /** The addressee's devices that have been sent the invitation. */
  told: v.array(key),
  /** Those of `told` that are to ring, each with its note. */
  rings: v.optional(v.array(v.object({ device: key, note: v.string() }))),
  /** Chats that the addressee started concurrently and that lost the tie-break. Each new rival triggers one resend of the invitation. */
  rivals: v.array(chatId),
  /** The note with the first texts, and the hash of its content and recipients. */
  firstTexts: v.optional(v.object({ note: v.string(), digest: v.string() })),
  /** The ids of the messages that the note carries a copy of. Kept until the note has left this device. */
  unsent: v.optional(v.array(v.string())),
});

const schema = v.object({
  /** By the id of the group that has carried the notes. */
  inboxes: v.record(chatId, inbox),
  offers: v.record(chatId, sentInvitation),
  /** By device id. They outlast the groups in which the user has met that person. */
  blocks: v.optional(
    v.record(key, v.object({ isOn: v.boolean(), at: v.pipe(v.number(), v.finite()) })),
  ),
  /** For each chat that is being merged, the ids of the messages already resent in the winning chat. */
  moved: v.record(chatId, v.array(v.string())),
});

export type ChatInvitation = Inferred<typeof invitation>;
export type SentChatInvitation = Inferred<typeof sentInvitation>;
export type Inbox = Inferred<typeof inbox>;

type InvitationKey = Pick<ChatInvitation, 'author' | 'chat'>;
type DirectState = Inferred<typeof schema>;

const EMPTY_INBOX: Inbox = { from: 1, fork: '', invitations: [] };

/** If a group's inbox is lost, its invitations are read from its log again. */
export class DirectStore extends SplitTable<DirectState, 'inboxes' | 'moved' | 'offers'> {
  readonly inboxes: Rows<Inbox> = this.rowsOf('inboxes');
  /** By the chat's origin. The released file format names them `offers`. */
  readonly sentInvitations: Rows<SentChatInvitation> = this.rowsOf('offers');
  readonly moved: Rows<readonly string[]> = this.rowsOf('moved');
  readonly #synced: SyncedValues;

  constructor({ settingsStore }: ServiceDeps) {
    const empty: DirectState = { inboxes: {}, offers: {}, moved: {} };
    const failSafe = (left: DirectState): DirectState => {
      const lost = settingsStore
        .groups()
        .map(({ origin }): [string, Inbox] => [origin, { ...EMPTY_INBOX, hasLostAnswers: true }]);
      return { ...left, inboxes: { ...Object.fromEntries(lost), ...left.inboxes } };
    };
    const split = { inboxes: 'entries', offers: 'entries', moved: 'entries' } as const;
    super(settingsStore.store, { name: 'direct', schema, split, empty, failSafe });
    this.#synced = settingsStore.synced;
  }

  /** See `OwnKnowledge.blocks`. */
  get blocks(): ReadonlyMap<string, BlockChoice> {
    const inGroups = this.#synced
      .all('block')
      .map(
        ({ at, id: person, scope: origin, value: isOn }) =>
          [markOf({ carrier: { origin }, person: person as PersonKey }), { isOn, at }] as const,
      );
    return new Map([...inGroups, ...Object.entries(this.head.blocks ?? {})]);
  }

  /** Keeps the later choice. */
  storeBlock(contact: Contact, choice: BlockChoice): void {
    const blocks = { ...this.head.blocks };
    for (const id of currentIdsOf(contact)) blocks[id] = lastWriteOf(blocks[id], choice);
    const stamped = { value: choice.isOn, at: choice.at };
    this.store.batch(() => {
      this.change({ blocks });
      this.#synced.merge([rowOf(contact.carrier.origin, 'block', contact.person, stamped)]);
    });
  }

  inboxOf(origin: string): Inbox {
    return this.inboxes.get(origin) ?? EMPTY_INBOX;
  }

  changeInbox(origin: string, fields: Partial<Inbox>): void {
    this.inboxes.set(origin, { ...this.inboxOf(origin), ...fields });
  }

  /** The invitation as it is stored now in the inbox of the group `origin`. */
  invitation(origin: string, { author, chat }: InvitationKey): ChatInvitation | undefined {
    return this.inboxOf(origin).invitations.find(
      (one) => one.chat === chat && one.author === author,
    );
  }

  /** Does nothing if there is no such invitation. */
  changeInvitation(origin: string, which: InvitationKey, fields: Partial<ChatInvitation>): void {
    const known = this.invitation(origin, which);
    if (known === undefined) return;
    const { invitations } = this.inboxOf(origin);
    this.changeInbox(origin, {
      invitations: invitations.map((one) => (one === known ? { ...one, ...fields } : one)),
    });
  }

  /** Stores the user's response to an invitation, for all their devices, in one commit with `fields`. */
  answer(
    origin: string,
    which: InvitationKey,
    fields: Partial<ChatInvitation> & { state: 'closed' | 'ignored' },
  ): void {
    this.store.batch(() => {
      this.changeInvitation(origin, which, fields);
      this.#synced.set(origin, 'chatAnswer', which.chat, fields.state);
    });
  }
}
