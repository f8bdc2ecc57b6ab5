/** Writes the spell checker's dictionaries next to the bundle; main/app/window/spell-check.ts uses them. */
import type { Plugin } from 'vite';
import { DICTIONARIES } from '../main/app/window/dictionaries.ts';
import { encodeBdic } from './bdic.ts';

/** The npm package that provides each dictionary. */
const SOURCES = {
  'en-US': () => import('dictionary-en'),
  'en-GB': () => import('dictionary-en-gb'),
  'de-DE': () => import('dictionary-de'),
} as const satisfies Readonly<Record<keyof typeof DICTIONARIES, unknown>>;

export function dictionaries(): Plugin {
  return {
    name: 'dictionaries',
    async generateBundle() {
      for (const [language, load] of Object.entries(SOURCES)) {
        const { aff, dic } = (await load()).default;
        const source = encodeBdic(Buffer.from(aff).toString(), Buffer.from(dic).toString());
        const fileName = DICTIONARIES[language as keyof typeof SOURCES];
        this.emitFile({ type: 'asset', fileName, source });
      }
    },
  };
}
