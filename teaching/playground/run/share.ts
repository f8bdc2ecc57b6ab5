/**
 * Serialises a run for a link or a file. Imported runs are untrusted: every field is validated, and runs that would
 * block the page for minutes are refused.
 */
import * as v from 'valibot';
import { decodeUtf8, encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import { parseJson } from '../../../shared/util/parse-json.ts';
import type { PlaygroundRun } from './session.ts';

/** Peers that fit on the page. */
export const PLAYGROUND_PEERS_MAX = 9;
/** The longest run accepted: an hour of simulated time, which takes about ten seconds to simulate. */
const LONGEST_MS = 3_600_000;
const FORMAT = 'lockstep-run-1';

const time = v.pipe(v.number(), v.minValue(0), v.maxValue(LONGEST_MS));
const host = v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(PLAYGROUND_PEERS_MAX - 1));
const id = v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(PLAYGROUND_PEERS_MAX));
const text = v.pipe(v.string(), v.minLength(1), v.maxLength(200));

const act = v.variant('kind', [
  v.strictObject({ kind: v.literal('say'), host, text }),
  v.strictObject({
    kind: v.literal('crash'),
    host,
    power: v.literal(false),
    survivors: v.literal(0),
  }),
  v.strictObject({ kind: v.picklist(['start', 'pause', 'resume']), host }),
  v.strictObject({
    kind: v.literal('split'),
    sides: v.pipe(v.array(v.array(host)), v.maxLength(2)),
  }),
  v.strictObject({ kind: v.picklist(['cut', 'mend']), a: host, b: host }),
  v.strictObject({ kind: v.literal('lose'), frame: v.pipe(v.number(), v.integer()) }),
  v.strictObject({
    kind: v.literal('join'),
    id,
    seeds: v.pipe(v.array(id), v.maxLength(PLAYGROUND_PEERS_MAX)),
    name: text,
  }),
]);

const shared = v.strictObject({
  format: v.literal(FORMAT),
  at: time,
  end: v.exactOptional(time),
  run: v.strictObject({
    peers: id,
    seed: v.pipe(v.number(), v.integer(), v.minValue(0)),
    since: time,
    acts: v.pipe(v.array(v.strictObject({ at: time, act })), v.maxLength(10_000)),
    lesson: v.nullable(
      v.picklist([
        'bully',
        'back',
        'sequencer',
        'quorum',
        'loss',
        'split',
        'reunion',
        'half-cut',
        'textbook',
      ]),
    ),
  }),
});

/** A run and its initial playhead. */
export interface SharedRun {
  readonly run: PlaygroundRun;
  readonly at: number;
  /** How far the run goes; without it, up to the playhead or the last action. */
  readonly end?: number;
}

export function serializeRun({ run, at, end = at }: SharedRun): string {
  return JSON.stringify({ format: FORMAT, at, end: Math.min(end, LONGEST_MS), run });
}

/** Null if the text is not a valid run. */
export function parseRun(json: string): SharedRun | null {
  const result = v.safeParse(shared, parseJson(json));
  return result.success && isInOrder(result.output.run.acts) ? result.output : null;
}

function isInOrder(acts: readonly { readonly at: number }[]): boolean {
  return acts.every(({ at }, index) => at >= (acts[index - 1]?.at ?? 0));
}

/** Encodes a run as a URL fragment. */
export function runToHash(shared: SharedRun): string {
  const bytes = String.fromCharCode(...encodeUtf8(serializeRun(shared)));
  return `run=${btoa(bytes).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')}`;
}

/** Null for a link that has no run, or a damaged one. */
export function runFromHash(hash: string): SharedRun | null {
  const encoded = /^#?run=([\w-]+)$/.exec(hash)?.[1];
  if (encoded === undefined) return null;
  try {
    const bytes = atob(encoded.replaceAll('-', '+').replaceAll('_', '/'));
    const json = decodeUtf8(Uint8Array.from(bytes, (character) => character.charCodeAt(0)));
    return json === null ? null : parseRun(json);
  } catch {
    return null;
  }
}
