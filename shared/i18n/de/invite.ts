/** Texts about admission: invitations, nearby groups, and connection diagnostics. */
import type { invite as texts } from '../en/invite.ts';
import { grammarOf, sentence } from '../grammar.ts';

const { and, count, or, plural } = grammarOf('de');

const into = (group: string): string => (group === '' ? 'in meine Gruppe' : `zu „${group}“`);

export const invite = {
  invite: {
    title: 'Leute einladen',
    create: 'Einladung erstellen',
    making: 'Die Einladung wird erstellt …',
    qrCode: 'QR-Code',
    offline: 'Die Einladung gilt nur auf diesem Computer, denn er ist mit keinem Netz verbunden.',
    local: 'Diese Einladung gilt nur auf diesem Computer.',
    letIn: 'Andere Computer hereinlassen',
    natTraversal: 'Mit Mitgliedern in anderen Netzen verbinden',
    natTraversalHint:
      'Computer eines öffentlichen Netzes, HyperDHT, helfen Mitgliedern, deinen zu finden. Sie sehen seine Internetadresse, aber nichts von dem, was du schreibst. Auch die Gruppe sieht die Adresse.',
    reachability: {
      off: '',
      seeking: 'Dein Computer wird im Internet auffindbar gemacht …',
      on: '',
      blocked:
        'Wer woanders ist, findet deinen Computer nicht: Er ist offline, oder dieses Netz lässt es nicht zu. Versuch es mit einem anderen, etwa dem Hotspot deines Handys. Lockstep merkt von selbst, wenn es klappt.',
    },
    link: 'Einladungslink',
    copy: 'Einladung kopieren',
    toOpen: (group, isNear, isForPhones) =>
      `Komm ${into(group)} in Lockstep, am ${isForPhones ? 'Handy oder ' : ''}Computer${isNear ? ' in meinem WLAN' : ''}:`,
    toPaste: (group, isNear, download) =>
      `Füge das am Computer${isNear ? ' in meinem WLAN' : ''} in Lockstep ein, um ${into(group)} zu kommen (${download === null ? 'frag mich nach der App' : `unter ${download} gibt es die App`}):`,
    copied: 'Kopiert. Füge sie in eine Mail oder in einen anderen Chat ein.',
    copiedNear: 'Kopiert. Sie gilt nur in deinem WLAN oder Netz.',
    notCopied: 'Das Kopieren hat nicht geklappt. Markiere den Link und kopiere ihn von Hand.',
    terms: <Part>(people: Part, time: Part) => sentence`Für ${people} ${time}`,
    people: 'Für wie viele',
    time: 'Wie lange',
    uses: (people: number) =>
      people === 0 ? 'alle' : people === 1 ? 'eine Person' : `${count(people)} Leute`,
    usesLeft: (people) => (people === 1 ? 'noch eine Person' : `noch ${count(people)} Leute`),
    until: (day: string) => `bis ${day}`,
    forEver: 'für immer',
    renew: 'Neuen Link erstellen',
    noCode: 'Dieser Link ist zu lang für einen QR-Code.',
    onlyYou: 'Sie können beitreten, solange du online bist.',
    stayOnline: 'Lockstep mit diesem Computer starten',
    hosts: (others: readonly string[]) =>
      `Sie können beitreten, solange jemand von euch online ist: ${or(['du', ...others])}.`,
    trust: 'Wer den Link hat, kann beitreten und alles lesen, was hier gesagt wurde.',
    trustAsking:
      'Wer den Link hat, kann nur anfragen. Wen du oder ein Admin hereinlässt, kann alles lesen, was hier gesagt wurde.',
    trustAdmins:
      'Wer den Link hat, kann nur anfragen, und ein Admin muss zustimmen. Danach kann die Person alles lesen, was hier gesagt wurde.',
    entry: 'Wie sie hereinkommen',
    asking: 'auf Anfrage',
    withoutAsking: 'ohne Anfrage',
    more: 'Weitere Möglichkeiten',
    all: (invites: number) => `Alle offenen Einladungen (${count(invites)})`,
    by: (name: string) => `Von ${name}`,
    byYou: 'Von dir',
    shownAbove: 'oben gezeigt',
    joined: (people: number) =>
      plural(people, {
        one: '1 Person ist beigetreten',
        other: people === 0 ? 'noch niemand beigetreten' : `${count(people)} sind beigetreten`,
      }),
    newcomers: (people: readonly string[]) =>
      plural(people.length, {
        one: `${and(people)} ist beigetreten`,
        other: `${and(people)} sind beigetreten`,
      }),
    takeBack: 'Zurücknehmen',
    full: {
      title: (devices) => `Diese Gruppe ist voll: Sie hat ${count(devices)} Geräte.`,
      remove:
        'Niemand kann beitreten, bis du jemanden entfernst oder ein Mitglied ein altes Gerät abmeldet.',
      askAdmin: 'Niemand kann beitreten, bis ein Admin Platz schafft.',
    },
    turnedAway: {
      who: (names, others) => and(others === 0 ? names : [...names, `${count(others)} weitere`]),
      used: (who, people) =>
        `${who} ${people === 1 ? 'konnte' : 'konnten'} nicht beitreten: Deine Einladung ist voll.`,
      expired: (who, people) =>
        `${who} ${people === 1 ? 'konnte' : 'konnten'} nicht beitreten: Deine Einladung ist abgelaufen.`,
      full: (who, people) =>
        `${who} ${people === 1 ? 'konnte' : 'konnten'} nicht beitreten: Die Gruppe war voll.`,
      tooOld: (who, people) =>
        `${who} ${people === 1 ? 'konnte' : 'konnten'} nicht beitreten: Die App ist zu alt für diese Gruppe. Bitte ${who}, Lockstep zu aktualisieren.`,
      tooNew: (who, people) =>
        `${who} ${people === 1 ? 'konnte' : 'konnten'} nicht beitreten: Dein Lockstep ist dafür zu alt. Aktualisiere es.`,
      inviteAgain: 'Neu einladen',
      makeRoom: 'Platz schaffen',
      copied: (who) => `Eine neue Einladung ist kopiert. Schick sie an ${who}.`,
    },
    site: {
      label: 'Lockstep-Website für Einladungen',
      hint: 'Handys öffnen deine Einladungen dort, also gib nur eine ein, der du vertraust.',
      wrong: 'Gib eine Adresse wie https://schule.example ein.',
    },
  },

  phones: {
    title: 'Für Gäste mit Handy',
    showCode: 'Gästen einen QR-Code zeigen',
    code: 'QR-Code für Handys',
    enlarge: 'Vergrößern',
    largeCode: 'Vergrößerter QR-Code',
    scan: 'Einfach scannen, nichts installieren.',
    withoutSite:
      'Handys können nur in diesem WLAN beitreten. Von woanders brauchen sie eine Lockstep-Website, und diese App hat keine.',
    inviteHere: 'Code für dieses WLAN zeigen',
    enterSite: 'Website eingeben',
    trust:
      'Die Seite kommt unverschlüsselt von diesem Computer: Du oder jemand, der dieses Netz manipuliert, könnte mitlesen und im Namen der Person schreiben.',
    portInUse: (port) =>
      `Handys können sich nicht verbinden, weil ein anderes Programm den Port ${port} belegt. Beende es und öffne dieses Fenster noch einmal.`,
    failed: (why) => `Handys können sich nicht mit diesem Computer verbinden (${why}).`,
    onlyHere: (by: string) =>
      `Funktioniert in diesem WLAN, solange der Computer ${by === '' ? 'des Gastgebers' : `von ${by}`} an ist.`,
    elsewhere: 'Auch unterwegs chatten?',
    askForLink: (by) =>
      `Bitte ${by === '' ? '' : `${by} `}um einen Link, bevor du hier beitrittst. Nutzt du beides, sieht dich die Gruppe doppelt.`,
    joinForGood: 'Lieber von überall chatten',
    gone: 'Warte auf den Computer, der dich eingeladen hat.',
    goneHint: 'Lass diese Seite offen.',
    goneMore: 'Dauert es lange?',
    goneLocal: {
      hint: 'Dieser Chat geht nur in seinem WLAN, solange er an ist.',
      more: 'Was kann ich tun?',
      advice: [
        'Noch dort? Lass diese Seite offen und lade sie nicht neu. Was du schreibst, wird gesendet, sobald der Computer zurück ist. Zeigt er einen neuen Code, scanne ihn.',
        'Schon zu Hause? Bitte um einen Einladungslink, der von überall geht. Du trittst dann als neues Mitglied bei, und Ungesendetes bleibt hier.',
      ],
    },
    goneAdvice:
      'Was du schreibst, wird gesendet, sobald er zurück ist. Prüfe dein WLAN. Zeigt der Computer einen neuen Code, scanne ihn.',
  },

  code: {
    asking: (reach, needsAdmin) =>
      `${{ computer: 'An diesem Computer können sie', network: 'In diesem Netz können sie', everywhere: 'Sie können' }[reach]} diese Adresse eintippen, und du ${needsAdmin ? 'gibst ihre Anfrage an die Admins weiter' : 'lässt sie herein'}`,
    address: 'Adresse',
    code: 'Code, um über die Adresse ohne Nachfrage hereinzukommen',
    codeAsking: 'Code, um über die Adresse bei den Admins anzufragen',
    making: 'Der Code wird erstellt …',
    terms: (minutes: number) =>
      `Für eine Person, noch ${minutes} ${minutes === 1 ? 'Minute' : 'Minuten'}.`,
    used: (name: string) => `${name} ist mit diesem Code beigetreten.`,
    over: 'Dieser Code ist abgelaufen.',
    another: 'Neuen Code erstellen',
  },

  nearby: {
    title: 'Gruppen in deiner Nähe',
    search: 'In diesem Netz nach Gruppen suchen',
    nobody:
      'Hier ist noch keine Gruppe sichtbar. Jemand daraus muss das unter „Einladen“ und „Weitere Möglichkeiten“ einschalten.',
    ask: 'Beitritt anfragen',
    elsewhere:
      'Nachrichten sind unterwegs verschlüsselt. Hat die Gruppe Leute anderswo, findet Lockstep sie über HyperDHT, ein öffentliches Netz von Computern. Diese Leute und Computer sehen deine Internetadresse.',
    nameFirst: 'Gib zuerst deinen Namen ein. Die Gruppe sieht ihn und weiß dann, wer fragt.',
    asked: 'Deine Anfrage ist angekommen',
    reaching: 'Lockstep versucht, den Computer dort zu erreichen …',
    waiting: 'Jetzt muss dich jemand von dort hereinlassen.',
    lookForPort: 'Endet die Adresse dort nicht auf :6001, tritt mit der ganzen Adresse bei.',
    nobodyAt: (address: string) =>
      `Unter ${address} antwortet niemand. Prüfe die Adresse, ob Lockstep dort offen ist und ob ihr im selben Netz seid.`,
    failed: {
      declined: 'Du wurdest nicht hereingelassen. Sprich mit der Person, bevor du wieder anfragst.',
      unanswered: 'Niemand hat geantwortet. Sag dort Bescheid, und frag noch einmal an.',
      closed: 'Der Computer dort nimmt von hier keine Anfragen an. Bitte um einen Link oder Code.',
      busy: 'Dort fragen gerade zu viele an. Versuch es in einer Minute wieder.',
      unreachable:
        'Der Computer dort antwortet nicht mehr. Prüfe, ob Lockstep dort offen ist, und frag noch einmal an.',
      invalid:
        'Die Gruppe hat diesen Computer nicht aufgenommen. Frag noch einmal an, oder nimm einen Link.',
    },
    sameNumber: 'Nenn ihnen diese Zahl:',
    wantsIn: (name: string, group: string) => `${name} möchte ${group} beitreten.`,
    compare: 'Steht dort diese Zahl auf dem Bildschirm? Dann ist es die richtige Person.',
    requests: 'Beitrittsanfragen',
    wantIn: (people: number, group: string) =>
      `${count(people)} Leute möchten${group === '' ? '' : ` ${group}`} beitreten.`,
    compareAll: 'Alle sehen ihre Zahl auf dem eigenen Bildschirm.',
    compareSome:
      'Vergleiche jede Zahl mit dem Bildschirm der Person. Die anderen haben den Link deiner Gruppe und können jeden Namen wählen.',
    showMore: (people: number) => `${count(people)} weitere zeigen`,
    letIn: 'Hereinlassen',
    letAllIn: 'Alle hereinlassen',
    passOn: 'Weitergeben',
    adminsDecide: 'Du kannst eine Anfrage weitergeben. Dann muss ein Admin zustimmen.',
    decline: 'Ablehnen',
    unproven: 'Angefragt über den Link der Gruppe. Den Namen kann sich jeder aussuchen.',
    later: 'Später',
    declineAll: 'Alle ablehnen',
    visible: 'Diese Gruppe 15 Minuten lang den Leuten in diesem Netz zeigen',
    visibleHint: (group: string) => `Sie sehen „${group}“ in Lockstep und fragen an.`,
    visibleOff: (setting: string) => `Du hast in den Einstellungen „${setting}“ ausgeschaltet.`,
  },

  diagnostics: {
    title: 'Warum klappt die Verbindung nicht?',
    testing:
      'Lockstep versucht, die anderen zu erreichen, und bittet jemanden, sich mit diesem Computer zu verbinden …',
    again: 'Noch einmal testen',
    noServer: 'Der Server der Gruppe ist nicht erreichbar',
    server: {
      certificate: (host) =>
        `Dieses Gerät vertraut dem Zertifikat von ${host} nicht. Prüfe Datum und Uhrzeit, und ob dein WLAN eine Anmeldung verlangt. Sag sonst der Person Bescheid, die den Server betreibt.`,
      'private-address': (host) =>
        `${host} liegt in einem privaten Netz. Zu deiner Sicherheit folgt Lockstep keiner Einladung dorthin. Öffne sie im Browser, oder frag die Person, die den Server betreibt.`,
      'no-name': (host) =>
        `Der Name ${host} ist nicht zu finden. Prüfe deine Internetverbindung, oder frag nach, ob die Gruppe umgezogen ist.`,
      'no-answer': (host) =>
        `${host} antwortet nicht. Prüfe deine Internetverbindung, oder sag der Person Bescheid, die den Server betreibt.`,
      'no-upgrade': (host) =>
        `${host} antwortet, aber die Verbindung für den Chat (ein WebSocket) kommt nicht durch. Versuch ein anderes Netz, oder sag der Person Bescheid, die den Server betreibt.`,
      'not-running': (host) =>
        `Auf ${host} läuft Lockstep nicht. Sag der Person Bescheid, die den Server betreibt.`,
      refused: (host) =>
        `${host} lässt dich nicht herein. Bitte um eine neue Einladung, oder sag der Person Bescheid, die den Server betreibt.`,
      'other-site': (host) =>
        `${host} antwortet nicht wie der Server einer Gruppe. Frag nach, ob die Gruppe umgezogen ist, oder sag der Person Bescheid, die den Server betreibt.`,
    },
    checkServer: 'Auf dem Server nennt „lockstep status“ die Einstellung, die zu ändern ist.',
    allowServer: (origin) =>
      `Um diesen Server zu erlauben, starte Lockstep mit --file-server=${origin} und --mailbox=ADRESSE, mit der Adresse des Relays aus der Einladung.`,
    allLinked: 'Du bist mit allen in dieser Gruppe verbunden.',
    notFound: (who: string) =>
      `${who} ist offline, oder zwei Router halten euch getrennt. Dann hilft eine dritte Person, die ihr beide erreicht.`,
    onlyHere: 'Andere Computer erreichen diesen noch nicht.',
    called: 'Andere erreichen diesen Computer.',
    alone: 'In dieser Gruppe ist noch niemand außer dir.',
    notCalled:
      'Andere erreichen diesen Computer nicht. Ein Schutzprogramm auf diesem Computer blockiert Lockstep.',
    nobodyToCall:
      'Gerade ist niemand da, der sich mit diesem Computer verbinden könnte. Wenn andere dich nicht erreichen, blockiert vielleicht ein Schutzprogramm auf diesem Computer Lockstep.',
    port: (port: number) => `Lockstep benutzt Port ${port} (TCP).`,
    tried: (addresses: string) => `Versuchte Adressen: ${addresses}`,
    letIn:
      'Ein Administrator dieses Computers kann sie mit diesem Befehl in einem Terminal hereinlassen (Windows: PowerShell, „Als Administrator ausführen“).',
    noAdministrator:
      'Ohne Administrator: Starte die Gruppe auf einem anderen Computer, und tritt ihr von hier aus bei.',
    elsewhereOff:
      'Einige von euch sind in verschiedenen Netzen. Nehmt dasselbe WLAN oder VPN, oder ein Admin lässt die Gruppe von überall funktionieren und schickt den anderen einen Link.',
    answers: {
      answers: (who: string) => `${who} antwortet. Gleich seid ihr verbunden.`,
      'not-running': (who: string) =>
        `${who}: Der Computer ist da, aber Lockstep ist dort nicht geöffnet.`,
      'other-program': (who: string, place: string) =>
        `${who}: Unter ${place} antwortet ein anderes Programm. Lass dir einen neuen Einladungslink geben.`,
      silent: (who: string) =>
        `${who} ist in deinem Netz und antwortet nicht. Der Computer ist aus, oder seine Firewall sperrt dich aus. Derselbe Test auf dem anderen Computer zeigt, wie man dich hereinlässt.`,
      'kept-away': (who: string) =>
        `${who} ist in deinem Netz und nicht zu erreichen. Der Computer ist aus, oder macOS lässt Lockstep nicht in dein Netz. Hast du Lockstep in iTerm, VS Code oder Ähnlichem gestartet, beende es und starte es in Apples Terminal. Sonst erlaube es in den Systemeinstellungen unter „Datenschutz & Sicherheit“, „Lokales Netzwerk“. Ist es schon erlaubt, schalte es dort aus und wieder ein.`,
      'other-network': (who: string, place: string) =>
        `${who} war zuletzt in einem anderen Netz, unter ${place}.`,
      'behind-router': (who: string, place: string) =>
        `${who} antwortet unter ${place} nicht. Der Computer ist aus, oder ein Router lässt dort niemanden herein.`,
      'no-name': (who: string, place: string) => `${who}: Kein Computer heißt ${place}.`,
      'for-itself': (who: string) =>
        `${who} lässt noch keine anderen Computer herein. Das ändert dort „Leute einladen“.`,
    },
  },
} satisfies typeof texts;
