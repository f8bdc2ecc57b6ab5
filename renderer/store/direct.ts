/** Selectors for the direct chats and chat invitations in `AppView.direct`, which are known apart from any group's log. Pure. */
import type {
  AppView,
  ChatProfile,
  DirectChatView,
  DirectView,
  GroupRef,
} from '../../shared/ipc/contract.ts';
import { lazyFor } from '../../shared/util/lazy.ts';
import type { ChatState } from './chat-state.ts';
import { attachmentUrl } from './files/file-url.ts';
import { selectedGroup } from './selectors.ts';

/** Indexed, because each line of the group list asks at each change of the store. */
const chatsById = lazyFor(
  ({ chats, invitations }: DirectView) =>
    new Map([...chats, ...invitations].map((one) => [one.chat, one])),
);
const idsByRef = lazyFor(
  (groups: AppView['groups']) => new Map(groups.map(({ ref, sharedId }) => [ref, sharedId])),
);

function chatById({ direct }: AppView, id: string | undefined): DirectChatView | undefined {
  return direct && id !== undefined ? chatsById(direct).get(id) : undefined;
}

export function directChatOf(app: AppView, ref: GroupRef): DirectChatView | undefined {
  return chatById(app, idsByRef(app.groups).get(ref));
}

/** The selected chat, or the invitation on screen. */
export function shownDirectChat({ app }: ChatState): DirectChatView | undefined {
  return chatById(app, app.shownInvitation ?? selectedGroup(app)?.sharedId);
}

/** The id of the direct chat on screen while the user awaits admission to it; otherwise null. A refused join has its own screen. */
export function chatAwaitingAdmissionId({ app, phase }: ChatState): string | null {
  if (app.shownInvitation !== undefined) return app.shownInvitation;
  const card = selectedGroup(app);
  if (card?.isDirect !== true) return null;
  const awaitsAdmission =
    phase.kind === 'joining'
      ? phase.mail !== 'refused'
      : phase.kind === 'loading' && card.phase === 'joining';
  return awaitsAdmission ? card.sharedId : null;
}

/** The URL of a person's picture in the group where the chat began; null without one. */
export function pictureUrlOf(
  chat: DirectChatView | undefined,
  profile: ChatProfile | undefined = chat,
): string | null {
  if (chat === undefined || profile?.picture === undefined) return null;
  return attachmentUrl(chat.group, profile.picture, ['avatar']);
}
