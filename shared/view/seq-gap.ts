/**
 * Explains the gap between the seqs of two adjacent rows: every log entry has a seq, but only some entries produce a
 * row.
 */
import type { Entry } from '../protocol/types.ts';
import { housekeepingAmong, type RecordFinder } from '../record/housekeeping.ts';
import { type Payload, payloadOf } from '../record/payload.ts';

/** Entries that are read to explain one gap. The rest of a longer gap counts as `other`. */
export const SEQ_GAP_READ_MAX = 200;

export type SeqGapCause =
  | 'message'
  | 'reaction'
  | 'edit'
  | 'deletion'
  | 'list'
  | 'topic'
  | 'invite'
  | 'member'
  | 'features'
  | 'election'
  | 'voters'
  | 'housekeeping'
  | 'other';

const CAUSES: Readonly<Record<Payload['kind'], SeqGapCause>> = {
  text: 'message',
  unknown: 'other',
  opaque: 'other',
  reaction: 'reaction',
  edit: 'edit',
  'link-preview': 'edit',
  'reduced-picture': 'other',
  // An erased record may have been a message of another topic or an edit; its tombstone does not say which.
  erased: 'other',
  deletion: 'deletion',
  hiding: 'deletion',
  pick: 'list',
  option: 'list',
  closing: 'list',
  schedule: 'list',
  'seat-notice': 'list',
  call: 'other',
  'topic-assignment': 'topic',
  move: 'topic',
  topic: 'topic',
  invite: 'invite',
  revocation: 'invite',
  admission: 'member',
  appointment: 'member',
  removal: 'member',
  replacement: 'member',
  retirement: 'member',
  departure: 'member',
  'member-name': 'member',
  'group-name': 'other',
  lifetime: 'other',
  'group-info': 'other',
  description: 'other',
  'member-picture': 'member',
  features: 'features',
  mailbox: 'other',
  reach: 'other',
  'mailbox-key': 'features',
  checkpoint: 'member',
  learner: 'member',
  'file-servers': 'other',
  'blob-pointer': 'other',
  browsers: 'other',
  'invite-restriction': 'other',
};

/** The number of entries per cause, in order of first occurrence. */
export type SeqGap = readonly { readonly cause: SeqGapCause; readonly times: number }[];

/** Explains a gap of `length` entries, of which `entries` were read. */
export async function explainSeqGap(
  entries: readonly Entry[],
  length: number,
  find: RecordFinder,
): Promise<SeqGap> {
  const housekeeping = await housekeepingAmong(entries, find);
  const counts = new Map<SeqGapCause, number>();
  const add = (cause: SeqGapCause, times: number): void => {
    counts.set(cause, (counts.get(cause) ?? 0) + times);
  };
  for (const entry of entries) add(housekeeping.has(entry) ? 'housekeeping' : causeOf(entry), 1);
  if (length > entries.length) add('other', length - entries.length);
  return [...counts].map(([cause, times]) => ({ cause, times }));
}

function causeOf({ body, kind }: Entry): SeqGapCause {
  if (kind === 'message') return CAUSES[payloadOf(body).kind];
  return kind === 'leader' ? 'election' : 'voters';
}
