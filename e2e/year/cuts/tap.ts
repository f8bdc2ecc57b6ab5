/** What a tap is made of. This file and the lists of taps load nothing of the host, so that a unit test can read them. */
import { describeAlone } from '../../../renderer/store/alone.ts';
import type { ChatState } from '../../../renderer/store/chat-state.ts';
import { type Args, type RequestName, REQUESTS } from '../../../shared/ipc/requests.ts';
import { isLive } from '../../../shared/model.ts';
import type { Visit } from './visit.ts';
import type { Scene } from './worlds.ts';

/**
 * Ada is the admin of "Club", and Ben and Cleo are its members.
 * - `phones`: three phones on two public relays. One app is open at a time.
 * - `browser`: the same, but the tapped phone has a browser's late writes.
 * - `laptops`: Ada and Ben have laptops, which are connected during the tap. Cleo has a phone.
 * - `server`: three phones, and a club server that stays up.
 */
export const WORLDS = ['phones', 'browser', 'laptops', 'server'] as const;
export type World = (typeof WORLDS)[number];

/** One request. Its arguments come from the earlier requests of the same visit, which are not cut. */
type Request = {
  [Name in RequestName]: {
    readonly request: Name;
    readonly args: (visit: Visit) => Args<Name> | Promise<Args<Name>>;
  };
}[RequestName];

/** With a null `request`, the tap is the app's start. */
export type Tap = (Request | { readonly request: null }) & {
  /** It consumes a draft, and the user types on. */
  readonly isTyped?: true;
  /** A person, or a device such as `Ben.phone2`. */
  readonly by: string;
  /** By default `phones`. */
  readonly worlds?: readonly World[];
  /** The devices that are open meanwhile, besides the laptops. */
  readonly beside?: readonly string[];
  /** Those who look afterwards. By default all. */
  readonly witnesses?: readonly string[];
  /** What happens before. Taps with the same function share its result. */
  readonly prepare?: (scene: Scene) => Promise<unknown>;
  /** Whether the screen tells the user that she may go. By default: the request is answered, and nothing is owed. */
  readonly looksDone?: (screen: ChatState) => boolean;
  /** The answer promises nothing, as in a dialog that goes on to show progress: until it looks done, a kill may leave nothing. */
  readonly isAcceptedWhenDone?: true;
  /** A fact that the product keeps on purpose from a tap that was not accepted. */
  readonly mayLeave?: string;
  /** Another member rings the phones if the tapped app is gone. */
  readonly isRungFor?: true;
  /** It sends two things that each ring. */
  readonly ringsTwice?: true;
  /** Offline, the device has no mailbox afterwards. So the others learn of it only when they meet the device, as the screen must say. */
  readonly endsMail?: true;
  /** No recovery file from before it can apply: the person has no group yet, or the tap is about her devices and files. */
  readonly hasNoFile?: true;
  /** What others do afterwards to bring the tap's effect to light. `answer` is undefined if the window has not got it. */
  readonly probe?: (scene: Scene, answer: unknown) => Promise<unknown>;
};

/** The screen accepts it at once, and the renderer's journal carries it. */
export function isJournalled({ request }: Tap): boolean {
  return request !== null && REQUESTS[request].effect === 'journalled';
}

/** The screen says that a write has failed. */
export function isWarning({ app }: ChatState): boolean {
  return app.unsaved !== undefined || app.groups.some(({ phase }) => phase === 'ended');
}

/** The screen says that nobody is reached, and why. */
export function isAlone({ status }: ChatState): boolean {
  return status !== null && !status.peers.some(isLive) && describeAlone(status) !== '';
}

/** The screen says “Still sending: keep this open”, or that something is not saved, or that a departure waits. */
export function isOwing({ app }: ChatState): boolean {
  return (app.owed ?? app.unsaved ?? app.leaving) !== undefined;
}
