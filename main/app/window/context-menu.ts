/**
 * Builds the context menu: edit commands, copying a link, and spelling suggestions. It only chooses the items;
 * Electron's roles do the editing. Pure.
 */
import type { ContextMenuParams, MenuItemConstructorOptions } from 'electron';
import { t } from '../../../shared/i18n/texts.ts';

/** The part of a right click that the menu depends on. */
export type RightClick = Pick<
  ContextMenuParams,
  'dictionarySuggestions' | 'editFlags' | 'isEditable' | 'linkURL' | 'misspelledWord'
>;

/** Actions for which Electron has no role. */
export interface ContextMenuActions {
  readonly copy: (text: string) => void;
  /** Replaces the misspelled word. */
  readonly replaceWord: (word: string) => void;
  readonly learnWord: (word: string) => void;
}

export function contextMenu(
  click: RightClick,
  actions: ContextMenuActions,
): MenuItemConstructorOptions[] {
  const { editFlags, isEditable, linkURL, misspelledWord } = click;
  const parts = [
    misspelledWord === '' ? [] : spelling(click, actions),
    linkURL === '' ? [] : [{ label: t.menu.copyLink, click: () => actions.copy(linkURL) }],
    isEditable
      ? [
          { ...roleMenuItem('cut'), enabled: editFlags.canCut },
          { ...roleMenuItem('copy'), enabled: editFlags.canCopy },
          { ...roleMenuItem('paste'), enabled: editFlags.canPaste },
        ]
      : [{ ...roleMenuItem('copy'), enabled: editFlags.canCopy }],
    [{ ...roleMenuItem('selectAll'), enabled: editFlags.canSelectAll }],
  ];
  return parts
    .filter((items) => items.length > 0)
    .flatMap((items, index) => (index === 0 ? items : [{ type: 'separator' as const }, ...items]));
}

/** A role item with a localised label; Electron's own labels are English. */
export function roleMenuItem(role: keyof typeof t.menu.roles): MenuItemConstructorOptions {
  return { role, label: t.menu.roles[role] };
}

function spelling(
  { dictionarySuggestions, misspelledWord }: RightClick,
  { learnWord, replaceWord }: ContextMenuActions,
): MenuItemConstructorOptions[] {
  const suggested = dictionarySuggestions.map((word) => ({
    label: word,
    click: () => replaceWord(word),
  }));
  return [
    ...(suggested.length > 0 ? suggested : [{ label: t.menu.noSuggestions, enabled: false }]),
    { type: 'separator' },
    { label: t.menu.learnWord, click: () => learnWord(misspelledWord) },
  ];
}
