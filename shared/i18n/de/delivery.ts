/** The German translation of en/delivery.ts. */
import type { delivery as texts } from '../en/delivery.ts';

export const delivery = {
  delivery: {
    sending: 'Wird gesendet …',
    uploading: (percent: number) => `Wird gesendet … ${percent} %`,
    sent: 'Gesendet',
    undelivered: 'Nicht zugestellt',
    delivered: 'Zugestellt',
    read: 'Gelesen',
    readBy: (readers: number, all: number) => `Gelesen: ${readers} von ${all}`,
    refused: 'Datei noch nicht gesendet. Neuer Versuch …',
    arrived: (when: string) => `angekommen: ${when}`,
    fileOnlyHere: 'Noch niemand sonst hat die Datei. Lass Lockstep hier offen.',
    originalOnlyHere:
      'Die anderen bekommen zuerst eine kleinere Kopie. Das Original bekommen sie nur, solange du Lockstep hier geöffnet hast.',
    oneServer: 'Die Datei liegt nur auf einem Server.',
    awaitedBy: 'Wer noch auf die Datei wartet',
    download: {
      later: 'Lädt, sobald jemand Lockstep öffnet, der die Datei hat.',
      unreachable: 'Kein Server antwortet. Neuer Versuch …',
      needsConnection:
        'Lädt, wenn der Computer eines Mitglieds an ist. Ist einer an, probier es im WLAN.',
    },
    tooLarge:
      'Dateien über 100 MB brauchen eine direkte Verbindung mit dem Computer eines Mitglieds.',
    awaitsConnection: 'Wartet auf eine Verbindung',
    holders: 'Wer die Datei hat',
    nobody: 'Niemand',
  },
} satisfies typeof texts;
