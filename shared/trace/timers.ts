/** The timers of a judged program, from its trace. */
import type { PeerId } from '../model.ts';
import type { TraceEvent } from './events.ts';

export interface WaitingTimer {
  readonly name: string;
  readonly setAt: number;
  readonly due: number;
}

/** What an answer does to a timer. `replaced`: one of that name was waiting. */
export type TimerChange =
  | { readonly kind: 'set' | 'replaced'; readonly name: string; readonly delayMs: number }
  | { readonly kind: 'cancelled'; readonly name: string };

export class TimerTracker {
  readonly #waiting = new Map<PeerId, Map<string, WaitingTimer>>();

  /** The timers that wait after the last event, the next one first. */
  waitingAt(peer: PeerId): readonly WaitingTimer[] {
    return [...(this.#waiting.get(peer)?.values() ?? [])].sort((a, b) => a.due - b.due);
  }

  /** Returns the change if the program itself has made it. */
  apply(event: TraceEvent): TimerChange | null {
    if (event.kind === 'ends') this.#waiting.delete(event.peer);
    if (!('timer' in event)) return null;
    const { at, peer, timer: name } = event;
    const timers = this.#waiting.get(peer) ?? new Map<string, WaitingTimer>();
    this.#waiting.set(peer, timers);
    const wasWaiting = timers.delete(name);
    if (event.kind !== 'sets-timer')
      return event.kind === 'wakes' ? null : { kind: 'cancelled', name };
    timers.set(name, { name, setAt: at, due: event.due });
    return { kind: wasWaiting ? 'replaced' : 'set', name, delayMs: event.due - at };
  }
}
