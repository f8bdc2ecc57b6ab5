/** Texts of the composer's formatting, and of spoilers. */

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
    done: 'Done',
    notDone: 'To do',
    reveal: 'Show spoiler',
  },
};
