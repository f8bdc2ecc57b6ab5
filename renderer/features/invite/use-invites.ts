/** The open invites of the selected group. One's own newest is the one to send; the first is made without a question. */
import { useCallback, useEffect, useRef, useState } from 'react';
import type { InviteTerms, InviteView, InviteKey } from '../../../shared/model.ts';
import { useActions, useChat } from '../../store/store-context.tsx';

/** An invite is for so many people and for so long, milliseconds, if nobody says otherwise. */
const FIRST_USES = 10;
const FIRST_MS = 7 * 86_400_000;

/** An invite whose link is known here. */
export type OwnInvite = InviteView & { readonly link: string };

/** Everybody's open invites, and the newest of one's own. */
export function useOpenInvites() {
  const { getInvites } = useActions();
  // The status changes when somebody joins or makes an invite, and then the list is asked for again.
  const status = useChat((state) => state.status);
  const [invites, setInvites] = useState<readonly InviteView[] | null>(null);
  const load = useCallback(async () => {
    const found = await getInvites();
    if (found !== null) setInvites(found);
  }, [getInvites]);
  useEffect(() => void load(), [load, status]);
  return {
    /** Null before they are known. */
    invites,
    own: invites?.findLast(isOwn) ?? null,
    load,
  };
}

export function useInvites() {
  const { makeInvite, revokeInvite } = useActions();
  const { invites, load, own } = useOpenInvites();
  const [problem, setProblem] = useState<string | null>(null);
  const [isMaking, setMaking] = useState(false);
  const hasMade = useRef(false);
  /** Made in this dialog and not copied yet: one with other terms takes its place. */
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
    if (isMissing && !hasMade.current) void make(firstTerms());
  }, [isMissing, make]);

  return {
    invites,
    own,
    /** There will be one in a moment. */
    isMaking: isMaking || invites === null,
    problem,
    make,
    takeBack: async (invite: InviteKey): Promise<void> => {
      if (invite === unsent.current) unsent.current = null;
      const revoked = await revokeInvite({ invite });
      setProblem(revoked.ok ? null : revoked.error.message);
      await load();
    },
    /** Somebody has copied the link: it stays as it is. */
    keep: () => {
      unsent.current = null;
    },
  };
}

export function firstTerms(): InviteTerms {
  return { uses: FIRST_USES, until: Date.now() + FIRST_MS };
}

function isOwn(invite: InviteView): invite is OwnInvite {
  return invite.link !== null;
}
