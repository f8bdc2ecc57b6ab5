/**
 * Responsive sidebars: the group list at the left, the details panel at the right. A sidebar that does not fit opens as
 * an overlay, one at a time, and closes on Escape, an outside click or loss of focus. In touch mode an overlay is a
 * screen of its own, and the back gesture leads from the details to the conversation, and from there to the groups.
 */
import { useCallback, useEffect, useState } from 'react';
import { useListener } from '../hooks/use-listener.ts';
import { useMediaQuery } from '../hooks/use-media-query.ts';
import { useSettings } from '../hooks/use-settings.ts';
import { useChat } from '../store/store-context.tsx';
import { useBackGesture } from './touch/back-stack.ts';
import { useIsTouch } from './touch/touch-context.ts';

/** Wide enough for the group list and the conversation. */
const GROUPS_QUERY = '(min-width: 760px)';

/** Wide enough for all three columns. */
const DETAILS_QUERY = '(min-width: 1080px)';

export interface SidebarState {
  readonly shown: boolean;
  /** The sidebar is an overlay when open. */
  readonly isOverlay: boolean;
  readonly toggle: () => void;
}

export interface Sidebars {
  readonly groups: SidebarState;
  readonly details: SidebarState;
  /** The details panel is above the conversation: a lab tile shows it at any width. */
  readonly isStacked: boolean;
  /** Another screen hides the conversation, so its messages are not being read. */
  readonly isCovering: boolean;
  readonly closeOverlay: () => void;
}

export function useSidebars(): Sidebars {
  const [settings, changeSettings] = useSettings();
  const groupsFit = useMediaQuery(GROUPS_QUERY);
  const isWide = useMediaQuery(DETAILS_QUERY);
  const isTile = useChat((state) => state.app.isTile === true);
  const detailsFit = isWide || isTile;
  const [overlay, setOverlay] = useState<'groups' | 'details' | null>(null);
  const closeOverlay = useCallback(() => setOverlay(null), []);
  const isTouch = useIsTouch();
  const hasGroups = useChat((state) => state.app.groups.length > 0);
  const isGroupsOverlayOpen = overlay === 'groups' && !groupsFit && hasGroups;
  const isDetailsOverlayOpen = overlay === 'details' && !detailsFit;
  useBackGesture(hasGroups && !groupsFit && !isGroupsOverlayOpen, () => setOverlay('groups'), true);
  useBackGesture(isDetailsOverlayOpen, () =>
    setOverlay((current) => (current === 'details' ? null : current)),
  );

  // In touch mode, close the overlay on any change of selection: a notification or an invite link selects without a tap on the list.
  const selected = useChat(({ app, destination, windowKey }) =>
    (app.selected ?? destination) === null ? app.shownInvitation : windowKey,
  );
  const invite = useChat((state) => state.app.start.inviteLink);
  useEffect(() => {
    if (isTouch) setOverlay(null);
  }, [invite, isTouch, selected]);

  // Open the group list when its search field is requested, and close it on a jump to a message.
  const wantsSearch = useChat((state) => state.groupListSearch.isFocusRequested);
  useEffect(() => {
    if (wantsSearch && !groupsFit) setOverlay('groups');
  }, [groupsFit, wantsSearch]);
  const scrollRequest = useChat((state) => state.scrollRequest);
  const threadScrollRequest = useChat((state) => state.threadScrollRequest);
  useEffect(() => {
    if (scrollRequest !== null || threadScrollRequest !== null)
      setOverlay((current) => (isTouch || current === 'groups' ? null : current));
  }, [scrollRequest, threadScrollRequest, isTouch]);

  useListener(overlay === null ? null : window, 'keydown', (event) => {
    // An open dialog closes first.
    const hasDialog = document.querySelector('dialog[open]') !== null;
    if (event.key === 'Escape' && !hasDialog) setOverlay(null);
  });

  function toggleDetails(): void {
    if (detailsFit) changeSettings({ statusPanel: !settings.statusPanel });
    else setOverlay(overlay === 'details' ? null : 'details');
  }

  return {
    closeOverlay,
    isCovering: isTouch && (isGroupsOverlayOpen || isDetailsOverlayOpen),
    isStacked: isTile && !isWide,
    groups: {
      shown: groupsFit || overlay === 'groups',
      isOverlay: !groupsFit,
      toggle: () => setOverlay(overlay === 'groups' ? null : 'groups'),
    },
    details: {
      shown: detailsFit ? settings.statusPanel : overlay === 'details',
      isOverlay: !detailsFit,
      toggle: toggleDetails,
    },
  };
}
