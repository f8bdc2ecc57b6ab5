/** Turns a program's output into the text that a terminal would show, in linear time. Node's `stripVTControlCharacters` is quadratic. */

/** A control sequence, a terminated string such as a title or a link, any other escape, or a bell. Only a string can fail to match, and it ends at the next escape. */
const ESCAPE = String.raw`(?:\x1b\[|\x9b)[0-?]*[ -/]*[@-~]?|\x1b[\]PX^_][^\x07\x1b\x9c\n]*(?:[\x07\x9c]|\x1b\\)|\x1b[ -/]*[0-~]?|\x07`;
const CONTROL = new RegExp(String.raw`(${ESCAPE}|[\r\x08])`);

/** Drops escape sequences. After a carriage return or a backspace, text overwrites its line, so a progress meter leaves its last state. */
export function terminalTextOf(output: string): string {
  return CONTROL.test(output) ? output.split('\n').map(shownLine).join('\n') : output;
}

function shownLine(line: string): string {
  const cells: string[] = [];
  let cursor = 0;
  for (const [at, part] of line.split(CONTROL).entries()) {
    if (at % 2 === 0) for (const character of part) cells[cursor++] = character;
    else if (part === '\b') cursor = Math.max(0, cursor - 1);
    // To the first column; erase from the cursor on; erase the line.
    else if (part === '\r' || /^.\[[01]?G$/.test(part)) cursor = 0;
    else if (/^.\[0?K$/.test(part)) cells.length = cursor;
    else if (/^.\[[12]K$/.test(part)) cells.length = cursor = 0;
  }
  return cells.join('');
}
