/** The German translation of en/delivery.ts. */
import type { delivery as texts } from '../en/delivery.ts';

export const delivery = {
  delivery: {
    arrived: (when: string) => `angekommen: ${when}`,
    fileOnlyHere: {
      note: 'Datei nur hier',
      short: 'noch niemand sonst hat die Datei',
      long: 'Noch niemand sonst hat die Datei. Die anderen bekommen sie nur, solange Lockstep auf diesem Computer läuft.',
    },
    waitsFor: (who: string) => `Wartet auf ${who}.`,
    holders: 'Wer die Datei hat',
    nobody: 'Niemand',
  },
} satisfies typeof texts;
