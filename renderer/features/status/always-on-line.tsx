/**
 * Offers to explain what helps a group whose people are seldom online at the same time. It stands above the composer when a
 * message has to wait for somebody, and never again after a click.
 */
import { Plug } from 'lucide-react';
import { t } from '../../../shared/i18n/texts.ts';
import type { Situation } from '../../store/group-health.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { ComposerNote } from '../composer/composer-note.tsx';

export function AlwaysOnLine({ situation }: { readonly situation: Situation | null }) {
  const { chooseSettings, openDialog } = useActions();
  const settings = useChat((state) => state.app.settings);
  const hasUnsent = useChat((state) => state.unsent.size > 0);
  const isOfUse = settings.alwaysOn === null && situation?.kind === 'alone' && hasUnsent;
  if (!isOfUse) return null;
  const end = () => chooseSettings({ ...settings, alwaysOn: false });
  return (
    <ComposerNote Icon={Plug} onClose={end}>
      {t.alwaysOn.offer}{' '}
      <button
        type="button"
        className="link-button"
        onClick={() => {
          end();
          openDialog({ kind: 'always-on' });
        }}
      >
        {t.alwaysOn.explain}
      </button>
    </ComposerNote>
  );
}
