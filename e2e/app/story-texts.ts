/** Sentences of the story panel in the playground, the lab and the inspector, built by their catalogue. */
import { teachingEnglish } from '../../teaching/i18n/en.ts';
import type { NarrativeContent } from '../../shared/trace/narrative.ts';
import { ANY, ANY_NUMBER, like } from './text-patterns.ts';

const nameOf = (id: number): string => teachingEnglish.names[id - 1] ?? ANY;
const idOf = (name: string): number => teachingEnglish.names.indexOf(name) + 1;
const told = (event: NarrativeContent): string => teachingEnglish.tell(event, nameOf);

/** The label of an election frame. */
export const MAY_I_LEAD = teachingEnglish.frameLabel({ kind: 'election' }, nameOf);

/** Any message is final because three of five peers have stored it. */
export const QUORUM_STORED = like(
  told({ kind: 'final', peer: 0, holders: [0, 0, 0], voters: 5, messages: withAnySeq(ANY) }),
);

function withAnySeq(text: string): readonly { seq: number; text: string }[] {
  return [{ seq: ANY_NUMBER, text }];
}

export function wrote(name: string, text: string): string {
  return told({ kind: 'wrote', peer: idOf(name), text });
}

export function crashed(name: string): string {
  return told({ kind: 'ended', peer: idOf(name), how: 'crashed', unsaved: [] });
}

export function began(name: string): string {
  return told({ kind: 'began', peer: idOf(name) });
}

export function supported(supporter: string, candidate: string): string {
  return told({ kind: 'prepared', peer: idOf(candidate), supporters: [idOf(supporter)] });
}

export function lostElection(from: string, to: string): string {
  return told({ kind: 'lost', from: idOf(from), to: idOf(to), content: { kind: 'election' } });
}

export function numbered(leader: string, text: string): RegExp {
  return like(told({ kind: 'numbered', peer: idOf(leader), messages: withAnySeq(text) }));
}

/** The sentence from a follower's view, which does not know which peers have stored the message. */
export function becameFinal(text: string): RegExp {
  return like(told({ kind: 'final', peer: 0, holders: [], voters: 0, messages: withAnySeq(text) }));
}
