/** The avatars of a member and of a group: the picture once it is on this disk, and until then the initials. */
import { Bot } from 'lucide-react';
import type { ComponentProps, ReactNode } from 'react';
import type { GroupCard } from '../../../shared/ipc/contract.ts';
import type { PersonKey } from '../../../shared/model.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { directChatOf, pictureUrlOf, shownDirectChat } from '../../store/direct.ts';
import { attachmentUrl } from '../../store/files/file-url.ts';
import { useLoadableUrl } from '../../store/files/loadable-url.ts';
import { memberPictureOf } from '../../store/group-info.ts';
import { authorName, groupColours, isSelfPerson, shownColourOf } from '../../store/selectors.ts';
import { useChat } from '../../store/store-context.tsx';
import { Avatar } from '../../ui/avatar.tsx';
import { programOf } from '../../../shared/sender.ts';
import './dialogs.css';

type AvatarSize = ComponentProps<typeof Avatar>['size'];

export function MemberAvatar({
  size,
  who,
}: {
  readonly who: PersonKey;
  readonly size: AvatarSize;
}) {
  const name = useChat(({ status }) => authorName(status, who));
  const colour = useChat((chat) => shownColourOf(chat, who));
  const address = useChat((state) => {
    const { app, status } = state;
    const picture = memberPictureOf(status, who);
    if (picture?.isDownloaded === true)
      return attachmentUrl(app.selected, picture.message, ['avatar']);
    const chat = shownDirectChat(state);
    return pictureUrlOf(chat, isSelfPerson(status, who) ? chat?.own : chat);
  });
  return <Avatar name={name} colour={colour} size={size} picture={useLoadableUrl(address)} />;
}

/** A message's avatar. A program gets no member's picture or colour. */
export function SenderAvatar(props: {
  readonly message: { readonly author: PersonKey };
  readonly size: AvatarSize;
}) {
  const { message, size } = props;
  if (programOf(message) === undefined) return <MemberAvatar who={message.author} size={size} />;
  return (
    <span className="avatar" data-size={size} data-program aria-hidden>
      <Bot size="60%" />
    </span>
  );
}

export function GroupAvatar({
  group,
  size,
}: {
  readonly group: Pick<GroupCard, 'isDirect' | 'name' | 'picture' | 'ref'>;
  readonly size: AvatarSize;
}) {
  const { name, picture, ref } = group;
  const partnerPicture = useChat(({ app }) => pictureUrlOf(directChatOf(app, ref)));
  const url = useLoadableUrl(
    picture === undefined ? partnerPicture : attachmentUrl(ref, picture, ['avatar']),
  );
  const colour = useChat(({ app }) => groupColours(app.groups).get(ref) ?? 0);
  return (
    <Avatar
      name={sanitizeLine(name)}
      colour={colour}
      size={size}
      picture={url}
      isGroup={group.isDirect !== true}
    />
  );
}

/** A group's large picture and its name, above `children`. */
export function GroupPortrait(props: { readonly group: GroupCard; readonly children: ReactNode }) {
  return (
    <div className="portrait">
      <GroupAvatar group={props.group} size="huge" />
      <bdi className="portrait-name">{sanitizeLine(props.group.name)}</bdi>
      {props.children}
    </div>
  );
}
