/** Texts of the composer's formatting, and of spoilers. */
import { grammarOf } from '../grammar.ts';

const { count, plural } = grammarOf('en-GB');

export const formatting = {
  formatting: {
    title: 'Formatting',
    styles: {
      bold: 'Bold',
      italic: 'Italic',
      strike: 'Strike through',
      spoiler: 'Spoiler',
      code: 'Code',
      list: 'Bulleted list',
    },
    help: 'Select text to format it, or type **bold**  _italic_  ~~struck~~  ||spoiler||  - list',
    reveal: 'Show spoiler',
    uncovered: (members: number) =>
      plural(members, {
        one: 'One member has an older app, which does not hide spoilers.',
        other: `${count(members)} members have an older app, which does not hide spoilers.`,
      }),
  },
};
