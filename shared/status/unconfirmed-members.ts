/** What a user is asked after damage has cost a device a record that may have taken a right away (../recovery/README.md). */
import type { InviteKey, InviteView, PeerKey, PersonKey } from '../model.ts';

/** What the user changes while confirming the members. */
export interface MemberCorrections {
  readonly remove: readonly PersonKey[];
  readonly dismiss: readonly PersonKey[];
  readonly retire: readonly PeerKey[];
  readonly revoke: readonly InviteKey[];
}

/** A right that the log still shows, with the correction that would end it. */
export type ListedRight = { readonly person: PersonKey } & (
  | { readonly correction: 'remove' | 'dismiss'; readonly key: PersonKey }
  | { readonly correction: 'retire'; readonly key: PeerKey }
  | { readonly correction: 'revoke'; readonly key: InviteKey; readonly invite: ListedInvite }
);

export type ListedInvite = Pick<InviteView, 'device' | 'madeAt' | 'until' | 'used' | 'uses'>;

export interface UnconfirmedMembers {
  /** The devices that exchange no messages until this is settled: this one, and for an admin also others. */
  readonly devices: readonly PeerKey[];
  readonly mayConfirm: boolean;
  /** The rights that this user can end while confirming. */
  readonly rights: readonly ListedRight[];
  /** The admins' devices whose confirmation this user can accept. */
  readonly confirmedBy: readonly PeerKey[];
}

/** The corrections that end these rights. A removal ends its person's other rights too. */
export function correctionsOf(ended: readonly ListedRight[]): MemberCorrections {
  const removed = ended.flatMap(({ correction, person }) =>
    correction === 'remove' ? person : [],
  );
  const others = ended.filter(({ person }) => !removed.includes(person));
  return {
    remove: removed,
    dismiss: others.flatMap((right) => (right.correction === 'dismiss' ? right.key : [])),
    retire: others.flatMap((right) => (right.correction === 'retire' ? right.key : [])),
    revoke: others.flatMap((right) => (right.correction === 'revoke' ? right.key : [])),
  };
}
