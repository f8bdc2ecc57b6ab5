/** German texts of what spans all groups. */
import { grammarOf } from '../grammar.ts';

const { and, count } = grammarOf('de');

export const overview = {
  groupMarks: {
    markUnread: 'Als ungelesen markieren',
    markRead: 'Als gelesen markieren',
    markedUnread: 'als ungelesen markiert',
    pin: 'Oben in meiner Liste halten',
    unpin: 'Nicht mehr oben halten',
    pinned: 'oben gehalten',
    archive: 'Archivieren',
    unarchive: 'Aus dem Archiv holen',
    archived: 'Archiviert',
    archiveHint: 'Eine neue Nachricht holt eine Gruppe zurück, wenn sie nicht stumm ist.',
  },

  muting: {
    mute: 'Stummschalten',
    unmute: 'Stummschaltung aufheben',
    durations: { hour: 'Für eine Stunde', day: 'Für einen Tag', week: 'Für eine Woche' },
    always: 'Bis ich es aufhebe',
    muted: 'Stumm',
    until: (time: string) => `Stumm bis ${time}`,
  },

  mentions: {
    nothing:
      'Hier findest du Nachrichten, die dich erwähnen, und neue Antworten in deinen Threads.',
    inThread: (title: string) => `Thread: ${title}`,
  },
  bookmarks: {
    title: 'Gemerkte Nachrichten',
    add: 'Nachricht merken',
    remove: 'Nicht mehr merken',
    mark: 'Gemerkt',
    remind: {
      title: 'Erinnere mich',
      hour: 'In einer Stunde',
      tomorrow: 'Morgen früh',
      nextWeek: 'Am Montagmorgen',
      atTime: 'Zu einer Uhrzeit …',
      cancel: 'Erinnerung löschen',
      instead:
        'Für eine Erinnerung, die nur du siehst, wähle „Erinnere mich“ im Menü einer Nachricht.',
      when: 'Tag und Uhrzeit',
      past: 'Wähle eine Zeit in der Zukunft.',
      hint: 'Wenn Lockstep dann nicht läuft, erinnert es dich beim nächsten Start.',
      hintInPage: 'Wenn diese Seite dann geschlossen ist, erinnert sie dich beim Öffnen.',
      mark: (time: string) => `Erinnerung: ${time}`,
    },
    hint: 'Nur du siehst, was du dir merkst.',
    nothing: 'Noch nichts gemerkt. Wähle im Menü einer Nachricht „Nachricht merken“.',
    full: (max: number) =>
      `Du hast dir ${count(max)} Nachrichten gemerkt, mehr geht nicht. Entferne erst welche.`,
  },

  allGroups: {
    search: 'Überall suchen',
    clear: 'Suche leeren',
    messages: 'Nachrichten',
    searchFor: (query: string) => `In allen Gruppen nach „${query}“ suchen`,
    more: 'Mehr zeigen',
    nothing: 'Keine Nachrichten gefunden.',
    narrow: 'Ergänze ein Wort, um ältere zu finden.',
    unreadable: (groups: readonly string[]) => `Ausgelassen, weil nicht geöffnet: ${and(groups)}.`,
  },

  linkGallery: {
    title: 'Links',
  },
};
