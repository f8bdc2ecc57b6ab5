/** Texts about writing to one person. */
export const direct = {
  closed: {
    labels: {
      blocked: 'Blockiert',
      ended: 'Geschlossen',
      left: 'Hat diesen Chat verlassen',
      replaced: 'Gesperrt',
      succeeded: 'Durch eine neue Gruppe ersetzt',
    },
    notices: {
      blocked: (name: string) =>
        `Du hast ${name} blockiert. Hier kommt nichts mehr an, und nichts wird gesendet.`,
      ended: (name: string) => `Dieser Chat wurde geschlossen, als du ${name} blockiert hast.`,
      left: (name: string) => `${name} hat diesen Chat verlassen.`,
      succeeded: (group: string) =>
        `Du machst in einer neuen Gruppe weiter, weil ein verlorenes Gerät in „${group}“ noch mitlesen kann. Diese ist geschlossen.`,
    },
    begin: 'Neuen Chat beginnen',
    question: 'Wer das verlorene Gerät hat, liest dann alles mit, was du hier schreibst.',
  },
  direct: {
    partner: 'Person',
    write: (name: string) => `An ${name} schreiben`,
    unblock: (name: string) => `${name} nicht mehr blockieren`,
    isBlocked: (name: string) =>
      `Du hast ${name} blockiert. ${name} kann dir nicht schreiben und dich nicht einladen.`,
    blocking: {
      ask: 'Blockieren …',
      title: (name: string) => `${name} blockieren?`,
      chat: (name: string) =>
        `${name} kann dir nicht mehr schreiben und dich nicht mehr einladen. Habt ihr einen Chat, wird er für immer geschlossen: Du behältst die Nachrichten, und ${name} sieht nur, dass du ihn verlassen hast.`,
      groups: (name: string) =>
        `In gemeinsamen Gruppen liest ${name} weiter, was du schreibst. Die Nachrichten von ${name} sind eingeklappt und benachrichtigen dich nie.`,
      folded: 'Nachricht einer blockierten Person',
    },
    noSharedGroup: (name: string) =>
      `Für einen neuen Chat brauchst du eine gemeinsame Gruppe mit ${name}.`,
    obstacles: {
      gone: (name: string) => `Du und ${name} seid nicht mehr beide in dieser Gruppe.`,
      'needs-mailbox': (name: string) =>
        `Du bist im Browser dabei, oder ${name}. Ein Chat zu zweit braucht dann den Briefkasten, den ein Admin dieser Gruppe einschalten kann.`,
      'no-relays': (name: string) =>
        `Ein Chat mit ${name} geht nicht: Jemand von euch nutzt eine Seite, die nur diese Gruppe erreicht.`,
      server: (name: string) => `${name} ist ein Server und liest keine Chats.`,
      'keeps-nothing': (name: string) =>
        `Dieser Browser behält keine Unterhaltungen und kann deshalb keine beginnen. ${name} kann dir zuerst schreiben.`,
    },
    unavailable: {
      'no-relays':
        'Ein Chat zu zweit geht hier nicht: Jemand von euch nutzt eine Seite, die nur diese Gruppe erreicht.',
      'keeps-nothing': 'Auf dieser vorübergehenden Seite kannst du keinen Chat zu zweit beginnen.',
      'needs-mailbox': 'Für einen Chat zu zweit muss ein Admin den Briefkasten einschalten.',
    },
    wantsToWrite: (name: string) => `${name} möchte dir schreiben.`,
    through: (name: string, group: string) =>
      `Ihr seid beide in ${group}. ${name} erfährt nicht, ob du ignorierst oder blockierst.`,
    show: 'Ansehen',
    accept: 'Annehmen',
    ignore: 'Ignorieren',
    block: 'Blockieren',
    isGone: 'Diese Einladung gilt nicht mehr.',
    empty: {
      title: (name: string) => `Du und ${name}`,
      body: 'Nur ihr beide könnt diesen Chat lesen.',
    },
    pushed: { invited: 'Möchte dir schreiben', accepted: 'Hat deinen Chat angenommen' },
    replaced: {
      own: (admin: string) =>
        `${admin} hat dieses Gerät gesperrt, deshalb ist dieser Chat geschlossen. Nicht gesendete Nachrichten bleiben hier.`,
      ownQuestion: (name: string) =>
        `Das hilft nur, wenn auch ${name} den Chat wieder öffnet. Bis dahin bekommt ${name} nichts, was du hier schreibst.`,
      lockedOut: (admin: string, name: string) =>
        `${admin} hat die Geräte von ${name} gesperrt. Wer eines hat, könnte diesen Chat lesen, deshalb ist er geschlossen. Nicht gesendete Nachrichten bleiben hier.`,
      reopen: 'Wieder öffnen …',
      question: (name: string) =>
        `Hat ${name} dir persönlich gesagt, dass kein Gerät verloren ist? Sonst liest hier vielleicht jemand Fremdes mit.`,
      confirm: 'Ja, öffnen',
      risk: 'Ein gesperrtes Gerät liest hier weiter mit.',
      closeAgain: 'Wieder schließen',
      body: (admin: string, name: string) =>
        `${admin} hat das neue Gerät von ${name} bestätigt. Dieser Chat führte zum alten und ist deshalb geschlossen. Nicht gesendete Nachrichten bleiben hier. Ist das ein Irrtum, lösche diesen Chat und beginne einen neuen.`,
      write: 'An das neue Gerät schreiben',
    },
    began: (who: string) => `${who} hat diesen Chat begonnen`,
    accepted: (who: string) => `${who} hat angenommen`,
    mailboxOn: 'Ist einer von euch weg, warten Nachrichten verschlüsselt auf Servern',
    leave: 'Chat löschen …',
    leaving: {
      title: (name: string) => `Den Chat mit ${name} löschen?`,
      body: 'Du verlässt ihn, und er wird von diesem Computer gelöscht. Die andere Kopie bleibt.',
      stay: 'Behalten',
      leave: 'Löschen',
    },
  },
};
