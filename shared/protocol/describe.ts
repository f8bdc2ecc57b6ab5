/**
 * Formats frames, entries and states as stable one-line text for protocol scripts, logs and the simulator. The text
 * names peers, epochs and log positions but never message content or keys, so it is safe to log. Nothing parses it.
 */
import type { ReplicaStatus } from '../model.ts';
import { assertNever } from '../util/assert.ts';
import type { VoterIds, LogSummary, ProtocolFrame, ProvisionalRun } from './frames.ts';
import type { CoreEvent, Inspection, WriteOp } from './ready.ts';
import { type Entry, type Epoch, type MessageId, type Position, compareEpochs } from './types.ts';
import { decodeVoters } from './wire/codec.ts';

/** Formats a message id; protocol scripts substitute their own message names. */
export type NameOf = (id: MessageId) => string;

/** The last digits of an id: enough to tell messages of one run apart. */
export function shortId(id: MessageId): string {
  return `…${id.slice(-6)}`;
}

/** `e4.3`: epoch number 4, led by peer 3. */
export function describeEpoch({ number, leader }: Epoch): string {
  return `e${number}.${leader}`;
}

/** `7@e4.3`: seq 7, whose entry is of epoch 4 led by peer 3. */
export function describePosition({ seq, epoch }: Position): string {
  return `${seq}@${describeEpoch(epoch)}`;
}

/** An entry's content: a message by name, a voter set by its ids, or `leader`. */
export function describeContent(entry: Entry, nameOf: NameOf = shortId): string {
  switch (entry.kind) {
    case 'message':
      return nameOf(entry.id);
    case 'leader':
      return `leader-${entry.epoch.leader}`;
    case 'voters': {
      const voterSet = decodeVoters(entry.body);
      return voterSet.ok ? `voters[${ids(voterSet.value)}]` : 'voters[?]';
    }
    default:
      return assertNever(entry.kind, 'entry kind');
  }
}

/** `7@e4.3 m1`. */
export function describeEntry(entry: Entry, nameOf: NameOf = shortId): string {
  return `${describePosition(entry)} ${describeContent(entry, nameOf)}`;
}

/**
 * Consecutive entries in runs of one epoch: `e4.3: 7 m1, 8 m2; e5.2: 9 leader-2`. With more than `max`
 * entries the middle is counted instead.
 */
export function describeEntries(
  entries: readonly Entry[],
  nameOf: NameOf = shortId,
  max = 8,
): string {
  if (entries.length > max) {
    const half = Math.floor(max / 2);
    const head = describeEntries(entries.slice(0, half), nameOf, max);
    const tail = describeEntries(entries.slice(-half), nameOf, max);
    return `${head} (… ${entries.length - 2 * half} more …) ${tail}`;
  }
  let text = '';
  let epoch: Epoch | null = null;
  for (const entry of entries) {
    const isSameEpoch = epoch !== null && compareEpochs(epoch, entry.epoch) === 0;
    if (isSameEpoch) text += ', ';
    else text += `${epoch === null ? '' : '; '}${describeEpoch(entry.epoch)}: `;
    text += `${entry.seq} ${describeContent(entry, nameOf)}`;
    ({ epoch } = entry);
  }
  return text;
}

/** One line for a frame: its kind, then its significant fields. */
export function describeFrame(frame: ProtocolFrame, nameOf: NameOf = shortId): string {
  const details = describeDetails(frame, nameOf);
  return details === '' ? frame.kind : `${frame.kind} ${details}`;
}

function describeDetails(frame: ProtocolFrame, nameOf: NameOf): string {
  switch (frame.kind) {
    case 'heartbeat': {
      const { leader, established, epoch, last, commitIndex, hears, synchronising } = frame;
      const state = established ? describeEpoch(epoch) : 'provisional';
      const role = leader === null ? 'no leader' : `leader ${leader} ${state}`;
      const sync = synchronising === null ? '' : ` synchronising ${synchronising}`;
      const leaving = frame.leaving ? ' leaving' : '';
      const { purpose, about } = frame.testimony;
      const asks = purpose === 'report' ? '' : `, ${purpose} on ${about}`;
      return `${role}, ${describePosition(last)} final ${commitIndex}, hears ${hears.join(' ')}${sync}${leaving}${asks}`;
    }
    case 'election':
      return `round ${frame.round}, ${describePosition(frame.last)} of [${ids(frame.voterSet)}]`;
    case 'answer':
      return `round ${frame.round}`;
    case 'support':
      return `round ${frame.round}, ${describeLogSummary(frame)}`;
    case 'refuse':
      return `round ${frame.round}, for ${frame.leader}`;
    case 'prepare':
      return describeEpoch(frame.epoch);
    case 'promise':
      return `${describeEpoch(frame.epoch)}, ${describeLogSummary(frame)}`;
    case 'reject': {
      const { epoch, promised, leader } = frame;
      const why = leader === null ? `promised ${describeEpoch(promised)}` : `for ${leader}`;
      return `${describeEpoch(epoch)}, ${why}`;
    }
    case 'coordinator': {
      const { lead } = frame;
      return lead.kind === 'established' ? describeEpoch(lead.epoch) : describeRun(lead.run);
    }
    case 'submit':
      return names(
        frame.messages.map(({ id }) => id),
        nameOf,
      );
    case 'offer':
    case 'want':
      return names(frame.ids, nameOf);
    case 'accept': {
      const { epoch, prev, entries, commitIndex } = frame;
      const what = entries.length === 0 ? 'nothing' : describeEntries(entries, nameOf);
      return `${describeEpoch(epoch)} after ${describePosition(prev)}: ${what} (final ${commitIndex})`;
    }
    case 'ack':
      return `${describeEpoch(frame.epoch)} up to ${frame.seq}`;
    case 'behind':
      return `${describeEpoch(frame.epoch)} last ${describePosition(frame.last)} final ${frame.commitIndex}`;
    case 'tentative': {
      const { run, from, messages } = frame;
      const what = names(
        messages.map(({ id }) => id),
        nameOf,
      );
      return `${describeRun(run)} from ${from}: ${what}`;
    }
    case 'fetch': {
      const { after, epoch } = frame;
      return `after ${describePosition(after)}${epoch === null ? '' : ` as ${describeEpoch(epoch)}`}`;
    }
    case 'entries': {
      const { matched, prev, entries, commitIndex } = frame;
      if (!matched) return `no match at ${describePosition(prev)} (final ${commitIndex})`;
      const what = entries.length === 0 ? 'nothing' : describeEntries(entries, nameOf);
      return `after ${describePosition(prev)}: ${what} (final ${commitIndex})`;
    }
    case 'join':
      return String(frame.member.id);
    case 'join-refused':
      return frame.code;
    case 'leave':
      return '';
    case 'addresses':
      return ids(frame.members);
    default:
      return assertNever(frame, 'message');
  }
}

/** `3#1`: the first provisional run of peer 3's process. */
export function describeRun(run: ProvisionalRun): string {
  return `run ${run.leader}#${run.counter}`;
}

function describeLogSummary({ last, commitIndex, voterSets }: LogSummary): string {
  return `${describePosition(last)} final ${commitIndex} of ${describeVoterSets(voterSets)}`;
}

function describeVoterSets(voterSets: readonly VoterIds[]): string {
  return voterSets.map((voterSet) => `[${ids(voterSet)}]`).join('+') || 'no list';
}

/** `leads e4.3`, `follows 3 e4.3`, `follows 3 provisionally`, `no leader` … */
export function describeRole({ role }: Pick<Inspection, 'role'>): string {
  switch (role.kind) {
    case 'leaderless':
      return 'no leader';
    case 'following': {
      const via = role.via === null ? '' : ` through ${role.via}`;
      return `follows ${role.leader} ${describeEpoch(role.epoch)}${via}`;
    }
    case 'following-provisionally':
      return `follows ${role.leader} provisionally`;
    case 'leading':
      return `leads ${describeEpoch(role.epoch)}`;
    case 'leading-provisionally':
      return 'leads provisionally';
    default:
      return assertNever(role, 'role');
  }
}

/**
 * One line for a replica: role, promise (if above the last entry's epoch), end of the log, commit index, pending
 * messages (`2:m1` has provisional position 2) and the active voter sets (two during joint consensus).
 */
export function describeReplica(inspection: Inspection, nameOf: NameOf = shortId): string {
  const { promised, last, commitIndex, voterSets } = inspection;
  const newest = voterSets.at(-1);
  const inEffect =
    newest !== undefined && newest.seq <= commitIndex ? [newest] : voterSets.slice(-2);
  const above =
    compareEpochs(promised, last.epoch) > 0 ? `, promised ${describeEpoch(promised)}` : '';
  const waiting = names([...inspection.pending], (id) => {
    const position = inspection.provisionalPosition(id);
    return position === null ? nameOf(id) : `${position}:${nameOf(id)}`;
  });
  return [
    `${describeRole(inspection)}${above}`,
    `log ${describePosition(last)} final ${commitIndex}`,
    ...(waiting === '' ? [] : [`pending ${waiting}`]),
    `of ${describeVoterSets(inEffect.map(({ voters }) => voters))}`,
  ].join(', ');
}

export function describeStatus(status: ReplicaStatus): string {
  const { role, leader, established, epoch, voters, commit, pendingCount, peers, leadWait } =
    status;
  const lead = leader === null ? 'none' : `${leader}${established ? '' : ' (provisional)'}`;
  const suspects = peers.filter(({ suspected }) => suspected).map(({ id }) => id);
  const flags =
    (status.synchronising ? ', synchronising' : '') +
    (status.diverged ? ', diverged' : '') +
    (status.stale ? ', stale' : '') +
    (suspects.length > 0 ? `, suspects ${suspects.join(' ')}` : '') +
    (leadWait ? `, ${leadWait.id} waits: ${leadWait.cause}` : '') +
    (leadWait?.cause === 'unstable' ? `, breaks ${leadWait.breaks}` : '');
  return (
    `${role}, leader ${lead}, epoch ${epoch.join('.')}, final ${commit}, ` +
    `pending ${pendingCount}, voters ${voters.join(' ')}${flags}`
  );
}

export function describeEvent(event: CoreEvent, nameOf: NameOf = shortId): string {
  switch (event.kind) {
    case 'durable':
      return `durable ${nameOf(event.message.id)}`;
    case 'provisional':
      return `provisional ${event.provisionalSeq} ${nameOf(event.message.id)}`;
    case 'mailed':
      return `mailed ${nameOf(event.message.id)}`;
    case 'detached':
      return `detached ${event.messages.map(({ id }) => nameOf(id)).join(' ')}`;
    case 'progress':
      return `progress ${event.at} of ${event.target}`;
    case 'became-voter':
    case 'left':
      return event.kind;
    case 'join-refused':
      return `join refused: ${event.code}`;
    case 'diverged':
      return `differs from ${event.peer} at ${event.seq}${event.stopped ? ', stopped' : ''}`;
    default:
      return assertNever(event, 'event');
  }
}

export function describeWriteOp(op: WriteOp, nameOf: NameOf = shortId): string {
  switch (op.kind) {
    case 'cut':
      return `cut after ${op.after}`;
    case 'append':
      return `append ${describeEntries(op.entries, nameOf)}`;
    case 'add-pending': {
      const which = op.messages.map(({ id }) => id);
      return `add to pending, ${op.at}: ${names(which, nameOf)}`;
    }
    case 'promise':
      return `promise ${describeEpoch(op.epoch)}`;
    case 'commit':
      return `final ${op.seq}`;
    case 'last-own':
      return `last own ${nameOf(op.id)}`;
    case 'known-peer':
      return `know ${op.peer.member.id}${op.peer.bound ? ' bound' : ''}`;
    default:
      return assertNever(op, 'write');
  }
}

function names(list: readonly MessageId[], nameOf: NameOf): string {
  const max = 12;
  const shown = list.slice(0, max).map(nameOf).join(' ');
  return list.length > max ? `${shown} … ${list.length} in all` : shown;
}

function ids(list: readonly { readonly id: number }[]): string {
  return list.map(({ id }) => id).join(' ');
}
