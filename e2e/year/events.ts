/** What can happen to a club. A story is a list of these events, and a seed draws one. */

/** The owner and the kind of a device, as in `Ada.phone` or `Ada.laptop2`. */
export type DeviceName = `${string}.${'laptop' | 'phone'}${string}`;

/** What a person does during one visit on the device `on`. `who` is a person's name. */
export type Action = {
  readonly on: DeviceName;
  /** The devices that are open meanwhile. */
  readonly beside?: readonly DeviceName[];
  /** The clocks of the open devices are this many days ahead during the visit, or behind. The relays keep the true time. */
  readonly clockDays?: number;
} &
  /** Starts the club, with the mailbox and an event with seats. If a server runs, joins it as the first admin. */
  (
    | { readonly kind: 'found' }
    | { readonly kind: 'visit' | 'write' | 'send-file' | 'move-event' }
    | { readonly kind: 'set-picture'; readonly of: 'self' | 'group' }
    /** Deletes the newest plain text from this device, if there is one. */
    | { readonly kind: 'delete' }
    /** An admin lets new messages disappear after so many days; 0 ends that. */
    | { readonly kind: 'set-timer'; readonly days: number }
    /** Makes the club work from anywhere. */
    | { readonly kind: 'say-yes' }
    /** Writes more than a welcome can hold. */
    | { readonly kind: 'write-much' }
    /** Forks without an offer, as a terminal can. */
    | { readonly kind: 'go-on' }
    /** Writes a text that must ring every other member's phone. */
    | { readonly kind: 'ring' }
    /** Takes a seat, or gives it up. */
    | { readonly kind: 'pick'; readonly option: number }
    /** Makes an invite that doesn't expire. */
    | { readonly kind: 'invite'; readonly asks?: true }
    /** Takes back the newest link that asks. */
    | { readonly kind: 'revoke' }
    /** Uses the newest invite, which asks. */
    | { readonly kind: 'ask' }
    | { readonly kind: 'answer'; readonly who: string; readonly isAccepted: boolean }
    /** A visit of an applicant who is not let in. */
    | { readonly kind: 'kept-out'; readonly approval: 'declined' | 'ended' }
    /** Uses the newest invite: by mail, or while the laptop `meets` is open. */
    | { readonly kind: 'join'; readonly meets?: DeviceName }
    /** `meet`: both laptops are open, and `device` quits first. */
    | { readonly kind: 'link' | 'retire' | 'meet'; readonly device: DeviceName }
    /** Retires this device while its replacement is open. */
    | { readonly kind: 'retire-self'; readonly device: DeviceName }
    | { readonly kind: 'make-admin' | 'dismiss' | 'remove' | 'chat'; readonly who: string }
    | { readonly kind: 'save-recovery-file' | 'recover' }
    /** `successor` is the answer if the dialog asks for one. */
    | { readonly kind: 'leave'; readonly successor: string }
  );

/** The app is killed `ms` after its start, or after it has accepted a text. */
export interface Crash {
  readonly kind: 'crash';
  readonly device: DeviceName;
  readonly after: 'start' | 'write';
  readonly ms: number;
}

export interface CopyEvent {
  readonly kind: 'copy-folder' | 'restore-folder' | 'back-up' | 'restore-backup';
  readonly device: DeviceName;
}

/** The club server's relay and file server share its fate. */
export interface ServerEvent {
  readonly kind: 'server';
  readonly does: 'start' | 'stop' | 'crash' | 'back-up' | 'restore';
}

/** About one of the two public relays. */
export interface RelayEvent {
  readonly kind: 'relay';
  readonly index: 0 | 1;
  readonly does: 'stop' | 'lose-mail';
}

export type YearEvent =
  | Action
  | Crash
  | CopyEvent
  | ServerEvent
  | RelayEvent
  /** The server is lost for good, and the admin on `device` moves the club to a fresh one. */
  | { readonly kind: 'move-club'; readonly device: DeviceName }
  /** As `move-club`, but the fresh server dies once it has accepted. The admin waits for over a week, or chooses the public relays. */
  | {
      readonly kind: 'move-fails';
      readonly device: DeviceName;
      readonly admin: 'waits' | 'chooses-relays';
    }
  /** The user of `device` starts the committee with these contacts, or adds them to it, and writes there. They accept at their next visit. */
  | { readonly kind: 'add'; readonly device: DeviceName; readonly people: readonly string[] }
  /** The admin on `device` locks out `who`, and confirms the member `heir` as that person. From then on the heir is called `who`. */
  | {
      readonly kind: 'bring-back';
      readonly device: DeviceName;
      readonly who: string;
      readonly heir: string;
    }
  /** The user of `device` makes a weekly event, and a year passes. */
  | { readonly kind: 'train'; readonly device: DeviceName }
  | { readonly kind: 'lose' | 'find'; readonly device: DeviceName }
  /** Each home and hotel is a network of its own. A hotel blocks UDP, and its guests go home before the club settles. */
  | {
      readonly kind: 'carry';
      readonly device: DeviceName;
      readonly to: 'office' | 'home' | 'hotel';
    }
  /** No device is opened for this long. */
  | { readonly kind: 'pass'; readonly days: number }
  /** Outages end. A few rounds of visits follow, after which all checkers must hold. It takes weeks if a voter is lost. Lost devices that are excluded by then are switched on once. */
  | { readonly kind: 'settle' };

export const SETTLE: YearEvent = { kind: 'settle' };

/** A club whose members have all joined by mail, or through its server. */
export function founding(
  founder: DeviceName,
  ...others: readonly DeviceName[]
): readonly YearEvent[] {
  return [
    { kind: 'found', on: founder },
    { kind: 'invite', on: founder },
    ...others.map((on): YearEvent => ({ kind: 'join', on })),
    SETTLE,
  ];
}
