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
    upload: {
      progress: (percent: number) => `Wird gesendet … ${percent} %`,
      refused: 'Datei noch nicht gesendet. Neuer Versuch …',
      keepOpen: 'Lass Lockstep offen, bis die Datei gesendet ist.',
      oneServer: 'Datei liegt nur auf einem Server',
      awaitedBy: 'Wer noch auf die Datei wartet',
    },
    download: {
      'not-uploaded': 'Lädt, sobald jemand Lockstep öffnet, der die Datei hat.',
      gone: 'Nicht mehr im Briefkasten. Lädt, sobald jemand Lockstep öffnet, der die Datei hat.',
      unreachable: 'Kein Server antwortet. Neuer Versuch …',
    },
    tooLarge: {
      note: 'Zu groß für den Briefkasten.',
      inApp: 'Dateien über 25 MB kommen nur an, wenn ihr gleichzeitig online seid.',
      inBrowser:
        'Dateien über 25 MB gehen nur raus, solange diese Seite mit dem Computer eines Mitglieds verbunden ist.',
    },
    holders: 'Wer die Datei hat',
    nobody: 'Niemand',
  },
} satisfies typeof texts;
