/**
 * Turns the replica's inputs and outputs into the trace events of shared/trace, for the inspector. It sees only this
 * peer's end of each frame, has no side effects, and exists only while a trace listener is set.
 */
import { truncateToLength } from '../../../shared/markup/truncate.ts';
import type { PeerInfo, ReplicaStatus } from '../../../shared/model.ts';
import type { Input, Ready } from '../../../shared/protocol/ready.ts';
import type { Replica } from '../../../shared/protocol/replica.ts';
import type { Entry } from '../../../shared/protocol/types.ts';
import { payloadOf } from '../../../shared/record/payload.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { CONTROL_RECORD_SYMBOLS, type ReportedTraceEvent } from '../../../shared/trace/events.ts';
import {
  traceStart,
  HEALTH_SAMPLE_MS,
  traceHealth,
  tracedStatusOf,
  traceTurn,
} from '../../../shared/trace/instrument.ts';
import { monotonicNow } from '../../util/clock.ts';

/** Receives the trace events of one turn. */
export type PeerTraceListener = (events: readonly ReportedTraceEvent[]) => void;

/** The most committed entries in the initial snapshot; a diagram can't show more. */
const LOG_MAX = 200;

/** When and where an event happened. */
type Stamp = Pick<ReportedTraceEvent, 'at' | 'peer'>;

interface TracerDeps {
  /** A function, because the id may change until it is bound. */
  readonly self: () => PeerInfo;
  /** Adds the members' newest names. */
  readonly extendStatus: (status: ReplicaStatus) => PeerStatus;
  readonly onTrace: PeerTraceListener;
}

export class Tracer {
  readonly #deps: TracerDeps;
  #lastMembersJson = '';
  #replica: Replica | null = null;
  #nextHealthAt = 0;

  constructor(deps: TracerDeps) {
    this.#deps = deps;
  }

  /** Emits a snapshot of the current state. */
  begin(replica: Replica): void {
    this.#replica = replica;
    const inspection = replica.inspect();
    const log: Entry[] = [];
    const first = Math.max(
      inspection.tailFrom,
      Math.min(inspection.commitIndex + 1, inspection.last.seq - LOG_MAX),
    );
    for (let seq = first; seq <= inspection.last.seq; seq++) {
      const entry = inspection.entryAt(seq);
      if (entry !== undefined) log.push(entry);
    }
    const pending = [...inspection.pending].flatMap((id) => inspection.pendingMessage(id) ?? []);
    const self = this.#deps.self();
    const stamp = { at: monotonicNow(), peer: self.id };
    const status = replica.status();
    const { commitIndex } = inspection;
    this.#deps.onTrace([
      { ...stamp, ...traceStart(self, { log, commitIndex, pending }, shortLabelOf) },
      ...this.#memberListEvents(status, stamp),
      { ...stamp, kind: 'stands', standing: tracedStatusOf(status) },
    ]);
  }

  /** Traces one turn of the replica. */
  trace(inputs: readonly Input[], ready: Ready): void {
    const stamp = { at: monotonicNow(), peer: this.#deps.self().id };
    const events = traceTurn(stamp, { inputs, ready }, shortLabelOf);
    const memberEvents = ready.status === null ? [] : this.#memberListEvents(ready.status, stamp);
    const all = [...memberEvents, ...events, ...this.#healthEvents(stamp)];
    if (all.length > 0) this.#deps.onTrace(all);
  }

  /** The failure detector's state, throttled. */
  #healthEvents(stamp: Stamp): readonly ReportedTraceEvent[] {
    if (this.#replica === null || stamp.at < this.#nextHealthAt) return [];
    this.#nextHealthAt = stamp.at + HEALTH_SAMPLE_MS;
    return [{ ...stamp, ...traceHealth(this.#replica.status()) }];
  }

  /** The member list, if it has changed. */
  #memberListEvents(status: ReplicaStatus, stamp: Stamp): readonly ReportedTraceEvent[] {
    const { members } = this.#deps.extendStatus(status);
    const tracedMembers = members.map(({ id, key, name }) => ({ id, key, name }));
    const text = JSON.stringify(tracedMembers);
    if (text === this.#lastMembersJson) return [];
    this.#lastMembersJson = text;
    return [{ ...stamp, kind: 'knows', members: tracedMembers }];
  }
}

/** The maximum length of a diagram label, in characters. */
const LABEL_LENGTH_MAX = 200;

function shortLabelOf(body: Uint8Array): string {
  const text = labelOf(body);
  return text.length > LABEL_LENGTH_MAX ? `${truncateToLength(text, LABEL_LENGTH_MAX)}…` : text;
}

/** A record's label in a diagram. A record without a text gets a symbol, which needs no translation. */
function labelOf(body: Uint8Array): string {
  const payload = payloadOf(body);
  switch (payload.kind) {
    case 'text':
      return payload.text;
    case 'edit':
      return `✎ ${payload.text}`;
    case 'reaction':
      return payload.emoji;
    case 'link-preview':
      return `🔗 ${payload.preview.title}`;
    case 'member-name':
    case 'group-name':
      return `☺ ${payload.name}`;
    case 'deletion':
    case 'hiding':
      return '✕';
    case 'pick':
      return `${payload.isOn ? '☑' : '☐'} ${payload.option}`;
    case 'departure':
      return '👋';
    case 'invite':
    case 'revocation':
    case 'admission':
    case 'removal':
    case 'features':
      return CONTROL_RECORD_SYMBOLS[payload.kind];
    default:
      return '…';
  }
}
