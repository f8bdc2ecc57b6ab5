/** The components that an invitation's form doesn't need. The host passes them to `App`, so that a browser can load them later. */
export { CallSlot } from './features/calls/call-slots.tsx';
export { DropZone } from './features/composer/drop-zone.tsx';
export { StillSending } from './features/mailbox/still-sending.tsx';
export { EarlyChat } from './features/onboarding/early-chat.tsx';
export { GroupList } from './features/groups/group-list.tsx';
export { JoinRequestNotice } from './features/invite/join-requests.tsx';
export { JoiningWindow } from './features/onboarding/joining-window.tsx';
export { RestoreRefusedNotice } from './features/recovery/recovery-banners.tsx';
export { ChatWindow } from './features/shell/chat-window.tsx';
export { DialogOutlet } from './features/shell/dialog-outlet.tsx';
export { LeavingNotice } from './features/groups/leaving-notice.tsx';
// Imported last, so that they override the components' styles. A browser has all styles from the start, in one file.
import './styles/touch/controls.css';
import './styles/touch/conversation.css';
import './styles/touch/keyboard.css';
import './styles/touch/screens.css';
import './styles/touch/sheets.css';
