/** The user's one name and picture, and the groups in which they have another name. */
import { useCallback, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { useAsyncValue } from '../../hooks/use-async-value.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { FieldError } from '../../ui/field-error.tsx';
import { Section } from '../../ui/section.tsx';
import { useGroupNames } from '../contacts/use-contacts.ts';
import { PictureEditor } from '../group-info/picture-editor.tsx';
import { NameDialog } from '../people/name-dialog.tsx';
import { ProfileAvatar } from './profile-row.tsx';
import '../group-info/dialogs.css';
import './profile-dialog.css';

export function ProfileDialog({ onClose }: { readonly onClose: () => void }) {
  const { getProfile, setNameInGroup, setProfileName } = useActions();
  const { problem, run } = useCommand();
  const [isRenaming, setRenaming] = useState(false);
  const [edits, setEdits] = useState(0);
  const reload = (): void => setEdits((count) => count + 1);
  // A group reports the new name a moment after it has stored it.
  const groups = useChat(({ app }) => app.groups);
  // oxlint-disable-next-line react/exhaustive-deps -- The answer depends on `edits` and `groups`.
  const profile = useAsyncValue(useCallback(() => getProfile(), [edits, getProfile, groups]));
  const nameOf = useGroupNames();
  const name = sanitizeLine(profile?.name ?? '');
  const otherNames = profile?.otherNames ?? [];
  return (
    <Dialog
      title={name || t.profile.title}
      picture={<ProfileAvatar profile={profile} size="huge" />}
      onClose={onClose}
    >
      <p className="portrait">{t.profile.about}</p>
      <div className="portrait-actions">
        <PictureEditor of="self" hasPicture={Boolean(profile?.picture)} onSaved={reload} />
        <Button onClick={() => setRenaming(true)}>{t.pictures.changeName}</Button>
      </div>
      {otherNames.length > 0 && (
        <Section title={t.profile.otherNames}>
          {otherNames.map((other) => (
            <div key={other.group} className="other-name">
              <span>
                <bdi>{sanitizeLine(other.name)}</bdi>{' '}
                <span className="field-hint">{nameOf(other.group)}</span>
              </span>
              <Button
                aria-label={t.profile.useIn(name, nameOf(other.group))}
                onClick={() =>
                  void run(() => setNameInGroup({ group: other.group, name: null }), reload)
                }
              >
                {t.profile.use(name)}
              </Button>
            </div>
          ))}
        </Section>
      )}
      <FieldError message={problem} />
      {isRenaming && (
        <NameDialog
          {...t.renaming.self}
          name={profile?.name ?? ''}
          onSave={(typed) => setProfileName({ name: typed }).finally(reload)}
          onClose={() => setRenaming(false)}
        />
      )}
    </Dialog>
  );
}
