/** The parts of the judge's sentences. It speaks English, like the rest of the command line. */
import type { PeerId } from '../model.ts';
import { TEXT_LENGTH_MAX } from '../trace/recording.ts';
import { sanitizeLine } from '../util/sanitize-line.ts';

const EXCERPT_LENGTH_MAX = 160;

/** A program's text for one line of a terminal. */
export function excerpt(text: string): string {
  const line = sanitizeLine(text.slice(0, EXCERPT_LENGTH_MAX));
  return text.length > EXCERPT_LENGTH_MAX ? `${line}…` : line;
}

/** A text that fits into a recording. */
export function clipped(text: string): string {
  return text.length > TEXT_LENGTH_MAX ? `${text.slice(0, TEXT_LENGTH_MAX - 1)}…` : text;
}

export function quoted(text: string): string {
  return `"${excerpt(text)}"`;
}

export function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(3)} s`;
}

/** "1, 2 and 3" */
export function listOf(items: readonly (string | number)[]): string {
  return items.length < 2 ? items.join('') : `${items.slice(0, -1).join(', ')} and ${items.at(-1)}`;
}

/** "peer 1", or "peers 1 and 2" */
export function peersNamed(peers: readonly PeerId[]): string {
  return `${peers.length === 1 ? 'peer' : 'peers'} ${listOf(peers)}`;
}

/** "1 fault", or "2 faults" */
export function counted(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`;
}

export function capitalised(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}
