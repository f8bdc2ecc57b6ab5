/**
 * Moving the commit mark and delivering what it newly covers, in order and without gaps (G2). The caller has made
 * sure that the entries up to there are final and equal to the group's (G1). This file draws the consequences.
 */
import { assert } from '../../assert.ts';
import { decodeVoters } from '../wire/codec.ts';
import { remember } from '../membership/known-peers.ts';
import { noteFirstVote, onNewestListFinal } from '../membership/membership.ts';
import { forgetPlacesOf, lookupFloor } from './ordering.ts';
import { deliver, disconnect, noteAddressChange, noteStatusChange, write } from '../output.ts';
import { type State, newestList } from '../state.ts';
import { EPOCH_ZERO, type Entry, type Seq } from '../types.ts';

/** Moves the mark up to `seq`, which is in this log, and delivers the entries on the way. */
export function moveMark(s: State, seq: number): void {
  if (seq <= s.mark) return;
  assert(seq <= s.log.last.seq, 'the mark never passes the end of the log');
  const entries = s.log.slice(s.mark + 1, seq);
  (s as { mark: Seq }).mark = seq;
  write(s, { kind: 'mark', seq }, false);
  deliver(s, entries);
  forgetPlacesOf(s, entries);
  for (const entry of entries) if (entry.kind === 'voters') onListFinal(s, entry);
  const { tailEntries, tailEntriesForLaggards, tailBytes } = s.config;
  const kept = hasLaggard(s) ? tailEntriesForLaggards : tailEntries;
  s.log.trim(Math.min(seq, lookupFloor(s)), { entries: kept, bytes: tailBytes });
}

/** This peer leads, and somebody fetches what it lacks to come close to the end. */
function hasLaggard({ role, peers }: State): boolean {
  if (role.kind !== 'leading') return false;
  for (const [id, { lagging }] of role.progress) {
    if (lagging && peers.get(id)?.linked === true) return true;
  }
  return false;
}

/** A list of voters is final: its ids are bound to their keys for good, and its addresses are known. */
function onListFinal(s: State, entry: Entry): void {
  const decoded = decodeVoters(entry.body);
  assert(decoded.ok, 'a voters entry was checked before it was appended');
  for (const member of decoded.value) {
    const known = s.known.get(member.key);
    if (known?.bound !== true) noteFirstVote(s, member.key, decoded.value);
    // What it has promised under another id binds only the vote that it had there (S11).
    const { nonce, promised } =
      known?.member.id === member.id ? known : { nonce: 0, promised: EPOCH_ZERO };
    remember(s, { member, bound: true, promised, nonce });
    const linked = s.peers.get(member.id);
    if (linked?.linked === true && linked.key !== member.key) {
      // Another peer took the id before anybody here knew whose it is.
      disconnect(s, member.id, 'ID_TAKEN');
    }
  }
  noteAddressChange(s);
  noteStatusChange(s);
  if (newestList(s)?.seq === entry.seq) onNewestListFinal(s);
}
