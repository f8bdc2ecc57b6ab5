/**
 * The open invites of the selected group, and the one to share. That is the invite created in this dialog, or else the user's
 * newest one that asks, with at least the default use limit and half of its lifetime left. If there is none, one is created.
 */
import { useCallback, useEffect, useRef, useState } from 'react';
import { DAY_MS } from '../../../shared/util/durations.ts';
import type { InviteTerms, InviteView, InviteKey } from '../../../shared/model.ts';
import { useActions, useChat } from '../../store/store-context.tsx';

/** An invite's default use limit, enough for a school class, and its default lifetime in milliseconds. */
const DEFAULT_USES = 50;
const DEFAULT_LIFETIME_MS = 7 * DAY_MS;

/** An invite whose link this peer knows. */
export type InviteWithLink = InviteView & { readonly link: string };

export function useInvites() {
  const { getInvites, makeInvite, revokeInvite } = useActions();
  // Reload on each status change, which includes joins and new invites.
  const status = useChat((state) => state.status);
  // Also reload when the site changes, because invite links begin with its URL.
  const site = useChat(({ app }) => app.settings.site);
  const [loaded, setInvites] = useState<readonly InviteView[] | null>(null);
  // An invite that was sent to a contact is for that person alone.
  const sent = useChat(({ app }) => app.people?.sent) ?? [];
  const invites =
    loaded?.filter(({ key }) => sent.every(({ inviteKey }) => inviteKey !== key)) ?? null;
  const load = useCallback(async () => {
    const found = await getInvites();
    if (found !== null) setInvites(found);
  }, [getInvites]);
  useEffect(() => void load(), [load, site, status]);
  const [createdKey, setCreatedKey] = useState<InviteKey | null>(null);
  const [openedAt] = useState(Date.now);
  const hasHalfItsLifetimeLeft = ({ madeAt = openedAt, until }: InviteView): boolean =>
    isAtLeastAsWide(until, openedAt + (openedAt - madeAt));
  const isSuitable = (invite: InviteView): boolean =>
    createdKey === null
      ? invite.asks === true &&
        isAtLeastAsWide(invite.uses, DEFAULT_USES) &&
        hasHalfItsLifetimeLeft(invite)
      : invite.key === createdKey;
  const own = invites?.filter(isOwn).findLast(isSuitable) ?? null;
  const [problem, setProblem] = useState<string | null>(null);
  const [isMaking, setMaking] = useState(false);
  const hasMade = useRef(false);
  /**
   * The invites created in this dialog and not copied. They are revoked if the user tightens the use limit or expiry. They stay
   * valid if the user relaxes them, since a QR code may have been scanned, and once somebody asks with them.
   */
  const uncopied = useRef(new Map<InviteKey, InviteView>());

  useEffect(() => {
    for (const { invite } of status?.applicants ?? []) uncopied.current.delete(invite);
  }, [status]);

  const make = useCallback(
    async (terms: InviteTerms) => {
      hasMade.current = true;
      setMaking(true);
      const created = await makeInvite(terms);
      setProblem(created.ok ? null : created.error.message);
      if (created.ok) {
        const wider = [...uncopied.current.values()].filter((invite) => isNarrower(terms, invite));
        for (const { key } of wider) uncopied.current.delete(key);
        uncopied.current.set(created.value.key, created.value);
        // Load the new invite before revoking the old ones, so that the dialog always shows an invite and its selects keep the focus.
        await load();
        setCreatedKey(created.value.key);
        if (wider.length > 0) {
          await Promise.all(wider.map(({ key }) => revokeInvite({ inviteKey: key })));
          await load();
        }
      }
      setMaking(false);
    },
    [load, makeInvite, revokeInvite],
  );

  const isMissing = invites !== null && own === null;
  useEffect(() => {
    if (isMissing && !hasMade.current) void make(defaultInviteTerms());
  }, [isMissing, make]);

  return {
    /** All members' open invites; null while loading. */
    invites,
    own,
    /** An invite is being created or loaded. */
    isMaking: isMaking || invites === null,
    problem,
    make,
    revoke: async (inviteKey: InviteKey): Promise<void> => {
      uncopied.current.delete(inviteKey);
      const revoked = await revokeInvite({ inviteKey });
      setProblem(revoked.ok ? null : revoked.error.message);
      await load();
    },
    /** Call once the link is copied, so that tightening the terms no longer revokes its invite. */
    markCopied: () => {
      if (own !== null) uncopied.current.delete(own.key);
    },
  };
}

export function defaultInviteTerms(): InviteTerms {
  return { uses: DEFAULT_USES, until: Date.now() + DEFAULT_LIFETIME_MS, asks: true };
}

function isNarrower(terms: InviteTerms, other: InviteTerms): boolean {
  if (terms.asks === true && other.asks !== true && other.uses !== 1) return true;
  return !isAtLeastAsWide(terms.uses, other.uses) || !isAtLeastAsWide(terms.until, other.until);
}

/** Compares two use limits or two expiry times; 0 means no limit. */
function isAtLeastAsWide(limit: number, other: number): boolean {
  return limit === 0 || (other !== 0 && limit >= other);
}

function isOwn(invite: InviteView): invite is InviteWithLink {
  return invite.link !== null;
}
