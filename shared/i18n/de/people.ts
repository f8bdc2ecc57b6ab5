/** Texts about people across groups: the profile, adding, and coming back after a lost device. */
import { grammarOf } from '../grammar.ts';

const { and, count, or, plural } = grammarOf('de');

const persons = (n: number): string =>
  plural(n, { one: '1 Person', other: `${count(n)} Personen` });

export const people = {
  profile: {
    title: 'Dein Profil',
    about: 'Dein Name und Bild, für alle Gruppen',
    onePicture: 'Ein neues Bild gilt für alle deine Gruppen.',
    otherNames: 'Wo du anders heißt',
    use: (name: string) => `„${name}“ verwenden`,
    useIn: (name: string, group: string) => `„${name}“ verwenden in ${group}`,
    onlyInGroup: 'Nur in dieser Gruppe',
    onlyInChat: 'Nur in diesem Chat',
    otherwiseAll: 'Sonst bekommt dein Profil diesen Namen.',
  },
  contacts: {
    invites: (name: string) => `${name} lädt dich in eine Gruppe ein.`,
    notAddable:
      'Eine dieser Personen kann nicht mehr hinzugefügt werden. Niemand wurde eingeladen.',
    noHeir: 'Das neue Gerät ist nicht mehr in dieser Gruppe oder gehört zur selben Person.',
    refusedIn: (groups: readonly string[]) => `Das ging nicht in ${and(groups)}.`,
    title: 'Leute aus deinen Gruppen',
    as: (group: string, name: string) => `${group} (als ${name})`,
    nobodyYet: 'In deinen Gruppen ist noch niemand sonst.',
    tickOrWrite: 'Zum Einladen ankreuzen, oder jemandem schreiben',
    more: (n: number) => `Mehr zeigen (${count(n)})`,
    typeOn: (n: number) => `Noch ${count(n)}. Tippe mehr vom Namen.`,
    startWith: (n: number) => `Mit ${persons(n)} gründen`,
    add: (n: number) => (n === 0 ? 'Zum Einladen ankreuzen' : `${persons(n)} einladen`),
    obstacles: {
      unreachable: 'So nicht erreichbar. Schick einen Link.',
      'no-browsers': 'Nutzt einen Browser, was diese Gruppe nicht erlaubt.',
      lost: 'Dieses Gerät ist vielleicht verloren.',
    },
    sent: {
      title: 'Von dir eingeladen',
      notJoined: 'Noch nicht beigetreten',
      returnsAs: (name: string) => `Noch nicht als ${name} zurück`,
      takeBack: (name: string) => `Zurücknehmen: Einladung an ${name}`,
    },
    received: {
      title: (sender: string, group: string) => `${sender} lädt dich in „${group}“ ein`,
      body: (sender: string, shared: string, group: string, name: string) =>
        `Ihr seid beide in ${shared}. Für den Namen „${group}“ bürgt nur ${sender}. Nimmst du an, sehen dich die Mitglieder als ${name}, mit deinem Bild.`,
      successor: (sender: string, shared: string) =>
        `Laut ${sender} liest in ${shared} ein verlorenes Gerät mit. Nimmst du an, wird diese Gruppe für dich geschlossen; die Nachrichten bleiben.`,
      unnamed: 'Gruppe ohne Namen',
      back: {
        title: (sender: string, name: string) => `${sender} sagt, dass du ${name} bist`,
        body: (groups: readonly string[], sender: string, shared: string) =>
          `Hol dir Namen und Plätze in ${and(groups)} zurück. ${sender} ist Admin von ${shared}.`,
        yes: 'Ja, das bin ich',
        no: 'Nein',
      },
    },
    standing: {
      as: (group: string, name: string) => `${group}, als ${name}`,
      otherAdmins: (name: string, admins: readonly string[]) =>
        `Hier kannst du ${name} nicht entfernen. Frag ${or(admins)}.`,
      onlyAdmin: (name: string) => `${name} ist hier Admin und kann nicht entfernt werden.`,
      further: (name: string) =>
        `Vielleicht ist ${name} in weiteren Gruppen, die diese App nicht sieht.`,
      removeFrom: 'Entfernen aus',
      noneTicked: 'Kreuze mindestens eine Gruppe an.',
    },
    lost: {
      open: 'Gerät verloren?',
      title: (name: string) => `Hat ${name} ein Gerät verloren?`,
      effect: (name: string) =>
        `Die Geräte von ${name} bekommen in den angekreuzten Gruppen und in Chats zu zweit nichts Neues mehr, und der Link, mit dem ${name} kam, verfällt, endgültig.`,
      isNamesake: (name: string) => `Ja, das ist ${name} …`,
      lockingOut: 'Aussperren noch nicht gesendet',
      removing: 'Entfernen noch nicht gesendet',
      unsentRow: (name: string) =>
        `Noch nicht gesendet: ${name} bekommt weiter die Nachrichten der anderen`,
      lockedOut: 'Geräte gesperrt',
      warning: (by: string, name: string, group: string) =>
        `Laut ${by} hat ${name} ein Gerät verloren, das in ${group} noch mitliest.`,
      ownWarning: (name: string, group: string) =>
        `Du hast ein Gerät von ${name} gesperrt, das in ${group} noch mitliest.`,
      review: 'Sperren …',
      onlyWord: (by: string, name: string) => `Das sagt nur ${by}. Frag ${name} zur Sicherheit.`,
      groups: 'Gruppen',
      readsOn: 'Das verlorene Gerät liest weiter mit.',
      readsNoMore: 'Das verlorene Gerät ist hier schon gesperrt.',
      uncertain: (name: string) =>
        `Dieses Mitglied ist wohl ${name}, kann aber ein Dieb sein oder die Einladung an ${name} bekommen haben.`,
      told: 'Die Admins erfahren es und entscheiden.',
      voteNeeded: (name: string) =>
        `Die Reihenfolge der Nachrichten hängt am Gerät von ${name}. Du stimmst zu, dass die Gruppe ohne es weitermacht.`,
      invited: (name: string, people: readonly string[]) =>
        `Prüfe, wen ${name} eingeladen hat: ${and(people)}.`,
      appointed: (name: string, people: readonly string[]) =>
        `Prüfe, wen ${name} zum Admin gemacht hat: ${and(people)}.`,
      lockOut: {
        outlook: (name: string) => `${name} bleibt Mitglied und kann mit neuem Link zurückkommen.`,
        confirm: 'Sperren',
      },
      comeBack: {
        open: 'Ist zurück als …',
        who: (name: string) => `Wer ist jetzt ${name}?`,
        pick: (name: string) =>
          `Wähle, wer ${name} mit neuem Gerät ist. Frag zur Sicherheit persönlich nach.`,
        from: (group: string) => `Aus ${group}, wird eingeladen`,
        becomes: (newcomer: string, name: string) => `${newcomer} tritt an die Stelle von ${name}`,
        outlook: (name: string) =>
          `${name} bekommt Namen und Plätze nach dem Annehmen zurück, sobald deine App davon erfährt.`,
        passRights: (groups: readonly string[]) =>
          `Auch die Admin-Rechte in ${and(groups)} zurückgeben`,
        confirm: 'Bestätigen',
      },
      onlyAdmin: {
        body: (name: string) =>
          `Nur ${name} ist Admin, also kann kein Mitglied ${name} entfernen. Das verlorene Gerät liest weiter mit.`,
        helps: 'Was hilft',
        recovery: (name: string) =>
          `${name} kommt mit einer Rettungsdatei oder einem anderen verknüpften Gerät zurück und sperrt das verlorene.`,
        operator: (name: string) =>
          `Ist der Server der Gruppe Admin, kann, wer ihn betreibt, mit „lockstep admin“ jemanden zum Admin machen oder ${name} mit „lockstep remove“ entfernen.`,
        newGroup: (name: string) =>
          `Du gründest eine neue Gruppe mit allen außer ${name}. Die alten Nachrichten bleiben hier.`,
        start: 'Neue Gruppe mit denselben Leuten',
        farewell: (group: string) =>
          `Ein verlorenes Gerät kann hier noch mitlesen, deshalb geht es in einer neuen Gruppe weiter: „${group}“. Ihr habt meine Einladung. Bitte schreibt hier nichts mehr.`,
      },
    },
  },
};
