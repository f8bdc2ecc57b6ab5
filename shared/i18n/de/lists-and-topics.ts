/** Texts of lists and topics. */
import type { listsAndTopics as english } from '../en/lists-and-topics.ts';
import { grammarOf } from '../grammar.ts';

const { count, countUpTo, plural } = grammarOf('de');

export const listsAndTopics = {
  lists: {
    title: 'Listen',
    add: 'Umfrage, Termin, Liste oder Thema',
    styles: { poll: 'Umfrage', task: 'Aufgabe', list: 'Liste', queue: 'Redeliste' },
    take: { poll: 'Ja', task: 'Mache ich', list: 'Ich bin dabei', queue: 'Ich melde mich' },
    seats: (taken: number, seats: number) =>
      seats === 1
        ? taken === 0
          ? 'frei'
          : 'vergeben'
        : `${count(taken)} von ${count(seats)} Plätzen`,
    votes: (votes: number) =>
      `${count(votes)} ${plural(votes, { one: 'Stimme', other: 'Stimmen' })}`,
    people: (people: number) =>
      `${count(people)} ${plural(people, { one: 'Person', other: 'Personen' })}`,
    inLine: 'auf der Warteliste',
    place: (place: number) => `${count(place)}.`,
    more: (people: number) => `+${count(people)}`,
    seated: 'Du hast einen Platz',
    yours: 'Du übernimmst das',
    picked: 'Du bist eingetragen',
    waits: (place: number) => `Du wartest an ${count(place)}. Stelle`,
    soFar: (standing: string) => `${standing}, vorläufig`,
    soFarHint:
      'Das kann sich noch ändern. Es steht fest, sobald genug aus der Gruppe die neuesten Klicks haben.',
    resultSoFar: 'Vorläufiges Ergebnis',
    off: 'Du bist nicht eingetragen',
    one: 'Wähle eins',
    any: 'Wähle so viel du willst',
    closed: 'Geschlossen',
    close: 'Abschließen …',
    closeTitle: 'Für alle abschließen?',
    closeWords: 'Das Ergebnis bleibt, wie es ist. Niemand kann sich mehr ein- oder austragen.',
    closeIt: 'Abschließen',
    showAll: 'Wer ist eingetragen?',
    nobody: 'Noch niemand',
    addOption: 'Option hinzufügen',
    none: 'Nichts geplant. Hier stehen die nächsten Termine, offene Umfragen und Listen.',
    show: 'Zeigen',
    turns: {
      full: (list: string) => `Alles ist vergeben: ${list}`,
      seated: (list: string) => `Du bist nachgerückt und hast einen Platz: ${list}`,
      unseated: (list: string, more: number) =>
        `In der Reihenfolge der Gruppe hast du keinen Platz mehr: ${list}${more > 0 ? ` und ${more} mehr` : ''}`,
      next: (list: string) => `Du bist dran: ${list}`,
    },
    form: {
      titles: {
        poll: 'Neue Umfrage',
        task: 'Neue Aufgabe',
        list: 'Neue Liste',
        queue: 'Neue Redeliste',
      },
      examples: {
        poll: 'Wann treffen wir uns?',
        task: 'Wer bucht die Hütte?',
        list: 'Wer bringt was mit?',
        queue: 'Wer möchte etwas sagen?',
      },
      preset: 'Art der Liste',
      question: 'Frage',
      options: 'Optionen',
      option: (number: number) => `Option ${number}`,
      label: 'Option',
      seats: 'Plätze',
      seatsOf: (number: number) => `Plätze der Option ${number}`,
      noLimit: 'beliebig',
      seatsHint: 'Die Ersten bekommen die Plätze. Die Nächsten warten und rücken nach.',
      isSingle: 'Jede Person wählt nur eins',
      send: 'Senden',
      add: 'Hinzufügen',
      noQuestion: 'Schreib die Frage.',
      noOptions: 'Schreib mindestens eine Option.',
      twice: 'Zwei Optionen sind gleich.',
      tooLong: 'Eine Option ist zu lang. Nimm weniger Wörter.',
      wrongSeats: (most: number) =>
        `Plätze sind eine Zahl von 1 bis ${count(most)}. Leer heißt: beliebig viele.`,
    },
  },

  topics: {
    title: 'Themen',
    everything: 'Alles',
    unread: (messages: number, most: number) => countUpTo(most, messages),
    unreadAloud: 'ungelesen',
    open: {
      title: 'Neues Thema',
      label: 'Name des Themas',
      hint: 'Alle in der Gruppe sehen es und können darin schreiben.',
    },
    rename: {
      title: 'Thema umbenennen',
      label: 'Name des Themas',
      hint: 'Alle sehen den neuen Namen.',
    },
    taken: 'Ein anderes Thema heißt schon so.',
    actions: (topic: string) => `Mehr zu ${topic}`,
    renameIt: 'Umbenennen …',
    close: 'Thema schließen',
    reopen: 'Thema wieder öffnen',
    mute: 'Stummschalten',
    unmute: 'Stummschaltung aufheben',
    asInGroup: 'Wie in der Gruppe',
    star: 'Mit Stern markieren',
    unstar: 'Stern entfernen',
    starred: 'mit Stern',
    muted: 'stumm',
    filter: 'Thema suchen',
    unreadOnes: 'Ungelesen',
    otherOnes: 'Weitere Themen',
    closedOnes: 'Geschlossen',
    isClosed: 'Dieses Thema ist geschlossen. Seine Nachrichten bleiben.',
    announcements: {
      label: 'Ankündigungen',
      mark: 'Ankündigung',
      begin: 'Für Ankündigungen nutzen',
      end: 'Alle schreiben lassen',
      forMembers: 'Hier schreiben nur Admins. Du kannst reagieren und Plätze nehmen.',
      forAdmins: 'Hier schreiben nur Admins. Das benachrichtigt wie eine Erwähnung.',
    },
    empty: 'In diesem Thema wurde noch nichts gesagt.',
    show: (topic: string) => `Nur ${topic} zeigen`,
    move: 'In ein Thema verschieben',
    none: 'Kein Thema',
    search: (topic: string) => `in:${topic}`,
    finds: 'was in diesem Thema gesagt wurde',
    exported: (topic: string) => `in ${topic}`,
  },
} satisfies typeof english;
