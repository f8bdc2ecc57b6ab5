/** Texts of the conversation: messages, their states and attachments, and the composer. */
import type { conversation as texts } from '../en/conversation.ts';
import { grammarOf, sentence } from '../grammar.ts';

const { and, count, duration, fileSize, plural } = grammarOf('de');

const missingNumbers =
  'Wo Nummern springen, fehlt nichts: Auch Reaktionen, Beitritte und die Buchführung der App bekommen welche.';

export const conversation = {
  conversation: {
    chat: 'Chat',
    missingNumbers,
    area: 'Bereich der Unterhaltung',
    title: 'Unterhaltung',
    earlierMissing: 'Frühere Nachrichten kommen, wenn ein Mitglied Lockstep öffnet.',
    earlierLoading: (percent) =>
      `Frühere Nachrichten werden geladen …${percent > 0 ? ` ${percent} %` : ''}`,
    toLatest: 'Zur neuesten Nachricht',
    unreadDivider: 'Neu',
    unreadDividerAloud: 'Neu, seit du nachgesehen hast',
    news: (messages: number) => `${messages} neue Nachrichten`,
    notCopied:
      'Das ist zu viel zum Kopieren. „Exportieren …“ im Menü der Gruppe speichert die ganze Unterhaltung.',
    emptyAlone: {
      title: 'Deine Gruppe ist bereit',
      body: 'Noch ist niemand sonst dabei.',
      invited: (people: readonly string[], more: number) =>
        `Du hast ${and(more === 0 ? people : [...people, `${count(more)} weitere`])} eingeladen. Noch ist niemand beigetreten.`,
    },
    empty: {
      title: 'Sag Hallo',
      body: 'Noch hat niemand etwas gesagt. Alle in der Gruppe lesen, was du hier schreibst.',
    },
  },

  rows: {
    erased: 'Gelöscht.',
    expired: 'Diese Nachricht ist verschwunden.',
    lifetime: (who: string, seconds: number) =>
      seconds === 0
        ? `${who} hat eingestellt, dass neue Nachrichten bleiben.`
        : `${who} hat eingestellt, dass neue Nachrichten verschwinden. Frist: ${duration(seconds)}.`,
    erasedBy: (admin: string) => `Von ${admin} gelöscht.`,
    hidden: (by: string) => `Von ${by} ausgeblendet.`,
    unknown: 'Etwas, das nur ein neueres Lockstep zeigen kann.',
    founded: (who: string) => `${who} hat die Gruppe gegründet`,
    joined: (people: readonly string[]) =>
      `${and(people)} ${plural(people.length, { one: 'ist', other: 'sind' })} beigetreten`,
    invited: (people: readonly string[], by: string) =>
      `${and(people)} ${plural(people.length, { one: 'ist', other: 'sind' })} beigetreten, eingeladen von ${by}`,
    uninvited: (people: readonly string[]) =>
      `${and(people)} ${plural(people.length, { one: 'ist', other: 'sind' })} beigetreten, und niemand hat sie eingeladen`,
    appointed: (by: string, who: string) => `${by} hat ${who} zum Admin gemacht`,
    movedUp: (who: string) => `${who} ist nachgerückt und hat einen Platz`,
    personal: { appointment: 'Du bist jetzt Admin', 'seat-notice': 'Der Platz gehört jetzt dir' },
    hole: 'Hier fehlt etwas, weil ein Datenträger beschädigt war. Es kommt zurück, wenn ein Mitglied es noch hat.',
    departed: (who: string) => `${who} hat die Gruppe verlassen`,
    retired: (by: string, who: string) =>
      by === who ? `${by} hat ein Gerät abgemeldet` : `${by} hat ein Gerät von ${who} gesperrt`,
    removed: (by: string, who: string) => `${by} hat ${who} entfernt`,
    replaced: (by: string, who: string) => `${by} hat das neue Gerät von ${who} bestätigt`,
    forked: (who: string) => `Das Gerät von ${who} ordnet jetzt die Nachrichten`,
    groupName: (who: string, name: string) => `${who} hat die Gruppe „${name}“ genannt`,
    memberName: (was: string, name: string) => `${was} heißt jetzt ${name}`,
    numbers: (from: number, to: number) => `#${from} bis #${to}`,
    elections: (elections: number) => `${elections} Wahlen`,
    led: (name: string) => `${name} hat geleitet`,
    elected: (name: string) => `${name} wurde gewählt`,
    epoch: (epoch: number) => `Epoche ${epoch}`,
    back: (people: readonly string[]) =>
      `${and(people)} ${plural(people.length, { one: 'ist', other: 'sind' })} zurück`,
    away: (people: readonly string[]) =>
      `${and(people)} ${plural(people.length, { one: 'ist', other: 'sind' })} weg`,
    sameVoters: 'Neue Liste der Stimmberechtigten, mit denselben Leuten',
  },

  message: {
    actions: 'Aktionen',
    react: 'Reagieren',
    reactWith: 'Reagieren mit',
    reply: 'Antworten',
    moreActions: 'Aktionen',
    edit: 'Bearbeiten',
    forward: 'Weiterleiten …',
    copyText: 'Text kopieren',
    copyNumber: (number: number) => `Nummer #${number} kopieren`,
    choose: 'Auswählen',
    delete: 'Löschen …',
    hide: 'Für alle ausblenden …',
    edited: 'bearbeitet',
    showEarlier: 'Zeigen, was vorher da stand',
    unsigned: <Part>(name: Part) =>
      sentence`Nicht von ${name} unterschrieben. Vielleicht hat das jemand anderes geschrieben: Frag nach, bevor du dich darauf verlässt.`,
    showAll: (characters: number) => `Alles zeigen (${count(characters)} Zeichen)`,
    showLess: 'Weniger zeigen',
    reactions: 'Reaktionen',
    reactedAloud: (names: string) => `– ${names}`,
    moreNames: (people: number) => `${people} weitere`,
    program: {
      mark: 'Programm',
      short: (name: string) => `Programm „${name}“`,
      via: (member: string) => `über ${member}`,
      unnamed: (member: string) => `Programm über ${member}`,
      label: (name: string, member: string) => `Programm „${name}“ über ${member}`,
    },
    answersAloud: 'Antwort auf',
    show: 'Diese Nachricht zeigen',
    notHere: 'Eine Nachricht, die noch nicht da ist',
  },

  states: {
    final: {
      short: (number: string) => `Nummer ${number}, endgültig`,
      long: (number: number) =>
        `${count(number)} ist die Nummer dieser Nachricht, für alle dieselbe. ${missingNumbers}`,
    },
    diverged: {
      short: (number: string) => `hier Nummer ${number}, in der Gruppe vielleicht nicht`,
      long: (number: number) =>
        `Nummer ${count(number)} auf diesem Computer. Der Verlauf hier weicht ab, und in der Gruppe steht dort vielleicht etwas anderes.`,
    },
    unsendable: {
      place: 'ohne Nummer',
      short: 'hat keine Nummer',
      long: 'Hier kommt nichts mehr an, und nichts geht mehr raus. Darum bekommt sie keine Nummer.',
    },
  },

  sharing: {
    title: 'Mit welcher Gruppe teilen?',
    notYet: 'Du siehst es dort, bevor du es sendest.',
    imports: 'Als alten Chat importieren',
    noGroup: 'Noch ist keine deiner Gruppen offen.',
    nothing: 'Es ist nichts angekommen',
    whyNothing: 'Die andere App hat nichts geteilt, oder dieses Gerät hat keinen Platz dafür.',
  },
  forwarding: {
    wrote: (name: string) => `${name} schrieb:`,
    title: 'Weiterleiten an',
    placeholder: 'An welche Gruppe?',
    several: (messages: number) => `${count(messages)} Nachrichten an welche Gruppe?`,
    expired: 'Eine Nachricht ist inzwischen verschwunden und lässt sich nicht mehr weiterleiten.',
    notHere: (files: number) =>
      plural(files, {
        one: 'Eine Datei ist noch nicht ganz hier. Lade sie zuerst.',
        other: `${count(files)} Dateien sind noch nicht ganz hier. Lade sie zuerst.`,
      }),
  },

  selection: {
    title: 'Ausgewählte Nachrichten',
    message: (written: string, text: string) => `${written}: ${text}`,
    chosen: (messages: number) =>
      messages === 0 ? 'Wähl Nachrichten aus' : `${count(messages)} ausgewählt`,
    most: (most: number) => `Du kannst höchstens ${count(most)} Nachrichten auswählen.`,
    onlyOwn: 'Löschen kannst du nur, was du selbst geschrieben hast.',
  },

  deletion: {
    title: (messages: number, selected: number) =>
      selected === 1
        ? 'Diese Nachricht löschen?'
        : plural(messages, {
            one: '1 Nachricht löschen?',
            other: `${count(messages)} Nachrichten löschen?`,
          }),
    body: (messages: number) =>
      plural(messages, {
        one: 'Sie verschwindet bei allen aus dem Chat, für immer. Eine Benachrichtigung kann sie schon gezeigt haben.',
        other:
          'Sie verschwinden bei allen aus dem Chat, für immer. Benachrichtigungen können sie schon gezeigt haben.',
      }),
    asAdmin:
      'Du löschst, was jemand anderes geschrieben hat. Alle sehen, dass du es warst, und es lässt sich nicht rückgängig machen.',
    others: (messages: number) =>
      plural(messages, {
        one: '1 weitere ausgewählte Nachricht kannst du nicht löschen. Sie bleibt.',
        other: `${count(messages)} weitere ausgewählte Nachrichten kannst du nicht löschen. Sie bleiben.`,
      }),
    keep: 'Behalten',
    delete: 'Für alle löschen',
  },

  hiding: {
    title: 'Diese Nachricht ausblenden?',
    body: 'Niemand in der Gruppe sieht sie mehr. Alle sehen, dass du sie ausgeblendet hast, und jeder Admin kann sie wieder anzeigen.',
    stays: (author: string) =>
      `Sie bleibt auf den Geräten aller Mitglieder, und auch neue Mitglieder bekommen sie, bis ${author} oder ein Admin sie löscht.`,
    hide: 'Für alle ausblenden',
    showAgain: 'Wieder anzeigen',
  },

  thread: {
    title: 'Thread',
    inTopic: (topic: string) => `Thread in ${topic}`,
    replies: (count) => (count === 1 ? '1 Antwort' : `${count} Antworten`),
    answer: 'Im Thread antworten',
    close: 'Thread schließen',
    start: 'In einem Thread antworten',
    alsoSend: 'Auch in die Unterhaltung senden',
    unread: 'neu',
    closed: 'Das Thema dieses Threads ist geschlossen.',
  },
  table: {
    title: 'Tabelle',
    omitted: (rows) =>
      `${rows === 1 ? '1 weitere Zeile wird' : `${rows} weitere Zeilen werden`} nicht gezeigt. Kopiere den Text, um alle zu bekommen.`,
    partOfFile: 'Die Datei enthält mehr, als hier zu sehen ist.',
    notUtf8:
      'Keine Vorschau: Die Datei ist kein reiner Text in der Kodierung UTF-8. Speichere sie in Excel als „CSV UTF-8“.',
  },
  messageDetails: {
    title: 'Über diese Nachricht',
    disappears: 'Verschwindet',
    written: 'Geschrieben',
    writtenAt: <Part>(time: string, author: Part) =>
      sentence`${time}, laut dem Computer von ${author}`,
    number: 'Nummer',
    noNumber: (who: string) =>
      `Bisher keine. Sie kommt, ${who === '' ? 'wenn genug von euch gleichzeitig online sind' : `sobald ${who} zurück ist`}.`,
    delivery: 'Stand',
    leftFor: 'Im Briefkasten für',
    numberIs: (number: number) => `#${number}, für alle gleich. ${missingNumbers}`,
    final: 'Hier endgültig',
    finalSince: (time: string) => `Seit ${time}`,
    finalEarlier: 'Schon bevor dieser Computer die Zeit notiert hat',
    storedBy: 'Wer sie hat',
    notYetBy: 'Wer noch nicht',
    readBy: 'Wer sie gelesen hat',
    asFarAsHeard: <Part>(names: Part) => sentence`${names}, soweit dieser Computer weiß`,
    earlierTexts: 'Frühere Texte',
    saidBefore: 'Was vorher da stand',
    watch: 'Zusehen, wie sie ihre Nummer bekam',
  },

  composer: {
    title: 'Nachricht schreiben',
    field: 'Nachricht',
    writeTo: (group: string) => `Schreib an ${group}`,
    write: 'Schreib eine Nachricht',
    send: 'Senden',
    sendHint: 'Senden (Enter)',
    editing: 'Deine Nachricht bearbeiten',
    keepText: 'So lassen, wie sie war',
    emptyEdit:
      'Der Text darf nicht leer sein. Um die ganze Nachricht zu entfernen, wähl in ihrem Menü „Löschen“.',
    command: {
      title: (name: string) => `„${name}“ als Nachricht senden?`,
      words:
        'Das ist ein Befehl für Lockstep im Terminal. Hier bewirkt er nichts, und alle in diesem Chat würden ihn lesen.',
      unknown: 'Lockstep kann das nicht als Befehl ausführen. Alle in diesem Chat würden es lesen.',
      send: 'Als Nachricht senden',
      keep: 'Nicht senden',
    },
    discardEdit: {
      title: 'Änderungen verwerfen?',
      words: 'Du bearbeitest gerade eine Nachricht und hast die Änderungen noch nicht gesendet.',
      discard: 'Verwerfen',
      keep: 'Weiter bearbeiten',
    },
    held: {
      title: 'Wartet auf deine Datei.',
      sendNow: 'Jetzt senden',
    },
    pasted: {
      invitation: (group: string) =>
        group === '' ? 'Das ist eine Einladung.' : `Das ist eine Einladung zu „${group}“.`,
      device: 'Dieser Link fügt ein Gerät hinzu. Schick ihn nicht an andere.',
      open: 'Öffnen',
    },
    answerNobody: 'Niemandem antworten',
    cancelHint: 'Abbrechen (Esc)',
    names: 'Namen',
    everybody: 'alle in der Gruppe',
    writing: (names: readonly string[]) =>
      names.length > 3
        ? 'Mehrere schreiben gerade …'
        : `${and(names)} ${plural(names.length, { one: 'schreibt', other: 'schreiben' })} gerade …`,
    bytes: (bytes: number, most: number) => `${count(bytes)} von ${count(most)} Bytes`,
  },

  links: {
    add: 'Vorschau hinzufügen',
    addHint: (site: string) => `${site} sieht dann die Internetadresse dieses Computers.`,
    toSend: 'Vorschau zum Senden',
    loading: (site: string) => `${site} wird gefragt …`,
    none: (site: string) => `Von dieser Seite bei ${site} gibt es keine Vorschau.`,
    remove: 'Keine Vorschau senden',
    preview: (title: string) => `Vorschau: ${title}`,
    asking: { question: 'Diese Seite nach einer Vorschau fragen?', agree: 'Fragen' },
  },

  files: {
    media: { file: 'Datei', picture: 'Foto', sound: 'Audio', video: 'Video' },
    kinds: {
      pdf: 'PDF',
      document: 'Dokument',
      table: 'Tabelle',
      slides: 'Folien',
      drawing: 'Zeichnung',
      archive: 'Archiv',
      text: 'Text',
      code: 'Code',
    },
    firstLines: 'Erste Zeilen der Datei',
    named: (media: string, name: string) => `${media}: ${name}`,
    size: (bytes: number) => (bytes === 0 ? 'Leer' : fileSize(bytes)),
    choose: 'Fotos oder Dateien hinzufügen',
    toSend: 'Dateien zum Senden',
    takeOff: (name: string) => `${name} nicht senden`,
    sending: (name: string) => `${name} wird gesendet`,
    dropFor: (group: string) => `Dateien hier ablegen, um sie an ${group} zu senden`,
    noFolders:
      'Ordner lassen sich nicht senden. Wähl die Dateien darin, oder pack sie in eine Datei.',
    noFile: 'Darin war keine Datei.',
    onlyAddress:
      'Von diesem Bild kam nur die Adresse mit. Willst du das Bild selbst senden, dann speichere es vorher.',
    notOpenYet: 'Hier kannst du Dateien senden, sobald die Gruppe offen ist.',
    closed: 'An diese Gruppe kann gerade nichts gesendet werden.',
    noGroup: 'Gründe zuerst eine Gruppe, oder tritt einer bei. Dann kannst du Dateien senden.',
    pasted: (day: string) => `Bild ${day}.png`,
    tooLarge: 'Eine Datei kann höchstens 4 GB haben.',
    noRoom: 'Die Festplatte ist fast voll. Mach Platz, und sende die Datei noch einmal.',
    noRoomToOpen: 'Die Festplatte ist fast voll. Mach Platz, und öffne die Datei noch einmal.',
    notTaken: 'Die Datei wurde nicht gesendet. Sende sie noch einmal.',
    notCopied: (why: string) => `Die Datei ließ sich nicht kopieren: ${why}`,
    unreadable: (name: string) =>
      `${name} lässt sich nicht lesen. Vielleicht wurde die Datei geändert, verschoben oder gelöscht. Füg sie noch einmal hinzu.`,
    isLost: 'Füg sie noch einmal hinzu',
    lost: (name: string) => `Füg ${name} noch einmal hinzu`,
    many: {
      title: (files: number) => `${count(files)} Dateien hinzufügen?`,
      body: (bytes: number) =>
        `Zusammen haben sie ${fileSize(bytes)}. Jede wird eine eigene Nachricht, die alle hier bekommen.`,
      add: 'Hinzufügen',
      count: (files: number) => `${count(files)} Dateien`,
      takeOff: 'Keine davon senden',
    },
    save: 'Speichern',
    saveIt: 'Datei speichern …',
    openNamed: (name: string) => `${name} öffnen`,
    openIt: 'In einem anderen Programm öffnen',
    copyPicture: 'Bild kopieren',
    notPictured: 'Das Bild ließ sich nicht kopieren.',
    onlySavedHere: 'Es lässt sich hier nicht anzeigen. Du kannst es speichern.',
    gif: 'GIF',
    onlySaved: 'Dateien dieser Art lassen sich nur speichern.',
    notOpened: (why: string) => `Kein Programm hat sie geöffnet: ${why}`,
    open: 'Groß anzeigen',
    before: 'Voriges Bild',
    after: 'Nächstes Bild',
    unchanged: 'Fotos unverändert als Dateien senden',
    tellsPlace: 'Sie können verraten, wo und wann sie aufgenommen wurden.',
    allUnchanged: 'Unverändert senden',
    keepsPlace: (name: string, more: number) =>
      more === 0
        ? `„${name}“ kann Ort und Zeit der Aufnahme verraten. Lockstep kann das nicht entfernen.`
        : `„${name}“ und ${more} weitere können Ort und Zeit der Aufnahme verraten. Lockstep kann das nicht entfernen.`,
    heldBack: (name: string) =>
      `„${name}“ wurde noch nicht gesendet: Die Datei kann den Ort der Aufnahme verraten. Sende sie erneut, wenn dir das recht ist.`,
    notPlayed: 'Dieses Video lässt sich hier nicht abspielen. Öffne es in einem anderen Programm.',
    saveAs: 'Datei speichern',
    notHere: 'Diese Datei ist noch nicht ganz hier.',
    fetch: (size: number) => `Laden (${fileSize(size)})`,
    stop: 'Anhalten',
    coming: (here: number, size: number) => `${fileSize(here)} von ${fileSize(size)}`,
    free: 'Von diesem Computer entfernen',
    last: {
      title: 'Die letzte Kopie entfernen?',
      body: 'Von den anderen, die da sind, hat niemand diese Datei, oder nur jemand, der gerade erst dazugekommen ist. Wenn du sie entfernst, kann sie vielleicht niemand mehr laden.',
      keep: 'Behalten',
      remove: 'Entfernen',
    },
  },

  zoom: {
    in: 'Vergrößern',
    out: 'Verkleinern',
    size: 'Größe des Bildes',
    percent: (percent: number) => `${percent} %`,
  },

  gallery: {
    title: 'Fotos und Dateien',
    pictures: 'Medien',
    files: 'Dateien',
    sound: 'Audio',
    nothing: 'Noch hat niemand etwas davon gesendet.',
  },

  sound: {
    play: 'Abspielen',
    pause: 'Anhalten',
    end: 'Wiedergabe beenden',
    place: 'Stelle in der Aufnahme',
    speed: (speed: number) => `Tempo: ${count(speed)}×`,
    times: (speed: number) => `${count(speed)}×`,
  },

  voice: {
    title: 'Sprachnachricht',
    isNew: 'Noch nicht gehört',
    name: (day: string) => `Sprachnachricht ${day}.m4a`,
    record: 'Sprachnachricht aufnehmen',
    recording: 'Aufnahme',
    cancel: 'Aufnahme verwerfen',
    cancelHint: 'Verwerfen (Esc)',
    discarded: 'Die Aufnahme wurde verworfen.',
    undo: 'Rückgängig',
    stop: 'Anhalten und anhören',
    question: 'Mit dem Mikrofon aufnehmen?',
    agree: 'Aufnehmen',
    refused:
      'Lockstep darf das Mikrofon nicht benutzen. Erlaube es in den Einstellungen deines Systems.',
    missing: 'Es wurde kein Mikrofon gefunden. Schließ eines an und versuch es noch einmal.',
    silent: 'Das Mikrofon geht gerade nicht. Vielleicht benutzt es ein anderes Programm.',
  },

  emoji: {
    title: 'Emojis',
    all: 'Alle Emojis',
    loading: 'Wird geladen …',
    search: 'Emojis suchen',
    nothing: 'Kein Emoji gefunden.',
  },

  search: {
    found: 'Gefunden',
    end: 'Suche beenden',
    endHint: 'Suche hier beenden (Esc führt zurück)',
    toDay: 'Zu einem Tag gehen',
    monthBefore: 'Vorheriger Monat',
    monthAfter: 'Nächster Monat',
    nothing: 'Nichts gefunden.',
    hits: (hits: number) => `${count(hits)} gefunden.`,
    newestHits: (hits: number) => `Die neuesten ${count(hits)}.`,
    stillReading: 'Ältere Nachrichten werden noch gelesen.',
    hints: {
      before: { query: 'vor:2026-12-01', finds: 'älter als dieser Tag' },
      after: { query: 'ab:2026-12-01', finds: 'von diesem Tag an' },
      exact: { query: '"am See"', finds: 'genau diese Wörter' },
      number: { query: '#1042', finds: 'die Nachricht mit dieser Nummer' },
      picture: { query: 'hat:foto', finds: 'Fotos' },
      video: { query: 'hat:video', finds: 'Videos' },
      sound: { query: 'hat:ton', finds: 'Sprachnachrichten und Musik' },
      file: { query: 'hat:datei', finds: 'andere Dateien' },
      list: { query: 'hat:liste', finds: 'Umfragen, Aufgaben und Listen' },
    },
    from: (name: string) => `von:${name}`,
    wroteBy: (name: string) => `was ${name} geschrieben hat`,
  },
} satisfies typeof texts;
