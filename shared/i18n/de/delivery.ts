/** The German translation of en/delivery.ts. */
import type { delivery as texts } from '../en/delivery.ts';

export const delivery = {
  delivery: {
    arrived: (when: string) => `angekommen: ${when}`,
    fileOnlyHere: {
      note: 'Datei noch nicht zugestellt',
      short: 'noch niemand sonst hat die Datei',
      long: 'Noch niemand sonst hat die Datei. Die anderen bekommen sie nur, solange du Lockstep hier geöffnet hast.',
    },
    originalOnlyHere:
      'Die anderen bekommen zuerst eine kleinere Kopie. Das Original bekommen sie nur, solange du Lockstep hier geöffnet hast.',
    waitsFor: (who: string) => `Wartet auf ${who}.`,
    holders: 'Wer die Datei hat',
    nobody: 'Niemand',
  },
} satisfies typeof texts;
