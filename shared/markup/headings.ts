/** Tells a heading from a comment in pasted code, which starts with the same `#`. In doubt a line stays text. Pure. */

/** Not `### Banner ###`, R's `## [1] 42`, or git's `## main...origin/main`. */
const HEADING = /^(#{1,6}) (?!\s|\[\d|\S+\.{3}\S)(?!.* #+\s*$)./;

/** A task item: its indent, and its number if it has one. */
export const TASK = /^([ \t]*)(?:[-*+•][ \t]+|(\d{1,9}[.)][ \t]+))\[[ xX]\](?= +\S)/;

/** What a line of a script starts with. */
const CODE =
  /^\s*(?:#(?:[ !]|#*\s*$)|\$ |\.?\/\w|[\w.$-]+(?:\(|\[|=|\s+(?:<-|[:+]?=)\s+(?:\S+$|.*[([{"']))|[a-z][\w.-]*(?: \S+)*? (?:--?[a-z]|[|$]|&&)|(?:apt|brew|cd|conda|def|docker|echo|export|git|import|mkdir|npm|pip3?|python3?|sudo)\b|from \S+ import |make(?: \w+=|$))/;

/** Only this much of a line is tested for code, UTF-16 units. */
const CODE_LENGTH = 100;

/** The level of the heading at a line, or 0. `lineAt` is undefined outside `text`. */
export function headingLevelAt(
  line: number,
  lineAt: (line: number) => string | undefined,
  text: string,
): number {
  const marker = HEADING.exec(lineAt(line) ?? '')?.[1];
  if (marker === undefined || text.startsWith('#!')) return 0;
  const [above, below = ''] = [-1, 1].map((step) => {
    let at = line + step;
    while (lineAt(at)?.trim() === '') at += step;
    const neighbour = lineAt(at) ?? '';
    const isComment = at === line + step && neighbour.startsWith(`${marker} `);
    const isTitle = at === 0 && lineAt(1) === '' && HEADING.test(neighbour);
    const isCode = isComment || (!isTitle && CODE.test(neighbour.slice(0, CODE_LENGTH)));
    return isCode ? null : neighbour;
  });
  if (above === null || below === null) return 0;
  // One `#` is mostly a comment, or means “number”. It must head tasks, or be the title of a text with sections.
  const isTitle = line === 0 && lineAt(1) === '' && text.includes('\n## ');
  return marker.length > 1 || isTitle || TASK.test(below) ? marker.length : 0;
}
