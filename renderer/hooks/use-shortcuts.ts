/** Global keyboard shortcuts for the commands of shared/ui-commands.ts, and their platform-specific labels. */
import { useEffect } from 'react';
import { shortcutsOf, UI_COMMANDS, type UiCommand } from '../../shared/ui-commands.ts';
import { useActions, useChat } from '../store/store-context.tsx';
import { chordOf, entersText, keyLabelsOf, type KeyPress } from '../text/keyboard.ts';
import { isFormField, suppressImeKeys } from './input-method.ts';
import { useCapabilities } from './use-capabilities.ts';
import { useListener } from './use-listener.ts';

export const IS_MAC = navigator.platform.startsWith('Mac');

const COMMANDS_BY_CHORD = new Map<string, UiCommand>(
  UI_COMMANDS.flatMap((command) => shortcutsOf(command).map((keys) => [keys, command] as const)),
);

/** `Mod+1` to `Mod+9` select a group by its position. */
const GROUP_KEYS = /^Mod\+([1-9])$/;

/** Listens for shortcuts while the component is mounted. */
export function useShortcuts(): void {
  const { openDialog, run, selectGroup } = useActions();
  const groups = useChat((state) => state.app.groups);
  const { host } = useCapabilities();
  function onKeyDown(event: KeyboardEvent): void {
    const chord = chordOf(event, IS_MAC);
    // In a text input, a single character is text and not a shortcut.
    if (chord.length === 1 && isFormField(event.target)) return;
    const command = COMMANDS_BY_CHORD.get(chord);
    const group = groups[Number(GROUP_KEYS.exec(chord)?.[1] ?? 0) - 1];
    if (command === undefined && group === undefined) return;
    event.preventDefault();
    // Keep other listeners from treating the key as typing.
    event.stopPropagation();
    if (command !== undefined) run(command);
    if (group === undefined) return;
    openDialog(null);
    void selectGroup({ group: group.ref });
  }
  // The IME listener must be registered before the shortcut listener below.
  useEffect(suppressImeKeys, []);
  // A browser has its own use for these keys: zoom, tabs, new window.
  useListener(host === 'browser' ? null : window, 'keydown', onKeyDown, { capture: true });
}

export function platformChordOf(pressed: KeyPress): string {
  return chordOf(pressed, IS_MAC);
}

export function isTyping(event: KeyboardEvent): boolean {
  return entersText(event, IS_MAC);
}

/** The labels of a chord's keys on this platform. */
export function platformKeyLabels(chord: string): readonly string[] {
  return keyLabelsOf(chord, IS_MAC);
}

/** Returns a function for a button's tooltip: its label and, in the desktop app, its keyboard shortcut. */
export function useTooltipWithShortcut(): (label: string, command: UiCommand) => string {
  return useCapabilities().host === 'desktop' ? withShortcut : (label) => label;
}

function withShortcut(label: string, command: UiCommand): string {
  return withChord(label, shortcutsOf(command)[0] ?? '');
}

/** Appends a shortcut to a label: “Bold (Ctrl+B)”. */
export function withChord(label: string, chord: string): string {
  return `${label} (${platformKeyLabels(chord).join(IS_MAC ? '' : '+')})`;
}
