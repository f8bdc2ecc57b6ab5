/** The first lines of a text file, and which files keep theirs off the screen. Pure. */
import { truncateWithEllipsis } from '../../shared/markup/truncate.ts';

const LINES = 6;

/** UTF-16 units. */
const LINE_LENGTH_MAX = 200;

const SECRET_NAME =
  /(?<![a-z])(?:env|id_[a-z\d]*(?:sa|25519)|(?:access|api|private)?keys?|recovery|tokens?)(?![a-z])|credential|passw|secret|schlüssel|zugangsdaten/i;

/** A private key, or a setting like `API_KEY=…` or `"password": …`. */
const SECRET_TEXT = /(?:PRIVATE|SECRET)[ _-]KEY|(?:key|passw[a-z]{0,4}|secret|token)["']? *[:=]/i;

/** Whether a file's name suggests keys or passwords. */
export function isSecretName(name: string): boolean {
  return SECRET_NAME.test(name.normalize());
}

/** The text in the first bytes of a file, with `\n` as its line ends; null if it is not UTF-8. */
export function textOfStart(bytes: Uint8Array, isWholeFile: boolean): string | null {
  // As a stream, since the bytes may end within a character.
  const text = new TextDecoder().decode(bytes, { stream: !isWholeFile });
  return text.includes('\0') || text.includes('\ufffd') ? null : text.replaceAll(/\r\n?/g, '\n');
}

/** An ellipsis ends them if the file goes on. Empty if it is not UTF-8, or if they look like a secret. */
export function firstLinesOf(bytes: Uint8Array, isWholeFile: boolean): readonly string[] {
  const text = (textOfStart(bytes, isWholeFile) ?? '').trimEnd().replace(/^\s*\n/, '');
  const all = text.split('\n', LINES + 1);
  const lines = all.slice(0, LINES).map((line) => truncateWithEllipsis(line, LINE_LENGTH_MAX));
  if (text === '' || lines.some((line) => SECRET_TEXT.test(line))) return [];
  return all.length > LINES || !isWholeFile ? [...lines, '…'] : lines;
}
