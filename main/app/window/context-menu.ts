/**
 * What a right click offers: the words under it to copy or to replace, the link, the misspelled word. It
 * decides the items only; roles act on the page by themselves. Pure.
 */
import type { ContextMenuParams, MenuItemConstructorOptions } from 'electron';
import { t } from '../../../shared/i18n/texts.ts';

/** The part of a right click that the menu depends on. */
export type RightClick = Pick<
  ContextMenuParams,
  'dictionarySuggestions' | 'editFlags' | 'isEditable' | 'linkURL' | 'misspelledWord'
>;

/** What the menu does itself, because Electron has no role for it. */
export interface ContextActions {
  readonly copy: (text: string) => void;
  /** Puts a word in the place of the misspelled one. */
  readonly replaceWord: (word: string) => void;
  readonly learnWord: (word: string) => void;
}

/** The menu as data. */
export function contextMenu(
  click: RightClick,
  actions: ContextActions,
): MenuItemConstructorOptions[] {
  const { editFlags, isEditable, linkURL, misspelledWord } = click;
  const parts = [
    misspelledWord === '' ? [] : spelling(click, actions),
    linkURL === '' ? [] : [{ label: t.menu.copyLink, click: () => actions.copy(linkURL) }],
    isEditable
      ? [
          { ...itemOf('cut'), enabled: editFlags.canCut },
          { ...itemOf('copy'), enabled: editFlags.canCopy },
          { ...itemOf('paste'), enabled: editFlags.canPaste },
        ]
      : [{ ...itemOf('copy'), enabled: editFlags.canCopy }],
    [{ ...itemOf('selectAll'), enabled: editFlags.canSelectAll }],
  ];
  return parts
    .filter((items) => items.length > 0)
    .flatMap((items, index) => (index === 0 ? items : [{ type: 'separator' as const }, ...items]));
}

/** What the system does itself, in the app's language: Electron's own labels are English. */
export function itemOf(role: keyof typeof t.menu.roles): MenuItemConstructorOptions {
  return { role, label: t.menu.roles[role] };
}

function spelling(
  { dictionarySuggestions, misspelledWord }: RightClick,
  { learnWord, replaceWord }: ContextActions,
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
