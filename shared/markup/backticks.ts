/** Writes text as code in our markup, with more backticks than any run of them in the text. Pure. */

export function fenced(code: string): string {
  const fence = backticksAround(code, 3);
  return `${fence}\n${code}\n${fence}`;
}

/** The parser strips one space from each end if both ends have one. */
export function codeSpan(code: string): string {
  const ticks = backticksAround(code, 1);
  const isPadded =
    ticks.length > 1 || (code.startsWith(' ') && code.endsWith(' ') && /[^ ]/.test(code));
  return isPadded ? `${ticks} ${code} ${ticks}` : ticks + code + ticks;
}

function backticksAround(code: string, least: number): string {
  const runs = code.match(/`+/g) ?? [];
  return '`'.repeat(runs.reduce((most, run) => Math.max(most, run.length + 1), least));
}
