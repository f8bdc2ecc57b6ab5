/**
 * The components that an invitation's form doesn't need. They are one chunk, which a newcomer downloads while the join's round trips
 * leave the line idle. build/deferred-screens.ts reads this list, and gives the page's first script a stand-in for each.
 */
export { CallSlot } from '../../../../renderer/features/calls/call-slots.tsx';
export { DropZone } from '../../../../renderer/features/composer/drop-zone.tsx';
export { GroupList } from '../../../../renderer/features/groups/group-list.tsx';
export { LeavingNotice } from '../../../../renderer/features/groups/leaving-notice.tsx';
export { JoinRequestNotice } from '../../../../renderer/features/invite/join-requests.tsx';
export { StillSending } from '../../../../renderer/features/mailbox/still-sending.tsx';
export { EarlyChat } from '../../../../renderer/features/onboarding/early-chat.tsx';
export { JoiningWindow } from '../../../../renderer/features/onboarding/joining-window.tsx';
export { RestoreRefusedNotice } from '../../../../renderer/features/recovery/recovery-banners.tsx';
export { ChatWindow } from '../../../../renderer/features/shell/chat-window.tsx';
export { DialogOutlet } from '../../../../renderer/features/shell/dialog-outlet.tsx';
export { InstallMenuItem } from './install-menu-item.tsx';
