/**
 * The open invites of the selected group, and the one to share: the one that the dialog has made, or else the user's newest
 * with at least the default limit. If there is none, it is created.
 */
import { useCallback, useEffect, useRef, useState } from 'react';
import { DAY_MS } from '../../../shared/durations.ts';
import type { InviteTerms, InviteView, InviteKey } from '../../../shared/model.ts';
import { useActions, useChat } from '../../store/store-context.tsx';

/** Default use limit, which has room for a class, and lifetime (milliseconds) of an invite. */
const DEFAULT_USES = 50;
const DEFAULT_LIFETIME_MS = 7 * DAY_MS;

/** An invite whose link this peer knows. */
export type OwnInvite = InviteView & { readonly link: string };

/** All members' open invites, and the user's newest. */
export function useOpenInvites() {
  const { getInvites } = useActions();
  // Reload on each status change, which includes joins and new invites.
  const status = useChat((state) => state.status);
  // The links begin with the site's address.
  const site = useChat(({ app }) => app.settings.site);
  const [invites, setInvites] = useState<readonly InviteView[] | null>(null);
  const load = useCallback(async () => {
    const found = await getInvites();
    if (found !== null) setInvites(found);
  }, [getInvites]);
  useEffect(() => void load(), [load, site, status]);
  return {
    /** Null while loading. */
    invites,
    own: invites?.findLast(isOwn) ?? null,
    load,
  };
}

export function useInvites() {
  const { makeInvite, revokeInvite } = useActions();
  const { invites, load } = useOpenInvites();
  const [madeKey, setMadeKey] = useState<InviteKey | null>(null);
  const fits = ({ key, uses }: InviteView): boolean =>
    madeKey === null ? covers(uses, DEFAULT_USES) : key === madeKey;
  const own = invites?.filter(isOwn).findLast(fits) ?? null;
  const [problem, setProblem] = useState<string | null>(null);
  const [isMaking, setMaking] = useState(false);
  const hasMade = useRef(false);
  /**
   * An invite created in this dialog and not copied yet. Narrower terms revoke it. Wider ones don't, since its QR code may
   * have been scanned.
   */
  const unsent = useRef<InviteView | null>(null);

  const make = useCallback(
    async (terms: InviteTerms) => {
      hasMade.current = true;
      setMaking(true);
      const made = await makeInvite(terms);
      setProblem(made.ok ? null : made.error.message);
      if (made.ok) {
        const before = unsent.current;
        unsent.current = made.value;
        // In this order the dialog always has an invite to show, and the terms keep the focus.
        await load();
        setMadeKey(made.value.key);
        if (before !== null && isNarrower(terms, before)) {
          await revokeInvite({ invite: before.key });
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
    invites,
    own,
    /** An invite is being created or loaded. */
    isMaking: isMaking || invites === null,
    problem,
    make,
    revoke: async (invite: InviteKey): Promise<void> => {
      if (invite === unsent.current?.key) unsent.current = null;
      const revoked = await revokeInvite({ invite });
      setProblem(revoked.ok ? null : revoked.error.message);
      await load();
    },
    /** Call once the link is copied, so that its invite is no longer replaced. */
    keep: () => {
      unsent.current = null;
    },
  };
}

export function defaultInviteTerms(): InviteTerms {
  return { uses: DEFAULT_USES, until: Date.now() + DEFAULT_LIFETIME_MS };
}

function isNarrower(terms: InviteTerms, other: InviteTerms): boolean {
  return !covers(terms.uses, other.uses) || !covers(terms.until, other.until);
}

/** Whether a limit is at least as wide as another; 0 is no limit. */
function covers(limit: number, other: number): boolean {
  return limit === 0 || (other !== 0 && limit >= other);
}

function isOwn(invite: InviteView): invite is OwnInvite {
  return invite.link !== null;
}
