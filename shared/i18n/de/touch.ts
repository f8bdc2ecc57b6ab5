/** Texts of touch mode, and of members who use a browser. */
export const touch = {
  touch: {
    back: 'Zurück',
    attach: 'Hinzufügen',
    sources: { camera: 'Kamera', photos: 'Fotos', file: 'Datei' },
    creates: {
      poll: 'Umfrage',
      event: 'Termin',
      list: 'Liste',
      topic: 'Thema',
    },
    showDetails: 'Technische Details zeigen',
    showDetailsHint: 'Nummern der Nachrichten, Wahlen und der Reiter „Unter der Haube“.',
  },

  browser: {
    mark: 'im Browser',
    member: (name: string) =>
      `${name} ist im Browser dabei. Wer die Seite bereitstellt, könnte mitlesen.`,
    role: 'Ohne Stimme',
    explained:
      'Du bist im Browser dabei. Du liest und schreibst wie alle, hast aber keine Stimme: So wartet die Gruppe nie auf dich. Ihre Nummern bekommen Nachrichten von den Computern der Mitglieder.',
    allow: 'Mitglieder dürfen einen Browser nutzen',
    allowHint:
      'Wer die Seite für den Browser bereitstellt, könnte mitlesen. Schaltest du das aus, bleibt auch draußen, wer jetzt einen nutzt.',
    allowPending: 'Deine Änderung gilt, sobald genug Mitglieder online sind.',
    forbiddenTitle: 'Im Browser kannst du nicht beitreten',
    forbidden:
      'Ein Admin erlaubt in dieser Gruppe keine Browser. Nimm die Lockstep-App, oder frag einen Admin.',
    invite: {
      near: 'Lass jemanden im selben WLAN den Code scannen, oder schick die Einladung.',
      share: 'Einladung schicken',
      notCopied: 'Dieser Browser hat sie nicht kopiert. Lass den Code scannen.',
    },
    keepOpen: {
      title: 'Lass diese Seite offen',
      body: 'Lockstep kann nur warten, solange die Seite zu sehen ist.',
    },
  },
};
