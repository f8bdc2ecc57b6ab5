/** What an interactive terminal shows of the log: the conversation, and changes of membership by name. */
import type { MemberDevice } from '../../../shared/model.ts';
import type { Entry } from '../../../shared/protocol/types.ts';
import { type Payload, payloadOf } from '../../../shared/record/payload.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import type { TerminalNames } from './member-names.ts';
import { isHole } from '../../../shared/holes/holes.ts';
import { isExpiredForm } from '../../../shared/record/expiry.ts';

/** Records that say nothing to a reader, or that another line reports. */
const BOOKKEEPING: ReadonlySet<Payload['kind']> = new Set([
  'admission',
  'blob-pointer',
  'checkpoint',
  'features',
  'invite',
  'learner',
  'mailbox-key',
  'member-name',
  'opaque',
  'reduced-picture',
  'removal',
  'revocation',
  'topic-assignment',
]);

export function isBookkeeping({ kind }: Payload): boolean {
  return BOOKKEEPING.has(kind);
}

export type ChatView =
  | { readonly kind: 'hidden' }
  /** The same line as in the log. */
  | { readonly kind: 'entry' }
  | { readonly kind: 'notice'; readonly text: string };

export const HIDDEN: ChatView = { kind: 'hidden' };
export const ENTRY: ChatView = { kind: 'entry' };

export function chatViewOf(
  entry: Entry,
  peer: Peer,
  members: readonly MemberDevice[],
  names: TerminalNames,
): ChatView {
  if (isHole(entry)) return ENTRY;
  const { author, id, seq } = entry;
  const payload = entry.kind === 'message' ? payloadOf(entry.body) : null;
  const joined = members.filter((member) => hasJoinedAt(member, entry, payload));
  if (joined.length > 0) {
    const who = joined.map(({ key }) => names.ofKey(key)).join(', ');
    return notice(`${who} ${seq === 1 ? 'started the group' : 'joined'}`);
  }
  if (payload === null || isExpiredForm(entry.body)) return HIDDEN;
  const by = names.ofKey(author);
  switch (payload.kind) {
    case 'member-name':
      // A device also announces a name that has not changed.
      return members.some(({ nameSeq }) => nameSeq === seq) ? ENTRY : HIDDEN;
    case 'removal':
      return peer.rulingsFrom(seq).removals.includes(id)
        ? notice(`${by} removed ${names.ofKey(payload.who)}`)
        : HIDDEN;
    case 'departure':
      return peer.rulingsFrom(seq).deviceOnlyDepartures.has(seq)
        ? notice(`a device of ${by} has left`)
        : ENTRY;
    default:
      return isBookkeeping(payload) ? HIDDEN : ENTRY;
  }
}

function hasJoinedAt(
  member: MemberDevice,
  { author, seq }: Entry,
  payload: Payload | null,
): boolean {
  if (member.person !== undefined) return false;
  // A computer that joins by mail enters no voter set. Its admitter publishes its name with its mail keys.
  if (member.joinSeq === undefined && payload?.kind === 'mailbox-key')
    return author !== member.key && payload.keys?.member.key === member.key;
  // A browser's `joinSeq` is its admission, but only the record after that has its name.
  return member.learner === true
    ? payload?.kind === 'learner' && payload.member.key === member.key
    : member.joinSeq === seq;
}

function notice(text: string): ChatView {
  return { kind: 'notice', text };
}
