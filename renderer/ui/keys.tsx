/** Displays a shortcut as key caps. */
import { platformKeyLabels } from '../hooks/use-shortcuts.ts';
import './keys.css';

export function KeyChord({ chord }: { readonly chord: string }) {
  return (
    <span className="keys">
      {platformKeyLabels(chord).map((key) => (
        <kbd key={key}>{key}</kbd>
      ))}
    </span>
  );
}
