/** Global keyboard shortcuts for the commands of shared/ui-commands.ts, and their platform-specific labels. */
import { useEffect } from 'react';
import { UI_COMMANDS, shortcutsOf } from '../../shared/ui-commands.ts';
import type { UiCommand } from '../../shared/ui-commands.ts';
import { useActions, useChat } from '../store/store-context.tsx';
import { chordOf, keyLabelsOf } from '../text/keys.ts';

const IS_MAC = navigator.platform.startsWith('Mac');

const BY_KEYS = new Map<string, UiCommand>(
  UI_COMMANDS.flatMap((command) => shortcutsOf(command).map((keys) => [keys, command] as const)),
);

/** `Mod+1` to `Mod+9` select a group by its position. */
const GROUP_KEYS = /^Mod\+([1-9])$/;

/** Listens for shortcuts while the component is mounted. */
export function useShortcuts(): void {
  const { openDialog, run, selectGroup } = useActions();
  const groups = useChat((state) => state.app.groups);
  useEffect(() => {
    function onKeyDown(event: KeyboardEvent): void {
      const chord = chordOf(event, IS_MAC);
      // In a text input, a single character is text and not a shortcut.
      if (event.isComposing || (chord.length === 1 && isWriting(event.target))) return;
      const command = BY_KEYS.get(chord);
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
    window.addEventListener('keydown', onKeyDown, { capture: true });
    return () => window.removeEventListener('keydown', onKeyDown, { capture: true });
  }, [groups, openDialog, run, selectGroup]);
}

function isWriting(target: EventTarget | null): boolean {
  return target instanceof Element && target.closest('input, textarea, select') !== null;
}

/** The labels of a chord's keys on this platform. */
export function platformKeyLabels(chord: string): readonly string[] {
  return keyLabelsOf(chord, IS_MAC);
}

/** A button's tooltip: its label and its keyboard shortcut. */
export function tooltipWithShortcut(words: string, command: UiCommand): string {
  const [chord = ''] = shortcutsOf(command);
  return `${words} (${platformKeyLabels(chord).join(IS_MAC ? '' : '+')})`;
}
