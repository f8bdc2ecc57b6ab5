/**
 * A picture that grows while somebody looks, and the moment on screen. That is the present, until somebody goes back.
 */
import { createStore } from 'zustand/vanilla';
import { USUAL_SPEED, paceAt } from '../playground/run/playback-speed.ts';
import type { MessageId } from '../../shared/model.ts';
import type { Fact } from '../../shared/trace/events.ts';
import { Picture, firstFrom } from '../../shared/trace/timeline.ts';

export interface LiveView {
  readonly picture: Picture;
  /** Changes with the picture, which is one object that grows. */
  readonly version: number;
  /** When the first fact was told. */
  readonly since: number;
  readonly at: number;
  /** The moment moves on with the present. */
  readonly isFollowing: boolean;
  /** The frame that is explained. */
  readonly picked: number | null;
  /** The message whose way somebody wants to see. */
  readonly message: MessageId | null;
}

export class Live {
  readonly store;
  /** A recording has no present to follow: it is played. */
  readonly #isRecording: boolean;

  constructor(isRecording: boolean) {
    this.#isRecording = isRecording;
    const picture = new Picture();
    this.store = createStore<LiveView>(() => ({
      picture,
      version: 0,
      since: 0,
      at: 0,
      isFollowing: !isRecording,
      picked: null,
      message: null,
    }));
  }

  readonly see = (facts: Iterable<Fact>): void => {
    const { picture, at, isFollowing, since, version } = this.store.getState();
    // Who has gone to the end of a recording stays there while more of it is read.
    const isAtEnd = this.#isRecording ? at > since && at === picture.until : isFollowing;
    let first = since;
    for (const fact of facts) {
      if (picture.version === 0) first = fact.at;
      picture.see(fact);
    }
    const now = isAtEnd ? picture.until : version === 0 ? first : at;
    this.store.setState({ version: picture.version, since: first, at: now });
  };

  /** Looks at another moment, and stays there. */
  readonly go = (to: number): void => {
    const { picture, since } = this.store.getState();
    const at = Math.min(Math.max(to, since), picture.until);
    this.store.setState({ at, isFollowing: false, picked: null });
  };

  follow(): void {
    const { picture } = this.store.getState();
    const isFollowing = !this.#isRecording;
    this.store.setState({ at: picture.until, isFollowing, picked: null });
  }

  toggle(): void {
    const { isFollowing } = this.store.getState();
    if (isFollowing || this.#isRecording) this.store.setState({ isFollowing: !isFollowing });
    else this.follow();
  }

  /** So much real time has passed while a recording is played. */
  readonly tick = (elapsedMs: number): void => {
    const { at, picture } = this.store.getState();
    const next = at + elapsedMs * paceAt(picture, at, USUAL_SPEED).rate;
    const isOver = next >= picture.until;
    this.store.setState({ at: Math.min(next, picture.until), isFollowing: !isOver, picked: null });
  };

  /** To the last time before this moment at which something happened, or the first one after it. */
  step(by: -1 | 1): void {
    const { picture, at, since } = this.store.getState();
    const { stops } = picture;
    const next =
      by === 1 ? firstFrom(stops, (stop) => stop > at) : firstFrom(stops, (stop) => stop >= at) - 1;
    this.go(stops[next] ?? (by === 1 ? picture.until : since));
  }

  readonly choose = (message: MessageId): void => {
    this.store.setState({ message });
  };

  readonly pick = (picked: number): void => {
    this.store.setState({ picked, isFollowing: false });
  };
}
