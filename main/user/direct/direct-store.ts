/** What this device remembers about direct chats outside their logs. */
import { key } from '../../../shared/ipc/schemas.ts';
import type { PersonKey } from '../../../shared/model.ts';
import { StoredDocument } from '../../groups/store/stored-document.ts';
import type { BlockChoice } from '../common/address-book.ts';
import { markOf } from '../common/identity.ts';
import type { ServiceDeps } from '../common/lazy-service.ts';
import type { SyncedValues } from '../synced/synced-values.ts';
import { alias, chatId } from './direct-note.ts';
import { DIRECT_TABLE } from './held-chats.ts';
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

export type ChatInvitation = v.InferOutput<typeof invitation>;
export type SentChatInvitation = v.InferOutput<typeof sentInvitation>;
export type Inbox = v.InferOutput<typeof inbox>;

type DirectState = v.InferOutput<typeof schema>;

/** If a group's inbox is lost, its invitations are read from its log again. */
export class DirectStore extends StoredDocument<DirectState> {
  readonly #synced: SyncedValues;

  constructor({ settingsStore }: ServiceDeps, synced: SyncedValues) {
    const empty: DirectState = { inboxes: {}, offers: {}, moved: {} };
    const failSafe = (left: DirectState): DirectState => {
      const lost = settingsStore
        .groups()
        .map(({ origin }): [string, Inbox] => [origin, { ...emptyInbox(), hasLostAnswers: true }]);
      return { ...left, inboxes: { ...Object.fromEntries(lost), ...left.inboxes } };
    };
    const split = { inboxes: 'entries', offers: 'entries', moved: 'entries' } as const;
    super(settingsStore.store, { name: DIRECT_TABLE, schema, split, empty, failSafe });
    this.#synced = synced;
  }

  /** By the chat's origin. The released file format names them `offers`. */
  get sentInvitations(): DirectState['offers'] {
    return this.data.offers;
  }

  /** See `OwnKnowledge.blocks`. */
  get blocks(): ReadonlyMap<string, BlockChoice> {
    const inGroups = this.#synced
      .all('block')
      .map(
        ({ at, id: person, scope: origin, value: isOn }) =>
          [markOf({ carrier: { origin }, person: person as PersonKey }), { isOn, at }] as const,
      );
    return new Map([...inGroups, ...Object.entries(this.data.blocks ?? {})]);
  }

  inboxOf(origin: string): Inbox {
    return (this.data.inboxes[origin] ??= emptyInbox());
  }
}

function emptyInbox(): Inbox {
  return { from: 1, fork: '', invitations: [] };
}
