/** The German translation of en/delivery.ts. */
import type { delivery as texts } from '../en/delivery.ts';

export const delivery = {
  delivery: {
    sending: 'Wird gesendet …',
    uploading: (percent: number) => `Wird gesendet … ${percent} %`,
    sent: 'Gesendet',
    delivered: 'Zugestellt',
    read: 'Gelesen',
    readBy: (readers: number, all: number) => `Gelesen: ${readers} von ${all}`,
    refused: 'Datei noch nicht gesendet. Neuer Versuch …',
    arrived: (when: string) => `angekommen: ${when}`,
    fileOnlyHere:
      'Noch niemand sonst hat die Datei. Die anderen bekommen sie nur, solange du Lockstep hier geöffnet hast.',
    originalOnlyHere:
      'Die anderen bekommen zuerst eine kleinere Kopie. Das Original bekommen sie nur, solange du Lockstep hier geöffnet hast.',
    keepOpen: 'Lass Lockstep offen, bis die Datei gesendet ist.',
    oneServer: 'Die Datei liegt nur auf einem Server.',
    awaitedBy: 'Wer noch auf die Datei wartet',
    download: {
      later: 'Lädt, sobald jemand Lockstep öffnet, der die Datei hat.',
      gone: 'Nicht mehr im Briefkasten.',
      unreachable: 'Kein Server antwortet. Neuer Versuch …',
      needsConnection:
        'Lädt, wenn der Computer eines Mitglieds an ist. Ist einer an, probier es im WLAN.',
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
