/**
 * One seeded run of the model of recovery. People write, join, leave, are removed and dismissed, votes move, and backups and snapshots
 * come back, while devices meet in any company or visit the mailbox alone. Then everybody returns, and takes what is offered. The model
 * drives the peer's own reducer and stance (shared/recovery/).
 */
import { APP_FOUNDER_ID, type PeerKey } from '../../model.ts';
import { rivalsOf } from '../../recovery/recovery.ts';
import { soleVoterOf, stallOf } from '../../succession.ts';
import { must } from '../../util/assert.ts';
import { DAY_MS, HOUR_MS } from '../../util/durations.ts';
import { Random } from '../../util/random.ts';
import { checkRecords, checkWaiting, demand, type Restore, unrestOf } from './checkers.ts';
import { Device, type Disk, EMPTY_DISK, type World } from './device.ts';
import { connect, Consensus, type Letter, letterOf, read, talk } from './exchange.ts';
import {
  endOf,
  type Fork,
  FOUNDER,
  foundedLog,
  isAdminIn,
  isMemberIn,
  type Log,
} from './history.ts';

const STEPS = 32;
const NAMES = ['Ben', 'Cleo', 'Dan', 'Eva', 'Finn'];
/** A session that lasts this many rounds has come to rest, or never will. */
const ROUNDS_MAX = 60;
/** Everybody is online once a day for this long, which outlasts every wait. */
const ENDING_DAYS = 20;
const FORK_IDS = 2 ** 40;
/** The lowest id, as in the README's first commands, or one above every joining peer's. */
const TYPED_FOUNDER_IDS = [1, 9_999];

/** What sets a group and its people apart. */
export interface Traits {
  readonly hasTypedIds: boolean;
  /** Members who are no admins fork at any time, as `go-on` lets them. */
  readonly membersFork: boolean;
  /** Admins who are offered a fork take it before they hear of each other's. */
  readonly adminsTapAtOnce: boolean;
}

/** From a stream of their own, so that a seed has the same schedule whether its traits are drawn or given. */
function traitsOf(seed: number): Traits {
  const random = new Random(seed + 2 ** 30);
  return {
    hasTypedIds: random.chance(0.35),
    membersFork: random.chance(0.4),
    adminsTapAtOnce: random.chance(0.5),
  };
}

/** The kinds of step, each repeated according to its weight. */
const STEP_KINDS = Object.entries({ meet: 8, visit: 6, copy: 4, restore: 3, pass: 3 }).flatMap(
  ([kind, weight]) => Array.from({ length: weight }, () => kind),
);

type Offer = 'come along' | 'keep this order' | 'use the group’s order' | 'take over';

/** In the order in which people take them at the end: a tap that makes a fork comes before those that it would make void. */
const OFFERS: readonly Offer[] = [
  'come along',
  'keep this order',
  'use the group’s order',
  'take over',
];

function isFork(offer: Offer | null): boolean {
  return offer === 'keep this order' || offer === 'take over';
}

export interface RecoveryOutcome {
  /** The broken property; null if all have held. */
  readonly failure: string | null;
  /** Coverage counters. */
  readonly restores: number;
  readonly taps: Readonly<Record<Offer, number>>;
}

interface Copy {
  readonly device: Device;
  readonly disk: Disk;
  readonly at: number;
}

class Schedule implements World {
  now = 1_000 * DAY_MS;
  readonly hasMailbox: boolean;
  readonly hasTypedIds: boolean;
  readonly log: (line: string) => void;
  readonly restores: Restore[] = [];
  readonly taps = Object.fromEntries(OFFERS.map((offer) => [offer, 0])) as Record<Offer, number>;
  readonly #random: Random;
  readonly #traits: Traits;
  /** How often a device gives up its vote when it goes offline. */
  readonly #quitsCleanly: number;
  /** The devices whose disks are copied. */
  readonly #unlucky: readonly PeerKey[];
  /** The highest id first. */
  readonly #all: Device[] = [];
  readonly #letters = new Map<Device, Letter>();
  readonly #copies: Copy[] = [];
  readonly #consensus = new Consensus(this, (leader, log) => this.#onCommit(leader, log));
  #number = 0;
  #refillFrom = 0;
  #hasChanged = false;
  /** The last restore, or the start of the ending. */
  #waitingSince = 0;

  constructor(seed: number, traits: Traits, log: (line: string) => void) {
    log(JSON.stringify(traits));
    this.#traits = traits;
    this.hasTypedIds = traits.hasTypedIds;
    this.#random = new Random(seed);
    this.log = log;
    this.hasMailbox = this.#random.chance(0.6);
    this.#quitsCleanly = this.#random.pick([0.3, 0.6, 1]);
    const everybody = [FOUNDER, ...NAMES];
    this.#unlucky = this.#random.chance(0.5)
      ? everybody
      : [this.#random.pick(everybody.slice(0, 3))];
    const fork = { id: FORK_IDS, weight: 0, by: FOUNDER, from: 1, base: null, former: [] };
    const id = traits.hasTypedIds ? this.#random.pick(TYPED_FOUNDER_IDS) : APP_FOUNDER_ID;
    this.#add(FOUNDER, false, { id, fork, log: foundedLog({ id, key: FOUNDER }, this.now) });
  }

  readonly deviceOf = (key: PeerKey): Device =>
    must(
      this.#all.find((device) => device.key === key),
      'it has joined',
    );

  readonly onChange = (): void => void (this.#hasChanged = true);

  readonly askForRefill = (): void => void (this.#refillFrom = this.#number);

  readonly nextNumber = (): number => ++this.#number;

  readonly forkId = ({ id }: Fork): number => id - this.#random.between(1, 2 ** 20);

  #add(key: PeerKey, isPhone: boolean, disk: Pick<Disk, 'fork' | 'id' | 'log'>): Device {
    const fresh = { ...EMPTY_DISK, ...disk, lastContactAt: this.now };
    const device = new Device(this, { key, isPhone }, fresh);
    this.#all.push(device);
    this.#all.sort((a, b) => b.disk.id - a.disk.id);
    return device;
  }

  run(): void {
    const random = this.#random;
    for (let step = 0; step < STEPS; step++) {
      this.now += HOUR_MS;
      const kind = step < 3 ? 'meet' : random.pick(STEP_KINDS);
      if (kind === 'copy')
        this.#copy(random.pick(this.#all.filter(({ key }) => this.#unlucky.includes(key))));
      else if (kind === 'restore') this.#restore();
      else if (kind === 'pass') this.#pass(random.pick([1, 1, 2, 8, 15, 30]));
      else if (kind === 'visit') this.#session([random.pick(this.#all)]);
      else this.#session(this.#all.filter(() => step < 3 || random.chance(0.6)));
    }
    this.#end();
  }

  #pass(days: number): void {
    this.log(`${days} days pass`);
    this.now += days * DAY_MS;
  }

  #copy(device: Device | undefined): void {
    if (device === undefined || device.isErased) return;
    const isBackup = this.#random.chance(0.7);
    this.log(`copy ${this.#copies.length}: a ${isBackup ? 'backup' : 'snapshot'} of ${device.key}`);
    const disk = isBackup ? { ...device.disk, stale: 'backup' as const } : device.disk;
    this.#copies.push({ device, disk, at: this.now });
  }

  #restore(): void {
    if (this.#copies.length === 0) return;
    // The relays may have dropped the original's letters.
    if (this.#random.chance(0.4)) this.#pass(15);
    const copy = this.#random.pick(this.#copies.slice(this.#random.pick([0, -1])));
    const { device, disk } = copy;
    this.log(`${device.key} restores copy ${this.#copies.indexOf(copy)}`);
    this.#waitingSince = this.now;
    device.disk = disk;
    device.isErased = false;
    const restore = {
      device,
      at: this.now,
      madeAt: disk.lastContactAt,
      activeAt: disk.activeAt,
      isKnown: disk.stale === 'backup',
    };
    device.answered.clear();
    // A snapshot from an earlier doubt, or from before it met that doubt's attester, can't tell the two restores apart.
    device.onRefused = (by): void => {
      const isExpected = disk.stale !== null || disk.recovery.unmet.includes(by);
      restore.isKnown ||= !isExpected && device.disk.log === disk.log;
    };
    this.restores.push(restore);
    // The restored device starts, and meets one member after the other.
    for (let left = this.#random.between(0, 3); left > 0; left--) {
      this.now += HOUR_MS;
      this.#session([...new Set([device, this.#random.pick(this.#all)])]);
    }
  }

  #onCommit(leader: Device, log: Log): void {
    const { record, seq, voters, votersSeq } = endOf(log);
    const set = votersSeq === seq ? `voters ${voters.map(({ key }) => key).join()}` : 'election';
    this.log(`  ${leader.key}: #${seq} ${record?.id ?? set}`);
    const restore = this.restores.at(-1);
    if (restore === undefined || this.restores.some(({ device }) => device !== leader)) return;
    checkWaiting(
      restore,
      log,
      this.#all.filter((device) => device !== leader && !device.isErased),
    );
  }

  /** Some devices run for a while, and their users do something. */
  #session(devices: readonly Device[]): void {
    const random = this.#random;
    const hasRelay = this.hasMailbox && random.chance(0.9);
    const rounds = (): number => (random.chance(0.2) ? random.between(1, 3) : ROUNDS_MAX);
    this.log(`online: ${devices.map(({ key }) => key).join()}${hasRelay ? ', with mail' : ''}`);
    for (const device of devices) device.start(hasRelay);
    this.#exchange(hasRelay, rounds());
    for (let acts = random.between(0, 3); acts > 0 && this.#running.length > 0; acts--) {
      this.now += HOUR_MS / 4;
      this.#act(random.pick(this.#running), hasRelay);
      this.#exchange(hasRelay, rounds());
    }
    for (const device of this.#shuffled(this.#running)) {
      const leader = device.process?.leader ?? null;
      if (
        leader?.process &&
        random.chance(this.#quitsCleanly) &&
        this.#consensus.dropVote(leader, device.key)
      )
        this.#post(device, hasRelay);
      device.stop();
      if (leader !== null) this.#exchange(hasRelay, 1);
    }
  }

  #shuffled(devices: readonly Device[]): readonly Device[] {
    const keyed = devices.map((device) => ({ device, at: this.#random.unit() }));
    return keyed.sort((a, b) => a.at - b.at).map(({ device }) => device);
  }

  get #running(): readonly Device[] {
    return this.#all.filter(({ process }) => process !== null);
  }

  #act(device: Device, hasRelay: boolean): void {
    const random = this.#random;
    const offer = this.#offerTo(device);
    if (offer === 'keep this order' && random.chance(0.2)) return device.repair();
    if (offer !== null && random.chance(0.5)) return this.#tap(device, offer, this.#running);
    const { key, roster, running } = device;
    if (this.#traits.membersFork && !isAdminIn(roster, key) && random.chance(0.1))
      return device.fork();
    const who = random.pick([...roster.admitted.keys()]);
    const rules = key === FOUNDER && who !== FOUNDER;
    const draw = random.unit();
    const decide = (subject: string, value: string): void => {
      const { id } = device.write({ kind: 'decision', subject, value, isRepeat: false });
      this.log(`  ${key}: ${id} sets ${subject} to ${value}`);
    };
    if (draw < (this.#all.length < 3 ? 0.8 : 0.15)) this.#admit(device, hasRelay);
    else if (draw < 0.19 && rules) this.#remove(device, who);
    else if (draw < 0.23 && key !== FOUNDER) this.#leave(device, hasRelay);
    else if (draw < 0.45 && rules) decide(who, isAdminIn(roster, who) ? 'member' : 'admin');
    else if (draw < 0.55) decide('name', `name ${this.nextNumber()}`);
    else if (draw < 0.65 && running.leader === device && who !== key)
      this.#consensus.dropVote(device, who);
    else device.write({ kind: 'text' });
  }

  #admit(admitter: Device, hasRelay: boolean): void {
    const key = NAMES[this.#all.length - 1];
    if (key === undefined || admitter.differs) return;
    const isPhone = this.hasMailbox && this.#random.chance(0.5);
    this.log(`  ${admitter.key} admits ${key}, with a ${isPhone ? 'phone' : 'computer'}`);
    const admission = admitter.write({ kind: 'admission', who: key });
    const { fork, log, pending } = admitter.disk;
    const device = this.#add(key, isPhone, { id: this.nextNumber(), fork, log });
    device.receive([...pending, admission].filter((record, at, all) => all.indexOf(record) === at));
    device.start(hasRelay);
  }

  #remove(admin: Device, who: PeerKey): void {
    this.log(`  ${admin.key} removes ${who}`);
    admin.write({ kind: 'removal', who });
  }

  /** A member leaves where a quorum sees it, and stays one without it. */
  #leave(device: Device, hasRelay: boolean): void {
    const { leader } = device.running;
    if (leader === null || leader === device || !this.#consensus.dropVote(leader, device.key))
      return;
    this.log(`  ${device.key} leaves`);
    leader.receive([device.write({ kind: 'departure' })]);
    this.#post(device, hasRelay);
    device.stop();
    device.isErased = true;
  }

  #offerTo(device: Device): Offer | null {
    const { activeAt, disk, key, roster, running } = device;
    if (running.stance?.action.kind === 'ask') return 'come along';
    if (device.differs) return 'use the group’s order';
    const status = device.status();
    // With typed ids a restored sole voter waits without a limit, so its user has to end that, admin or not.
    const waitsAlone = this.hasTypedIds && disk.stale !== null && soleVoterOf(status) === key;
    if (!isAdminIn(roster, key) && !waitsAlone) return null;
    if (isAdminIn(roster, key) && rivalsOf(disk.recovery, status).length > 0)
      return 'keep this order';
    // *Nobody else left?*, which people take once they have waited for long.
    if (disk.stale !== null && running.leader === null)
      return this.now - this.#waitingSince > 9 * DAY_MS ? 'take over' : null;
    return stallOf(status, { activeAt, now: this.now }) === null ? null : 'take over';
  }

  #tap(device: Device, offer: Offer, company: readonly Device[]): void {
    this.log(`  ${device.key} taps “${offer}”`);
    this.taps[offer]++;
    const action = device.running.stance?.action;
    if (offer === 'come along' && action?.kind === 'ask') device.follow(action.by, this.now);
    else if (offer === 'use the group’s order') device.repair();
    else for (const admin of [device, ...this.#tappingWith(device, company)]) admin.fork();
  }

  /** The other admins who fork at the same moment. */
  #tappingWith(first: Device, company: readonly Device[]): readonly Device[] {
    if (!this.#traits.adminsTapAtOnce) return [];
    return company.filter(
      (device) => device !== first && device.process !== null && isFork(this.#offerTo(device)),
    );
  }

  #post(device: Device, hasRelay: boolean): void {
    const last = this.#letters.get(device);
    const isRecent = last?.records === device.records && last.sentAt > this.now - HOUR_MS;
    if (!hasRelay || device.differs || (isRecent && last.number > this.#refillFrom)) return;
    const letter = letterOf(device, this);
    this.#letters.set(device, letter);
    device.save({ posted: letter.number });
  }

  #readMail(device: Device): void {
    let { cursor } = device.disk;
    for (const letter of this.#letters.values()) {
      read(device, letter, this);
      cursor = Math.max(cursor, letter.number);
    }
    if (cursor > device.disk.cursor) device.save({ cursor });
    device.running.mail = 'read';
  }

  /** Runs the devices until nothing changes any more. A peer may lead alone before its first connection is up. */
  #exchange(hasRelay: boolean, rounds: number): void {
    for (let round = 0; round < rounds; round++) {
      this.#hasChanged = false;
      this.#each((device) => {
        if (hasRelay) this.#readMail(device);
        const isInTouch = hasRelay || device.running.links.size > 0;
        if (isInTouch && device.disk.lastContactAt < this.now)
          device.save({ lastContactAt: this.now });
      });
      this.#each((device) => device.turn());
      this.#each((device) => this.#consensus.lead(device));
      this.#each((device) => this.#post(device, hasRelay && device.running.mail === 'read'));
      this.#each((a) => this.#each((b) => a.key < b.key && a.process && connect(a, b, this)));
      this.#each(talk);
      if (!this.#hasChanged) return;
    }
    demand(rounds < ROUNDS_MAX, () => 'rest: the devices go on for ever');
  }

  /** For each running device, the highest id first. */
  #each(work: (device: Device) => unknown): void {
    for (const device of this.#all) if (device.process !== null) work(device);
  }

  /** Everybody is back, and takes what is offered. */
  #end(): void {
    const held = new Map(this.#all.map((device) => [device, device.disk]));
    const tapped = new Set<string>();
    this.#waitingSince = this.now;
    const founder = this.deviceOf(FOUNDER);
    // A restore may have erased a departure from the disks of all who stay, so that they still list its author.
    const members = (): readonly Device[] =>
      this.#all.filter(
        ({ disk, isErased, key, roster }) =>
          !isErased &&
          !disk.recovery.hasLeft &&
          isMemberIn(founder.roster, key) &&
          !roster.removed.has(key),
      );
    let unrest: string | null = 'history: nobody was online';
    for (let day = 0; day < ENDING_DAYS && unrest !== null; day++) {
      this.#pass(1);
      for (const device of this.#all) device.start(this.hasMailbox);
      if (day === 0) founder.write({ kind: 'text' });
      do this.#exchange(this.hasMailbox, ROUNDS_MAX);
      while (this.#tapOnce(members(), tapped));
      unrest = unrestOf(members());
      for (const { key, process, roster } of this.#all) {
        const isListedAsGone = roster.departed.has(key) && process !== null;
        demand(!isListedAsGone, () => `members: ${key} takes part after leaving`);
      }
    }
    demand(unrest === null, () => unrest ?? '');
    const records = members().flatMap((device) => {
      const { log, pending } = must(held.get(device), 'nobody joins at the end');
      return [...log.flatMap(({ record }) => record ?? []), ...pending];
    });
    checkRecords(founder.disk.log, new Set(records), members());
  }

  #tapOnce(members: readonly Device[], tapped: Set<string>): boolean {
    const offers = this.#shuffled(members.filter(({ process }) => process !== null)).map(
      (device) => ({ device, offer: this.#offerTo(device) }),
    );
    const ordered = OFFERS.flatMap((kind) => offers.filter(({ offer }) => offer === kind));
    // A tap doesn't cover a later fork by one who is no admin, until others have followed that. So those who have not tapped go first.
    const isPutOff = ({ key, roster, running }: Device): boolean => {
      const action = running.stance?.action;
      return (
        action?.kind === 'ask' && !isAdminIn(roster, action.by) && tapped.has(`${key}, for itself`)
      );
    };
    const asked = ordered.filter(({ offer }) => offer === 'come along');
    const next = asked.find(({ device }) => !isPutOff(device)) ?? ordered[0];
    if (next?.offer === null || next === undefined) return false;
    const { device, offer } = next;
    // An admin who decides for the group does so with a tap of its own.
    const tap = `${device.key}, ${isFork(offer) ? 'for all' : 'for itself'}`;
    demand(!tapped.has(tap), () => `taps: ${tap}, needs a second one, to ${offer}`);
    const { voters } = device;
    const hasLostVoter =
      voters.length === 0 || voters.some(({ key }) => !members.includes(this.deviceOf(key)));
    const hasAttester = voters.every((voter) =>
      members.some(({ key }) => this.deviceOf(voter.key).isAttester(key)),
    );
    // Both sides may have given up their order.
    const isCut = voters.some(
      ({ key }) => this.deviceOf(key).process?.stance?.hold === 'repairing',
    );
    demand(
      offer !== 'take over' || hasLostVoter || isCut || !hasAttester,
      () => 'numbers: a vote is lost, with all back',
    );
    tapped.add(tap);
    for (const { key } of isFork(offer) ? this.#tappingWith(device, members) : [])
      tapped.add(`${key}, for all`);
    this.#tap(device, offer, members);
    return true;
  }
}

export function runRecoverySchedule(
  seed: number,
  log: (line: string) => void = (): void => undefined,
  traits: Traits = traitsOf(seed),
): RecoveryOutcome {
  const schedule = new Schedule(seed, traits, log);
  let failure: string | null = null;
  try {
    schedule.run();
  } catch (error) {
    failure = (error as Error).message;
  }
  return { failure, restores: schedule.restores.length, taps: schedule.taps };
}
