/**
 * Advances the commit index and delivers the newly final entries, in order and without gaps (G2). The caller guarantees
 * that those entries are committed and equal to the group's (G1).
 */
import { assert } from '../../util/assert.ts';
import { applyHeldAddresses } from '../membership/addresses.ts';
import { saveKnownPeer } from '../membership/known-peers.ts';
import { trackFirstVote, onNewestVoterSetFinal } from '../membership/membership.ts';
import { deliver, disconnect, markAddressesDirty, markStatusDirty, write } from '../output.ts';
import { newestVoterSet, type ReplicaState } from '../state.ts';
import { EPOCH_ZERO, type Entry } from '../types.ts';
import { decodeVoters } from '../wire/codec.ts';
import { writable } from '../writable.ts';
import { dropProvisionalPositions, lookupFloor } from './ordering-state.ts';

/** Advances the commit index to `seq`, which must be in this log, and delivers the entries up to it. */
export function commitTo(s: ReplicaState, seq: number): void {
  if (seq <= s.commitIndex) return;
  assert(seq <= s.log.last.seq, 'the commit index never passes the end of the log');
  const entries = s.log.slice(s.commitIndex + 1, seq);
  writable(s).commitIndex = seq;
  write(s, { kind: 'commit', seq }, false);
  deliver(s, entries);
  dropProvisionalPositions(s, entries);
  for (const entry of entries) if (entry.kind === 'voters') onVoterSetFinal(s, entry);
  const { tailEntries, tailEntriesForLaggards, tailBytes } = s.config;
  const entriesToCache = hasLaggingFollower(s) ? tailEntriesForLaggards : tailEntries;
  s.log.trim(Math.min(seq, lookupFloor(s)), { entries: entriesToCache, bytes: tailBytes });
}

/** This peer is the leader, and a connected follower is catching up by FETCH. */
function hasLaggingFollower({ role, peers }: ReplicaState): boolean {
  if (role.kind !== 'leading') return false;
  for (const [id, { lagging }] of role.progress) {
    if (lagging && peers.get(id)?.isTransportOpen === true) return true;
  }
  return false;
}

/** Applies a final voter set: permanently binds its ids to their keys. */
function onVoterSetFinal(s: ReplicaState, entry: Entry): void {
  const decoded = decodeVoters(entry.body);
  assert(decoded.ok, 'a voters entry was checked before it was appended');
  for (const member of decoded.value) {
    const known = s.knownPeers.get(member.key);
    if (known?.bound !== true) trackFirstVote(s, member.key, decoded.value);
    // If the key has a new id, its promise is reset: that belonged to the old id (S11).
    const { nonce, promised } =
      known?.member.id === member.id ? known : { nonce: 0, promised: EPOCH_ZERO };
    // Only old entries have addresses, and any other source is newer.
    const address = known?.member.address || member.address;
    saveKnownPeer(s, { member: { ...member, address }, bound: true, promised, nonce });
    const linked = s.peers.get(member.id);
    if (linked?.isTransportOpen === true && linked.key !== member.key) {
      // Another key connected under this id before the binding was known here.
      disconnect(s, member.id, 'ID_TAKEN');
    }
  }
  applyHeldAddresses(s);
  markAddressesDirty(s);
  markStatusDirty(s);
  if (newestVoterSet(s)?.seq === entry.seq) onNewestVoterSetFinal(s);
}
