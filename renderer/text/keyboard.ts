/** Converts keyboard events to the chord notation of shared/ui-commands.ts, and chords to display labels. Pure. */
import { t } from '../../shared/i18n/texts.ts';

export type KeyPress = Pick<
  KeyboardEvent,
  'altKey' | 'code' | 'ctrlKey' | 'key' | 'metaKey' | 'shiftKey'
>;

/** The chord of a key press, such as `Mod+Shift+M`, independent of the keyboard layout. */
export function chordOf(pressed: KeyPress, isMac: boolean): string {
  const { altKey, ctrlKey, key, metaKey, shiftKey } = pressed;
  const [isMod, isOther] = isMac ? [metaKey, ctrlKey] : [ctrlKey, metaKey];
  const name = nameOf(pressed);
  // Ignore Shift for symbols: whether they need it depends on the layout.
  const isShifted = shiftKey && (/^[A-Z]$/.test(name) || key.length > 1);
  return [
    ...(isOther ? ['Other'] : []),
    ...(isMod ? ['Mod'] : []),
    ...(altKey ? ['Alt'] : []),
    ...(isShifted ? ['Shift'] : []),
    name,
  ].join('+');
}

function nameOf({ code, ctrlKey, key, metaKey, shiftKey }: KeyPress): string {
  if (key === '+' || key === '=') return 'Plus';
  if (key.startsWith('Arrow')) return key.slice('Arrow'.length);
  // Fall back to the physical key: French layouts have symbols on the digit keys, and Greek ones non-Latin letters.
  const digit = shiftKey ? undefined : /^Digit(\d)$/.exec(code)?.[1];
  const letter = ctrlKey || metaKey ? /^Key([A-Z])$/.exec(code)?.[1] : undefined;
  if (/^[a-z]$/i.test(key)) return key.toUpperCase();
  return digit ?? letter ?? key;
}

const MAC_SYMBOLS: Readonly<Record<string, string>> = { Mod: '⌘', Alt: '⌥', Shift: '⇧' };
const SYMBOLS: Readonly<Record<string, string>> = { Plus: '+', Up: '↑', Down: '↓' };

/** The key cap labels of a chord. */
export function keyLabelsOf(chord: string, isMac: boolean): readonly string[] {
  const named: Readonly<Record<string, string>> = {
    ...SYMBOLS,
    ...t.keys,
    ...(isMac && MAC_SYMBOLS),
  };
  return chord.split('+').map((key) => named[key] ?? key);
}
