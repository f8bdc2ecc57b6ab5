/** The avatars of a member and of a group: the picture once it is on this disk, and until then the initials. */
import type { ComponentProps } from 'react';
import type { GroupCard } from '../../../shared/ipc/contract.ts';
import type { PersonKey } from '../../../shared/model.ts';
import { sanitizeLine } from '../../../shared/sanitize-line.ts';
import { attachmentUrl } from '../../store/files/file-url.ts';
import { useSharedUrl } from '../../store/files/shared-url.ts';
import { memberPictureOf } from '../../store/group-info.ts';
import { authorName, groupColours, shownColourOf } from '../../store/selectors.ts';
import { useChat } from '../../store/store-context.tsx';
import { Avatar } from '../../ui/avatar.tsx';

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
  const address = useChat(({ app, status }) => {
    const picture = memberPictureOf(status, who);
    return picture?.isHere === true
      ? attachmentUrl(app.selected, picture.message, ['avatar'])
      : null;
  });
  return <Avatar name={name} colour={colour} size={size} picture={useSharedUrl(address)} />;
}

export function GroupAvatar({
  group,
  size,
}: {
  readonly group: Pick<GroupCard, 'isDirect' | 'name' | 'picture' | 'ref'>;
  readonly size: AvatarSize;
}) {
  const { name, picture, ref } = group;
  const groups = useChat(({ app }) => app.groups);
  const url = useSharedUrl(picture === undefined ? null : attachmentUrl(ref, picture, ['avatar']));
  const colour = groupColours(groups).get(ref) ?? 0;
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
