/** Lists all keyboard shortcuts. */
import { UI_COMMANDS, shortcutsOf } from '../../../shared/ui-commands.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { Dialog } from '../../ui/dialog.tsx';
import { KeyChord } from '../../ui/keys.tsx';
import { STYLES } from '../formatting/format-bar.tsx';
import './shortcuts-dialog.css';

/** Keys that a component handles itself, outside the command table. */
const OTHERS: Readonly<Record<keyof typeof t.shortcuts, readonly string[]>> = {
  firstNine: ['Mod+1 … 9'],
  send: ['Enter'],
  newLine: ['Shift+Enter'],
  offers: ['@', ':', '/'],
  editLast: ['Up'],
  messages: ['Up', 'Down'],
  ends: ['Home', 'End'],
};

export function ShortcutsDialog({ onClose }: { readonly onClose: () => void }) {
  const others = Object.keys(OTHERS) as readonly (keyof typeof OTHERS)[];
  const lines = [
    ...UI_COMMANDS.map(
      (command) => [t.commands[command].replace(/ ?…/, ''), shortcutsOf(command)] as const,
    ),
    ...others.map((name) => [t.shortcuts[name], OTHERS[name]] as const),
    ...STYLES.map(({ chord, style }) => [t.formatting.styles[style], [chord]] as const),
  ];
  return (
    <Dialog title={t.commands.shortcuts} onClose={onClose}>
      <dl className="shortcuts">
        {lines.map(([words, chords]) =>
          chords.length === 0 ? null : (
            <div key={words}>
              <dt>{words}</dt>
              <dd>
                {chords.map((chord) => (
                  <KeyChord key={chord} chord={chord} />
                ))}
              </dd>
            </div>
          ),
        )}
      </dl>
    </Dialog>
  );
}
