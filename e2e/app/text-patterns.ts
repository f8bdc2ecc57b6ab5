/** Patterns for catalogue texts of which a test knows only some arguments: `like(t.files.takeOff(ANY))`. */

/** Placeholder for a string argument. */
export const ANY = '\u{f8ff}';
/** Placeholder for a numeric argument. It has three digits, so that no locale groups them. */
export const ANY_NUMBER = 987;

/** Matches any text that contains `text`, with one capture group for each placeholder. */
export function like(text: string): RegExp {
  const escaped = text.replaceAll(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`);
  return new RegExp(
    escaped.replaceAll(ANY, '(.*)').replaceAll(String(ANY_NUMBER), '([\\d,]+)'),
    's',
  );
}
