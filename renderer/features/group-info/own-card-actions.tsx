/** The buttons on the user's own card, which change their picture and their name. */
import { t } from '../../../shared/i18n/texts.ts';
import { personKeyOf } from '../../../shared/persons.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { memberPictureOf } from '../../store/group-info.ts';
import { canSendToGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { PictureEditor } from './picture-editor.tsx';
import './dialogs.css';

export function OwnCardActions({ status }: { readonly status: PeerStatus }) {
  const { run } = useActions();
  const hasSeveralGroups = useChat(({ app }) => app.groups.length > 1);
  if (!canSendToGroup(status)) return null;
  const hasPicture = memberPictureOf(status, personKeyOf(status)) !== undefined;
  return (
    <>
      <div className="portrait-actions">
        <PictureEditor of="self" hasPicture={hasPicture} />
        <Button onClick={() => run('name-self')}>{t.pictures.changeName}</Button>
      </div>
      {hasSeveralGroups && <p className="portrait info-small">{t.profile.onePicture}</p>}
    </>
  );
}
