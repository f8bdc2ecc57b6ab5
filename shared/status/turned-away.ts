/** The people whom one of the user's invites has turned away, and what the user has done about them. */
import type { InviteKey, PeerKey } from '../model.ts';

/** The invite was used up or had expired, the mailbox was full, or the joining peer's app has a lower or a higher protocol number. */
export const TURNED_AWAY_REASONS = ['used', 'expired', 'full', 'too-old', 'too-new'] as const;

/** A joining peer that was not admitted. */
export interface TurnedAway {
  readonly invite: InviteKey;
  readonly why: (typeof TURNED_AWAY_REASONS)[number];
  readonly who: PeerKey;
  /** Chosen by the joining peer, and authenticated by its key. Untrusted text. */
  readonly name: string;
}

/** `answered`: the user has made a new invite for this peer. `muted`: its invite is never reported again. */
export const TURNED_AWAY_STATES = ['new', 'answered', 'muted'] as const;

export interface StoredTurnedAway extends TurnedAway {
  readonly state: (typeof TURNED_AWAY_STATES)[number];
}

/** Limit on the refused peers reported per invite, because anyone with an old link can create any number of identities. */
export const TURNED_AWAY_PER_INVITE_MAX = 30;

/** Refusals are kept only for this many invites, the most recent ones. */
const INVITES_MAX = 8;

/** True if the list has no entry for this peer and invite yet, and the invite is below its limit of entries. */
export function isWorthAdding(
  list: readonly TurnedAway[],
  { invite, who }: Pick<TurnedAway, 'invite' | 'who'>,
): boolean {
  const same = list.filter((listed) => listed.invite === invite);
  return same.length < TURNED_AWAY_PER_INVITE_MAX && same.every((listed) => listed.who !== who);
}

/** Keeps the refusals for the last `INVITES_MAX` invites. */
export function ofLatestInvites<One extends TurnedAway>(list: readonly One[]): readonly One[] {
  const latest = [...new Set(list.map(({ invite }) => invite))].slice(-INVITES_MAX);
  return list.filter(({ invite }) => latest.includes(invite));
}

/** Adds the refusals that a peer reports to the stored ones. Returns `stored` itself if none is new. */
export function withTurnedAway(
  stored: readonly StoredTurnedAway[],
  reported: readonly TurnedAway[],
): readonly StoredTurnedAway[] {
  const all = [...stored];
  for (const guest of reported) {
    const isMuted = all.some(({ invite, state }) => invite === guest.invite && state === 'muted');
    if (!isMuted && isWorthAdding(all, guest)) all.push({ ...guest, state: 'new' });
  }
  return all.length === stored.length ? stored : ofLatestInvites(all);
}
