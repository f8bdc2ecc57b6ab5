/** German texts of importing another messenger's chat, and of the archive that it becomes. */
import { grammarOf } from '../grammar.ts';

const { count, plural } = grammarOf('de');

export const archive = {
  archive: {
    kind: 'Alter Chat',
    named: (title: string) => `Alter Chat: ${title}`,
    unsigned: 'Eine Kopie, nicht von den Leuten darin unterschrieben.',
    broughtBy: (name: string, messenger: string) =>
      `${name} hat diese Kopie aus ${messenger} mitgebracht. Die Leute darin haben sie nicht unterschrieben, und sie kann verändert sein.`,
    read: 'Lesen',
    opening: 'Der alte Chat wird geöffnet …',
    messages: 'Nachrichten des alten Chats',
    count: (messages: number) =>
      plural(messages, { one: '1 Nachricht', other: `${count(messages)} Nachrichten` }),
    span: (first: string, last: string) => `${first} bis ${last}`,
    attachments: (files: number) =>
      plural(files, { one: '1 Anhang weggelassen', other: `${count(files)} Anhänge weggelassen` }),
    leftOut: 'Anhang weggelassen',
    search: 'Im alten Chat suchen',
    searching: 'Suche läuft …',
    hit: (at: number, hits: number) => `${count(at)} von ${count(hits)}`,
    noHit: 'Nichts gefunden',
    previousHit: 'Voriger Treffer',
    nextHit: 'Nächster Treffer',
    month: 'Zu einem Monat gehen',
    unreadable: 'Die Datei lässt sich nicht mehr lesen.',
    reply: 'Antwort im Thread',
    repliedOn: (day: string) => ` · ${day}`,
    found: 'In alten Chats',
    foundNotes: (notes: string) => `: ${notes}`,
    nothingNewer: 'Außerhalb der alten Chats nichts gefunden.',
    unsearched: {
      missing: (chats: number) =>
        plural(chats, {
          one: '1 alter Chat wird nicht durchsucht: Seine Datei ist nicht auf diesem Gerät.',
          other: `${count(chats)} alte Chats werden nicht durchsucht: Ihre Dateien sind nicht auf diesem Gerät.`,
        }),
      pending: (chats: number) =>
        plural(chats, {
          one: '1 alter Chat wird erst durchsucht, wenn seine Nachricht eine Nummer hat.',
          other: `${count(chats)} alte Chats werden erst durchsucht, wenn ihre Nachrichten Nummern haben.`,
        }),
      refused: (chats: number) =>
        plural(chats, {
          one: '1 alter Chat wird nicht durchsucht: Er ist beschädigt, oder es fehlt der Platz.',
          other: `${count(chats)} alte Chats werden nicht durchsucht: Sie sind beschädigt, oder es fehlt der Platz.`,
        }),
    },
    refusals: {
      'unknown-format':
        'Das ist weder ein aus WhatsApp exportierter Chat noch JSON aus Telegram oder eine ZIP-Datei aus Slack.',
      html: 'Das ist eine Webseite. Exportiere den Chat noch einmal aus Telegram, und wähle JSON als Format.',
      empty: 'In dieser Datei stehen keine Nachrichten.',
      damaged: 'Die Datei ist beschädigt oder unvollständig.',
      encoding:
        'Das ist kein Text in UTF-8. Wähle die Datei so, wie der Messenger sie exportiert hat, oder speichere sie als UTF-8.',
      encrypted: 'Diese ZIP-Datei hat ein Passwort. Entpacke sie, und wähle den Chat darin.',
      'no-chat': 'In dieser ZIP-Datei ist kein Chat.',
      'several-chats': 'In dieser ZIP-Datei sind mehrere Texte. Entpacke sie, und wähle den Chat.',
      'several-workspaces':
        'In dieser ZIP-Datei sind mehrere Exporte aus Slack. Packe einen davon allein ein.',
      'bad-list': (name: string) => `${name} in diesem Export ist beschädigt.`,
      'long-list': (name: string) =>
        `${name} in diesem Export nennt mehr Leute oder Kanäle, als Lockstep lesen kann.`,
      'not-archive':
        'Diese Datei heißt wie ein alter Chat, aber diese Version von Lockstep kann sie nicht als Chat zeigen.',
      'too-large': (text: string, json: string) =>
        `Das ist zu groß. Ein alter Chat hat höchstens ${text} Text, und die Datei aus Telegram höchstens ${json}.`,
      'too-many': (most: number) =>
        `Ein alter Chat hat höchstens ${count(most)} Nachrichten, und dieser hat mehr.`,
      'bad-dates': (line: number) =>
        `Viele Datumsangaben in dieser Datei sind unlesbar, liegen in der Zukunft oder passen nicht zu den anderen, zuerst in Zeile ${count(line)}. Stell das Handy auf eine andere Sprache, etwa Englisch, und exportiere den Chat noch einmal.`,
      'too-long': (line: number) =>
        `Die Nachricht in Zeile ${count(line)} ist länger, als ein Messenger erlaubt.`,
      'bad-line': (line: number) => `Die Datei ist in Zeile ${count(line)} beschädigt.`,
    },
  },
  importing: {
    title: 'Alten Chat importieren',
    about:
      'Bring einen Chat aus einem anderen Messenger mit. Er wird zu einer Datei, die diese Gruppe lesen und durchsuchen kann. Vorher siehst du eine Vorschau.',
    steps: [
      {
        messenger: 'WhatsApp',
        steps:
          'Wähle im Menü des Chats „Chat exportieren“, und speichere die Text- oder ZIP-Datei.',
      },
      {
        messenger: 'Telegram',
        steps:
          'Wähle am Computer im Menü des Chats „Chatverlauf exportieren“, mit JSON als Format. Die Datei heißt result.json.',
      },
      {
        messenger: 'Slack',
        steps:
          'Ein Inhaber oder Admin wählt in den Workspace-Einstellungen „Daten importieren/exportieren“ und lädt die ZIP-Datei herunter.',
      },
    ],
    limit: (messages: number, size: string) =>
      `Bis zu ${count(messages)} Nachrichten und ${size} Text. Fotos und andere Anhänge werden weggelassen.`,
    choose: 'Datei wählen …',
    chooseAnother: 'Andere Datei …',
    reading: (name: string) => `${name} wird gelesen …`,
    whichChat:
      'Diese Datei enthält ein ganzes Konto. Welchen Chat willst du mitbringen? Die anderen bleiben bei dir.',
    findChat: 'Chat suchen',
    untitled: 'Ohne Namen',
    moreChats: (chats: number) => `Tippe einen Namen, um die übrigen ${count(chats)} zu finden.`,
    whichDates: 'Das Datum lässt sich verschieden lesen. Wann war dieser Chat?',
    orders: {
      'day-first': 'Tag, Monat, Jahr',
      'month-first': 'Monat, Tag, Jahr',
      'year-first': 'Jahr, Monat, Tag',
    },
    means: {
      am: (word: string) => `„${word}“ heißt vormittags`,
      pm: (word: string) => `„${word}“ heißt nachmittags`,
    },
    startsAt: (time: string) => `ab ${time}`,
    found: (messages: string, people: number, messenger: string) =>
      `${messages} von ${plural(people, { one: '1 Person', other: `${count(people)} Personen` })}, aus ${messenger}`,
    samples: 'Die ersten Nachrichten',
    leftOut: (files: number) =>
      files === 0
        ? ''
        : plural(files, {
            one: '1 Foto oder anderer Anhang wird weggelassen.',
            other: `${count(files)} Fotos und andere Anhänge werden weggelassen.`,
          }),
    alsoLeftOut: 'Reaktionen und der Bezug von Antworten kommen nicht mit.',
    doubts: {
      skipped: (lines: number, first: string) =>
        plural(lines, {
          one: `Zeile ${first} der Datei lässt sich nicht als Nachricht lesen und wird weggelassen.`,
          other: `${count(lines)} Teile der Datei lassen sich nicht als Nachrichten lesen und werden weggelassen (zuerst in Zeile ${first}).`,
        }),
      keptAsText: (lines: number, first: string) =>
        plural(lines, {
          one: `Zeile ${first} beginnt wie eine Nachricht, passt aber nicht zu den anderen. Sie bleibt Teil der Nachricht darüber.`,
          other: `${count(lines)} Zeilen beginnen wie eine Nachricht, passen aber nicht zu den anderen (zuerst ${first}). Jede bleibt Teil der Nachricht darüber.`,
        }),
      outOfOrder: (lines: number, first: string) =>
        plural(lines, {
          one: `Die Nachricht in Zeile ${first} ist älter als die darüber. Vielleicht hat jemand sie dort eingefügt.`,
          other: `${count(lines)} Nachrichten sind älter als die darüber (zuerst in Zeile ${first}). Vielleicht hat jemand sie dort eingefügt.`,
        }),
      unclearName: (lines: number, first: string) =>
        plural(lines, {
          one: `In Zeile ${first} ist nicht sicher, welche Wörter ein Name sind. Alle Wörter bleiben erhalten.`,
          other: `In ${count(lines)} Zeilen ist nicht sicher, welche Wörter ein Name sind (zuerst ${first}). Alle Wörter bleiben erhalten.`,
        }),
      partial: (lines: number, first: string) =>
        plural(lines, {
          one: `Die Datei enthält nur einen Teil der Nachricht in Zeile ${first}.`,
          other: `Die Datei enthält von ${count(lines)} Nachrichten nur einen Teil (zuerst in Zeile ${first}).`,
        }),
    },
    slack: {
      whoReads:
        'Alle in dieser Gruppe können die angehakten Channels lesen, auch wer später beitritt.',
      about:
        'Jeder angehakte Channel wird zu einem alten Chat im Thema mit seinem Namen. Dateien werden nur genannt, und Reaktionen kommen nicht mit.',
      kinds: {
        public: 'Öffentliche Channels',
        private: 'Private Channels',
        direct: 'Direktnachrichten',
        unlisted: 'Nicht in den Listen des Exports, vielleicht privat',
      },
      all: 'Alle anhaken',
      none: 'Keinen anhaken',
      isHere: 'Schon in dieser Gruppe',
      isPartlyNew: (days: string) => `Nur das Neue: ${days}`,
      isUncertain:
        'Schon einmal importiert. Lade erst den alten Chat herunter, sonst kommen seine Nachrichten doppelt.',
      isClosed: 'Sein Thema ist geschlossen',
      notPublic: (names: string) =>
        `In Slack nicht öffentlich: ${names}. Auch das liest dann die ganze Gruppe.`,
      share: (channels: number) =>
        plural(channels, { one: '1 Channel senden', other: `${count(channels)} Channels senden` }),
      sending: (title: string, at: number, all: number) =>
        `${title} wird übernommen (${count(at)} von ${count(all)}) …`,
      closing:
        'Wenn du das hier schließt, bleiben die gesendeten Channels, und du kannst die übrigen später mitbringen.',
      sent: (channels: number, messages: string) =>
        `${plural(channels, { one: '1 Channel', other: `${count(channels)} Channels` })} mit ${messages} gesendet.`,
      empty: (names: string) => `Keine Nachrichten in ${names}.`,
      damaged: (files: number, first: string) =>
        `Manche Nachrichten sind unlesbar und werden weggelassen. Beschädigte Dateien: ${count(files)}, zuerst ${first}.`,
      stopped: (title: string) => `Der Import hat bei ${title} angehalten.`,
      inDraft: 'Seine Datei liegt im Entwurf seines Themas.',
    },
    garbled: (messages: number) =>
      plural(messages, {
        one: '1 Nachricht hat unlesbare Zeichen. Hat ein anderes Programm die Datei gespeichert?',
        other: `${count(messages)} Nachrichten haben unlesbare Zeichen. Hat ein anderes Programm die Datei gespeichert?`,
      }),
    name: 'Name des alten Chats',
    whoReads:
      'Alle in dieser Gruppe können ihn lesen, auch wer später beitritt, mit allen Namen und Telefonnummern darin.',
    share: 'An die Gruppe senden',
  },
};
