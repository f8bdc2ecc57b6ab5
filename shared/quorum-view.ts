/**
 * What people see of the quorum: which voters are connected, whether they suffice, who could complete them.
 * The rule itself is the protocol's (protocol/quorum.ts).
 */
import type { NodeStatus, PeerId } from './model.ts';
import { isQuorum } from './protocol/quorum.ts';

export interface QuorumView {
  /** All voters of the lists in effect, by id. */
  readonly members: readonly PeerId[];
  /** The lists of voters in effect, newest last. There are two while a change of the voters is not final. */
  readonly lists: readonly (readonly PeerId[])[];
  readonly connected: readonly PeerId[];
  readonly absent: readonly PeerId[];
  /** The connected voters are a quorum of every list in effect. */
  readonly isQuorum: boolean;
  /** Any one of these voters alone would complete the quorum. Empty when it is complete, or when one is not enough. */
  readonly anyOneOf: readonly PeerId[];
  /** Each of these voters could help to complete the quorum, alone or with others. Empty when it is complete. */
  readonly wanted: readonly PeerId[];
}

/** Whether these peers are a quorum of each list. Without a list there is no quorum. */
function isQuorumOfEach(some: readonly PeerId[], lists: readonly (readonly PeerId[])[]): boolean {
  const there = new Set(some);
  const voters = lists.map((list) => list.map((id) => ({ id })));
  return lists.length > 0 && voters.every((list) => isQuorum(list, ({ id }) => there.has(id)));
}

/** What a peer knows of the voters. */
interface Standpoint extends Pick<NodeStatus, 'id' | 'lists' | 'stale'> {
  readonly peers: readonly Pick<NodeStatus['peers'][number], 'id' | 'connected' | 'suspected'>[];
}

/** The quorum as this peer sees it. It counts itself, and each peer that it hears and does not suspect. */
export function viewQuorum(status: Standpoint): QuorumView {
  const { lists } = status;
  const heard = new Set(status.peers.filter((p) => p.connected && !p.suspected).map((p) => p.id));
  const members = ascending(new Set(lists.flat()));
  const connected = members.filter((id) => id === status.id || heard.has(id));
  const absent = members.filter((id) => !connected.includes(id));
  // A stale peer needs another voter, and then any one will do where it would be a quorum by itself (S12).
  const lacksOther = status.stale === true && connected.every((id) => id === status.id);
  const suffices = isQuorumOfEach(connected, lists);
  const complete = suffices && !lacksOther;
  return {
    members,
    lists,
    connected,
    absent,
    isQuorum: complete,
    anyOneOf: complete ? [] : absent.filter((id) => isQuorumOfEach([...connected, id], lists)),
    wanted: complete ? [] : suffices ? absent : wantedOf({ connected, absent, lists }),
  };
}

type Standing = Pick<QuorumView, 'connected' | 'absent' | 'lists'>;

function wantedOf(standing: Standing): readonly PeerId[] {
  const { absent, lists } = standing;
  // Two voters that are in the same lists, and the highest of the same lists, can help equally. So one of each
  // such kind is tried, and there are only a few kinds.
  const kindOf = (id: PeerId): string =>
    lists.map((list) => (Math.max(...list) === id ? 2 : list.includes(id) ? 1 : 0)).join(' ');
  const examples = new Map(absent.map((id) => [kindOf(id), id]));
  const helping = new Set(
    [...examples].flatMap(([each, id]) => (canHelp(id, standing) ? each : [])),
  );
  return absent.filter((id) => helping.has(kindOf(id)));
}

/** Whether there is a set of absent voters that completes the quorum together with this one, but not without it. */
function canHelp(id: PeerId, { connected, absent, lists }: Standing): boolean {
  const completes = (some: readonly PeerId[]): boolean =>
    isQuorumOfEach([...connected, ...some], lists);
  const others = absent.filter((other) => other !== id);
  // From all others, take away one after the other as long as the rest still completes the quorum with this
  // one. What is left shows whether this one is needed. With two lists the result depends on the order: one
  // voter may be enough for both lists, or two others for one list each. So the search runs from both ends.
  return [others, others.toReversed()].some((order) => {
    let beside = others;
    for (const other of order) {
      const fewer = beside.filter((one) => one !== other);
      if (completes([...fewer, id])) beside = fewer;
    }
    return completes([...beside, id]) && !completes(beside);
  });
}

function ascending(ids: Iterable<PeerId>): readonly PeerId[] {
  return [...ids].sort((a, b) => a - b);
}
