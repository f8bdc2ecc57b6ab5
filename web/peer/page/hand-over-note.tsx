/** In Safari's tab on an iPhone: the offer to move the groups to the Home Screen app. */
import { SquarePlus } from 'lucide-react';
import { useState } from 'react';
import { ComposerNote } from '../../../renderer/features/composer/composer-note.tsx';
import { pageTexts } from '../i18n/texts.ts';
import type { HandOverRefusal } from '../messages.ts';

interface Props {
  /** Resolves with null if the tab has retired. */
  readonly onMove: () => Promise<HandOverRefusal | null>;
  readonly onLater: () => void;
}

export function HandOverNote({ onLater, onMove }: Props) {
  const [state, setState] = useState<HandOverRefusal | 'moving' | null>(null);
  const [isExplained, setExplained] = useState(false);
  const { hint, how, later, move, offer, refusals } = pageTexts().handOver;
  if (!isExplained) {
    const action = { words: how, run: () => setExplained(true) };
    return (
      <ComposerNote Icon={SquarePlus} action={action} onClose={onLater}>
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
      <button type="button" className="button" onClick={onLater}>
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
