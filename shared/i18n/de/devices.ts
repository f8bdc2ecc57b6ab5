/** The German translation of en/devices.ts. */
import type { devices as texts } from '../en/devices.ts';
import { grammarOf } from '../grammar.ts';

const { and, count, plural } = grammarOf('de');

export const devices = {
  devices: {
    title: 'Meine Geräte',
    open: 'Meine Geräte und Rettung …',
    about: 'Sei auf dem Handy und auf anderen Computern dieselbe Person, mit all deinen Gruppen.',
    kinds: { computer: 'Rechner', phone: 'Handy', browser: 'Webbrowser' },
    unnamed: 'Unbekanntes Gerät',
    self: 'Dieses Gerät',
    linkedOn: (day: string) => `verknüpft: ${day}`,
    inGroups: (groups: number) =>
      plural(groups, { one: 'in einer Gruppe', other: `in ${count(groups)} Gruppen` }),
    onlyIn: (groups: readonly string[]) => `nur in ${and(groups)}`,
    awaited: (groups: number) =>
      plural(groups, {
        one: 'eine Gruppe kommt noch',
        other: `${count(groups)} Gruppen kommen noch`,
      }),
    name: 'Name dieses Geräts',
    nameHint: 'Nur deine eigenen Geräte sehen ihn.',
    rename: 'Umbenennen',
    addPhone: 'Auf meinem Handy nutzen',
    linkPhone: 'Weiteres Handy verknüpfen',
    linkComputer: 'Weiteren Computer verknüpfen',
    needsGroup: 'Gründe erst eine Gruppe oder tritt einer bei. Dann kannst du Geräte verknüpfen.',
    needsComputer: 'Weitere Geräte verknüpfst du in Lockstep auf einem Computer.',
    leftOut: {
      'no-browsers': (group: string) => `„${group}“ lässt keine Handys und Browser zu.`,
      'no-mailbox': (group: string) =>
        `„${group}“ erreicht dein Handy erst, wenn dort der Briefkasten an ist.`,
      'not-open': (group: string) => `„${group}“ ist hier nicht geöffnet und folgt danach.`,
    },
    withheld: (groups: readonly string[]) => `Nur auf diesem Gerät: ${and(groups)}.`,
    leavesAll: 'Deine anderen Geräte verlassen sie auch.',
    offer: {
      preparing: 'Der Link wird erstellt …',
      media: { wifi: 'In diesem WLAN', site: 'Überall' },
      scan: {
        wifi: 'Richte die Kamera deines Handys auf diesen Code. Das Handy muss im selben WLAN sein und erreicht deine Gruppen nur, solange Lockstep hier läuft.',
        site: 'Richte die Kamera deines Handys auf diesen Code und öffne die Adresse, die sie zeigt.',
      },
      trust:
        'Nimm ein WLAN, dem du vertraust: Wer es manipuliert, könnte als du lesen und schreiben.',
      trustSite: (host: string) =>
        `Wer ${host} betreibt, könnte in all deinen Gruppen als du lesen und schreiben.`,
      code: 'QR-Code für dein Handy',
      paste:
        'Installiere Lockstep auf dem anderen Computer, wähle „Das ist ein weiteres Gerät von mir“ und füge diesen Link ein.',
      link: 'Link für dein anderes Gerät',
      copy: 'Link kopieren',
      terms: (time: string) =>
        `Der Link gilt für ein eigenes Gerät, bis ${time}. Nichts wird geteilt, bevor du es hier bestätigst.`,
      allowNotifications:
        'Erlaube dort jetzt Benachrichtigungen, damit es bei Nachrichten und Gästen klingeln kann.',
      question: 'Ist das dein Gerät?',
      compare: (name: string) =>
        `„${name}“ möchte eines deiner Geräte werden. Es könnte all deine Gruppen lesen und in deinem Namen schreiben. Sag nur ja, wenn es vor dir liegt und diese Zahl zeigt:`,
      yes: 'Ja, es ist meins',
      no: 'Nein',
      sending: (name: string) => `Deine Gruppen gehen an „${name}“ …`,
      replaces: (name: string) =>
        `„${name}“ ist offline. Wenn das derselbe Browser war, bevor seine Daten gelöscht wurden, melde es ab.`,
      linked: (name: string) => `„${name}“ ist jetzt eines deiner Geräte.`,
      done: 'Fertig',
      again: 'Neuen Link erstellen',
      noNetwork: 'Hier gibt es kein Netz. Verbinde dich mit dem WLAN, in dem dein Handy ist.',
      expired: 'Die zehn Minuten sind um. Nichts wurde geteilt.',
      unconfirmed:
        'Das andere Gerät hat nicht bestätigt, dass es deine Gruppen hat. Wenn sie dort fehlen, melde es ab und verknüpfe es neu.',
      cancelled: 'Das andere Gerät hat abgebrochen. Nichts wurde geteilt.',
      usedTwice:
        'Ein zweites Gerät hat diesen Link benutzt, darum wurde er beendet. Nichts wurde geteilt.',
    },
    request: {
      door: 'Das ist ein weiteres Gerät von mir',
      where:
        'Öffne auf dem Gerät mit deinen Gruppen die Einstellungen, dann „Meine Geräte“, und wähle den Knopf für ein Handy oder einen Computer.',
      link: 'Link von deinem anderen Gerät',
      next: 'Weiter',
      notInvitation:
        'Das ist keine Einladung, sondern ein Link zwischen zwei Geräten einer Person.',
      isInvitation: 'Das ist eine Einladung in eine Gruppe, kein Link von deinem anderen Gerät.',
      damaged: 'Dieser Link ist nicht vollständig. Kopiere ihn auf dem anderen Gerät noch einmal.',
      alreadyLinked:
        'Dieses Gerät ist schon mit anderen verknüpft. Erstelle den Link hier und öffne ihn auf dem neuen Gerät.',
      isOffering: 'Dieses Gerät zeigt selbst einen Link. Öffne ihn auf deinem anderen Gerät.',
      question: 'Hast du diesen Link selbst auf einem anderen Gerät erstellt?',
      warning:
        'Das ist keine Einladung. Der Link macht dieses Gerät und das andere zu einer Person: Beide können die Gruppen lesen, denen du beitrittst, und in deinem Namen schreiben. Wenn ihn dir jemand geschickt hat, sag nein.',
      internet: 'Um das andere Gerät zu finden, nutzt Lockstep die Server aus dem Link.',
      yes: 'Ja, beide sind meine',
      no: 'Nein',
      waitingTitle: 'Dieses Gerät verknüpfen',
      connecting: 'Dein anderes Gerät wird gesucht …',
      silent:
        'Dein anderes Gerät antwortet nicht. Lockstep muss dort geöffnet sein, meist im selben Netz.',
      confirm: 'Bestätige auf deinem anderen Gerät. Es zeigt dieselbe Zahl:',
      refused: 'Dein anderes Gerät hat abgelehnt. Nichts wurde geteilt.',
      expired:
        'Dieser Link ist abgelaufen oder benutzt. Erstelle auf dem anderen Gerät einen neuen.',
      notSaved:
        'Die Verknüpfung ließ sich hier nicht speichern. Schaffe Platz und versuche es neu.',
      shareTitle: 'Die Gruppen dieses Geräts teilen?',
      share: (groups: readonly string[]) =>
        `Dieses Gerät ist verknüpft. Es war schon in ${and(groups)}. Sollen deine anderen Geräte diese Gruppen bekommen, mit dem ganzen Verlauf?`,
      shareHint:
        'Wo beide Geräte Mitglied sind, geht das spätere der beiden Mitglieder, und sein Gerät tritt als du neu bei.',
      shareYes: 'Teilen',
      shareNo: 'Nur hier behalten',
    },
    retire: {
      button: 'Abmelden …',
      label: (name: string) => `${name} abmelden`,
      title: (name: string) => `„${name}“ abmelden?`,
      body: 'Es wird aus all deinen Gruppen ausgeschlossen und bekommt nichts Neues mehr. Was darauf gespeichert ist, bleibt dort. Eine Rettungsdatei, die es erstellt oder benutzt hat, wird ungültig.',
      invites: (invites: number) =>
        plural(invites, {
          one: 'Seine offene Einladung endet.',
          other: `Seine ${count(invites)} offenen Einladungen enden.`,
        }),
      suspects:
        'Es könnte diese Geräte verknüpft haben. Melde sie auch ab, wenn sie nicht deine sind:',
      keep: 'Behalten',
      confirm: 'Abmelden',
      failed: (groups: readonly string[]) =>
        `Aus ${and(groups)} ist es noch nicht ausgeschlossen. Lockstep versucht es weiter; auch ein Admin dort kann es abmelden.`,
    },
    move: {
      button: 'Dieses Gerät abmelden …',
      title: 'Dieses Gerät abmelden?',
      body: 'Es verlässt jede Gruppe, sobald ein anderes deiner Geräte alles hat, und löscht seine Kopie. Du bleibst in deinen Gruppen. Dateien, die nur dieses Gerät hat, gehen verloren. Öffne die wichtigen also vorher auf dem anderen.',
      confirm: 'Dieses Gerät abmelden',
      waiting: (groups: readonly string[]) =>
        `Dieses Gerät meldet sich ab. Lass es an, bis ein anderes deiner Geräte alles aus ${and(groups)} hat und deine neuesten Dateien dort geladen sind.`,
      stop: 'Doch bleiben',
    },
  },
} satisfies typeof texts;
