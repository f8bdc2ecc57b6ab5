/** Texts about the recovery file, backups, and a copy of the data that runs beside its original. */
import { grammarOf } from '../grammar.ts';

const { and } = grammarOf('de');

export const recovery = {
  backup: {
    title: 'Backup',
    about:
      'Ein Backup ist eine Datei mit all deinen Nachrichten, Dateien und Einstellungen, geschützt durch sechs Wörter.',
    where: 'Verwahre die Datei nicht auf diesem Computer, sondern etwa auf einem USB-Stick.',
    withFiles: 'Mit Fotos und Dateien',
    never: 'Hier wurde noch kein Backup erstellt.',
    last: (day: string) => `Letztes Backup: ${day}`,
    orRecovery:
      'Anders als ein Backup enthält eine Rettungsdatei keine Nachrichten: Sie bringt dich in deine Gruppen zurück, und die anderen schicken dir den Rest.',
    weekly: {
      offer: 'Jede Woche wiederholen',
      hint: 'In einen Ordner deiner Wahl, mit denselben Wörtern. Die letzten drei bleiben.',
      goesTo: (folder: string) => `Jede Woche kommt ein Backup nach ${folder}.`,
      stop: 'Ausschalten',
      failed: (reason: string) => `Das wöchentliche Backup ist fehlgeschlagen. ${reason}`,
      away: (folder: string) =>
        `Deine früheren Backups sind nicht in ${folder}. Ist das Laufwerk angeschlossen? Hast du sie verschoben, richte das wöchentliche Backup neu ein.`,
      unfinished:
        'Das wöchentliche Backup wurde nicht fertig. Lass Lockstep ein paar Minuten offen.',
      notRestored:
        'Wöchentliche Backups sind auf diesem Computer aus. Du kannst sie in den Einstellungen unter „Geräte und Backup“ einschalten.',
    },
    saving: 'Backup wird erstellt …',
    saved: 'Dein Backup ist gespeichert',
    leftOut: (groups: readonly string[]) =>
      `Beschädigt und darum nicht im Backup: ${and(groups)}. Behalte deine früheren Backups.`,
    closing: {
      message: 'Ein Backup wird noch erstellt oder wiederhergestellt.',
      detail: 'Wenn du Lockstep jetzt schließt, muss das von vorn beginnen.',
    },
    stop: { title: 'Vorzeitig beenden?', yes: 'Beenden', no: 'Weitermachen' },
    restore: {
      title: 'Backup wiederherstellen',
      explained:
        'Nimm nur ein eigenes Backup. Stammt es von einem anderen Gerät, nutze Lockstep dort nicht mehr.',
      keeps:
        'Die Gruppen und Einstellungen hier bleiben, wie sie sind. Nur eine beschädigte Gruppe wird ersetzt.',
      orRecovery: 'Du kannst auch eine Rettungsdatei wählen.',
      go: 'Wiederherstellen',
      running: 'Wird wiederhergestellt …',
      ready: 'Zum Abschluss neu starten',
      adds: (groups: readonly string[]) => `Der nächste Start bringt ${and(groups)} zurück.`,
      restart: 'Lockstep neu starten',
      later: 'Später',
    },
    problems: {
      'no-backup': 'Das ist keine Backup-Datei von Lockstep.',
      cut: 'Diesem Backup fehlt das Ende. Kopiere die Datei noch einmal, oder nimm eine andere.',
      damaged: 'Dieses Backup ist beschädigt. Versuche eine andere Kopie.',
      'disk-full':
        'Der Speicher ist voll. Nichts wurde geändert. Schaffe Platz, und versuche es noch einmal.',
      'too-large': 'Dieses Laufwerk fasst keine so große Datei. Wähle ein anderes.',
      unreadable: 'Die neue Datei ließ sich nicht wieder lesen. Wähle ein anderes Laufwerk.',
      'inside-data': 'Wähle einen Ort außerhalb des Datenordners von Lockstep.',
      'nothing-new':
        'Alle Gruppen dieses Backups sind schon hier. Nichts wurde geändert. Bist du einer neu beigetreten, verlass sie zuerst.',
      'nothing-intact':
        'Es wurde kein Backup erstellt, weil die Daten aller Gruppen beschädigt sind.',
      'needs-storage':
        'Dieser Browser kann keine Unterhaltungen speichern, und eine Gruppe braucht die aus diesem Backup. Stelle es in der App wieder her, oder in einem anderen Browser ohne privaten Modus.',
      'awaits-restart':
        'Gerade wurde ein anderes Backup wiederhergestellt. Starte Lockstep erst neu.',
    },
    failed: (reason: string) => `Das hat nicht geklappt. ${reason}`,
    isBusy: 'Ein anderes Backup wird noch erstellt oder wiederhergestellt.',
    interrupted: 'Es wurde unterbrochen. Versuche es noch einmal.',
  },
  recovery: {
    wasMember: 'Warst du schon in dieser Gruppe?',
    comeBack: 'Deine Gruppen wiederherstellen',
    soleAdmin: {
      question: 'Nur du bist Admin. Verlierst du dieses Gerät, hat die Gruppe keinen mehr.',
      add: 'Zweiten Admin ernennen',
      equal:
        'Ein Admin kann Leute hereinlassen und entfernen, auch dich. Wähle jemanden, dem du vertraust.',
    },
    passkey: {
      title: 'Passkey',
      offer: 'Komm wieder hinein, falls dieses Handy alles vergisst.',
      atRisk: 'Dieser Browser hat nicht zugesagt, deine Gruppen zu behalten.',
      turnOn: 'Passkey nutzen',
      turnOff: 'Ausschalten',
      states: {
        off: 'Löscht dieser Browser deine Gruppen oder hast du ein neues Handy, bringt dich ein Passkey zurück. Wer deine Passkeys nutzen kann, kann dann du sein.',
        saving: 'Dein Passkey ist noch nicht bereit. Warten auf den Server des Vereins …',
        on: 'Dein Passkey ist an. Um zurückzukommen, öffne diese Adresse und tippe auf „Ich war schon hier“.',
        bound:
          'Dein Passkey wird nicht gesichert und bleibt auf dem Gerät, das ihn erstellt hat. Er hilft, wenn dieser Browser alles vergisst, aber nicht, wenn du das Gerät verlierst.',
        unchecked: 'Prüfe einmal, ob dich dein Passkey auch auf einem neuen Handy zurückbringt.',
        unsynced:
          'Dein Passkey ist noch nicht gesichert und bringt dich auf einem neuen Handy nicht zurück. Schalte die Synchronisierung deiner Passkeys ein und prüfe ihn dann.',
      },
      check: 'Prüfen',
      misses: (groups: readonly string[]) => `Zurzeit öffnet er ${and(groups)} nicht.`,
      door: 'Ich war schon hier',
      comeBack: 'Mit deinem Passkey zurückkommen',
      opens: (groups: readonly string[]) => `Dein Passkey öffnet ${and(groups)}.`,
      checking: 'Deine Gruppen werden gesucht …',
      needsMember:
        'Der Verein öffnet sich sofort, jede andere Gruppe und jeder Chat, sobald ein Mitglied online ist.',
      question: 'Hast du deine Gruppen noch auf einem anderen Handy oder Computer?',
      lostHint:
        'Wenn nicht, werden deine früheren Geräte gesperrt, und deine Rettungsdateien und anderen Passkeys gelten nicht mehr.',
      lost: 'Nein, verloren oder gelöscht',
      kept: 'Ja, auch dort behalten',
      again: 'Noch einmal versuchen',
      problems: {
        declined: 'Es wurde kein Passkey verwendet.',
        unsupported:
          'Die Passkeys dieses Browsers können das nicht. Nimm stattdessen eine Rettungsdatei.',
        noClub: 'Ein Passkey geht nur auf der Seite eures Vereinsservers.',
        unreachable: 'Der Server des Vereins antwortet nicht. Versuch es später noch einmal.',
        missing:
          'Dieser Passkey öffnet hier nichts. Hast du mehrere, nimm einen anderen. Vielleicht wurde er ausgeschaltet, oder du wurdest entfernt oder gesperrt. Ein Admin kann dich zurückholen.',
        missingByCode:
          'Von einem anderen Gerät aus öffnet dieser Passkey nichts. Mit iOS 18.0 bis 18.3 geht er nicht per QR-Code: Aktualisiere das iPhone, oder öffne diese Adresse dort. Geht es auch dort nicht, kann dich ein Admin zurückholen.',
        another:
          'Das ist nicht der Passkey, der hier eingeschaltet wurde. Hast du den nicht mehr, schalte ihn aus und erstelle einen neuen.',
      },
    },
    title: 'Rettungsdatei',
    offer: 'Verlierst du dieses Gerät, bringt dich eine Rettungsdatei zurück in deine Gruppen.',
    explained:
      'Verlierst du alle deine Geräte, bringen dich diese Datei und sechs Wörter zurück in deine Gruppen, mit deinem Namen und deinen Rechten. Die Nachrichten kommen dann von den anderen Mitgliedern.',
    coversLater: 'Sie gilt auch für Gruppen, denen du später beitrittst.',
    make: 'Rettungsdatei erstellen',
    makeAnother: 'Neue erstellen',
    replaces:
      'Frühere Dateien und Passkeys von deinen anderen Geräten gelten nicht mehr, sobald du diese speicherst.',
    wouldOpen: (groups: readonly string[]) => `Sie wird ${and(groups)} öffnen.`,
    opens: (day: string, groups: readonly string[]) =>
      `Die Datei vom ${day} öffnet ${and(groups)}.`,
    uncovered: (groups: readonly string[]) =>
      `${and(groups)} kann sie nicht zurückbringen: Noch hat kein anderer Computer eine Kopie.`,
    nothingToOpen: 'Eine Rettungsdatei braucht eine Gruppe, von der noch jemand eine Kopie hat.',
    end: 'Ungültig machen',
    others: 'Eine Datei oder ein Passkey von einem anderen Gerät öffnet einige deiner Gruppen.',
    unconfirmed:
      'Du hast eine Datei erstellt, aber nicht bestätigt, dass sie gespeichert ist. Wenn du sie hast, gilt sie.',
    endOthers: 'Diese ungültig machen',
    words: {
      title: 'Deine sechs Wörter',
      explained:
        'Schreib sie auf, und verwahre sie getrennt von der Datei. Sie werden nicht noch einmal gezeigt. Wer beides hat, kann sich als du ausgeben.',
      where: 'Verwahre die Datei woanders: auf einem USB-Stick oder in deinen E-Mails.',
      noted: 'Ich habe die Wörter aufgeschrieben',
      save: 'Datei speichern …',
      saved: 'Die Datei ist gespeichert und gilt mit diesen Wörtern.',
      done: 'Fertig',
    },
    heading:
      'Das ist eine Rettungsdatei für Lockstep. Wähle dort „Das ist ein weiteres Gerät von mir“, dann\n„Ich habe eine Rettungsdatei“, und gib deine sechs Wörter ein. Schreib sie nicht in diese Datei.',
    restore: {
      door: 'Ich habe eine Rettungsdatei',
      title: 'Mit einer Rettungsdatei zurückkommen',
      choose: 'Datei wählen …',
      words: 'Deine sechs Wörter',
      next: 'Öffnen',
      andNewer: 'Gruppen, denen du seitdem beigetreten bist, folgen von selbst.',
      retires: 'Meine früheren Geräte sind verloren',
      retiresHint: 'Sie werden in allen Gruppen gesperrt und können nichts Neues mehr lesen.',
      needsMember: 'Jede Gruppe öffnet sich, sobald eines ihrer Mitglieder online ist.',
      internet: 'Um sie zu finden, nutzt Lockstep die Dienste dieser Gruppen.',
      saidNoSince:
        'Hast du „Nicht mitmachen“ gewählt, seit du die Datei erstellt hast, dann beginne in einem Netz, in dem ein Mitglied ist.',
      beginLocally: 'In diesem Netz beginnen',
      go: 'Meine Gruppen zurückholen',
      isIn: 'Dieses Gerät ist schon in den Gruppen dieser Datei.',
      notSaved: 'Das ließ sich auf diesem Gerät nicht speichern. Ist sein Speicher voll?',
      refused: (groups: readonly string[]) =>
        `Deine Rettungsdatei oder dein Passkey öffnet ${and(groups)} nicht mehr. Vielleicht bist du ausgetreten oder hast eine neuere Datei erstellt. Ein Mitglied kann dich wieder einladen.`,
    },
    problems: {
      'no-file': 'Das ist weder ein Backup noch eine Rettungsdatei von Lockstep.',
      damaged: 'Diese Rettungsdatei ist beschädigt oder unvollständig. Versuch eine andere Kopie.',
      newer: 'Diese Datei stammt von einem neueren Lockstep. Mach zuerst ein Update.',
      'wrong-words':
        'Diese Wörter öffnen die Datei nicht. Prüf die Reihenfolge, und ob sie zu einer anderen Datei gehören.',
      'word-count': (count: number) => `Es sind sechs Wörter, und du hast ${count} eingegeben.`,
      'unknown-word': (word: string) =>
        `„${word}“ gehört nicht zu den Wörtern, die Lockstep verwendet.`,
    },
    copy: {
      use: 'Als weiteres Gerät von mir nutzen',
    },
  },
};
