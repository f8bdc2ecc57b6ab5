/** Texts about writing to one person. */
export const direct = {
  direct: {
    partner: 'Person',
    write: (name: string) => `An ${name} schreiben`,
    unblock: (name: string) => `${name} nicht mehr blockieren`,
    isBlocked: (name: string) =>
      `Du hast ${name} blockiert. ${name} kann keinen Chat mit dir beginnen und erfährt das nicht.`,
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
    left: {
      label: 'Hat diesen Chat verlassen',
      headline: (name: string) => `${name} hat diesen Chat verlassen.`,
      detail: 'Was du hier schreibst, bekommt niemand.',
    },
    replaced: {
      label: 'Gesperrt',
      lockedOut: (admin: string, name: string) =>
        `${admin} hat die Geräte von ${name} gesperrt. Wer eines hat, könnte diesen Chat lesen, deshalb ist er geschlossen. Nicht gesendete Nachrichten bleiben hier.`,
      reopen: 'Wieder öffnen …',
      question: (name: string) =>
        `Hat ${name} dir persönlich gesagt, dass kein Gerät verloren ist? Sonst liest hier vielleicht jemand Fremdes mit.`,
      confirm: 'Ja, öffnen',
      risk: (name: string) => `Die Geräte von ${name} wurden gesperrt und lesen hier weiter mit.`,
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
