/**
 * Coverage counters: which situations a run has reached. The simulator's command prints them, because a run that never
 * elects a second leader proves nothing.
 */

/** Counters of one run, or the sums of many. */
export class Coverage {
  starts = 0;
  crashes = 0;
  pauses = 0;
  leaders = 0;
  submitted = 0;
  provisional = 0;
  delivered = 0;
  reads = 0;
  traps = 0;
  joined = 0;
  left = 0;
  /** Permanent departures. */
  departed = 0;
  removed = 0;
  /** Forks after the permanent loss of a quorum. */
  wentOn = 0;
  restored = 0;
  /** Old copies that rejoined as a new voter. */
  cameBack = 0;
  refused = 0;
  /** Peers that changed their id after a clash. */
  moved = 0;
  deadConnections = 0;
  /** Frames injected by Byzantine peers. */
  lies = 0;
  /** False refusals by Byzantine peers. */
  falseRefusals = 0;
  /** Runs in which an honest peer followed a Byzantine peer's fork. */
  followedByzantineFork = 0;
  /** Times that a Byzantine peer returned under a new identity. */
  sybilRejoins = 0;
  /** Envelopes read, envelopes forged, and messages from the mail that lacked their predecessors. */
  mail = 0;
  forgedMail = 0;
  detached = 0;
  /** Runs in which a host got every final entry without a connection. */
  convergedByMailOnly = 0;
  /** Learners that joined, froze and were erased. */
  learners = 0;
  frozen = 0;
  erased = 0;
}

export function addCoverage(sum: Coverage, run: Coverage): void {
  for (const name of Object.keys(sum) as (keyof Coverage)[]) sum[name] += run[name];
}
