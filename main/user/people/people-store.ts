/** This device's key across groups, and the invitations to groups that it has sent and received. */
import { key } from '../../../shared/ipc/schemas.ts';
import type { Inferred } from '../../../shared/util/inferred.ts';
import { SplitTable } from '../../groups/store/split-table.ts';
import type { Rows } from '../../groups/store/table.ts';
import type { ServiceDeps } from '../common/lazy-service.ts';
import { hexId, invitationSchema } from './people-note.ts';
import * as v from 'valibot';

const received = v.object({
  ...invitationSchema.entries,
  author: key,
  /** Neither answered nor withdrawn. */
  isOpen: v.boolean(),
});

const inbox = v.object({
  /** `from` and `fork` are the `NoteCursor`. */
  from: v.number(),
  fork: v.string(),
  /** Oldest first. */
  invitations: v.array(received),
  /** The devices that `author` has reported lost. */
  lost: v.array(v.object({ author: key, device: key })),
});

/** An invitation, from the user's tap until its addressee has joined, or until it ends otherwise. */
const sent = v.object({
  id: hexId,
  /** The origins of the group that it leads to, and of the one in which the addressee is `person`. */
  group: hexId,
  carrier: hexId,
  person: key,
  until: v.number(),
  inviteKey: v.optional(key),
  /** Those of `told` that are to ring, each with its note. */
  rings: v.optional(v.array(v.object({ device: key, note: v.string() }))),
  /** The addressee's devices that have been sent the note. */
  told: v.array(key),
  /** The note, until a relay or another member is known to have it. */
  unsentNote: v.optional(v.string()),
  earlier: v.optional(
    v.object({
      person: key,
      name: v.string(),
      passesRights: v.boolean(),
      /** Only in an old file: this device has removed the person at once, in place of retiring their devices. */
      isRemoved: v.optional(v.boolean()),
    }),
  ),
  isWithdrawn: v.optional(v.boolean()),
  /** It has expired before its note left this device. */
  hasLapsed: v.optional(v.boolean()),
});

const schema = v.object({
  /** The private half of the device id. */
  secret: v.optional(key),
  /** By the origin of the group that has carried the notes. */
  inboxes: v.record(hexId, inbox),
  sent: v.array(sent),
  /** See `OwnKnowledge.joined`. */
  joined: v.optional(v.array(v.tuple([v.string(), v.string()])), () => []),
  /** The ids of the warnings that the user has dismissed. */
  dismissed: v.array(v.string()),
});

type PeopleState = Inferred<typeof schema>;
export type PeopleInbox = Inferred<typeof inbox>;
export type StoredInvitation = Inferred<typeof received>;
export type SentInvitation = Inferred<typeof sent>;

export class PeopleStore extends SplitTable<PeopleState, 'inboxes'> {
  readonly inboxes: Rows<PeopleInbox> = this.rowsOf('inboxes');

  constructor({ settingsStore }: ServiceDeps) {
    const empty = { inboxes: {}, sent: [], joined: [], dismissed: [] };
    const split = { inboxes: 'entries' } as const;
    super(settingsStore.store, { name: 'people', schema, split, empty, failSafe: (left) => left });
  }

  inboxOf(origin: string): PeopleInbox {
    return this.inboxes.get(origin) ?? { from: 1, fork: '', invitations: [], lost: [] };
  }

  changeInbox(origin: string, fields: Partial<PeopleInbox>): void {
    this.inboxes.set(origin, { ...this.inboxOf(origin), ...fields });
  }

  closeInvitations(origin: string, isClosed: (invitation: StoredInvitation) => boolean): void {
    const invitations = this.inboxOf(origin).invitations.map((one) =>
      one.isOpen && isClosed(one) ? { ...one, isOpen: false } : one,
    );
    this.changeInbox(origin, { invitations });
  }

  sentWith(id: string): SentInvitation | undefined {
    return this.head.sent.find((one) => one.id === id);
  }

  /** Returns the invitation as it is now, also with the changes that a tap has made since the caller read it. */
  changeSent(known: SentInvitation, fields: Partial<SentInvitation>): SentInvitation {
    const next = { ...(this.sentWith(known.id) ?? known), ...fields };
    this.change({ sent: this.head.sent.map((one) => (one.id === known.id ? next : one)) });
    return next;
  }

  dismiss(warnings: readonly string[]): void {
    this.change({ dismissed: [...new Set([...this.head.dismissed, ...warnings])] });
  }
}
