/** The user's name and picture at the top of the settings. It leads to the profile. */
import { type ComponentProps, useMemo } from 'react';
import { pictureTypeOf } from '../../../shared/group-info/picture-format.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { ProfileView } from '../../../shared/ipc/people.ts';
import { base64Of } from '../../../shared/util/base64.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { useAsyncValue } from '../../hooks/use-async-value.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Avatar } from '../../ui/avatar.tsx';
import { ListButton } from '../../ui/menu/list-button.tsx';

export function ProfileRow() {
  return useChat(({ app }) => app.groups.length > 0) && <ProfileButton />;
}

function ProfileButton() {
  const { getProfile, openDialog } = useActions();
  const profile = useAsyncValue(getProfile);
  return (
    <ListButton
      label={sanitizeLine(profile?.name ?? '') || t.profile.title}
      hint={t.profile.about}
      onClick={() => openDialog({ kind: 'profile' })}
    >
      <ProfileAvatar profile={profile} size="large" />
    </ListButton>
  );
}

export function ProfileAvatar(props: {
  readonly profile: ProfileView | null;
  readonly size: ComponentProps<typeof Avatar>['size'];
}) {
  const { colour = 0, name = '', picture = null } = props.profile ?? {};
  const url = useMemo(() => (picture === null ? undefined : dataUrlOf(picture)), [picture]);
  return <Avatar name={sanitizeLine(name)} colour={colour} size={props.size} picture={url} />;
}

/** The app's content security policy allows no blob URL for a picture. */
function dataUrlOf(picture: Uint8Array): string {
  return `data:${pictureTypeOf(picture) ?? ''};base64,${base64Of(picture)}`;
}
