/** The group's picture, name and description, and who may change them. */
import { useEffect, useId, useRef, useState } from 'react';
import { DESCRIPTION_LENGTH_MAX } from '../../../shared/group-info/limits.ts';
import type { DescriptionView } from '../../../shared/group-info/views.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import { sanitizeLine } from '../../../shared/sanitize-line.ts';
import { mayEditInfo } from '../../store/group-info.ts';
import { authorName, canSendToGroup, isAdmin, selectedGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { formatShortDay } from '../../text/dates.ts';
import { MessageText } from '../../text/message-text.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { FieldError } from '../../ui/field-error.tsx';
import { ToggleField } from '../../ui/toggle.tsx';
import { useToday } from '../conversation/conversation-hooks.ts';
import { GroupAvatar } from './avatars.tsx';
import { OlderAppsHint } from './older-apps-hint.tsx';
import { PictureEditor } from './picture-editor.tsx';
import './dialogs.css';

/** The count of characters appears when this many are left. */
const COUNTED_FROM = 100;

/** Unsaved descriptions, so that closing the dialog loses none. */
const drafts = new Map<GroupRef, string>();

export function GroupInfoDialog({ onClose }: { readonly onClose: () => void }) {
  const { restrictInfo, run } = useActions();
  const group = useChat(({ app }) => selectedGroup(app));
  const status = useChat((state) => state.status);
  const [error, setError] = useState<string | null>(null);
  if (group === undefined || status === null) return null;
  const { description, infoRestricted = false, picture } = status;
  const mayEdit = mayEditInfo(status);
  // A chat of two has the other person's name and picture.
  const isDirect = status.direct !== undefined;

  async function restrict(isOn: boolean): Promise<void> {
    const changed = await restrictInfo({ isOn });
    setError(changed.ok ? null : changed.error.message);
  }

  return (
    <Dialog title={t.groupInfo.title} onClose={onClose}>
      <div className="portrait">
        <GroupAvatar group={group} size="huge" />
        <bdi className="portrait-name">{sanitizeLine(group.name)}</bdi>
        {picture?.isHere === false && <p className="info-small">{t.pictures.onItsWay}</p>}
        <div className="portrait-actions">
          {mayEdit && !isDirect && <PictureEditor of="group" hasPicture={picture !== undefined} />}
          {canSendToGroup(status) && !isDirect && (
            <button type="button" className="button" onClick={() => run('name-group')}>
              {t.group.rename}
            </button>
          )}
        </div>
      </div>
      <Description key={group.ref} group={group.ref} description={description} mayEdit={mayEdit} />
      <p className="info-small">
        {infoRestricted ? t.groupInfo.adminsMay : t.groupInfo.everybodyMay}
      </p>
      {mayEdit && isAdmin(status) && (
        <ToggleField
          label={t.groupInfo.restrict}
          checked={infoRestricted}
          onChange={(isOn) => void restrict(isOn)}
        />
      )}
      {error !== null && <p role="alert">{error}</p>}
      <OlderAppsHint />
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
  const [draft, setDraft] = useState(drafts.get(group));
  const [isUnfolded, setUnfolded] = useState(false);
  const today = useToday();
  const section = useRef<HTMLElement>(null);

  function change(text: string | undefined): void {
    setDraft(text);
    if (text !== undefined) drafts.set(group, text);
    else {
      drafts.delete(group);
      section.current?.closest('dialog')?.focus();
    }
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
            <button
              type="button"
              className="button"
              onClick={() => change(description?.text ?? '')}
            >
              {description ? t.groupInfo.editDescription : t.groupInfo.addDescription}
            </button>
          )}
        </>
      )}
    </section>
  );
}

/** `onChange` gets undefined when the editing ends. */
function DescriptionForm(props: {
  readonly text: string;
  readonly saved: string;
  readonly onChange: (text: string | undefined) => void;
}) {
  const { onChange, saved, text } = props;
  const { describeGroup } = useActions();
  const [error, setError] = useState<string | null>(null);
  const field = useRef<HTMLTextAreaElement>(null);
  const id = useId();
  const left = DESCRIPTION_LENGTH_MAX - Array.from(text.trim()).length;
  useEffect(() => {
    field.current?.focus();
    field.current?.setSelectionRange(field.current.value.length, field.current.value.length);
  }, []);

  async function save(): Promise<void> {
    const sent = text.trim() === saved ? null : await describeGroup({ text });
    if (sent?.ok === false) setError(sent.error.message);
    else onChange(undefined);
  }

  return (
    <div className="field">
      <label className="field-label" htmlFor={id}>
        {t.groupInfo.description}
      </label>
      <textarea
        ref={field}
        id={id}
        className="field-input"
        dir="auto"
        rows={4}
        value={text}
        aria-invalid={left < 0 || undefined}
        aria-describedby={`${id}-hint`}
        onChange={({ target }) => onChange(target.value)}
      />
      <p className={left < 0 ? 'field-error' : 'field-hint'} id={`${id}-hint`}>
        {left <= COUNTED_FROM ? t.groupInfo.remaining(left) : t.groupInfo.descriptionHint}
      </p>
      <FieldError message={error} />
      <div className="dialog-actions">
        <button type="button" className="button" onClick={() => onChange(undefined)}>
          {t.common.cancel}
        </button>
        <button
          type="button"
          className="button button-primary"
          disabled={left < 0}
          onClick={() => void save()}
        >
          {t.common.save}
        </button>
      </div>
    </div>
  );
}
