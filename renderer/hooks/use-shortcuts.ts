/** The shortcuts of shared/ui-commands.ts, wherever the focus is, and their names on this system. */
import { useEffect } from 'react';
import { COMMANDS, keysOf } from '../../shared/ui-commands.ts';
import type { Command } from '../../shared/ui-commands.ts';
import { useActions, useChat } from '../store/store-context.tsx';
import { chordOf, keysIn } from '../text/keys.ts';

const IS_MAC = navigator.platform.startsWith('Mac');

const BY_KEYS = new Map<string, Command>(
  COMMANDS.flatMap((command) => keysOf(command).map((keys) => [keys, command] as const)),
);

/** `Mod+1` to `Mod+9` show the groups in their order. */
const GROUP_KEYS = /^Mod\+([1-9])$/;

/** Hears them as long as the window is there. */
export function useShortcuts(): void {
  const { openDialog, run, selectGroup } = useActions();
  const groups = useChat((state) => state.app.groups);
  useEffect(() => {
    function onKeyDown(event: KeyboardEvent): void {
      const chord = chordOf(event, IS_MAC);
      // A sign is a text wherever one can be written.
      if (event.isComposing || (chord.length === 1 && isWriting(event.target))) return;
      const command = BY_KEYS.get(chord);
      const group = groups[Number(GROUP_KEYS.exec(chord)?.[1] ?? 0) - 1];
      if (command === undefined && group === undefined) return;
      event.preventDefault();
      // Nobody else shall take it for typing.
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

/** The keys of a chord as this system writes them. */
export function keysHere(chord: string): readonly string[] {
  return keysIn(chord, IS_MAC);
}

/** A button's tooltip: what it does, and how it is done without it. */
export function withKeys(words: string, command: Command): string {
  const [chord = ''] = keysOf(command);
  return `${words} (${keysHere(chord).join(IS_MAC ? '' : '+')})`;
}
