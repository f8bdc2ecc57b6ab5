/** Texts of touch mode, and of members who use a browser. */
export const touch = {
  touch: {
    back: 'Zurück',
    attach: 'Hinzufügen',
    sources: { camera: 'Kamera', photos: 'Fotos', file: 'Datei' },
  },

  browser: {
    mark: 'im Browser',
    member: (name: string) =>
      `${name} ist im Browser dabei. Auf einen Browser wartet die Gruppe nie. Wer die Seite bereitstellt, könnte mitlesen.`,
    role: 'Ohne Stimme',
    explained:
      'Du bist im Browser dabei. Du liest und schreibst wie alle, hast aber keine Stimme: So wartet die Gruppe nie auf dich. Ihre Nummern bekommen Nachrichten von den Computern der Mitglieder.',
    allow: 'Beitritt im Browser erlauben',
    allowHint: 'Wer die Seite für den Browser bereitstellt, könnte mitlesen.',
    keepOpen: {
      title: 'Lass diese Seite offen',
      words: 'Lockstep kann nur warten, solange die Seite zu sehen ist.',
    },
  },
};
