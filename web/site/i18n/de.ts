/** The site's German texts. */
import type { SiteTexts } from './en.ts';

export const siteGerman: SiteTexts = {
  language: 'de',
  other: 'English',

  description:
    'Ein Gruppenchat für Handy oder Computer, ohne Konto und ohne eine Firma dazwischen.',
  playground: 'Sieh, wie es funktioniert',
  source: 'Quellcode',
  toProtocol: 'Für Neugierige: das Protokoll',

  front: {
    title: 'Ein Chat, der eurer Gruppe gehört',
    words:
      'Nachrichten, Fotos und Dateien gehen verschlüsselt von Gerät zu Gerät. Kein Konto, keine Firma dazwischen.',
    inBrowser: 'Eine Gruppe in diesem Browser gründen',
    example: 'Ein Beispiel mit erfundenen Leuten',
    picture:
      'Das Fenster von Lockstep: Freunde planen ein Wochenende am See, mit einem Foto und allen, die da sind',
    reasons: [
      [
        'Niemand liest mit',
        'Nur eure Gruppe kann öffnen, was ihr schickt. Ein öffentliches Netz, HyperDHT, hilft euren Computern bloß, sich zu finden.',
      ],
      ['Alle haben alles', 'Jeder Computer hat das ganze Gespräch, in derselben Reihenfolge.'],
      ['Schreiben geht immer', 'Auch wenn andere weg sind oder das Internet ausfällt.'],
      ['Niemand fragt, wer du bist', 'Keine Telefonnummer, keine Mailadresse. Ein Name genügt.'],
    ],
    friends: 'So kommen die anderen dazu',
    steps: [
      ['Gruppe starten', 'Gib ihr einen Namen, und sie ist da.'],
      ['Auf „Einladen“ klicken', 'Kopiere die Einladung, und schick sie per Mail oder Chat.'],
      ['Einladung öffnen', 'Sie zeigt deinen Freunden den Weg, Schritt für Schritt.'],
    ],
    curious:
      'Kein Server hält die Nachrichten in der richtigen Reihenfolge: Die Computer einigen sich darauf. Auf dem Spielplatz schaltest du einen aus und siehst, wie die anderen weitermachen.',
    toPlayground: 'Zum Spielplatz',
  },

  downloads: {
    files: {
      windows: {
        short: 'Windows',
        long: 'Für Windows herunterladen',
        note: 'Öffne die heruntergeladene Datei, und folge ihren Schritten.',
      },
      mac: {
        short: 'macOS',
        long: 'Für den Mac herunterladen',
        note: 'Öffne die heruntergeladene Datei, und zieh Lockstep in die Programme.',
      },
      debian: {
        short: 'Ubuntu, Debian, Mint',
        long: 'Für Ubuntu, Debian und Mint herunterladen',
        note: 'Öffne die heruntergeladene Datei, und installiere Lockstep.',
      },
      linux: {
        short: 'Anderes Linux',
        long: 'Für Linux herunterladen',
        note: 'Erlaube der heruntergeladenen Datei in ihren Eigenschaften, dass sie ausgeführt wird. Dann öffne sie.',
      },
    },
    asks: {
      windows: {
        title: 'Windows warnt vielleicht zuerst.',
        why: 'Das tut es bei neuen Apps ohne bezahltes Zertifikat. Es heißt nicht, dass ein Virus gefunden wurde.',
        steps: [
          {
            dialog: 'Der Computer wurde durch Windows geschützt',
            press: 'Weitere Informationen',
            other: 'Nicht ausführen',
            words: 'Klick in der Warnung auf {press}.',
          },
          {
            dialog: 'Der Computer wurde durch Windows geschützt',
            press: 'Trotzdem ausführen',
            other: 'Nicht ausführen',
            words: 'Klick dann auf {press}.',
          },
        ],
      },
      mac: {
        title: 'Dein Mac blockiert den ersten Start.',
        why: 'Das tut er bei Apps ohne bezahltes Zertifikat. Es heißt nicht, dass ein Virus gefunden wurde.',
        steps: [
          {
            dialog: '„Lockstep“ nicht geöffnet',
            press: 'Fertig',
            other: 'In den Papierkorb legen',
            words: 'Klick auf {press}, nicht auf den Papierkorb.',
          },
          {
            dialog: 'Datenschutz & Sicherheit',
            press: 'Dennoch öffnen',
            other: '',
            words:
              'Öffne in den Systemeinstellungen „Datenschutz & Sicherheit“. Klick unten auf {press}.',
          },
          {
            dialog: '„Lockstep“ öffnen?',
            press: 'Dennoch öffnen',
            other: 'Fertig',
            words: 'Klick noch einmal auf {press}, und gib das Passwort deines Macs ein.',
          },
        ],
      },
    },
    unsure: 'Unsicher? Frag {by}.',
    whichMacs:
      'Für Macs mit Apple-Chip (ab M1) und macOS ab 14. Auf anderen Macs nutzt du Lockstep im Browser.',
    smartAppControl:
      'Der Knopf fehlt? Dann blockiert die intelligente App-Steuerung die App. Nutze Lockstep stattdessen im Browser.',
    free: 'Kostenlos und quelloffen. Version',
    all: 'Alle Dateien',
    sources:
      'Hier gibt es noch nichts herunterzuladen. Wenn du die Quellen und Node.js hast, tipp das in ihrem Ordner:',
    phone: 'Am Handy musst du nichts installieren. Tippe auf eine Einladung, um beizutreten.',
  },

  notFound: {
    title: 'Diese Seite gibt es nicht',
    words: 'Wenn du eingeladen wurdest, lass dir den Link noch einmal schicken.',
  },
  invitation: {
    title: 'Du bist in eine Gruppe eingeladen',
    named: 'Du bist zu „{group}“ eingeladen',
    byName: '{by} lädt dich in eine Gruppe ein',
    byNameNamed: '{by} lädt dich zu „{group}“ ein',
    words:
      'Lockstep ist ein privater Gruppenchat für Handy oder Computer: kostenlos, ohne Konto und ohne Telefonnummer.',
    onlyNear:
      'Diese Einladung gilt nur im selben WLAN oder Netz wie die Person, von der sie kommt. Bist du woanders, dann bitte um eine neue.',
    get: 'Hol dir Lockstep',
    open: 'Öffne deine Einladung',
    openWords: 'Klick hier, wenn Lockstep installiert ist.',
    carried: 'Wenn Lockstep startet, findet es deine Einladung von selbst. Oder klick hier.',
    whenIn: 'Ist niemand aus der Gruppe online, wartet Lockstep und sagt dir, wenn du dabei bist.',
    openButton: 'In Lockstep öffnen',
    paste: 'Nichts passiert?',
    pasteWords: 'Kopiere die Einladung, starte Lockstep, und füge sie dort ein.',
    copyButton: 'Einladung kopieren',
    copied: 'Kopiert. Füge sie jetzt in Lockstep ein.',
    notCopied: 'Dieser Browser kopiert nicht. Markier diesen Text, und kopiere ihn selbst:',
    byHand:
      'Kopiere die ganze Nachricht mit deiner Einladung, starte Lockstep, und füge sie dort ein.',
    damaged: 'Von dieser Einladung fehlt ein Teil',
    damagedWords:
      'Sie wurde auf dem Weg zu dir abgeschnitten. Wer sie geschickt hat, soll dir den ganzen Link noch einmal schicken.',
    expired: 'Diese Einladung ist abgelaufen',
    restore: 'Warst du schon in dieser Gruppe? Öffne deine Gruppen oder stelle sie wieder her',
    hasBackup: 'Ich habe ein Backup dieser Gruppe',
    expiredAsk: 'Bitte {by} um eine neue.',
    expiredWords: 'Bitte die Person, die sie geschickt hat, um eine neue.',
    browserAgain: 'Chat öffnen',
    name: 'Dein Name',
    nameMissing: 'Gib den Namen ein, den die anderen sehen sollen.',
    nameTooLong: 'Dieser Name ist zu lang. Nimm einen kürzeren.',
    browserButton: 'Im Browser beitreten',
    browserWords:
      'Du musst nichts installieren, und deine Nachrichten werden verschlüsselt übertragen.',
    homeScreenButton: 'Auf dem Home-Bildschirm beitreten',
    onIphone: 'Nur dort meldet ein iPhone neue Nachrichten. Oder tritt hier in Safari bei:',
    browserMore: 'Wie bei jedem Web-Chat vertraust du dieser Seite',
    browserTrust:
      'Deine Nachrichten liegen in diesem Browser, nicht auf dieser Seite. Wie bei WhatsApp Web und jedem anderen Chat im Browser liefert die Seite das Programm. Du verlässt dich also auf ihre Betreiber: Nur wenn sie das Programm ändern, könnten sie mitlesen oder in deinem Namen schreiben.',
    phone: 'Jetzt an deinen Computer',
    phoneWords:
      'Diese Einladung braucht die App auf einem Computer. Schick sie dir selbst, und öffne sie dort.',
    sendButton: 'Diesen Link an mich schicken',
    sent: 'Kopiert. Füge sie in eine Mail an dich selbst ein.',
  },
};
