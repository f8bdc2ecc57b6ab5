/** In Safari's tab on an iPhone: the offer to move the groups to the Home Screen app. */
import { SquarePlus } from 'lucide-react';
import { useState } from 'react';
import { ComposerNote } from '../../../renderer/features/composer/composer-note.tsx';
import { pageTexts } from '../i18n/texts.ts';
import type { HandOverRefusal } from '../messages.ts';
import { closeInstallOffer, install } from './install-note.tsx';

interface Props {
  /** Resolves with null if the tab has retired. */
  readonly onMove: () => Promise<HandOverRefusal | null>;
  readonly isExplained: boolean;
}

export function HandOverNote({ isExplained, onMove }: Props) {
  const [state, setState] = useState<HandOverRefusal | 'moving' | null>(null);
  const { hint, how, later, move, offer, refusals } = pageTexts().handOver;
  if (!isExplained) {
    const action = { words: how, run: install };
    return (
      <ComposerNote Icon={SquarePlus} action={action} onClose={closeInstallOffer}>
        {hint}
      </ComposerNote>
    );
  }
  const start = (): void => {
    setState('moving');
    void onMove().then(setState);
  };
  return (
    <aside className="page-note page-offer">
      <p aria-live="polite">{state === null || state === 'moving' ? offer : refusals[state]}</p>
      <button type="button" className="button" onClick={closeInstallOffer}>
        {later}
      </button>
      <button
        type="button"
        className="button button-primary"
        disabled={state === 'moving'}
        onClick={start}
      >
        {move}
      </button>
    </aside>
  );
}
