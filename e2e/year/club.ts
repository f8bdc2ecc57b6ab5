/** What has really happened in the club. The checkers compare the windows with it. */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Logger } from '../../main/util/logger.ts';
import type { ChatState } from '../../renderer/store/chat-state.ts';
import type { NewRecoveryFile } from '../../shared/ipc/recovery.ts';
import type { MessageId, PeerKey, PersonKey, Seq } from '../../shared/model.ts';
import { p256 } from '@noble/curves/nist.js';
import type { PushTarget } from '../../shared/push/subscription.ts';
import { RETENTION_MS } from '../../shared/mailbox/state.ts';
import { DAY_MS } from '../../shared/util/durations.ts';
import type { DeviceName } from './events.ts';
import type { App, Machine } from './app.ts';
import { elapsedMs, fastForward, skip } from '../host/clock.ts';
import { relayAt, RELAYS, SERVER_RELAY } from './services.ts';
import { Server, SERVER_NAME } from './server.ts';
import { Restores } from './restores.ts';

/** The days until a takeover is offered to an admin, and to any member if no admin is active. */
export const STALL_DAYS = { admin: 7, member: 30 };

/** The second group, which some members are added to. */
export const COMMITTEE = 'Committee';

export interface Person {
  /** An heir takes the earlier person's. */
  name: string;
  key: PersonKey | null;
  standing: 'asking' | 'declined' | 'member' | 'left' | 'removed';
  /** Removed by the retirement of all devices, which then forget their groups. */
  isLockedOut?: true;
  isAdmin: boolean;
  appointedBy: Person | null;
  /** The time of the last text, milliseconds since 1970. */
  wroteAt: number;
  recoveryFile: (NewRecoveryFile & { readonly madeOn: Device }) | null;
}

export interface Device extends Machine {
  readonly name: DeviceName;
  readonly owner: Person;
  /** `new` until it has first agreed with the others. A device that is `gone` is not opened, unless it is found or excluded. */
  stage: 'new' | 'settled' | 'gone';
  /** Its key in the club. */
  key: PeerKey | null;
  /** Another device has retired it, in all groups and chats. */
  isRetired: boolean;
  /** It has been opened since it was lost and excluded. */
  wasSwitchedOn: boolean;
  /** Null while the app is closed. */
  app: App | null;
  /** What its window last showed of the club. */
  screen: ChatState | null;
  /** Every text that it has ever shown. */
  readonly seen: Set<string>;
  /** The texts whose files it has loaded, and the ids of the pictures. */
  readonly loaded: Set<string>;
  /** The final rows that it has shown since its user last agreed to a fork, or to the group's order. */
  readonly numbers: Map<Seq, MessageId>;
  /** The ids of the messages that it has shown as deleted, and the keys of the people shown as removed. */
  readonly shownAsGone: Set<string>;
  /** The end of its last whole visit while a relay was up, milliseconds since 1970. */
  visitedAt: number;
  /** It has crashed since, so it may hold texts that it has not shown. */
  hasCrashed: boolean;
  /** Its user has chosen the group's order, and the window still shows the divergence. */
  isRepairing: boolean;
}

interface Text {
  readonly text: string;
  readonly from: Device;
  /** The devices that must show it at their next visit. */
  readonly dueAt: Set<Device>;
  /** The devices that the author's window showed as removed or retired. */
  readonly secretFrom: readonly Device[];
  wasSent: boolean;
  /** Milliseconds since 1970. */
  readonly at: number;
  /** By its author's clock, and by the timer that the author's window showed; Infinity if it stays. */
  readonly expiresAt: number;
  /** Its only copy may have gone with a restore. */
  mayBeLost: boolean;
  /** The record that deletes it. */
  deletion: MessageId | null;
}

/** A text in a chat of two or the committee, or the caption of a file, with the devices that must get it. */
interface Addressed {
  readonly text: string;
  readonly to: readonly Device[];
  readonly secretFrom?: readonly Device[];
}

interface Picture {
  readonly message: MessageId;
  readonly bytes: Uint8Array;
  readonly by: Person;
  /** Null for the club's own. */
  readonly of: Person | null;
}

/** A voter or the last admin has gone, and the club has not settled since. */
interface Vacancy {
  readonly kind: 'planned' | 'lost';
  readonly owner: Person;
  /** The device on which a person has tapped the takeover. */
  takenBy: Device | null;
}

export class Club {
  readonly people = new Map<string, Person>();
  readonly devices = new Map<DeviceName, Device>();
  readonly texts: Text[] = [];
  readonly directTexts: Addressed[] = [];
  readonly files: Addressed[] = [];
  readonly pictures: Picture[] = [];
  /** Each violation with the day on which it first showed. */
  readonly violations = new Map<string, string>();
  inviteLink: string | null = null;
  /** The maker of that link; null once it has ended. */
  inviter: Device | null = null;
  list: MessageId | null = null;
  /** Whether a person has last taken or given up a seat, by `name option`. */
  readonly picks = new Map<string, boolean | 'unknown'>();
  /** The seq up to which a person was seen in a waiting line, by `name option`. */
  readonly waitingSince = new Map<string, number>();
  /** Until the club has settled: where the person whom an heir replaces stood on each option, from 0. */
  readonly inheritedPlaces: {
    readonly heir: Person;
    readonly option: number;
    readonly place: number;
  }[] = [];
  /** The two people of each chat. */
  readonly chats: (readonly Person[])[] = [];
  readonly committee = new Set<Person>();
  /** The list is an event, which was last moved to this time; null if that move may be void. */
  eventStart: number | null = null;
  /** The seconds after which new messages disappear; 0 if they stay. */
  lifetime = 0;
  /** The records that were pending on a device when it was retired. */
  readonly mayBeVoid = new Set<MessageId>();
  vacancy: Vacancy | null = null;
  /** The devices whose users may be asked once to follow a fork. */
  readonly mayAskToFollow = new Set<Device>();
  readonly restores = new Restores();
  server: Server | null = null;
  /** The relays that were down or have lost mail since the club last settled. */
  readonly failedRelays = new Set<string>();
  isLogged: boolean;
  readonly #folder: string;

  constructor(folder: string, isLogged: boolean) {
    this.#folder = folder;
    this.isLogged = isLogged;
  }

  /** The members' devices that are in use. */
  get active(): readonly Device[] {
    return [...this.devices.values()].filter(
      ({ owner, stage }) => stage !== 'gone' && owner.standing === 'member',
    );
  }

  get hasActiveAdmin(): boolean {
    return this.active.some(({ owner }) => owner.isAdmin);
  }

  /** Whether no admin can visit, and none has written lately. */
  get isWithoutAdmin(): boolean {
    const since = Date.now() - STALL_DAYS.member * DAY_MS;
    return (
      !this.hasActiveAdmin &&
      [...this.people.values()].every(
        ({ isAdmin, standing, wroteAt }) => !isAdmin || standing !== 'member' || wroteAt <= since,
      )
    );
  }

  get #relays(): readonly string[] {
    return this.server === null ? RELAYS : [SERVER_RELAY];
  }

  get hasRelayUp(): boolean {
    return this.#relays.some((url) => !relayAt(url).isGone);
  }

  get isMailReliable(): boolean {
    return this.#relays.some((url) => !this.failedRelays.has(url));
  }

  startServer(): Promise<void> {
    this.server ??= new Server(join(this.#folder, SERVER_NAME), this.#loggerOf(SERVER_NAME));
    return this.server.start();
  }

  /** Lets time pass while all apps are closed. */
  async pass(ms: number): Promise<void> {
    await (this.server?.isUp === true ? fastForward(ms) : skip(ms));
    for (const { at, dueAt } of this.texts) if (Date.now() - at >= RETENTION_MS) dueAt.clear();
  }

  /** Creates the person at the first mention. */
  person(name: string): Person {
    const person = this.people.get(name) ?? {
      name,
      key: null,
      standing: 'member',
      isAdmin: false,
      appointedBy: null,
      wroteAt: 0,
      recoveryFile: null,
    };
    this.people.set(name, person);
    return person;
  }

  /** Creates the device at the first mention. */
  device(name: DeviceName): Device {
    const known = this.devices.get(name);
    if (known !== undefined) return known;
    const kind = name.includes('.phone') ? 'phone' : 'laptop';
    const device: Device = {
      name,
      kind,
      isServed: kind === 'phone' && this.server !== null,
      servedGroup: () => this.server?.origin,
      owner: this.person(name.slice(0, name.indexOf('.'))),
      folder: join(this.#folder, name),
      host: `192.0.2.${this.devices.size + 1}`,
      logger: this.#loggerOf(name),
      pushTarget: kind === 'phone' ? pushTargetOf(name) : null,
      pushed: [],
      stage: 'new',
      key: null,
      isRetired: false,
      wasSwitchedOn: false,
      app: null,
      screen: null,
      seen: new Set(),
      loaded: new Set(),
      numbers: new Map(),
      shownAsGone: new Set(),
      visitedAt: 0,
      hasCrashed: false,
      isRepairing: false,
    };
    mkdirSync(device.folder);
    this.devices.set(name, device);
    return device;
  }

  report(...violations: readonly string[]): void {
    for (const violation of violations.filter((text) => !this.violations.has(text))) {
      this.violations.set(violation, today());
      this.log(`VIOLATION ${violation}`);
    }
  }

  log(line: string): void {
    if (this.isLogged)
      console.log(`${today()} ${new Date(Date.now()).toISOString().slice(11, 23)} ${line}`);
  }

  #loggerOf(name: string): Logger {
    const write: Logger['info'] = (event, fields = {}) =>
      this.log(`    ${name} ${event} ${JSON.stringify(fields)}`);
    const debug: Logger['debug'] = (event, fields) => {
      // A closed app is dialled every second.
      if (event !== 'not-reached') write(event, fields);
    };
    return { debug, info: write, warn: write, error: write };
  }
}

/** The devices that this one's window shows as removed or retired. */
export function excludedAt(club: Club, { screen }: Device): readonly Device[] {
  const excluded = screen?.status?.members.filter((member) => member.excluded === true) ?? [];
  return [...club.devices.values()].filter(({ key }) => excluded.some((one) => one.key === key));
}

export function today(): string {
  return `day ${Math.floor(elapsedMs() / DAY_MS)}`;
}

function pushTargetOf(name: string): PushTarget {
  const key = (bytes: number): string => Buffer.alloc(bytes, 4).toString('base64url');
  return {
    endpoint: `https://push.test/${name}`,
    p256dh: Buffer.from(p256.getPublicKey(Buffer.alloc(32, 4), false)).toString('base64url'),
    auth: key(16),
    vapidKey: key(32),
  };
}
