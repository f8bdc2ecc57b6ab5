/** The group's picture, name and description, who may change them, and who may join. */
import { useRef, useState } from 'react';
import type { DescriptionView } from '../../../shared/status/group-info.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import { useCapabilities } from '../../hooks/use-capabilities.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { mayEditInfo } from '../../store/group-info.ts';
import { authorName, canSendToGroup, isAdmin, selectedGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { formatShortDay } from '../../text/dates.ts';
import { MessageText } from '../message-text/message-text.tsx';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { ToggleField } from '../../ui/toggle.tsx';
import { useIsTouch } from '../../ui/touch/touch-context.ts';
import { GroupPortrait } from './avatars.tsx';
import { BrowsersToggle } from './browsers-toggle.tsx';
import { DescriptionForm, useDescriptionDraft } from './description-form.tsx';
import { PictureEditor } from './picture-editor.tsx';
import { PrivacySection } from './privacy-section.tsx';
import { useToday } from '../../hooks/use-today.ts';

export function GroupInfoDialog({ onClose }: { readonly onClose: () => void }) {
  const { restrictInfo, run } = useActions();
  const group = useChat(({ app }) => selectedGroup(app));
  const status = useChat((state) => state.status);
  const { problem, run: change } = useCommand();
  const isTouch = useIsTouch();
  const { listens } = useCapabilities();
  if (group === undefined || status === null) return null;
  const { description, infoRestricted = false, picture } = status;
  const mayEdit = mayEditInfo(status);
  // A direct chat shows the other person's name and picture, so neither can be edited.
  const isDirect = status.direct !== undefined;

  return (
    <Dialog
      title={isTouch && !isDirect ? t.groupInfo.settings : t.groupInfo.title}
      onClose={onClose}
    >
      <GroupPortrait group={group}>
        {picture?.isDownloaded === false && (
          <p className="info-small">{t.delivery.download.later}</p>
        )}
        <div className="portrait-actions">
          {mayEdit && !isDirect && <PictureEditor of="group" hasPicture={picture !== undefined} />}
          {canSendToGroup(status) && !isDirect && (
            <Button onClick={() => run('name-group')}>{t.group.rename}</Button>
          )}
        </div>
      </GroupPortrait>
      <Description key={group.ref} group={group.ref} description={description} mayEdit={mayEdit} />
      <p className="info-small">
        {infoRestricted ? t.groupInfo.adminsOnly : t.groupInfo.everybodyMay}
      </p>
      {mayEdit && isAdmin(status) && (
        <ToggleField
          label={t.groupInfo.restrict}
          checked={infoRestricted}
          onChange={(isOn) => void change(() => restrictInfo({ isOn }))}
        />
      )}
      {problem !== null && <p role="alert">{problem}</p>}
      {listens && <BrowsersToggle />}
      <PrivacySection />
    </Dialog>
  );
}

function Description(props: {
  readonly group: GroupRef;
  readonly description: DescriptionView | undefined;
  readonly mayEdit: boolean;
}) {
  const { description, group, mayEdit } = props;
  const by = useChat(({ status }) => authorName(status, description?.by ?? ''));
  const [draft, setDraft] = useDescriptionDraft(group);
  const [isUnfolded, setUnfolded] = useState(false);
  const today = useToday();
  const section = useRef<HTMLElement>(null);

  function change(text: string | undefined): void {
    setDraft(text);
    if (text === undefined) section.current?.closest('dialog')?.focus();
  }

  return (
    <section ref={section} className="description">
      {draft !== undefined && mayEdit ? (
        <DescriptionForm text={draft} saved={description?.text ?? ''} onChange={change} />
      ) : (
        <>
          {description && (
            <>
              <h3 className="field-label">{t.groupInfo.description}</h3>
              <MessageText
                text={description.text}
                unfolded={isUnfolded}
                onToggle={() => setUnfolded(!isUnfolded)}
              />
              <p className="info-small">
                {t.groupInfo.writtenBy(by, formatShortDay(description.at, today))}
              </p>
            </>
          )}
          {mayEdit && (
            <Button onClick={() => change(description?.text ?? '')}>
              {description ? t.groupInfo.editDescription : t.groupInfo.addDescription}
            </Button>
          )}
        </>
      )}
    </section>
  );
}
