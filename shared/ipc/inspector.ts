/**
 * The contract of a window that shows the protocol of real peers at work. Such a window can look, save what it saw, and
 * in a lab do things to peers. It can reach nothing else of the app.
 */
import type { MessageId, PeerId } from '../model.ts';
import type { Fact, WayState } from '../trace/events.ts';
import type { Language } from '../i18n/texts.ts';

/** What can be done to the peers of a lab. */
export type LabAct =
  | { readonly kind: 'say'; readonly peer: PeerId; readonly text: string }
  /** `cross`: to the other side of a split network, or back. */
  | { readonly kind: 'kill' | 'start' | 'pause' | 'resume' | 'cross'; readonly peer: PeerId }
  /** What `from` says reaches `to` like this from now on; the way back is another one. */
  | { readonly kind: 'treat'; readonly from: PeerId; readonly to: PeerId; readonly how: WayState }
  /** Somebody new joins the group. */
  | { readonly kind: 'join' }
  | { readonly kind: 'play'; readonly scenario: Scenario };

export const SCENARIOS = [
  'leader-dies',
  'reunion',
  'all-write',
  'late-joiner',
  'flapping',
  'last-standing',
  'one-seat',
] as const;

/** People that a lab has at most. It begins with three. */
export const LAB_PEERS_MAX = 10;

export type Scenario = (typeof SCENARIOS)[number];

/** What a window shows. */
export interface SightView {
  readonly kind: 'inspector' | 'lab' | 'recording';
  readonly language: Language;
  /** What the group is called. */
  readonly title: string;
  /** Windows has no way to pause a process. */
  readonly canPause: boolean;
  /** Everything that was seen already. */
  readonly facts: readonly Fact[];
  /** What stands in the file of a recording, else null. Anybody may have made it, so the page reads it, and not the app. */
  readonly recording: string | null;
  /** The message whose way somebody wants to see. */
  readonly message: MessageId | null;
}

/** What the preload exposes as `window.lockstepSight`. */
export interface SightBridge {
  readonly look: () => Promise<SightView>;
  readonly act: (act: LabAct) => Promise<void>;
  /** Asks where to, and saves everything that was seen, for the playground and for others. */
  readonly save: () => Promise<void>;
  /** Asks for a recording, and shows it in a window of its own. */
  readonly open: () => Promise<void>;
  readonly onFacts: (listener: (facts: readonly Fact[]) => void) => void;
  /** Somebody wants to see the way of this message. */
  readonly onMessage: (listener: (message: MessageId) => void) => void;
}

export const SIGHT_CHANNELS = {
  look: 'sight-look',
  act: 'sight-act',
  save: 'sight-save',
  open: 'sight-open',
  facts: 'sight-facts',
  message: 'sight-message',
} as const;
