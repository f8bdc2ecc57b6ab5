/** The parts of a program's turn that its sentences need in every language. */
import type { PeerId } from '../../shared/model.ts';
import type { Turn } from '../../shared/trace/program.ts';
import type { TracedFrame } from '../../shared/trace/timeline.ts';

/** Maps a peer id to its display name. */
export type NameOf = (id: number) => string;

/** A failure in the page's language. */
export interface FailureText {
  readonly sentence: string;
  /** The judge's diagnosis of a program that has not kept to the lines. It is English. */
  readonly diagnosis?: string;
}

/** Empty if the message has no type. */
export function typeOf({ content }: TracedFrame): string {
  return content.kind === 'foreign' ? content.type : '';
}

/** The types that a turn sends, each with its receivers. */
export function receiversByType({ sent }: Turn): readonly (readonly [string, readonly PeerId[]])[] {
  const receivers = new Map<string, Set<PeerId>>();
  for (const frame of sent)
    receivers.set(typeOf(frame), (receivers.get(typeOf(frame)) ?? new Set<PeerId>()).add(frame.to));
  return [...receivers].map(([type, ids]) => [type, [...ids]]);
}
