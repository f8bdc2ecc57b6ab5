/** Texts about a group and its members. */
import { UNREAD_MAX } from '../../view/row.ts';
import type { group as texts } from '../en/group.ts';
import { grammarOf } from '../grammar.ts';

const { and, count, countUpTo, plural } = grammarOf('de');

export const group = {
  groups: {
    title: 'Gruppen',
    muted: 'stumm',
    draft: 'Entwurf',
    unsent: 'Noch nicht gesendet',
    called: 'Du wirst erwähnt, oder jemand hat dir geantwortet',
    calledAloud: 'du wirst erwähnt, oder jemand hat dir geantwortet',
    unread: (messages: number) => `${countUpTo(UNREAD_MAX, messages)} neu`,
    newAloud: 'neu',
    windowTitle: (unread: number, name?: string) =>
      `${unread === 0 ? '' : `(${countUpTo(UNREAD_MAX, unread)}) `}${name ?? 'Lockstep'}`,
    you: 'Du',
    says: (name: string) => `${name}: `,
    noMessages: 'Noch keine Nachrichten',
    ofPeople: (names: readonly string[], others: number) =>
      and(others === 0 ? names : [...names, others === 1 ? 'noch jemand' : `${others} andere`]),
  },

  group: {
    manage: 'Chat verwalten',
    rename: 'Gruppe umbenennen …',
    changeName: 'Deinen Namen ändern …',
    likeSettings: (choice: string) => `Standard (${choice})`,
    export: 'Exportieren …',
    leave: 'Gruppe verlassen …',
  },

  renaming: {
    group: {
      title: 'Gruppe umbenennen',
      label: 'Name der Gruppe',
      hint: 'Alle in der Gruppe sehen den neuen Namen.',
    },
    self: {
      title: 'Deinen Namen ändern',
      label: 'Dein Name',
      hint: 'Die anderen sehen den neuen Namen, auch neben dem, was du schon gesagt hast.',
    },
  },

  leaving: {
    title: (group: string) => `${group} verlassen?`,
    body: 'Die Unterhaltung wird von diesem Gerät gelöscht. Die anderen behalten ihre. Um zurückzukommen, brauchst du eine neue Einladung.',
    unheard:
      'Gerade ist sonst niemand online. Die Unterhaltung bleibt unsichtbar auf diesem Gerät, bis jemand deine letzten Nachrichten hat und weiß, dass du gegangen bist.',
    notOpen:
      'Diese Gruppe ist nicht geöffnet. Für die anderen bleibst du deshalb Mitglied, und was noch nicht gesendet ist, geht verloren.',
    waiting: {
      line: (groups) =>
        `Du hast ${and(groups)} verlassen. Dieses Gerät behält, was du gesendet hast, bis ein Mitglied es hat.`,
      giveUp: 'Jetzt löschen …',
      title: (group) => `${group} jetzt löschen?`,
      body: 'Es ist nicht sicher, dass jemand alles hat, was du gesendet hast. Deine letzten Nachrichten und Dateien kommen vielleicht nie an, und für die anderen bleibst du vielleicht Mitglied.',
      wait: 'Weiter warten',
      delete: 'Löschen',
    },
    withdrawing: {
      line: (groups) =>
        `Deine Anfrage an ${and(groups)} wird zurückgezogen, sobald die Gruppe erreichbar ist.`,
      giveUp: 'Aufgeben …',
      title: (group) => `Nicht mehr versuchen, ${group} zu erreichen?`,
      body: 'Die Gruppe behält vielleicht deine Anfrage und was du dazu geschrieben hast, und kann dich noch hereinlassen.',
      delete: 'Aufgeben',
    },
    last: 'Außer dir ist niemand in der Gruppe. Die Unterhaltung ist dann für immer weg.',
    exportFirst: 'Vorher Nachrichten und Dateien exportieren …',
    successor: 'Admin nach dir',
    underWay: 'Lass Lockstep noch einen Moment offen …',
    stay: 'Bleiben',
    leave: 'Verlassen',
    removed: {
      title: (group: string) => `${group} vergessen?`,
      body: 'Die Unterhaltung wird von diesem Gerät gelöscht. Du kannst sie dann nicht mehr lesen.',
      stay: 'Behalten',
      leave: 'Vergessen',
    },
  },

  header: {
    invite: 'Einladen',
    showDetails: 'Einzelheiten zeigen',
    hideDetails: 'Einzelheiten ausblenden',
    traceSubscribers: (names: string, count: number) =>
      `${names} ${count === 1 ? 'sieht' : 'sehen'}, was dein Computer im Protokoll tut`,
    dismiss: 'Ausblenden',
  },

  safetyNumber: {
    title: 'Sind sie es wirklich?',
    body: 'Alle in der Gruppe sehen hier denselben Code. Vergleich ihn mit einer Person, am Telefon oder nebeneinander.',
    digits: 'Der Code in Ziffern',
    inWords: 'Dasselbe in englischen Wörtern',
    ownPlace: (place: number) => `Du bist Nummer ${place}.`,
    withWhom: 'Mit wem vergleichst du?',
    choose: 'Auswählen …',
    check: (name: string, place: number) =>
      `Es ist wirklich ${name}, wenn dort derselbe Code steht, und dazu „Du bist Nummer ${place}“.`,
    different:
      'Bei einer anderen Nummer sprichst du mit einem anderen Mitglied. Ist der Code verschieden, dann wartet, bis alle da sind, und vergleicht noch einmal. Bleibt er verschieden, dann traut dieser Gruppe nicht: Vielleicht liest jemand mit.',
    listCheck:
      'Bei einem früheren Check war die Liste der Mitglieder gleich. Lockstep hat nicht notiert, mit wem du verglichen hast. Deshalb bekommt dafür niemand ein Schild.',
    isSame: 'Er ist gleich',
    changed:
      'Die Liste der Mitglieder hat sich geändert. Deshalb gibt es einen neuen Code. Vergleicht den.',
    done: (name: string) =>
      `Notiert. ${name} gilt jetzt als geprüft. Wer die anderen Mitglieder sind, sagt das nicht.`,
  },

  fork: {
    offer: 'Und wenn sie nie zurückkommen?',
    title: (names: string) => `Ohne ${names} weitermachen?`,
    body: 'Mach das nur, wenn sie nie mehr zurückkommen. Nachrichten bekommen dann wieder Nummern, und nichts von der Unterhaltung geht verloren. Wer später doch noch auftaucht, kann dann mitkommen.',
    byAdmin:
      'Ab jetzt ordnet dieses Gerät die Nachrichten. Nichts geht verloren, und die anderen müssen nichts tun.',
    makesAdmin: 'Kein Admin ist mehr da, darum wirst du damit Admin.',
    becomesAdmin: (who: string) => `${who} wird Admin.`,
    stalled: {
      gone: (names: string) =>
        `Plätze und die Reihenfolge der Nachrichten stehen nicht fest: Die Gruppe wartet noch auf ${names}.`,
      retired:
        'Plätze und die Reihenfolge der Nachrichten stehen erst fest, wenn ein anderes Gerät für dein abgemeldetes übernimmt.',
      silent: (names: string) =>
        `Plätze und die Reihenfolge der Nachrichten stehen nicht fest: Die Gruppe wartet seit einer Woche auf ${names}.`,
      apart: (names: string) =>
        `Plätze und die Reihenfolge der Nachrichten stehen fest, sobald du und ${names} Lockstep gleichzeitig offen habt.`,
      nobody:
        'Plätze und die Reihenfolge der Nachrichten stehen nicht fest: Seit einer Woche ordnet sie niemand.',
      unconfirmed:
        'Plätze und die Reihenfolge der Nachrichten stehen nicht fest: Dieses Gerät wartet auf die anderen, die vielleicht neuere Nachrichten haben.',
      noAdmin: 'Seit einem Monat war kein Admin mehr da.',
      goOn: 'Weitermachen …',
    },
    noAdmin: {
      title: 'Mit dir als Admin weitermachen?',
      body: 'Sprecht das vorher in der Gruppe ab. Alle werden gefragt, ob sie mitkommen, und nichts von der Unterhaltung geht verloren.',
    },
    goOn: 'Weitermachen',
    without: (by: string | null) =>
      `${by === null ? 'Die Gruppe hat' : `${by} hat mit der Gruppe`} weitergemacht, während du weg warst. Komm mit: Nichts geht verloren, und was du geschrieben hast, wird gesendet.`,
    beside: (by: string | null) =>
      `${by === null ? 'Ein Teil der Gruppe hat' : `${by} hat mit einem Teil der Gruppe`} neben euch weitergemacht. Sprecht darüber: Wer mitkommt, lässt die anderen hier zurück.`,
    comeAlong: 'Mitkommen',
    oldCopy:
      'Das ist eine ältere Kopie, die neuesten Nachrichten fehlen vielleicht. Sobald die anderen online sind, bekommst du sie.',
    loneCopy: {
      question:
        'In diesem Backup bist du das einzige Mitglied. Ist seitdem jemand dazugekommen, kommt der Rest, sobald die Person online ist.',
      goOn: 'Niemand kam dazu',
    },
    awaits: (names: string) =>
      `Das ist eine ältere Kopie. Du kannst schreiben. Für die endgültige Reihenfolge wartet sie noch auf ${names}: Dort gibt es vielleicht neuere Nachrichten.`,
    more: (number: number) => `${number} weitere`,
    healing: {
      fetching:
        'Die Unterhaltung auf diesem Gerät war beschädigt. Was fehlt, kommt von den anderen zurück, wenn es jemand noch hat. Du kannst inzwischen schreiben.',
      done: 'Die Unterhaltung auf diesem Gerät war beschädigt, und Lockstep hat sie repariert.',
      holes:
        'Die Unterhaltung auf diesem Gerät war beschädigt. Ein Teil ist nicht zurückgekommen. Die Unterhaltung zeigt, wo er fehlt.',
      lost: 'Die Unterhaltung auf diesem Gerät war beschädigt. Mindestens eine der neuesten Nachrichten ist nicht zurückgekommen. Sieh nach, ob alles da ist, was du zuletzt geschrieben hast.',
    },
    unconfirmed: {
      waits:
        'Die Unterhaltung auf diesem Gerät war beschädigt, darum weiß es nicht, ob jemand entfernt wurde. Nachrichten warten, bis ein Mitglied das Fehlende zurückgibt oder ein Admin bestätigt, wer dazugehört.',
      mayConfirm:
        'Die Unterhaltung auf diesem Gerät war beschädigt, darum weiß es nicht, ob jemand entfernt wurde. Nachrichten warten, bis ein Mitglied das Fehlende zurückgibt oder du bestätigst, wer dazugehört.',
      others: (names: string) =>
        `Ein beschädigtes Gerät von ${names} weiß nicht, ob jemand entfernt wurde. Es bekommt vorerst keine Nachrichten. Wenn kein Mitglied das Fehlende zurückgeben kann, muss ein Admin bestätigen, wer dazugehört.`,
      confirmedBy: (names: string) =>
        `Dieses Gerät war beschädigt und weiß nicht, wer noch Admin ist. Die Mitglieder wurden von ${names} bestätigt. Mach nur weiter, wenn du weißt, dass die Person Admin ist.`,
      accept: (name: string) => `${name} ist Admin`,
      check: 'Mitglieder prüfen …',
      refused: 'Das geht erst, wenn die Mitglieder bestätigt sind.',
      dialog: {
        title: 'Wer gehört dazu?',
        body: 'Durch den Schaden kann verloren sein, dass jemand entfernt oder ein Link zurückgezogen wurde. Nimm den Haken bei allen weg, die entfernt wurden, und bei allem, was zurückgezogen wurde. Was angehakt bleibt, behält seine Rechte.',
        nothing: 'Es gibt niemanden, den du entfernen könntest, und keinen offenen Link.',
        sections: {
          remove: 'Mitglieder',
          dismiss: 'Admins',
          retire: 'Geräte',
          revoke: 'Offene Links',
        },
        firstDevice: 'Erstes Gerät',
        linked: (when: string) => `Hinzugefügt: ${when}`,
        forDevice: {
          link: 'Für ein weiteres Gerät',
          recovery: 'Wiederherstellungsdatei oder Passkey',
        },
        confirm: 'So stimmt es',
      },
    },
    repair: 'Reihenfolge übernehmen',
    repaired:
      'Dieses Gerät folgt jetzt der Reihenfolge der Gruppe. Nachrichten, die es nur hier gab, bekommen neue Nummern.',
    conflict: {
      text: (names) => `Die Reihenfolge der Nachrichten ist hier anders als bei ${names}.`,
      choose: 'Wähle, welche bleibt. Keine Nachricht geht verloren.',
      adminChooses: 'Ein Admin wählt, welche bleibt. Keine Nachricht geht verloren.',
      split:
        'Bleibt dieser Hinweis, behält auf jeder Seite ein Admin die eigene Reihenfolge, und eine der beiden gilt dann für alle.',
      keep: 'Diese behalten',
      yield: 'Die andere nehmen',
    },
    alone: 'Sonst niemand mehr da?',
    oldCopyTitle: 'Mit dieser Kopie weitermachen?',
    oldCopyWords:
      'Mach das nur, wenn sonst niemand mehr die Gruppe hat. Es geht dann ab dem Ende dieser Kopie weiter. Wer später doch noch auftaucht, kann dann mitkommen.',
  },

  person: {
    admin: 'Admin: kann Leute entfernen und andere zu Admins machen.',
    invitedBy: (name: string) => `Eingeladen von ${name}.`,
    invitedByYou: 'Von dir eingeladen.',
    joined: (name: string, day: string) => `${name} ist seit ${day} in der Gruppe.`,
    wroteLast: (day: string, text: string) => `Letzte Nachricht, ${day}: „${text}“`,
    namesake: 'Noch jemand hier heißt so. Diese Person entfernst du:',
    isBack: (name: string) =>
      `Ist das ${name} mit neuem Gerät oder Browser? Frag zur Sicherheit nach.`,
    uninvited: (name: string) =>
      `Niemand aus der Gruppe hat ${name} eingeladen. Diese Person kann alles lesen, was hier gesagt wird. Frag die anderen, und lass sie von einem Admin entfernen.`,
    appoint: 'Zum Admin machen',
    dismiss: 'Admin-Rechte entziehen',
    remove: 'Entfernen …',
    freedSeats: 'Diese Plätze werden frei oder gehen an die Nächsten in der Reihe:',
    removing: {
      title: (name: string) => `${name} entfernen?`,
      body: (name: string) =>
        `${name} behält, was schon da ist, und bekommt nichts Neues. Der Einladungslink von ${name} gilt nicht mehr: Wer ihn noch braucht, bekommt einen neuen.`,
      revokeInvites: 'Auch alle anderen offenen Einladungen beenden',
      revokeInvitesHint: (name: string) =>
        `Vielleicht hat ${name} eine davon bekommen und könnte damit wiederkommen.`,
      remove: 'Entfernen',
    },
  },

  people: {
    ownDevice: 'dein anderes Gerät',
    deviceOf: (name: string) => `ein Gerät von ${name}`,
    withDevices: (name: string, count: number) => `${name} (${count} Geräte)`,
    title: 'Leute',
    here: 'Online',
    leads: 'leitet',
    leadsHint:
      'Dieser Computer ordnet die Nachrichten. Ist er weg, übernimmt das von selbst ein anderer.',
    admin: 'Admin',
    uninvited: 'von niemandem eingeladen',
    invitedBy: (name: string) => `eingeladen von ${name}`,
    search: 'Leute suchen',
    nobody: 'So heißt hier niemand.',
    newcomer: 'Jemand Neues',
    compared: 'geprüft',
    compare: 'Sicherheitscheck (freiwillig) …',
    way: {
      direct: 'Eure Computer sind direkt verbunden.',
      internet: 'Eure Computer sind übers Internet verbunden.',
      through: (name: string) => `Eure Computer sind über den von ${name} verbunden.`,
    },
    others: 'Die anderen',
    silent: {
      title: 'Seit Monaten still',
      since: (day) => `seit ${day}`,
      some: (silent, all, day) => `${silent} von ${all} Geräten, seit ${day}`,
    },
    lastSeen: {
      justNow: 'zuletzt online: gerade eben',
      today: (time: string) => `zuletzt online um ${time}`,
      earlier: (day: string) => `zuletzt online: ${day}`,
    },
  },

  health: {
    members: (people: number, online: number) =>
      `${count(people)} ${plural(people, { one: 'Mitglied', other: 'Mitglieder' })}${online > 1 ? `, ${count(online)} online` : ''}`,
    noConnection: 'Keine Verbindung. Nachrichten gehen raus, sobald Lockstep offen und online ist.',
    keepWriting: 'Schreib einfach weiter.',
    diverged: {
      label: 'Hier angehalten',
      headline: 'Die Reihenfolge der Nachrichten weicht hier von der eurer Gruppe ab.',
      detail:
        'Das kann passieren, wenn jemand ein Backup wiederhergestellt hat. Du behältst Nachrichten, Namen und Rechte.',
      composer: 'Was du schreibst, bleibt hier, bis du die Reihenfolge der Gruppe übernimmst.',
    },
    removed: {
      label: 'Du wurdest entfernt',
      headline: (by: string) => `${by} hat dich aus dieser Gruppe entfernt.`,
      detail: 'Du kannst weiter lesen, was hier ist. Es kommt nichts Neues an.',
      forget: 'Gruppe vergessen …',
    },
    lockedOut: {
      label: 'Dieses Gerät ist gesperrt',
      headline: (by: string) => `${by} hat dieses Gerät gesperrt.`,
    },
    retired: {
      label: 'Dieses Gerät ist abgemeldet',
      headline: (by: string) =>
        `${by} hat dieses Gerät abgemeldet. Deine anderen Geräte bleiben in der Gruppe.`,
    },
    alone: (who: string) => `Deine Nachrichten gehen raus, sobald ${who || 'jemand'} zurück ist.`,
    few: 'Die anderen holen auf, wenn auch jemand von euch online ist.',
    established: {
      onlyYou: 'Wer später beitritt, kann lesen, was du jetzt schreibst.',
    },
    electing: 'Die Gruppe bestimmt, wer leitet.',
  },
} satisfies typeof texts;
