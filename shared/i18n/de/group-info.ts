/** German texts about pins, the group's description, and pictures of members and groups. */
import type { groupInfo as english } from '../en/group-info.ts';
import { grammarOf } from '../grammar.ts';

const { duration } = grammarOf('de');

export const groupInfo: typeof english = {
  timer: {
    title: 'Verschwindende Nachrichten',
    state: (seconds) =>
      seconds === 0
        ? 'Neue Nachrichten bleiben.'
        : `Neue Nachrichten verschwinden. Frist: ${duration(seconds)}.`,
    time: (seconds) => (seconds === 0 ? 'Aus' : duration(seconds)),
    change: 'Frist wählen …',
    question: 'Frist für neue Nachrichten',
    own: 'Andere Frist',
    ownLabel: 'Frist',
    examples: 'Zum Beispiel 30 Minuten, 8 Stunden oder 3 Tage.',
    unreadable: 'Gib eine Zahl und eine Einheit ein, von 5 Sekunden bis 100 Jahre.',
    onlyNew: 'Die Frist beginnt beim Schreiben. Für frühere Nachrichten ändert sich nichts.',
    copies: 'Mitglieder können weiterhin kopieren oder fotografieren, was sie lesen.',
    away: 'Wer länger weg ist, sieht die Nachricht nie.',
    adminsOnly: 'Nur Admins können die Frist ändern.',
    save: 'Speichern',
  },
  groupInfo: {
    title: 'Gruppeninfo',
    settings: 'Beschreibung und Einstellungen',
    events: 'Nächste Termine',
    description: 'Beschreibung',
    descriptionHint: 'Steht für alle über der Unterhaltung, auch für die, die später dazukommen.',
    addDescription: 'Beschreibung hinzufügen',
    editDescription: 'Beschreibung ändern',
    remaining: (left) => (left < 0 ? `${-left} Zeichen zu lang` : `Noch ${left} Zeichen`),
    writtenBy: (who, when) => `Geschrieben von ${who} · ${when}`,
    everybodyMay: 'Alle Mitglieder können Nachrichten anheften und Beschreibung und Bild ändern.',
    adminsOnly: 'Nur Admins können Nachrichten anheften und Beschreibung und Bild ändern.',
    restrict: 'Das dürfen nur Admins',
    privacy: 'Privatsphäre',
    restrictInvites: 'Nur Admins lassen Leute herein',
    invitesRestricted: 'Mit Link, Code oder Adresse anderer Mitglieder kann man nur anfragen.',
    invitesOpen: 'Zurzeit kann jedes Mitglied Leute hereinlassen, die dann alles lesen.',
    rows: {
      pin: (who) => `${who} hat eine Nachricht angeheftet`,
      unpin: (who) => `${who} hat eine angeheftete Nachricht gelöst`,
      describe: (who) => `${who} hat die Beschreibung geändert`,
      removeDescription: (who) => `${who} hat die Beschreibung entfernt`,
      picture: (who) => `${who} hat das Bild der Gruppe geändert`,
      removePicture: (who) => `${who} hat das Bild der Gruppe entfernt`,
      restrict: (who) => `${who} hat Anheften, Beschreibung und Bild den Admins vorbehalten`,
      open: (who) => `${who} hat Anheften, Beschreibung und Bild für alle freigegeben`,
      restrictInvites: (who) => `${who} hat festgelegt, dass nur Admins Leute hereinlassen`,
      openInvites: (who) => `${who} hat festgelegt, dass alle Mitglieder Leute hereinlassen können`,
    },
  },
  pins: {
    title: 'Angeheftete Nachrichten',
    pin: 'Für alle anheften',
    unpin: 'Lösen',
    show: 'Zeigen',
    pinned: 'Angeheftet',
    by: (who) => `Angeheftet von ${who}`,
    position: (at, count) => `${at} von ${count}`,
    none: 'Nichts ist angeheftet. Wähle „Für alle anheften“ im Menü einer Nachricht, damit sie im Blick bleibt.',
    tooMany: (most) => `Eine Gruppe kann ${most} Nachrichten anheften. Löse zuerst eine andere.`,
  },
  pictures: {
    add: 'Bild hinzufügen',
    change: 'Bild ändern',
    remove: 'Bild entfernen',
    changeName: 'Namen ändern',
    crop: 'Bild zuschneiden',
    area: 'Bildausschnitt',
    hint: 'Ziehe das Bild, um es zu verschieben.',
    keys: 'Pfeiltasten verschieben es, + und − zoomen.',
    zoom: 'Vergrößerung',
    privacy: 'Nur dieser Ausschnitt wird geteilt, ohne Ort, Zeit und Kamera.',
    reading: 'Das Bild wird geöffnet …',
    unreadable: 'Diese Datei lässt sich nicht als Bild öffnen. Versuche es mit JPEG oder PNG.',
  },
};
