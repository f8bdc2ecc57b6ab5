/** Texts of events. */
import type { events as english } from '../en/events.ts';
import { grammarOf } from '../grammar.ts';

const { count, or } = grammarOf('de');

export const events = {
  events: {
    answers: { going: 'Bin dabei', maybe: 'Vielleicht', declined: 'Kann nicht' },
    cancelled: 'Abgesagt',
    name: 'Termin',
    over: 'Vorbei',
    going: (people: number) => `${count(people)} dabei`,
    addToCalendar: 'In den Kalender',
    updateCalendar: 'Kalender aktualisieren',
    deleteOld: 'Steht der alte Eintrag noch in deinem Kalender, lösche ihn.',
    copy: 'Angaben kopieren',
    copied: 'Kopiert',
    move: 'Verlegen …',
    cancel: {
      open: 'Absagen …',
      title: 'Den Termin für alle absagen?',
      words: 'Die Gruppe bekommt eine Nachricht. Das lässt sich nicht zurücknehmen.',
      confirm: 'Termin absagen',
      keep: 'Behalten',
    },
    series: {
      every: {
        never: 'Nie',
        week: 'Wöchentlich',
        fortnight: 'Alle zwei Wochen',
        month: 'Monatlich',
        'month-weekday': (weekday: string, week: number) => `Monatlich am ${week}. ${weekday}`,
        'month-last-weekday': (weekday: string) => `Monatlich am letzten ${weekday}`,
        'month-last-day': 'Monatlich am letzten Tag',
      },
      inZone: (interval: string, zone: string) => `${interval} (Zeitzone ${zone})`,
      until: (interval: string, day: string) => `${interval} bis ${day}`,
      everyTime: 'Bin jedes Mal dabei',
      all: 'alle Termine',
      earlier: 'Früherer Termin',
      later: 'Späterer Termin',
      cancelTitle: (day: string) => `${day} absagen?`,
      andLater: 'Und alle späteren Termine',
      cancelOne: 'Diesen Termin absagen',
      end: 'Serie beenden',
      moveHint:
        'Nur dieser Termin wird verlegt. Die Gruppe bekommt eine Nachricht, und alle Antworten bleiben.',
    },
    reminder: {
      notice: 'Erinnerung',
      label: 'An zugesagte Termine erinnern',
      lead: { 0: 'Nie', 1: '1 Stunde vorher', 3: '3 Stunden vorher', 24: 'Einen Tag vorher' },
    },
    inherited: {
      title: 'Nur Admins können diesen Termin ändern',
      words: (admins: readonly string[]) =>
        `Du hast ihn auf deinem verlorenen Gerät erstellt. Bitte ${or(admins) || 'einen Admin'}, ihn zu verlegen oder abzusagen. Beim Verlegen bleiben alle Antworten.`,
    },
    form: {
      create: 'Neuer Termin',
      move: 'Termin verlegen',
      moveHint: 'Die Gruppe bekommt eine Nachricht. Alle Antworten bleiben.',
      title: 'Titel',
      agenda: 'Tagesordnung (optional)',
      isAllDay: 'Ganztägig',
      start: { label: 'Beginn', date: 'Beginn: Datum', time: 'Beginn: Uhrzeit' },
      end: { label: 'Ende (optional)', date: 'Ende: Datum', time: 'Ende: Uhrzeit' },
      place: 'Ort (optional)',
      repeats: 'Wiederholung',
      until: 'Letzter Tag (optional)',
      skipsMonths: (day: number) => `Monate ohne einen ${day}. Tag fallen aus.`,
      untilEarly: 'Der letzte Tag liegt vor dem Beginn.',
      noTitle: 'Schreib einen Titel.',
      inPast: 'Dieser Beginn liegt in der Vergangenheit.',
      noDate: 'Wähle den Tag.',
      noStartTime: 'Wähle eine Uhrzeit für den Beginn oder „Ganztägig“.',
      noEndTime: 'Wähle auch für das Ende eine Uhrzeit.',
      noEndDate: 'Das Ende liegt vor dem Beginn. Ist es am nächsten Tag, wähle auch sein Datum.',
      incomplete: 'Ein Datum oder eine Uhrzeit ist unvollständig oder ungültig.',
      wrongYear: 'Prüfe das Jahr.',
      skippedTime: (time: string) =>
        `${time} Uhr gibt es an diesem Tag nicht: Die Uhren werden vorgestellt.`,
      endsEarly: 'Das Ende liegt vor dem Beginn.',
      longPlace: 'Der Ort ist zu lang. Nimm weniger Wörter.',
      unchanged: 'Ändere die Zeit oder den Ort.',
    },
    notices: {
      movedOne: (day: string, timeAndPlace: string) => `${day} ist verlegt auf ${timeAndPlace}`,
      ends: (day: string) => `Die Serie endet mit ${day}`,
      moved: (timeAndPlace: string) => `Verlegt auf ${timeAndPlace}`,
      newPlace: 'neuer Ort',
      cancelled: (time: string) => `Abgesagt: ${time}`,
    },
  },
} satisfies typeof english;
