/** What the chat and the media layer know of calls. */
import * as v from 'valibot';
import type { CallEnding, PartnerView } from '../calls/call-machine.ts';
import { SDP_LENGTH_MAX } from '../calls/call-note.ts';
import type { GroupRef, Settings } from './contract.ts';
import { mediaDevice } from './schemas.ts';

/** Why the media layer could not begin or go on. */
const MEDIA_FAILURES = ['refused', 'unsupported', 'crashed'] as const;

export type CallProblem = CallEnding | (typeof MEDIA_FAILURES)[number] | 'confined' | 'other-call';

export interface CallsView {
  /** The group whose call this device is in. */
  readonly own: GroupRef | null;
  /** The chats of two that ring. A muted one `isSilent`. */
  readonly rings: readonly { readonly group: GroupRef; readonly isSilent: boolean }[];
  /** The groups' calls that the user can join. */
  readonly ongoing: readonly { readonly group: GroupRef; readonly names: readonly string[] }[];
  /** Shown until the user dismisses it or selects another group, another call begins, or it is no longer true. */
  readonly problem: { readonly group: GroupRef; readonly kind: CallProblem } | null;
  /** See {@link CallSession.asksAsTerminal}. */
  readonly asksAsTerminal?: true;
}

export interface CallPartner extends PartnerView {
  readonly name: string;
  readonly colour: number;
}

/** The call that this device is in. */
export interface CallSession {
  /** Grows with each change. */
  readonly version: number;
  readonly group: GroupRef;
  readonly title: string;
  /** The other person of a chat of two has not answered yet. */
  readonly isCalling: boolean;
  /** The user has answered or joined a call, and not begun one. */
  readonly isJoining: boolean;
  readonly partners: readonly CallPartner[];
  readonly devices: NonNullable<Settings['callDevices']>;
  /** macOS applies the permissions of the terminal in which the app was started. */
  readonly asksAsTerminal: boolean;
}

/** A window or screen that the user can show. */
export interface ScreenSource {
  readonly id: string;
  readonly name: string;
  /** A `data:` URL; empty if the system gives none. */
  readonly preview: string;
}

const link = v.pipe(v.string(), v.maxLength(256));

export const callReport = v.variant('kind', [
  /** The microphone is open, or the user takes part without one. */
  v.strictObject({ kind: v.literal('ready') }),
  v.strictObject({ kind: v.literal('failed'), failure: v.picklist(MEDIA_FAILURES) }),
  v.strictObject({
    kind: v.literal('described'),
    link,
    sdp: v.pipe(v.string(), v.maxLength(SDP_LENGTH_MAX)),
  }),
  /** The link's negotiation has failed. `why` is for the diagnostic log. */
  v.strictObject({ kind: v.literal('error'), link, why: v.pipe(v.string(), v.maxLength(256)) }),
  /** The user has chosen a device. The default one has an empty id. */
  v.strictObject({ kind: v.literal('chosen'), device: mediaDevice }),
  v.strictObject({ kind: v.picklist(['up', 'down', 'goodbye']), link }),
]);

export type CallReport = v.InferOutput<typeof callReport>;
