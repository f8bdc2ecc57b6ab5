/**
 * Asks which group should get content shared from another app. It sends nothing: text and files go into that group's draft, and an
 * exported chat opens in the import preview.
 */
import { useEffect, useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { shownPlace } from '../../store/composer/place.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { ToggleField } from '../../ui/toggle.tsx';
import { GroupAvatar } from '../group-info/avatars.tsx';
import './share-dialog.css';

/** Identifies the chat export among the shared files: WhatsApp may share the chat's media along with it. */
const EXPORT_NAME = /\.(?:txt|zip|json)$/i;

interface Props {
  readonly text: string;
  readonly files: readonly File[];
  readonly onClose: () => void;
}

export function ShareDialog({ files, onClose, text }: Props) {
  const { appendToDraft, attachFiles, openDialog, selectGroup } = useActions();
  const groups = useChat(({ app }) => app.groups).filter(
    ({ closing, phase }) => phase === 'open' && closing === undefined,
  );
  const [chosen, setChosen] = useState<GroupRef | null>(null);
  const [imports, setImports] = useState(false);
  const exported = files.find(({ name }) => EXPORT_NAME.test(name));
  // Waits for the group's snapshot, which the import needs.
  const place = useChat(
    useShallow((state) =>
      state.app.selected === chosen && state.status !== null ? shownPlace(state) : null,
    ),
  );
  useEffect(() => {
    if (place === null) return;
    if (imports && exported !== undefined) return openDialog({ kind: 'import', file: exported });
    onClose();
    appendToDraft(place, text);
    attachFiles(place, files);
  }, [appendToDraft, attachFiles, exported, files, imports, onClose, openDialog, place, text]);

  const sharedSummary = [...files.map(({ name }) => sanitizeLine(name)), text]
    .filter(Boolean)
    .join(', ');
  if (sharedSummary === '') {
    return (
      <Dialog title={t.sharing.nothing} onClose={onClose}>
        <p>{t.sharing.whyNothing}</p>
      </Dialog>
    );
  }
  return (
    <Dialog title={t.sharing.title} onClose={onClose}>
      <p className="share-excerpt" dir="auto">
        {sharedSummary}
      </p>
      {exported !== undefined && (
        <ToggleField label={t.sharing.imports} checked={imports} onChange={setImports} />
      )}
      <p>{groups.length === 0 ? t.sharing.noGroup : t.sharing.notYet}</p>
      <div className="share-groups">
        {groups.map((group) => (
          <Button
            key={group.ref}
            look="quiet"
            onClick={() => {
              setChosen(group.ref);
              void selectGroup({ group: group.ref });
            }}
          >
            <GroupAvatar group={group} size="small" />
            <bdi>{sanitizeLine(group.name)}</bdi>
          </Button>
        ))}
      </div>
    </Dialog>
  );
}
