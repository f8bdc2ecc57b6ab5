/** Confirmation before an admin hides another member's message. Explains the limits of hiding. */
import { useState } from 'react';
import { FEATURE, membersWithout } from '../../../shared/features.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { TextRow } from '../../store/conversation/rows.ts';
import { authorName } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Dialog } from '../../ui/dialog.tsx';

export function HidingDialog(props: { readonly message: TextRow; readonly onClose: () => void }) {
  const { message, onClose } = props;
  const { hideMessage } = useActions();
  const status = useChat((state) => state.status);
  const [problem, setProblem] = useState<string | null>(null);
  const older = membersWithout(FEATURE.hidings, status?.members ?? []);
  const words = t.hiding;

  async function hide(): Promise<void> {
    const hidden = await hideMessage({ message: message.id, isHidden: true });
    if (hidden.ok) onClose();
    else setProblem(hidden.error.message);
  }

  return (
    <Dialog title={words.title} onClose={onClose}>
      <p>{words.words}</p>
      <p>{words.stays(authorName(status, message.author))}</p>
      {older.length > 0 && (
        <p className="dialog-note">
          {words.older(older.map(({ key }) => authorName(status, key)))}
        </p>
      )}
      {problem !== null && <p role="alert">{problem}</p>}
      <div className="dialog-actions">
        <button type="button" className="button" onClick={onClose}>
          {t.words.cancel}
        </button>
        <button type="button" className="button button-alarm" onClick={() => void hide()}>
          {words.hide}
        </button>
      </div>
    </Dialog>
  );
}
