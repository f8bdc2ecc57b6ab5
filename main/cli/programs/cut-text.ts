/** Cuts a program's text to the size of a message, and says so in it. */
import { truncateToLength } from '../../../shared/markup/truncate.ts';
import { TEXT_BYTES_MAX } from '../../../shared/model.ts';

const NOTICE = '\n\n[…] The rest was too long for one message.';

/** The best first: a paragraph, which is one alert of a list, a line, a word. */
const BOUNDARIES = ['\n\n', '\n', ' '];
/** A boundary may cost this many characters. */
const BOUNDARY_LOSS_MAX = 2_000;

/** The beginning of a text in our markup, with the notice. A code block that is cut gets its closing fence. */
export function cutWithNotice(text: string): string {
  const room = TEXT_BYTES_MAX - Buffer.byteLength(NOTICE);
  const head = beginningWithin(text, room);
  const fence = openFenceIn(head);
  if (fence === '') return head + NOTICE;
  const shorter = beginningWithin(head, room - `\n${fence}`.length);
  // An earlier block may have a longer fence, for which there is no room.
  return (openFenceIn(shorter) === fence ? `${shorter}\n${fence}` : shorter) + NOTICE;
}

function beginningWithin(text: string, bytesMax: number): string {
  const { read } = new TextEncoder().encodeInto(text, new Uint8Array(Math.max(0, bytesMax)));
  if (read === text.length) return text;
  const boundary = BOUNDARIES.map((one) => text.lastIndexOf(one, read)).find(
    (at) => at > 0 && at >= read - BOUNDARY_LOSS_MAX,
  );
  return truncateToLength(text, boundary ?? read).trimEnd();
}

/** The backticks of the code block in which the text ends; empty if it ends in none. */
function openFenceIn(text: string): string {
  let open = '';
  for (const [, ticks = '', info = ''] of text.matchAll(/^ {0,3}(`{3,})([^`\n]*)$/gm)) {
    if (open === '') open = ticks;
    else if (ticks.length >= open.length && info.trim() === '') open = '';
  }
  return open;
}
