/** Emoji data: localised names and shortcodes. Bundled with the app, about half a megabyte per language. */
import type { EmojiData } from 'frimousse';
import { type Language, language } from '../../../shared/i18n/texts.ts';

/** The Unicode group of emoji components, which are not sent alone. */
const COMPONENTS = 2;

const FILES = {
  en: () =>
    Promise.all([
      import('emojibase-data/en/compact.json'),
      import('emojibase-data/en/messages.json'),
    ]),
  de: () =>
    Promise.all([
      import('emojibase-data/de/compact.json'),
      import('emojibase-data/de/messages.json'),
    ]),
};

const loaded = new Map<Language, Promise<EmojiData>>();

/** Returns a cached promise, so that a component can suspend on it. */
export function loadEmojis(): Promise<EmojiData> {
  const emojiData = loaded.get(language) ?? load(language);
  loaded.set(language, emojiData);
  return emojiData;
}

async function load(wanted: Language): Promise<EmojiData> {
  const [{ default: emojis }, { default: names }] = await FILES[wanted]();
  const { default: codes } = await import('emojibase-data/en/shortcodes/github.json');
  const codesOf = (hexcode: string): readonly string[] =>
    [(codes as Readonly<Record<string, string | string[]>>)[hexcode] ?? []].flat();
  const { groups, skinTones } = names;
  return {
    locale: wanted,
    emojis: emojis.flatMap(({ group, hexcode, label, tags = [], unicode }) => {
      if (group === undefined || group === COMPONENTS) return [];
      const allTags = [...codesOf(hexcode), ...tags];
      return { emoji: unicode, category: group, label, tags: allTags, version: 0 };
    }),
    categories: groups
      .filter(({ order }) => order !== COMPONENTS)
      .map(({ message, order }) => ({ index: order, label: message })),
    skinTones: Object.fromEntries(
      skinTones.map(({ key, message }) => [key, message]),
    ) as EmojiData['skinTones'],
  };
}
