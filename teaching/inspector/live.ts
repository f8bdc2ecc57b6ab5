/** The inspector's state: a growing timeline and the playhead, which follows the present until the user seeks back. */
import { createStore } from 'zustand/vanilla';
import { DEFAULT_PLAYBACK_SPEED, playbackRateAt } from '../playground/run/playback-speed.ts';
import type { InspectorView } from '../../shared/ipc/inspector.ts';
import type { MessageId } from '../../shared/model.ts';
import { CONTROL_RECORD_SYMBOLS, type TraceEvent } from '../../shared/trace/events.ts';
import { TraceTimeline } from '../../shared/trace/timeline.ts';

export interface InspectorState {
  readonly timeline: TraceTimeline;
  /** Time of the first event that is shown. */
  readonly since: number;
  readonly at: number;
  /** Whether the playhead `at` advances to the newest event as events arrive. */
  readonly isFollowing: boolean;
  /** The selected frame. */
  readonly picked: number | null;
  /** The message whose journey is shown. */
  readonly message: MessageId | null;
}

/** Owns the inspector's store, and has the commands that change it. */
export class InspectorSession {
  readonly store;
  /** A recording is played back; it has no present to follow. */
  readonly #isRecording: boolean;
  /** A lab's diagram restarts at the first message, without the founding and the joins, unless the user has acted before. */
  #skipsSetUp: boolean;
  #isEmpty = true;

  constructor(kind: InspectorView['kind']) {
    const isRecording = kind === 'recording';
    this.#skipsSetUp = kind === 'lab';
    this.#isRecording = isRecording;
    const timeline = new TraceTimeline();
    this.store = createStore<InspectorState>(() => ({
      timeline,
      since: 0,
      at: 0,
      isFollowing: !isRecording,
      picked: null,
      message: null,
    }));
  }

  readonly append = (events: Iterable<TraceEvent>): void => {
    const { timeline, at, isFollowing, since } = this.store.getState();
    // A playhead at the end of a recording stays at the end while more is loaded.
    const isAtEnd = this.#isRecording ? at > since && at === timeline.until : isFollowing;
    const wasEmpty = this.#isEmpty;
    let first = since;
    for (const event of events) {
      if (this.#isEmpty) first = event.at;
      this.#isEmpty = false;
      if (this.#skipsSetUp && isUserMessage(event)) {
        this.#skipsSetUp = false;
        if (isFollowing) first = event.at;
      }
      timeline.apply(event);
    }
    const now = isAtEnd ? timeline.until : wasEmpty ? first : at;
    // The judge's sentences count from the start of the run.
    this.store.setState({ since: timeline.isProgram ? 0 : first, at: now });
  };

  /** Seeks to a time and stops following the present; `Infinity` returns to the present. */
  readonly go = (to: number): void => {
    if (to === Infinity) return this.follow();
    const { timeline, since } = this.store.getState();
    const at = Math.min(Math.max(to, since), timeline.until);
    this.store.setState({ at, isFollowing: false, picked: null });
  };

  follow(): void {
    this.#skipsSetUp = false;
    const { timeline } = this.store.getState();
    const isFollowing = !this.#isRecording;
    this.store.setState({ at: timeline.until, isFollowing, picked: null });
  }

  readonly toggle = (): void => {
    const { isFollowing } = this.store.getState();
    if (isFollowing || this.#isRecording) this.store.setState({ isFollowing: !isFollowing });
    else this.follow();
  };

  /** Advances a recording's playback by the elapsed wall-clock time. */
  readonly tick = (elapsedMs: number): void => {
    const { at, timeline } = this.store.getState();
    const next = at + elapsedMs * playbackRateAt(timeline, at, DEFAULT_PLAYBACK_SPEED);
    const isOver = next >= timeline.until;
    this.store.setState({ at: Math.min(next, timeline.until), isFollowing: !isOver, picked: null });
  };

  readonly stepForward = (): void => {
    const { timeline, at } = this.store.getState();
    this.go(timeline.stopAfter(at) ?? timeline.until);
  };

  readonly stepBack = (): void => {
    const { timeline, at, since } = this.store.getState();
    this.go(timeline.stopBefore(at) ?? since);
  };

  readonly choose = (messageId: MessageId): void => {
    this.store.setState({ message: messageId });
  };

  readonly pick = (picked: number): void => {
    this.store.setState({ picked, isFollowing: false });
  };
}

function isUserMessage(event: TraceEvent): boolean {
  return (
    event.kind === 'writes' && !Object.values<string>(CONTROL_RECORD_SYMBOLS).includes(event.text)
  );
}
