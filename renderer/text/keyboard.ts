/** Converts keyboard events to the chord notation of shared/ui-commands.ts, and chords to display labels. Pure. */
import { t } from '../../shared/i18n/texts.ts';

export type KeyPress = Pick<
  KeyboardEvent,
  'altKey' | 'code' | 'ctrlKey' | 'key' | 'metaKey' | 'shiftKey'
>;

/** The chord of a key press, such as `Mod+Shift+M`, independent of the keyboard layout. */
export function chordOf(pressed: KeyPress, isMac: boolean): string {
  const { altKey, ctrlKey, metaKey, shiftKey } = pressed;
  const [isMod, isOther] = isMac ? [metaKey, ctrlKey] : [ctrlKey, metaKey];
  const name = nameOf(pressed);
  // Ignore Shift for symbols: whether they need it depends on the layout.
  const isShifted = shiftKey && /^[A-Z]/.test(name) && name !== 'Plus';
  return [
    ...(isOther ? ['Other'] : []),
    ...(isMod ? ['Mod'] : []),
    ...(altKey ? ['Alt'] : []),
    ...(isShifted ? ['Shift'] : []),
    name,
  ].join('+');
}

/** The symbols that shortcuts use, by the key that has them on a US keyboard. */
const SYMBOL_KEYS: Readonly<Record<string, string>> = { Comma: ',', Minus: '-', Slash: '/' };

/** A key is named by its character if a shortcut can use that, wherever the layout puts it, and otherwise by its position. */
function nameOf({ code, ctrlKey, key, metaKey, shiftKey }: KeyPress): string {
  if (key === '+' || key === '=') return 'Plus';
  if (key.startsWith('Arrow')) return key.slice('Arrow'.length);
  if (/^[a-z\d?]$/i.test(key)) return key.toUpperCase();
  if (!ctrlKey && !metaKey) return key;
  const letter = /^Key([A-Z])$/.exec(code)?.[1];
  // Arabic and Thai layouts have symbols on the shifted letter keys.
  if (shiftKey && letter !== undefined) return letter;
  if (Object.values(SYMBOL_KEYS).includes(key)) return key;
  const digit = /^Digit(\d)$/.exec(code)?.[1];
  if (digit !== undefined && (!shiftKey || /\p{Nd}/u.test(key))) return digit;
  return letter ?? (/^\p{L}+$/u.test(key) ? SYMBOL_KEYS[code] : undefined) ?? key;
}

/** Whether a key press enters text: a character, a dead key, an IME key or paste. Space is excluded: it activates or scrolls. */
export function entersText(
  pressed: KeyPress & Pick<KeyboardEvent, 'getModifierState'>,
  isMac: boolean,
): boolean {
  const { altKey, ctrlKey, key, metaKey } = pressed;
  if (/^Mod\+(?:Shift\+)?V$|^Shift\+Insert$/.test(chordOf(pressed, isMac))) return true;
  // A Mac's Option key is its AltGr.
  const hasModifier = ctrlKey || metaKey || (altKey && !isMac);
  if (hasModifier && !pressed.getModifierState('AltGraph')) return false;
  const isNamed = /^[A-Z][A-Za-z\d]+$/.test(key);
  return isNamed ? key === 'Dead' || key === 'Process' : key.trim() !== '';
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
