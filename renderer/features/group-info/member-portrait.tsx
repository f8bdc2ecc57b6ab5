/** The top of a member's card: their picture, and on the user's own card the buttons that change it and the name. */
import { t } from '../../../shared/i18n/texts.ts';
import type { PersonKey } from '../../../shared/model.ts';
import { memberPictureOf } from '../../store/group-info.ts';
import { canSendToGroup, isSelfPerson } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { MemberAvatar } from './avatars.tsx';
import { OlderAppsHint } from './older-apps-hint.tsx';
import { PictureEditor } from './picture-editor.tsx';
import './dialogs.css';

export function MemberPortrait({ who }: { readonly who: PersonKey }) {
  const { run } = useActions();
  const status = useChat((state) => state.status);
  const picture = memberPictureOf(status, who);
  const isOwn = isSelfPerson(status, who) && canSendToGroup(status);
  return (
    <>
      <div className="portrait">
        <MemberAvatar who={who} size="huge" />
        {picture?.isDownloaded === false && (
          <p className="info-small">{t.delivery.download.later}</p>
        )}
        {isOwn && (
          <div className="portrait-actions">
            <PictureEditor of="self" hasPicture={picture !== undefined} />
            <Button onClick={() => run('name-self')}>{t.pictures.changeName}</Button>
          </div>
        )}
      </div>
      {isOwn && <OlderAppsHint />}
    </>
  );
}
