/** A custom select. Unlike a native `<select>`, it matches the app's style on every platform. */
import { CSPProvider } from '@base-ui/react/csp-provider';
import { Select as Parts } from '@base-ui/react/select';
import { Check, ChevronDown } from 'lucide-react';
import { useRef, useState } from 'react';
import { SheetBackdrop } from './touch/sheet-backdrop.tsx';
import './menu/menu.css';
import './select.css';

export function Select<Choice extends string | number>(props: {
  readonly label: string;
  /** The select is inline in a sentence that explains it, so the label is for screen readers only. */
  readonly isInSentence?: boolean;
  readonly chosen: Choice;
  readonly choices: readonly Choice[];
  readonly describe: (choice: Choice) => string;
  readonly onChoose: (choice: Choice) => void;
}) {
  const { choices, chosen, describe, isInSentence = false, label, onChoose } = props;
  // Portal container: the popup must be inside its modal dialog, since everything outside is inert.
  const container = useRef<HTMLSpanElement>(null);
  const [isOpen, setOpen] = useState(false);
  const select = (
    // The CSP forbids inline style elements.
    <CSPProvider disableStyleElements>
      <Parts.Root
        modal={false}
        open={isOpen}
        onOpenChange={setOpen}
        value={chosen}
        onValueChange={(choice, { reason }) => {
          // The library also goes back to its first value by itself, when the list of choices changes.
          if (choice !== null && reason === 'item-press') onChoose(choice);
        }}
      >
        {!isInSentence && <Parts.Label>{label}</Parts.Label>}
        <span ref={container}>
          <Parts.Trigger
            className="select"
            aria-label={isInSentence ? label : undefined}
            data-in-sentence={isInSentence}
          >
            <Parts.Value>{describe(chosen)}</Parts.Value>
            <ChevronDown size={14} aria-hidden />
          </Parts.Trigger>
          <Parts.Portal container={container}>
            <Parts.Positioner
              className="menu-place"
              positionMethod="fixed"
              align={isInSentence ? 'start' : 'end'}
              alignItemWithTrigger={false}
              sideOffset={4}
            >
              {isOpen && <SheetBackdrop onClose={() => setOpen(false)} />}
              <Parts.Popup className="menu select-choices">
                {choices.map((choice) => (
                  <Parts.Item key={choice} className="menu-item menu-choice" value={choice}>
                    <Parts.ItemIndicator className="menu-chosen">
                      <Check size={16} aria-hidden />
                    </Parts.ItemIndicator>
                    <Parts.ItemText>{describe(choice)}</Parts.ItemText>
                  </Parts.Item>
                ))}
              </Parts.Popup>
            </Parts.Positioner>
          </Parts.Portal>
        </span>
      </Parts.Root>
    </CSPProvider>
  );
  return isInSentence ? select : <div className="settings-choice">{select}</div>;
}
