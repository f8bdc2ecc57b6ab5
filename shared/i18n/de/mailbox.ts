/** The German translation of en/mailbox.ts. */
import type { mailbox as texts } from '../en/mailbox.ts';
import { grammarOf } from '../grammar.ts';

const { and, count, or, plural } = grammarOf('de');

function admitter(by: string): string {
  return by === '' ? 'ein Mitglied' : `${by} oder ein anderes Mitglied`;
}

export const mailbox = {
  club: {
    readsAlong: 'sein Betreiber liest mit',
    removing: {
      stays:
        'Der Server behält, was er hat, und liest nichts Neues. Die Seite und den Briefkasten stellt er weiter bereit, also müsst ihr seinem Betreiber weiter vertrauen.',
      lost: 'Die Gruppe verliert das Mitglied, das immer an ist: Neue warten, bis jemand von euch online ist, Nachrichten warten vielleicht auf ihre Nummern, und die Einladungen des Servers enden. Nur sein Betreiber kann ihn zurückholen.',
    },
    dismissing: {
      title: (name: string) => `${name} die Admin-Rechte entziehen?`,
      body: 'Sein Betreiber kann dann niemanden mehr entfernen und keinen neuen Admin ernennen, falls eure ausfallen. Der Server liest weiter mit, lässt Leute herein und stellt die Seite und den Briefkasten bereit.',
    },
    admits:
      'Du kannst schon schreiben. Der Server der Gruppe lässt dich herein, sobald er antwortet.',
    otherServer:
      'Diese Gruppe benutzt nicht den Server dieser Seite. Öffne den Link direkt im Browser oder in der App für Computer.',
    name: { question: 'Wie heißt deine Gruppe?', button: 'Namen geben' },
    lost: {
      since: 'Seit über einem Tag kein Kontakt zum Server der Gruppe.',
      inPage: 'Ist er für immer weg, bringt eine Sicherung deine Chats zum nächsten.',
      inApp: 'Ist die Gruppe umgezogen, öffne eine neue Einladung zu ihr.',
      button: 'Sicherung anlegen',
    },
    move: {
      offer: (server: string) =>
        `Ist der Server deiner Gruppe für immer weg? Dann kann ${server} ihn ersetzen.`,
      button: (group: string) => `Mit „${group}“ umziehen`,
      question: (group: string) => `Mit „${group}“ endgültig umziehen?`,
      trust: (server: string) =>
        `Wer ${server} betreibt, kann dann die ganze Gruppe lesen und ist Admin.`,
      noWayBack:
        'Kommt der alte Server zurück, zerfällt die Gruppe in zwei. Frag also vorher seinen Betreiber.',
      confirm: 'Umziehen',
      orNew: 'Oder fang mit einer leeren Gruppe neu an:',
      running:
        'Die Gruppe zieht um. Lass Lockstep offen und schick danach allen eine neue Einladung.',
      wasMember: 'Warst du schon in dieser Gruppe?',
      asBefore:
        'Sie ist auf einen neuen Server umgezogen. Mit deinem Backup bist du dieselbe Person wie vorher.',
      restore: 'Ja, Backup wiederherstellen',
      asNew: 'Als neue Person beitreten',
      leftBehind: (group: string, server: string) =>
        `„${group}“ ist noch auf dem alten Server. Zieh damit zu ${server} um und schick dann allen darin eine neue Einladung.`,
      follow: (group: string) => `Auch mit „${group}“ umziehen`,
      notPossible:
        'Nur ein Admin kann mit einer Gruppe umziehen, und nur, solange ihr Server weg ist.',
      refused:
        'Der neue Server wird schon benutzt, oder sein Link ist abgelaufen. Bitte seinen Betreiber um einen neuen Link.',
      unreachable: 'Der neue Server antwortet nicht. Versuch es später noch einmal.',
    },
  },
  mailbox: {
    title: 'Briefkasten',
    explained:
      'Nachrichten für Abwesende warten verschlüsselt auf öffentlichen Servern von Freiwilligen, meist bis zu sechs Wochen.',
    explainedWithFiles:
      'Nachrichten und Dateien für Abwesende warten verschlüsselt auf öffentlichen Servern von Freiwilligen, meist zwei bis sechs Wochen.',
    explainedOn: (servers: string) =>
      `Nachrichten für Abwesende warten verschlüsselt auf ${servers}.`,
    explainedUnknown: 'Nachrichten für Abwesende warten verschlüsselt auf den Servern der Gruppe.',
    club: {
      sees: 'Der Server sieht Internetadressen und wer mit wem Post tauscht. Ist er Mitglied der Gruppe, liest er auch die Nachrichten.',
      offer:
        'Du kannst den Server einer deiner Gruppen benutzen, wenn du seinem Betreiber vertraust. Einladungen führen dann dorthin.',
      use: (server: string) => `${server} benutzen`,
    },
    serversSee:
      'Die Server sehen Internetadressen, wer mit wem Post tauscht, wann und wie viel, aber keine Namen und keine Nachrichten.',
    noPromise:
      'Ein Server kann etwas verlieren. Das kommt an, wenn Mitglieder gleichzeitig online sind.',
    switchOn: 'Briefkasten einschalten',
    switchOff: 'Für alle ausschalten',
    chooseAgain: 'Server neu auswählen',
    probing: 'Die Server für den Briefkasten werden geprüft …',
    nonePasses:
      'Von hier aus geht gerade kein Server für den Briefkasten. Bis dahin kommen Nachrichten nur an, wenn ihr gleichzeitig online seid.',
    onlyAdmins: (admins: readonly string[]) =>
      `Nur ${admins.length === 0 ? 'ein Admin' : or(admins)} kann das für die Gruppe ändern.`,
    endOptOut: 'Briefkasten wieder nutzen',
    unavailable: 'Lockstep wurde ohne Briefkasten gestartet.',
    standing: {
      off: 'Aus. Nachrichten kommen an, wenn ihr gleichzeitig online seid.',
      on: 'An. Nachrichten warten auf Abwesende.',
      down: 'Gerade geht kein Server. Lockstep versucht es weiter.',
      unanswered:
        'Die Gruppe nutzt ihn. Deine App tut das, sobald du öffentlichen Servern zustimmst.',
      out: 'Die Gruppe nutzt ihn, aber deine App macht nicht mit.',
    },
    unposted: (messages: number) =>
      plural(messages, {
        one: 'Eine deiner Nachrichten liegt noch nicht darin.',
        other: `${count(messages)} deiner Nachrichten liegen noch nicht darin.`,
      }),
    unreachable: (names: readonly string[]) =>
      `Der Briefkasten erreicht ${and(names)} nicht. Wer mitmachen will, muss zustimmen und einmal mit einem anderen Mitglied online sein.`,
    servers: 'Server',
    replaced: 'ersetzt, bleibt noch für die, die das nicht wissen',
    relay: {
      connecting: 'wird verbunden …',
      ok: 'verbunden',
      keeps: 'behält, was er bekommt',
      unreachable: 'antwortet nicht',
      refusing: 'lehnt Nachrichten ab',
      dropping: 'nimmt Nachrichten an, behält sie aber nicht',
      forbidden: 'wird nicht benutzt: keine öffentliche Adresse mit wss://',
    },
    refusal: {
      'rate-limit': 'nimmt im Moment nichts mehr an',
      clock: 'lehnt ab, weil die Uhr dieses Computers wohl falsch geht. Prüfe Datum und Uhrzeit',
      'too-large': 'lehnt so große Nachrichten ab',
      restricted: 'ist nur für die eigenen Leute da',
    },
    own: {
      title: 'Eigene Server benutzen',
      field: 'Adressen von Nostr-Relays',
      hint: 'Etwa wss://relay.example, mit Leerzeichen dazwischen. Nenne mindestens zwei.',
      use: 'Diese benutzen',
      malformed: (text: string) => `„${text}“ ist keine Adresse wie wss://relay.example.`,
      tooMany: (most: number) => `Eine Gruppe kann höchstens ${count(most)} Server haben.`,
    },
    files: {
      title: 'Dateiserver',
      on: 'Dateien bis 100 MB und frühere Nachrichten warten verschlüsselt auf diesen Servern.',
      off: 'Aus. Dateien kommen an, wenn ihr gleichzeitig online seid.',
      offer:
        'Auch Fotos, Sprachnachrichten, Dateien und frühere Nachrichten können auf Abwesende warten: verschlüsselt, auf öffentlichen Dateiservern von Freiwilligen.',
      switchOn: 'Dateiserver einschalten',
      switchOff: 'Dateiserver ausschalten',
      chooseAgain: 'Dateiserver neu auswählen',
      own: {
        title: 'Eigene Dateiserver benutzen',
        field: 'Adressen von Blossom-Servern',
        hint: 'Etwa https://files.example, mit Leerzeichen dazwischen. Nenne mindestens zwei.',
      },
    },
    probed: (keeping: number, all: number) =>
      `Briefkasten: Test bei ${count(keeping)} von ${count(all)} ${plural(all, { one: 'Server', other: 'Servern' })} bestanden.`,

    row: {
      on: (who: string) =>
        `${who} hat den Briefkasten eingeschaltet: Nachrichten warten verschlüsselt auf Servern`,
      off: (who: string) => `${who} hat den Briefkasten ausgeschaltet`,
    },
    invite: {
      anyTime:
        'Gäste können sofort schreiben, warten aber auf den Beitritt, solange kein Mitglied die App offen hat.',
      anyTimeAsking:
        'Gäste können jederzeit anfragen. Du siehst ihre Anfragen, wenn du Lockstep öffnest.',
      nextStep: 'Als Nächstes: Nimm die Gruppe mit',
      addPhone: 'Mein Handy hinzufügen und Gäste dort hereinlassen',
      graceAsking:
        'Anfragen warten nach dem Ende der Einladung noch drei Tage, außer du nimmst sie zurück.',
      grace:
        'Damit keine Anfrage zu spät kommt, lässt die Einladung nach ihrem Ende noch drei Tage lang Leute herein, außer du nimmst sie zurück.',
      privacy:
        'Deine Anfrage und die Nachrichten der Gruppe warten außerdem verschlüsselt auf den Servern, die die Einladung nennt.',
    },
    joining: {
      welcome: 'Willkommen in der Gruppe',
      next: (by: string) =>
        `Du kannst schon schreiben. Den ganzen Chat bekommst du, sobald ${admitter(by)} Lockstep öffnet.`,
      notified: (names: readonly string[], unnamed: number) => {
        const members = `${count(unnamed)} ${plural(unnamed, { one: 'Mitglied', other: 'Mitglieder' })}`;
        return `${and(unnamed > 0 ? [...names, members] : names)} ${plural(names.length + unnamed, { one: 'wurde', other: 'wurden' })} benachrichtigt.`;
      },
      comeBack:
        'Du bist Gast, bis dich die App eines Mitglieds hereinlässt. Das geschieht von selbst, auch wenn du offline bist. Öffne Lockstep in den nächsten Tagen wieder.',
      tell: (by: string) => `${by || 'Jemanden'} bitten, Lockstep zu öffnen`,
      toSend: (group: string) =>
        `Ich habe deine Einladung zu „${group}“ angenommen. Öffne kurz Lockstep, dann bin ich drin.`,
      full: {
        body: (by: string) =>
          `Diese Gruppe ist voll. Bitte ${by || 'die Person, die dich eingeladen hat'}, Platz zu schaffen und dich neu einzuladen.`,
        ask: 'Um einen Platz bitten',
        toSend:
          'Lockstep sagt, dass die Gruppe voll ist. Kannst du Platz schaffen und mich neu einladen?',
      },
      ended: {
        body: (by: string) =>
          `Sie ist abgelaufen oder wurde zurückgenommen. Bitte ${by || 'die Person, von der sie kommt,'} um eine neue.`,
        ask: 'Um eine neue bitten',
        toSend: 'Deine Einladung zu Lockstep gilt nicht mehr. Schickst du mir eine neue?',
      },
    },
    fetching: 'Wird aktualisiert …',
    stillSending: 'Wird noch gesendet: Lass das offen',
    admitting: (guests: number) =>
      `${count(guests)} ${plural(guests, { one: 'Gast wird', other: 'Gäste werden' })} hereingelassen. Lass Lockstep ein paar Minuten offen.`,
    expired:
      'Nachrichten, die älter als zwei Wochen sind, können fehlen. Sie kommen, wenn ein Mitglied Lockstep öffnet.',
    closing: 'Lockstep versucht noch, das in den Briefkasten zu legen.',
  },
} satisfies typeof texts;
