/**
 * The open invites of the selected group. The user's newest is the one to share; the first is created automatically.
 */
import { useCallback, useEffect, useRef, useState } from 'react';
import type { InviteReach } from '../../../shared/ipc/contract.ts';
import type { InviteTerms, InviteView, InviteKey } from '../../../shared/model.ts';
import { useActions, useChat } from '../../store/store-context.tsx';

/** Default use limit and lifetime (milliseconds) of an invite. */
const DEFAULT_USES = 10;
const DEFAULT_LIFETIME_MS = 7 * 86_400_000;

/** The default use limit for people in the same room, who may be a whole class. */
const DEFAULT_USES_HERE = 50;

/** An invite whose link this peer knows. */
export type OwnInvite = InviteView & { readonly link: string };

/** All members' open invites, and the user's newest. */
export function useOpenInvites() {
  const { getInvites } = useActions();
  // Reload on each status change, which includes joins and new invites.
  const status = useChat((state) => state.status);
  const [invites, setInvites] = useState<readonly InviteView[] | null>(null);
  const load = useCallback(async () => {
    const found = await getInvites();
    if (found !== null) setInvites(found);
  }, [getInvites]);
  useEffect(() => void load(), [load, status]);
  return {
    /** Null while loading. */
    invites,
    own: invites?.findLast(isOwn) ?? null,
    load,
  };
}

export function useInvites(reach: InviteReach | null) {
  const { makeInvite, revokeInvite } = useActions();
  const { invites, load, own } = useOpenInvites();
  const [problem, setProblem] = useState<string | null>(null);
  const [isMaking, setMaking] = useState(false);
  const hasMade = useRef(false);
  /** An invite created in this dialog and not copied yet. Changing the terms replaces it. */
  const unsent = useRef<InviteKey | null>(null);

  const make = useCallback(
    async (terms: InviteTerms) => {
      hasMade.current = true;
      setMaking(true);
      const made = await makeInvite(terms);
      setProblem(made.ok ? null : made.error.message);
      if (made.ok) {
        const before = unsent.current;
        unsent.current = made.value.key;
        if (before !== null) await revokeInvite({ invite: before });
        await load();
      }
      setMaking(false);
    },
    [load, makeInvite, revokeInvite],
  );

  const isMissing = invites !== null && own === null;
  useEffect(() => {
    if (isMissing && !hasMade.current) void make(defaultInviteTerms(reach));
  }, [reach, isMissing, make]);

  return {
    invites,
    own,
    /** An invite is being created or loaded. */
    isMaking: isMaking || invites === null,
    problem,
    make,
    revoke: async (invite: InviteKey): Promise<void> => {
      if (invite === unsent.current) unsent.current = null;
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

export function defaultInviteTerms(reach: InviteReach | null): InviteTerms {
  return {
    uses: reach === 'here' ? DEFAULT_USES_HERE : DEFAULT_USES,
    until: Date.now() + DEFAULT_LIFETIME_MS,
  };
}

function isOwn(invite: InviteView): invite is OwnInvite {
  return invite.link !== null;
}
