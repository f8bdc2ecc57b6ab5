/** Texts of onboarding: the cards shown while the window has no group. */
import type { onboarding as texts } from '../en/onboarding.ts';
import { grammarOf, sentence } from '../grammar.ts';

const { count, moment } = grammarOf('de');

const notInvited = {
  title: 'Die Gruppe hat dich nicht aufgenommen',
  body: 'Deine Einladung gilt nicht mehr. Bitte um eine neue, und tritt neu bei.',
  short: 'Die Einladung gilt nicht mehr',
};

const AFTER_DAMAGE: Readonly<Record<string, string>> = {
  'backup.json': 'Wöchentliche Backups sind jetzt aus.',
  devices:
    'Deine Gruppen werden nicht mehr mit deinen anderen Geräten geteilt. Unter „Meine Geräte“ kannst du sie wieder teilen.',
  direct:
    'Wen du blockiert hattest, kann dich vielleicht wieder einladen. Frühere Einladungen sind ausgeblendet.',
  labels: 'Personen mit demselben Namen haben jetzt vielleicht andere Nummern.',
  settings:
    'Prüfe deine Einstellungen: Zum Schutz deiner Privatsphäre sind manche jetzt vielleicht ausgeschaltet.',
  'mailbox.json':
    'Prüfe die Einstellungen der Gruppe: Dieses Gerät nutzt ihren Briefkasten jetzt vielleicht nicht.',
  'pages.json':
    'Handys, die die Seite dieses Computers nutzen, brauchen seinen QR-Code noch einmal.',
  people:
    'Ignorierte Einladungen können wieder erscheinen, und deine eigenen werden nicht mehr aufgeführt.',
  recovery: 'Deine Rettungsdatei erfährt nichts mehr von neuen Gruppen. Erstelle eine neue.',
  synced:
    'Prüfe deinen Namen, dein Bild, deine Einstellungen zur Privatsphäre, was du stummgeschaltet und wen du blockiert hast.',
};

export const onboarding = {
  start: {
    first: {
      title: 'Ein Chat, der eurer Gruppe gehört',
      body: 'Du brauchst kein Konto. Was du schreibst, ist für deine Gruppe verschlüsselt.',
    },
    invite: {
      title: 'Einer Gruppe beitreten',
      body: 'Füge den Link ein, den du bekommen hast, oder die ganze Nachricht, in der er steht.',
      button: 'Beitreten',
      door: 'Ich habe eine Einladung',
    },
    invited: {
      title: 'Du bist eingeladen',
      body: 'Wähl den Namen, den die anderen sehen.',
    },
    start: {
      title: 'Gruppe gründen',
      body: 'Die anderen kannst du gleich danach einladen.',
      button: 'Gründen',
      door: 'Gruppe gründen',
    },
    address: {
      title: 'Über eine Adresse beitreten',
      body: 'Frag jemanden aus der Gruppe nach der Adresse unter „Status“, neben dem Chat. Die Person lässt dich dann herein.',
      button: 'Beitreten',
      door: 'Über eine Adresse beitreten',
    },
    otherWays: 'Andere Wege',
    groupName: 'Name der Gruppe',
    groupNameExample: 'Wochenende am See',
    name: 'Dein Name',
    otherName: (name: string) => `Einen anderen Namen als „${name}“ verwenden`,
    memberAddress: 'Adresse',
    haveCode: 'Ich habe einen Code',
    code: 'Code',
    codeHint: 'Mit einem Code muss dich niemand hereinlassen.',
    advanced: 'Erweitert',
    id: 'ID',
    idPicked: 'wird für dich gewählt',
    idHint: 'Eine ganze Zahl. Von allen, die da sind, leitet die höchste ID.',
    host: 'Eigene Adresse',
    hostHint: 'Mit 0.0.0.0 erreichen dich andere in jedem Netz.',
    port: 'Eigener Port',
    portHint: '0 wählt einen freien.',
    takePort: (port: number) => `Port ${port} nehmen`,
  },

  invitation: {
    label: 'Deine Einladung',
    placeholder: 'Füge den Link ein, den du bekommen hast',
    complete: 'Die Einladung ist vollständig.',
    join: <Part>(group: Part) => sentence`${group} beitreten`,
    invites: (who: string) => `${who} lädt dich ein.`,
    invitesTo: (who, group) =>
      who === ''
        ? sentence`Du bist zu „${group}“ eingeladen`
        : sentence`${who} lädt dich zu „${group}“ ein`,
    pressJoin: 'Klick auf „Beitreten“.',
    nameAndJoin: 'Gib deinen Namen ein, und klick auf „Beitreten“.',
    copied: 'Lockstep hat deine Einladung gefunden.',
    another: 'Eine andere Einladung nehmen',
    known: 'Du bist schon in dieser Gruppe. „Beitreten“ zeigt sie dir.',
    private: 'Deine Nachrichten kann nur die Gruppe lesen.',
    whoSees: 'Wer sieht was?',
    elsewhere:
      'Nachrichten sind unterwegs verschlüsselt. Um die Gruppe zu finden, fragt Lockstep HyperDHT, ein öffentliches Netz von Computern. Diese Computer sehen deine Internetadresse, aber weder Namen noch Nachrichten. Auch die Mitglieder sehen deine Adresse.',
    onlyNear:
      'Diese Einladung gilt nur im selben WLAN oder Netz wie die Person, von der sie kommt.',
    damaged:
      'An diesem Link fehlt etwas, oder etwas darin stimmt nicht. Kopiere ihn ganz, oder bitte um einen neuen.',
    none: 'Das ist keine Einladung. Füge die ganze Nachricht ein, die du bekommen hast.',
  },

  form: {
    nameMissing: 'Wähl einen Namen. Die anderen sehen ihn neben deinen Nachrichten.',
    nameTooLong: 'Dieser Name ist zu lang. Nimm einen kürzeren.',
    idWrong: 'Eine ID ist eine ganze Zahl von 1 bis 2147483647.',
    idTaken: (id: number) => `Die ID ${id} hat schon jemand in dieser Gruppe. Wähl eine andere.`,
    hostMissing: 'Gib die Adresse dieses Computers ein. 0.0.0.0 steht für alle, die er hat.',
    hostElsewhere: (host: string) =>
      `Dieser Computer hat keine Adresse ${host}. 0.0.0.0 steht für alle, die er hat.`,
    portWrong: 'Ein Port ist eine ganze Zahl von 0 bis 65535. 0 wählt einen freien.',
    portInUse: (port: number) =>
      `Port ${port} ist vergeben, an ein anderes Programm oder an das System selbst.`,
    portReserved: 'Diesen Port behält das System für sich. Wähl einen über 1023.',
    inviteMissing: 'Füge die Einladung ein, die du bekommen hast.',
    inviteOutdated: 'Dieser Link führt nicht mehr in die Gruppe. Bitte um einen neuen.',
    addressMissing: 'Gib die Adresse von jemandem aus der Gruppe ein.',
    addressWrong:
      'Eine Adresse sieht so aus: 192.168.1.20:6001. Lass sie dir noch einmal vorlesen.',
    ownAddress: 'Das ist dieser Computer. Gib die Adresse von jemand anderem aus der Gruppe ein.',
    addressPort:
      'Die Zahl nach dem letzten Doppelpunkt kann nicht stimmen. Lass sie dir noch einmal vorlesen.',
    inviteUsed:
      'Mit diesem Link sind schon so viele beigetreten, wie er erlaubt. Bitte um einen neuen.',
    inviteExpired: 'Dieser Link ist abgelaufen. Bitte um einen neuen.',
    inviteEndedAt: (time) => `Dieser Link ist am ${moment(time)} abgelaufen. Bitte um einen neuen.`,
    inviteByWrongClock:
      'Falls er ganz neu ist, geht eine Uhr falsch: Prüft Datum und Uhrzeit auf dem Computer, von dem er kommt, und auf diesem.',
    inviteRevoked: 'Dieser Link wurde zurückgenommen. Bitte um einen neuen.',
    codeBroken: 'Ein Code hat 13 Buchstaben und Ziffern, zum Beispiel K7QF-M2XA-9RTBC.',
    codeWrong: 'Dieser Code ist falsch oder älter als zehn Minuten. Bitte um einen neuen.',
    codeUsed: 'Mit diesem Code ist schon jemand beigetreten. Bitte um einen neuen.',
  },

  errors: {
    noAnswer: (why: string) => `Die App hat nicht geantwortet${why === '' ? '' : `: ${why}`}.`,
    internal: 'Das hat Lockstep nicht geschafft. In der Logdatei steht, warum.',
    closing: 'Lockstep wird gerade beendet.',
    notInGroup: 'Diese App ist nicht mehr in der Gruppe.',
    notOpen: 'Diese Gruppe ist nicht geöffnet.',
    doneLater: 'Das geht gerade nicht. Sobald es geht, wird es erledigt.',
    stillJoining: 'Der Verlauf ist noch unterwegs. Versuche es noch einmal, sobald er da ist.',
    notListening:
      'Dieser Computer ist gerade nicht erreichbar. Ein Code würde nicht funktionieren.',
    notRead: 'Die älteren Nachrichten werden noch gelesen. Versuch es in einer Minute noch einmal.',
    tooLong: (bytes: number, most: number) =>
      `Diese Nachricht hat ${count(bytes)} Bytes, ${count(most)} sind erlaubt. Mach zwei daraus.`,
    textTooLong: 'Diese Nachricht ist zu lang. Mach zwei daraus.',
    badName: 'In diesem Namen sind Zeichen, die niemand lesen kann. Wähl einen anderen.',
    listClosed: 'Diese Liste wurde geschlossen.',
    messageDeleted: 'Diese Nachricht wurde gelöscht.',
    notAdmin: 'Das können nur Admins.',
    earlierAdmin:
      'Diese Person war schon Admin, bevor die Gruppe weitergemacht hat. Frag einen anderen Admin.',
    notPossible: 'Das geht nicht mehr.',
    isNeeded:
      'Ohne diese Person könnte die Gruppe nichts entscheiden. Versuch es noch einmal, wenn mehr von euch da sind.',
    nameMissing: 'Gib einen Namen ein.',
    perhapsNotSent:
      'Die Gruppe wurde geschlossen, bevor das gespeichert war. Sieh nach, ob es da ist, bevor du es noch einmal sendest.',
    tooOldHere: (who) => `Dein Lockstep ist zu alt, um mit ${who} zu reden. Aktualisiere es.`,
    tooOldThere: (who) =>
      `Das Lockstep von ${who} ist zu alt, um mit deinem zu reden. Bitte dort um ein Update.`,
    joinFailures: {
      silent: (address: string) => `${address} antwortet nicht. Lockstep versucht es weiter.`,
      'kept-away': (address: string) =>
        `${address} ist nicht zu erreichen. Lockstep versucht es weiter.`,
      'no-peer': (address: string) =>
        `Unter ${address} antwortet ein anderes Programm. Lockstep versucht es weiter.`,
      joining: (address: string) =>
        `Auch unter ${address} sucht jemand die Gruppe. Lockstep versucht es weiter.`,
      'own-address': (address: string) =>
        `${address} ist dieser Computer. Lockstep versucht es weiter.`,
      'other-group': (address: string) =>
        `Unter ${address} antwortet jemand anderes. Lockstep versucht es weiter.`,
    },
    noAnswerOverInternet: 'Über das Internet antwortet niemand. Lockstep versucht es weiter.',
    blocked:
      'Dieser Computer ist offline, oder sein Netz lässt Lockstep nicht ins Internet. Vielleicht hilft ein anderes, etwa der Hotspot eines Handys. Lockstep versucht es weiter.',
    damaged: (subject: string) =>
      `${subject.includes('.') ? `Lockstep konnte seine Datei ${subject} nicht lesen. Es hat sie aufbewahrt und macht ohne sie weiter.` : 'Ein Teil der gespeicherten Daten von Lockstep war beschädigt. Lockstep macht ohne ihn weiter.'} ${AFTER_DAMAGE[subject] ?? ''}`.trim(),
    notSaved:
      'Dieser Browser konnte deine letzten Änderungen nicht speichern, etwa Entwürfe und Einstellungen. Schaff Platz, bevor du die Seite schließt, aber lösche nicht die Daten dieser Seite.',
    noAddress: (address: string) =>
      `Andere erreichen diesen Computer noch nicht, weil er die Adresse ${address} nicht hat. Lockstep wartet darauf.`,
    fileDamaged:
      'Die Datei ist auf diesem Computer beschädigt. Sie wird neu von jemandem geholt, der sie hat.',
    undelivered: 'Eine Nachricht von dir ist verschwunden und hat vielleicht niemanden erreicht.',
    notBackYet:
      'Seit der Computer geschlafen hat, besteht keine Verbindung. Lockstep versucht es weiter.',
    clock:
      'Die Uhr dieses Computers geht ganz anders als die der anderen. Stell Datum und Uhrzeit richtig: Sonst siehst du falsche Zeiten, und Einladungen enden zu früh.',
    clockEndsInvite: (name) =>
      `Nach der Uhr auf dem Computer von ${name} ist deine Einladung schon abgelaufen. Prüft Datum und Uhrzeit auf beiden Computern, und mach dann eine neue.`,
  },

  joining: {
    title: 'Du trittst bei …',
    body: 'Lockstep sucht jemanden aus der Gruppe.',
    waiting: 'Wartet auf den Beitritt',
    needsInvitation: 'Braucht eine neue Einladung',
    needed: {
      computer: (by: string) =>
        `Du trittst automatisch bei, sobald ${by || 'jemand aus der Gruppe'} auf diesem Computer online ist. Für eine Gruppe auf einem anderen brauchst du eine neue Einladung.`,
      network: (by: string) =>
        `Du trittst automatisch bei, sobald ${by || 'jemand aus der Gruppe'} online ist, im selben WLAN oder Netz wie du.`,
      everywhere: (by: string) =>
        `Du trittst automatisch bei, sobald auch ${by === '' ? 'jemand aus der Gruppe' : `${by} oder ein anderes Mitglied`} online ist.`,
    },
    until: (day: string) => `Deine Einladung gilt bis ${day}.`,
    copyNote: (by: string) => `Erinnerung${by === '' ? '' : ` für ${by}`} kopieren`,
    sendNote: (by: string) => `Schick ${by || 'ihnen'} das per Mail oder Chat:`,
    toSend: (group: string, isNear: boolean) =>
      `Ich möchte ${group === '' ? 'deiner Gruppe' : `„${group}“`} beitreten. Kannst du Lockstep öffnen und eine Weile offen lassen?${isNear ? ' Falls ich nicht in deinem WLAN bin, brauche ich eine neue Einladung: Klick auf „Einladen“ und dann auf „Von überall nutzen“.' : ''}`,
    tooFar: {
      paste: 'Füge hier die neue Einladung ein',
      body: (by: string) =>
        `Diese gilt nur im selben WLAN oder Netz wie ${by || 'die Person, von der sie kommt'}. Bitte um eine neue, und füge sie unten ein.`,
      copy: 'Nachricht dafür kopieren',
      toSend:
        'Deine Einladung gilt nur in deinem WLAN. Schickst du mir eine neue? Klick in Lockstep auf „Einladen“ und dann auf „Von überall nutzen“.',
    },
    mayClose: {
      title: 'Du kannst dieses Fenster schließen',
      body: 'Lockstep wartet, solange dein Computer wach ist, und benachrichtigt dich, wenn du dabei bist.',
    },
    mayMinimise: {
      title: 'Lass Lockstep offen',
      body: 'Du kannst das Fenster minimieren. Lockstep benachrichtigt dich, wenn du dabei bist.',
    },
    afterRestart: 'Lockstep mit diesem Computer starten',
    elseByHand: 'Sonst musst du Lockstep nach einem Neustart wieder öffnen.',
    cancel: 'Beitritt abbrechen',
    cancelAndDelete: 'Abbrechen und löschen',
    asking: {
      asked: 'Deine Anfrage ist angekommen.',
      next: 'Jemand aus der Gruppe muss dich hereinlassen. Dort sieht man deinen Namen und deine erste Nachricht.',
      admin: 'Ein Admin der Gruppe muss dich hereinlassen.',
      comeBack:
        'Deine Anfrage wartet, auch wenn du offline bist. Öffne Lockstep in den nächsten Tagen wieder.',
      declined: {
        title: 'Jemand hat abgelehnt',
        body: 'Ein Admin oder die Person, die dich eingeladen hat, hat deine Anfrage abgelehnt. Hat jemand anderes von ihnen Ja gesagt, kommst du trotzdem herein, auch wenn du Lockstep schließt und später öffnest. Sonst brauchst du eine neue Einladung.',
      },
    },
    early: {
      guest: 'Gast',
      invite: 'Du kannst schon schreiben. Es geht raus, sobald du dabei bist.',
      delete: 'Diese Nachricht löschen',
      files: 'Fotos und Dateien',
      textOnly: (partner) =>
        `Fotos, Dateien und Sprachnachrichten gehen, sobald ${partner || 'ein Mitglied'} Lockstep geöffnet hat.`,
    },
    isIn: 'Du bist dabei!',
    stillRunning: {
      title: 'Lockstep wartet weiter auf deine Gruppe',
      body: 'Es sagt dir, wenn du dabei bist.',
    },
    closing: {
      message: 'Du bist noch nicht in der Gruppe.',
      detail:
        'Solange Lockstep geschlossen ist, kann dich niemand hereinlassen. Öffnest du es wieder, dann wartet es von selbst weiter. Was du geschrieben hast, bleibt erhalten.',
      keepWaiting: 'Weiter warten',
      close: 'Schließen',
    },
    leads: {
      astray:
        'Hier führt diese Adresse zu einem anderen Computer als dem der Gruppe. Prüf die Adresse, oder bitte um eine Einladung.',
      'kept-away':
        'Der Computer ist aus, oder macOS lässt Lockstep nicht in dein Netz. Hast du Lockstep in iTerm, VS Code oder Ähnlichem gestartet, beende es und starte es in Apples Terminal. Sonst erlaube es in den Systemeinstellungen unter „Datenschutz & Sicherheit“, „Lokales Netzwerk“.',
      'no-peer':
        'Die Adresse, die du bekommen hast, führt zu einem anderen Programm. Bitte um eine neue Einladung.',
      joining:
        'Auch dort wartet jemand auf die Gruppe. Ihr seid beide dabei, sobald jemand aus der Gruppe Lockstep öffnet.',
    },
    anInvitation: 'eine Einladung',
    groupAt: (address: string) => `Gruppe unter ${address}`,
    unnamed: 'Einladung in eine Gruppe',
  },

  cards: {
    opening: 'Wird geöffnet …',
    unreachable: 'Das Fenster konnte nicht gefüllt werden',
    tryAgain: 'Noch einmal versuchen',
    broken: {
      title: 'Das kann nicht angezeigt werden',
      body: 'Das ist unser Fehler. Nichts ist verloren, und deine Gruppe läuft weiter.',
      again: 'Noch einmal anzeigen',
    },
    notLoaded: {
      body: 'Ein Teil von Lockstep wurde nicht geladen, vielleicht nach einem Update oder ohne Verbindung. Prüf die Verbindung, und lade Lockstep dann neu. Deine Entwürfe bleiben erhalten.',
      again: 'Neu laden',
    },
    brokenRow: 'Das kann nicht angezeigt werden.',
    away: {
      title: 'Du bist jetzt weg',
      body: 'Alles bleibt auf diesem Computer. Öffne die Gruppe wieder, und du machst da weiter, wo du aufgehört hast.',
    },
    openAgain: 'Wieder öffnen',
    joinAgain: 'Neu beitreten …',
  },

  endings: {
    INVITE_USED: {
      title: 'Die Gruppe hat dich nicht aufgenommen',
      body: 'Andere waren mit derselben Einladung schneller. Bitte um eine neue, und tritt neu bei.',
      short: 'Die Einladung ist aufgebraucht',
    },
    INVITE_EXPIRED: notInvited,
    INVITE_REVOKED: notInvited,
    NOT_INVITED: notInvited,
    CORRUPT: {
      title: 'Die Unterhaltung auf diesem Computer ist beschädigt',
      body: 'Lockstep kann sie hier nicht reparieren und hat nichts gelöscht. Stell ein Backup wieder her. Oder bitte ein anderes Mitglied um eine neue Einladung, dann kommt zurück, was die anderen haben.',
      short: 'Die Daten sind beschädigt',
    },
    DISK: {
      title: 'Dieser Computer kann nichts mehr speichern',
      body: 'Schaff Platz auf der Festplatte, und öffne dann die Gruppe wieder. Nichts von dem, was du gesendet hast, ist verloren.',
      short: 'Die Festplatte nimmt nichts mehr an',
    },
    INTERNAL: {
      title: 'Diese Gruppe wurde angehalten',
      body: 'In Lockstep ist etwas schiefgegangen. Deine Nachrichten sind sicher, und deine anderen Gruppen laufen weiter. Passiert es wieder, dann aktualisiere Lockstep.',
      short: 'Nach einem Fehler angehalten',
    },
    INCOMPLETE: {
      title: 'Ein Teil von Lockstep lässt sich nicht laden',
      body: 'Er fehlt, oder ein Virenscanner lässt ihn nicht zu. Erlaube ihn dort, oder installiere Lockstep neu, und öffne dann die Gruppe. Linux muss so neu sein wie Debian 12 oder Ubuntu 22.04. Verloren ist nichts.',
      short: 'Ein Teil von Lockstep fehlt',
    },
    left: {
      title: 'Du hast diese Gruppe verlassen',
      body: 'Das ist eine Kopie aus der Zeit davor. Um zurückzukommen, brauchst du eine neue Einladung.',
      short: 'Du hast sie verlassen',
    },
    gone: {
      title: 'Die Daten dieser Gruppe sind nicht mehr auf diesem Computer',
      body: 'Jemand hat sie gelöscht oder verschoben, oder ihr Laufwerk ist nicht mehr da. Hol sie zurück, und öffne dann die Gruppe wieder. Sind sie verloren, dann bitte die anderen um eine neue Einladung.',
      short: 'Ihre Daten sind weg',
    },
    DATA_IN_USE: {
      title: 'Diese Gruppe ist in einem anderen Programm geöffnet',
      body: 'Schließ sie dort, und öffne sie dann hier.',
      short: 'In einem anderen Programm geöffnet',
    },
    ID_IN_USE: {
      title: 'Du bist zweimal da',
      body: 'Eine Kopie dieser Gruppe ist auf einem anderen Computer geöffnet. Schließ sie dort, und öffne sie dann hier.',
      short: 'Auf einem anderen Computer geöffnet',
    },
    VERSION: {
      title: 'Diese Gruppe braucht ein neueres Lockstep',
      body: 'Eine neuere Version hat sie auf diesem Computer schon geöffnet. Aktualisiere Lockstep, und öffne dann die Gruppe wieder.',
      short: 'Braucht ein neueres Lockstep',
    },
    other: {
      title: 'Diese Gruppe wurde angehalten',
      body: 'Was gesagt wurde, bleibt auf diesem Computer.',
      short: 'Nicht geöffnet',
    },
  },
} satisfies typeof texts;
