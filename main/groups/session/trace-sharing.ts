/**
 * Routes one group's protocol trace events. The user's inspector gets this peer's events and those of members who have
 * opted in to sharing. If the user has opted in, members with an open inspector get this peer's events.
 */
import { runtime, type Timer } from '#platform/runtime';
import type { PeerId, PeerKey } from '../../../shared/model.ts';
import type { TraceFrame } from '../../../shared/protocol/ephemeral.ts';
import type { ReportedTraceEvent } from '../../../shared/trace/events.ts';
import { parseNodeTraceEvents } from '../../../shared/trace/recording.ts';
import type { Peer, PeerTraceListener } from '../../peer/assembly/peer.ts';
import { monotonicNow } from '../../util/clock.ts';

/** Interval at which a watching member renews its subscription. */
const RENEW_MS = 3_000;
/** A subscription expires after this long without renewal. */
const SUBSCRIPTION_MS = 8_000;
/** Interval at which trace events are sent to watching members. */
const SEND_MS = 250;
/** Characters per batch; a frame holds at most 256 KiB. */
const BATCH_CHARS_MAX = 60_000;
/** Cap on unsent events; a person could not follow more. */
const UNSENT_MAX = 5_000;
/** Log entries in the initial state that a new subscriber gets. */
const LOG_MAX = 30;
/** A member that sends no events for this long counts as no longer sharing. */
const SHARING_EXPIRY_MS = 2_000;
/**
 * Cap on the characters that members can send to one inspector, which holds them in memory. An honest member needs
 * hours to reach it.
 */
const RECEIVED_CHARS_MAX = 64_000_000;

type TracedPeer = Pick<Peer, 'sendEphemeral' | 'status' | 'setTraceListener'>;

export interface TraceSharingDeps {
  readonly isAllowed: () => boolean;
  /** {@link TraceSharing.traceSubscribers} has changed. */
  readonly onSubscribersChanged: () => void;
}

export class TraceSharing {
  readonly #deps: TraceSharingDeps;
  #peer: TracedPeer | null = null;
  /** The user's inspector window. */
  #inspector: PeerTraceListener | null = null;
  #renewTimer: Timer | null = null;
  /** Watching members, each with its expiry timer. */
  readonly #subscribers = new Map<PeerKey, Timer>();
  #unsent: ReportedTraceEvent[] = [];
  #sendTimer: Timer | null = null;
  /** An upper bound on how far each member's clock is behind this one, milliseconds. */
  readonly #clockLags = new Map<PeerKey, number>();
  /** Characters received since the inspector was opened. */
  #receivedChars = 0;
  /** Members that are currently sharing, each with its expiry timer. */
  readonly #sharing = new Map<PeerId, Timer>();

  constructor(deps: TraceSharingDeps) {
    this.#deps = deps;
  }

  /** Whether any other member is sharing its trace. */
  get isShared(): boolean {
    return this.#sharing.size > 0;
  }

  /** The members that currently receive this peer's trace. */
  get traceSubscribers(): readonly PeerKey[] {
    return this.#deps.isAllowed() ? [...this.#subscribers.keys()] : [];
  }

  /** Sets the group's running peer; null if there is none. */
  attach(peer: TracedPeer | null): void {
    this.#peer = peer;
    this.#updateTracing('everybody');
  }

  /** Subscribes the inspector to trace events; null unsubscribes. */
  setTraceListener(listener: PeerTraceListener | null): void {
    this.#inspector = listener;
    this.#receivedChars = 0;
    this.#clockLags.clear();
    if (this.#renewTimer !== null) clearInterval(this.#renewTimer);
    this.#renewTimer =
      listener === null ? null : setInterval(() => this.#subscribe(true), RENEW_MS);
    this.#subscribe(listener !== null);
    this.#updateTracing('window');
  }

  applySettings(): void {
    this.#updateTracing('members');
    this.#deps.onSubscribersChanged();
  }

  /** Handles a member's subscription or batch of events. */
  receive(device: PeerKey, frame: TraceFrame): void {
    if (frame.kind === 'trace-events') this.#onBatch(device, frame);
    else this.#onSubscription(device, frame.isSubscribed);
  }

  #subscribe(isSubscribed: boolean): void {
    this.#peer?.sendEphemeral({ kind: 'trace-subscribe', isSubscribed });
  }

  #onSubscription(device: PeerKey, isSubscribed: boolean): void {
    const timer = this.#subscribers.get(device);
    clearTimeout(timer);
    if (isSubscribed) {
      const stop = (): void => this.#onSubscription(device, false);
      this.#subscribers.set(device, runtime.unref(setTimeout(stop, SUBSCRIPTION_MS)));
    } else this.#subscribers.delete(device);
    if ((timer === undefined) !== isSubscribed) return;
    this.#updateTracing('members');
    this.#deps.onSubscribersChanged();
  }

  /**
   * Resubscribes to the peer when the watchers change. The peer then emits its initial state, which is not passed to the inspector
   * if only the subscribed members changed.
   */
  #updateTracing(changed: 'window' | 'members' | 'everybody'): void {
    const isShared = this.traceSubscribers.length > 0;
    this.#unsent = [];
    if (this.#sendTimer !== null) clearInterval(this.#sendTimer);
    this.#sendTimer = isShared ? setInterval(() => this.#sendBatch(), SEND_MS) : null;
    if (this.#inspector === null && !isShared) {
      this.#peer?.setTraceListener(null);
      return;
    }
    let isInitialState = true;
    this.#peer?.setTraceListener((events) => {
      if (!isInitialState || changed !== 'members') this.#inspector?.(events);
      if (isShared) this.#unsent.push(...events.map(shortened));
    });
    isInitialState = false;
  }

  /** Sends watching members as many queued events as fit into a frame. */
  #sendBatch(): void {
    const peer = this.#peer;
    if (peer === null || this.#unsent.length === 0) return;
    const lines: string[] = [];
    let chars = 0;
    for (const event of this.#unsent) {
      const line = JSON.stringify(event);
      chars += line.length + 1;
      if (chars > BATCH_CHARS_MAX) break;
      lines.push(line);
    }
    this.#unsent = this.#unsent.slice(lines.length).slice(-UNSENT_MAX);
    const eventsJson = `[${lines.join()}]`;
    for (const { id, key } of peer.status().peers) {
      if (this.#subscribers.has(key))
        peer.sendEphemeral({ kind: 'trace-events', at: monotonicNow(), eventsJson }, id);
    }
  }

  /**
   * Passes a member's events to the inspector in local time. The fastest frame so far gives the best estimate of the
   * clock offset.
   */
  #onBatch(
    device: PeerKey,
    { at, eventsJson }: Extract<TraceFrame, { kind: 'trace-events' }>,
  ): void {
    const id = this.#peer?.status().peers.find(({ key }) => key === device)?.id ?? null;
    if (this.#inspector === null || id === null || this.#receivedChars > RECEIVED_CHARS_MAX) return;
    this.#receivedChars += eventsJson.length;
    const now = monotonicNow();
    const behind = Math.min(now - at, this.#clockLags.get(device) ?? Infinity);
    this.#clockLags.set(device, behind);
    const events = parseNodeTraceEvents(eventsJson) ?? [];
    // A member may report only its own events.
    const own = events.filter(({ peer }) => peer === id);
    // Clamped to now: the inspector would hold back an event from the future.
    this.#inspector(own.map((event) => ({ ...event, at: Math.min(event.at + behind, now) })));
    clearTimeout(this.#sharing.get(id));
    this.#sharing.set(
      id,
      runtime.unref(setTimeout(() => this.#expireSharing(id), SHARING_EXPIRY_MS)),
    );
  }

  #expireSharing(id: PeerId): void {
    this.#sharing.delete(id);
    this.#inspector?.([{ at: monotonicNow(), peer: id, kind: 'hushes' }]);
  }
}

function shortened(event: ReportedTraceEvent): ReportedTraceEvent {
  return event.kind === 'begins' ? { ...event, log: event.log.slice(-LOG_MAX) } : event;
}
