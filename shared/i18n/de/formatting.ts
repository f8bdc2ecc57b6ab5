/** German texts of the composer's formatting, and of spoilers. */

export const formatting = {
  formatting: {
    title: 'Formatierung',
    styles: {
      bold: 'Fett',
      italic: 'Kursiv',
      strike: 'Durchgestrichen',
      spoiler: 'Als Spoiler verdecken',
      code: 'Als Code',
      list: 'Aufzählung',
    },
    help: 'Markiere Text zum Formatieren, oder tippe **fett**  _kursiv_  ~~gestrichen~~  ||Spoiler||  - Liste',
    done: 'Erledigt',
    notDone: 'Offen',
    reveal: 'Spoiler zeigen',
  },
};
