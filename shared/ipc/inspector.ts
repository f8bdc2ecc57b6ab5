/**
 * The IPC contract of the inspector, lab and recording windows. Such a window can read trace events, save them, and
 * control the lab's peers. It has no other access to the app.
 */
import type { Language } from '../i18n/texts.ts';
import type { MessageId } from '../model.ts';
import type { TraceEvent } from '../trace/events.ts';
import type { Inferred } from '../util/inferred.ts';
import type { labAction } from './lab-action.ts';

export type LabAction = Inferred<typeof labAction>;

export const SCENARIOS = [
  'leader-dies',
  'reunion',
  'all-write',
  'late-joiner',
  'flapping',
  'last-standing',
  'one-seat',
] as const;

/** Maximum peers in a lab, which starts with three. */
export const LAB_PEERS_MAX = 10;

export type Scenario = (typeof SCENARIOS)[number];

/** A window's initial state. */
export interface InspectorView {
  readonly kind: 'inspector' | 'lab' | 'recording';
  readonly language: Language;
  /** The group's name. */
  readonly title: string;
  /** Whether the lab can pause a peer. False on Windows, which has no way to pause a process. */
  readonly canPause: boolean;
  /** The trace events so far. */
  readonly facts: readonly TraceEvent[];
  /**
   * The content of a recording file, otherwise null. It is untrusted, so the sandboxed renderer parses it and not the
   * main process.
   */
  readonly recording: string | null;
  /** The message to follow through the trace. */
  readonly message: MessageId | null;
}

/** What the preload exposes as `window.lockstepInspector`. */
export interface InspectorBridge {
  readonly getView: () => Promise<InspectorView>;
  readonly act: (act: LabAction) => Promise<void>;
  /** Saves the trace through a save dialog, as a recording that the playground can also open. */
  readonly save: () => Promise<void>;
  /** Lets the user pick a recording, and opens it in a new window. */
  readonly open: () => Promise<void>;
  readonly onTraceEvents: (listener: (facts: readonly TraceEvent[]) => void) => void;
  /** Subscribes to the user's requests to follow a message. */
  readonly onMessage: (listener: (messageId: MessageId) => void) => void;
}

export const INSPECTOR_CHANNELS = {
  getView: 'sight-view',
  act: 'sight-act',
  save: 'sight-save',
  open: 'sight-open',
  facts: 'sight-facts',
  message: 'sight-message',
} as const;
