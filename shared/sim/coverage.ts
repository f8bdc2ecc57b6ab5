/**
 * Coverage counters: which situations a run has reached. The simulator's command prints them, because a run that never
 * elects a second leader proves nothing.
 */

/** Counters of one run, or the sums of many. */
export interface Coverage {
  starts: number;
  crashes: number;
  pauses: number;
  leaders: number;
  submitted: number;
  provisional: number;
  delivered: number;
  reads: number;
  traps: number;
  joined: number;
  left: number;
  /** Permanent departures. */
  departed: number;
  removed: number;
  /** Forks after the permanent loss of a quorum. */
  wentOn: number;
  restored: number;
  /** Old copies that rejoined as a new voter. */
  cameBack: number;
  refused: number;
  /** Peers that changed their id after a clash. */
  moved: number;
  deadLinks: number;
  /** Frames injected by Byzantine peers. */
  lies: number;
  /** False refusals by Byzantine peers. */
  falseRefusals: number;
  /** Runs in which an honest peer followed a Byzantine peer's fork. */
  tookAlong: number;
  /** Times that a Byzantine peer returned under a new identity. */
  cameAgain: number;
  /** Envelopes read, envelopes forged, and messages from the mail that lacked their predecessors. */
  mail: number;
  forgedMail: number;
  detached: number;
  /** Runs in which a host got every final entry without a connection. */
  neverMet: number;
  /** Learners that joined, froze and were erased. */
  learners: number;
  frozen: number;
  erased: number;
}

export function emptyCoverage(): Coverage {
  return {
    starts: 0,
    crashes: 0,
    pauses: 0,
    leaders: 0,
    submitted: 0,
    provisional: 0,
    delivered: 0,
    reads: 0,
    traps: 0,
    joined: 0,
    left: 0,
    departed: 0,
    removed: 0,
    wentOn: 0,
    restored: 0,
    cameBack: 0,
    refused: 0,
    moved: 0,
    deadLinks: 0,
    lies: 0,
    falseRefusals: 0,
    tookAlong: 0,
    cameAgain: 0,
    mail: 0,
    forgedMail: 0,
    detached: 0,
    neverMet: 0,
    learners: 0,
    frozen: 0,
    erased: 0,
  };
}

/** Adds the counters of one run to `sum`. */
export function addCoverage(sum: Coverage, run: Coverage): void {
  for (const name of Object.keys(sum) as (keyof Coverage)[]) sum[name] += run[name];
}
