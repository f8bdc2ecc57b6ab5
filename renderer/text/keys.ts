/** Keys as they are pressed, in the words of shared/ui-commands.ts, and as people read them. Pure. */
import { t } from '../../shared/i18n/texts.ts';

/** What an event of the keyboard says. */
export type Pressed = Pick<
  KeyboardEvent,
  'altKey' | 'code' | 'ctrlKey' | 'key' | 'metaKey' | 'shiftKey'
>;

/** What was pressed together, like `Mod+Shift+M`, on whatever keyboard. */
export function chordOf(pressed: Pressed, isMac: boolean): string {
  const { altKey, ctrlKey, key, metaKey, shiftKey } = pressed;
  const [isMod, isOther] = isMac ? [metaKey, ctrlKey] : [ctrlKey, metaKey];
  const name = nameOf(pressed);
  // Which signs need Shift is the keyboard's business.
  const isShifted = shiftKey && (/^[A-Z]$/.test(name) || key.length > 1);
  return [
    ...(isOther ? ['Other'] : []),
    ...(isMod ? ['Mod'] : []),
    ...(altKey ? ['Alt'] : []),
    ...(isShifted ? ['Shift'] : []),
    name,
  ].join('+');
}

function nameOf({ code, ctrlKey, key, metaKey, shiftKey }: Pressed): string {
  if (key === '+' || key === '=') return 'Plus';
  if (key.startsWith('Arrow')) return key.slice('Arrow'.length);
  // French keyboards have signs where others have figures, and Greek ones other letters.
  const figure = shiftKey ? undefined : /^Digit(\d)$/.exec(code)?.[1];
  const letter = ctrlKey || metaKey ? /^Key([A-Z])$/.exec(code)?.[1] : undefined;
  if (/^[a-z]$/i.test(key)) return key.toUpperCase();
  return figure ?? letter ?? key;
}

const ON_A_MAC: Readonly<Record<string, string>> = { Mod: '⌘', Alt: '⌥', Shift: '⇧' };
const SIGNS: Readonly<Record<string, string>> = { Plus: '+', Up: '↑', Down: '↓' };

/** Each key of a chord as it is written on keyboards. */
export function keysIn(chord: string, isMac: boolean): readonly string[] {
  const named: Readonly<Record<string, string>> = { ...SIGNS, ...t.keys, ...(isMac && ON_A_MAC) };
  return chord.split('+').map((key) => named[key] ?? key);
}
