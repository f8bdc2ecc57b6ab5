/**
 * What stands beside the conversation at this width: the groups at its left, the details at its right. What the width
 * hides opens over the conversation instead, one side at a time. It closes again with Escape, with a click beside it, and
 * when the keyboard leaves it.
 */
import { useEffect, useState } from 'react';
import { useActions, useChat } from '../../store/store-context.tsx';
import { useMediaQuery } from '../../hooks/use-media-query.ts';

/** Room for the groups and the conversation, px. */
const GROUPS_QUERY = '(min-width: 760px)';

/** Room for all three, px. */
const DETAILS_QUERY = '(min-width: 1080px)';

/** A side of the window. */
export interface Side {
  readonly shown: boolean;
  /** It lies over the conversation, or would. */
  readonly over: boolean;
  readonly toggle: () => void;
}

export interface Sides {
  readonly groups: Side;
  readonly details: Side;
  /** The details stand above the conversation: a tile keeps them in sight however narrow it is. */
  readonly isStacked: boolean;
  readonly closeOver: () => void;
}

export function useSides(): Sides {
  const { chooseSettings } = useActions();
  const settings = useChat((state) => state.app.settings);
  const groupsFit = useMediaQuery(GROUPS_QUERY);
  const isWide = useMediaQuery(DETAILS_QUERY);
  const isTile = useChat((state) => state.app.isTile === true);
  const detailsFit = isWide || isTile;
  const [over, setOver] = useState<'groups' | 'details' | null>(null);

  useEffect(() => {
    if (over === null) return undefined;
    function onKeyDown(event: KeyboardEvent): void {
      // A dialog over it closes first.
      const isBehind = document.querySelector('dialog[open]') !== null;
      if (event.key === 'Escape' && !isBehind) setOver(null);
    }
    window.addEventListener('keydown', onKeyDown);
    return () => window.removeEventListener('keydown', onKeyDown);
  }, [over]);

  return {
    closeOver: () => setOver(null),
    isStacked: isTile && !isWide,
    groups: {
      shown: groupsFit || over === 'groups',
      over: !groupsFit,
      toggle: () => setOver(over === 'groups' ? null : 'groups'),
    },
    details: {
      shown: detailsFit ? settings.statusPanel : over === 'details',
      over: !detailsFit,
      toggle: () => {
        if (detailsFit) chooseSettings({ ...settings, statusPanel: !settings.statusPanel });
        else setOver(over === 'details' ? null : 'details');
      },
    },
  };
}
