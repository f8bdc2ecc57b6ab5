/** German texts of the composer's formatting, and of spoilers. */
import { grammarOf } from '../grammar.ts';

const { count, plural } = grammarOf('de');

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
    reveal: 'Spoiler zeigen',
    uncovered: (members: number) =>
      plural(members, {
        one: 'Ein Mitglied hat eine ältere App, die Spoiler nicht verdeckt.',
        other: `${count(members)} Mitglieder haben eine ältere App, die Spoiler nicht verdeckt.`,
      }),
  },
};
