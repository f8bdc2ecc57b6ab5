/** Slack's names for emoji, such as `:+1:`. The table is large, so a window imports this dynamically. Pure. */
import SHORTCODES from 'emojibase-data/en/shortcodes/iamcal.json' with { type: 'json' };
import { lazy } from '../util/lazy.ts';
import { SHORTCODE } from './word-boundaries.ts';

const SHORTCODES_IN_TEXT = new RegExp(SHORTCODE, 'g');

const emojiByName = lazy(() => {
  const entries = Object.entries(SHORTCODES).flatMap(([hexcode, shortcodes]) => {
    const emoji = String.fromCodePoint(
      ...hexcode.split('-').map((hex) => Number.parseInt(hex, 16)),
    );
    // The table omits the selector that makes a symbol such as ⚠ an emoji.
    const shown = /^\P{Emoji_Presentation}$/u.test(emoji) ? `${emoji}\uFE0F` : emoji;
    return [shortcodes].flat().map((name) => [name, shown] as const);
  });
  return new Map(entries);
});

/** Replaces `:name:`. A workspace's own emoji keeps its name, and so does the middle of `1:100:5`. */
export function withEmoji(text: string): string {
  return text
    .replaceAll(SHORTCODES_IN_TEXT, (typed) => emojiByName().get(typed.slice(1, -1)) ?? typed)
    .replaceAll(/\uFE0F(?=\p{Emoji_Modifier})/gu, '');
}
