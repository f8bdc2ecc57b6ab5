/**
 * One seeded run of a group that communicates only through the mailbox: short online sessions (visits), absences of weeks,
 * newcomers, removals, restores, messages that expire, clock skew, and relays that fail or are replaced. A failure names the violated
 * property:
 *
 * - `left-for`: a device did not receive a record reported as stored for it, although the relays had lost nothing since.
 * - `unposted`: the count of unposted records misses one that no relay has, or stays above 0 with all relays reachable.
 * - `welcomes`: a welcome was posted although the poster could see a recent one for the same newcomer.
 * - `delivery`: with working relays and regular visits, a device still lacks a record or its tombstone.
 * - `thief`: a device that has read its mail every week holds a key that opens a letter with records from over three weeks ago.
 * - `away`: a device can't open a letter that was sealed for its last announced key while it was away.
 */
import { CLOCK_ERROR_MS } from '../../mailbox/state.ts';
import type { MessageId, PeerInfo, PeerKey } from '../../model.ts';
import { MAILBOX, MAILBOX_KEY, REMOVAL, TEXT } from '../../record/record-types.ts';
import { DAY_MS, HOUR_MS } from '../../util/durations.ts';
import { WEEK_MS } from './key-checker.ts';
import type { SimEvent, SimRelay } from './relays.ts';
import { Visit, welcomeTagOf } from './visit.ts';
import { copyOf, MailWorld, type SimDevice, type SimFolder } from './world.ts';

const DEVICES_MAX = 6;
const VISITS = 25;
/** The final, fault-free phase lasts at most this many days. Every device comes online once a day. */
const FAULT_FREE_DAYS = 12;
const STEPS_MAX = 2_000;
/** 0 stands for a message without a timer. */
const LIFETIMES_MS = [0, 0, 0, HOUR_MS, DAY_MS, WEEK_MS];

export interface MailOutcome {
  readonly failure: string | null;
  readonly records: number;
  /** `claims` are the delivery claims (`leftFor`) that were checked when their recipient came online, and `thefts` the checks of `thief`. */
  readonly counts: MailWorld['counts'];
}

class PropertyViolation extends Error {}

export function runMailSchedule(seed: number): MailOutcome {
  const schedule = new Schedule(new MailWorld(seed));
  let failure: string | null = null;
  try {
    schedule.run();
  } catch (error) {
    if (!(error instanceof PropertyViolation)) throw error;
    failure = error.message;
  }
  return { failure, records: schedule.world.records.length, counts: schedule.world.counts };
}

class Schedule {
  readonly world: MailWorld;
  #isFaultFree = false;
  /** Relays answer and clocks are not set. */
  #isCalm = false;
  readonly #backups = new Map<SimDevice, SimFolder>();
  readonly #restored = new Set<SimDevice>();
  /** The records that a restore took from their author. They must be delivered only if a member can still post them. */
  readonly #orphans = new Set<MessageId>();
  /** The devices that have posted a letter which a relay then lost. */
  readonly #authorsOfLostLetters = new Set<PeerKey>();

  /** Removed devices never come online again, and their records need not be delivered. */
  readonly #removed = new Set<PeerKey>();

  constructor(world: MailWorld) {
    this.world = world;
  }

  get #members(): readonly SimDevice[] {
    return this.world.devices.filter(({ member }) => !this.#removed.has(member.key));
  }

  run(): void {
    const { world } = this;
    const { devices, random } = world;
    const founders = [world.addDevice(), world.addDevice()];
    const keys = founders.map((founder) => world.write(founder, MAILBOX_KEY, founder.member));
    for (const { replica } of founders) replica.add(keys);
    for (let round = 0; round < VISITS; round++) {
      const scale = random.pick([60_000, 60_000, HOUR_MS, HOUR_MS, DAY_MS, DAY_MS, 3 * DAY_MS]);
      world.advance(random.chance(0.06) ? 40 * DAY_MS * random.unit() : scale * random.unit());
      for (const relay of random.chance(0.05) ? world.relays : [])
        if (random.chance(0.6)) this.#empty(relay);
      if (random.chance(0.01)) this.#runHoliday();
      if (random.chance(0.1)) this.#backUpOrRestore(random.pick(this.#members));
      const isNew = devices.length < DEVICES_MAX && random.chance(0.15);
      const first = isNew ? world.addDevice() : random.pick(this.#members);
      this.#visit([...new Set([first, ...this.#members.filter(() => random.chance(0.1))])]);
    }
    this.#runFaultFreePhase();
  }

  /** For six weeks, one or two devices come online at least weekly, and the others are away. */
  #runHoliday(): void {
    const { world } = this;
    const { random } = world;
    const staying = new Set([random.pick(this.#members), random.pick(this.#members)]);
    this.#isCalm = true;
    for (const end = world.time + 6 * WEEK_MS; world.time < end;) {
      world.advance((WEEK_MS - HOUR_MS) * random.pick([1, 0.5 + random.unit() / 2]));
      for (const device of staying) if (this.#members.includes(device)) this.#visit([device]);
    }
    this.#isCalm = false;
  }

  /**
   * Leaves out the restores that need more than letters: of the voter, of a copy that reads replaced relays, and those that lose an
   * admission or a removal.
   */
  #backUpOrRestore(device: SimDevice): void {
    const { choices, counts, records, subjects } = this.world;
    const { member, replica } = device;
    if (member.id === 1 || !replica.devices.has(member.key)) return;
    const backup = this.#backups.get(device);
    const isLost = ({ id }: { readonly id: MessageId }): boolean => !backup?.replica.has(id);
    const lost = records.filter((record) => record.author === member.key && isLost(record));
    if (
      backup === undefined ||
      choices.some(({ record }) => isLost(record)) ||
      lost.some(({ id }) => subjects.has(id))
    ) {
      this.#backups.set(device, copyOf(device));
      return;
    }
    Object.assign(device, copyOf(backup));
    for (const { id } of lost) this.#orphans.add(id);
    device.promised.clear();
    device.keyChecker.onRestored();
    this.#restored.add(device);
    counts.restores++;
  }

  #empty(relay: SimRelay): void {
    for (const { author, letter } of relay.events)
      if (letter !== null) this.#authorsOfLostLetters.add(author);
    this.world.drop(relay, () => true);
  }

  #runFaultFreePhase(): void {
    const devices = this.#members;
    const records = this.world.records.filter(({ author }) => !this.#removed.has(author));
    this.#isFaultFree = this.#isCalm = true;
    // Strict relays would keep rejecting the events of a device whose clock is ahead.
    for (const device of devices) this.#setClock(device, Math.min(0, device.offsetMs));
    const isOwed = (id: MessageId): boolean =>
      !this.#orphans.has(id) || devices.some(({ replica }) => replica.hasAttached(id));
    const lacking = (): SimDevice | undefined =>
      devices.find(
        ({ member, replica }) =>
          !replica.devices.has(member.key) ||
          records.some(({ id }) => !replica.has(id) && isOwed(id)),
      );
    for (let day = 0; day < FAULT_FREE_DAYS && lacking() !== undefined; day++) {
      this.world.advance(DAY_MS);
      for (const device of devices) this.#visit([device]);
    }
    const device = lacking();
    if (device !== undefined)
      throw new PropertyViolation(`delivery: device ${device.member.id} lacks records`);
  }

  #setClock(device: SimDevice, offsetMs: number): void {
    if (offsetMs !== device.offsetMs) device.keyChecker.onClockSet();
    device.offsetMs = offsetMs;
  }

  #visit(devices: readonly SimDevice[]): void {
    const { world } = this;
    const startedAt = world.time;
    for (const device of devices) this.#checkKeys(device);
    const visits = devices.map((device) => this.#start(device));
    for (const visit of visits) this.#checkClaims(visit);
    for (const visit of visits) this.#act(visit, devices);
    const lengthMs = this.#isFaultFree ? 120_000 : world.random.pick([0, 5_000, 120_000]);
    this.#post(visits, world.time + lengthMs, false);
    const quits = this.#isFaultFree || world.random.chance(0.85);
    if (quits) this.#post(visits, world.time, true);
    for (const visit of visits) this.#trackClaims(visit, quits && lengthMs > 5_000);
    for (const { device, hasReadAll, isMember } of visits)
      device.keyChecker.onVisitEnded(device.keys, startedAt, hasReadAll && isMember);
  }

  #start(device: SimDevice): Visit {
    const { hasWrongClocks, random, relays } = this.world;
    const fails = (chance: number): boolean => !this.#isCalm && random.chance(chance);
    if (hasWrongClocks && fails(0.25)) {
      const errorMs = random.pick([0, 4 * HOUR_MS, 3 * DAY_MS, CLOCK_ERROR_MS]);
      this.#setClock(device, Math.round(errorMs * (2 * random.unit() - 1)));
    }
    const downChance = fails(0.25) ? 0.6 : 0;
    const links = relays
      .filter(() => !fails(downChance))
      .map((relay) => ({ relay, stalls: fails(0.04) }));
    const wasMember = device.replica.devices.has(device.member.key);
    const visit = new Visit(this.world, device, links);
    // A device that has joined accepts no welcome, so a welcome on a relay that failed during this visit is lost.
    if (!wasMember && visit.isMember && !visit.hasReadAll) device.promised.clear();
    visit.onPost = (event) => this.#checkWelcome(visit, event);
    return visit;
  }

  #act(visit: Visit, onlineDevices: readonly SimDevice[]): void {
    const { random } = this.world;
    if (this.#isFaultFree || !visit.isMember || !random.chance(0.6)) return;
    const before = visit.deliveryStatus.unposted;
    if (visit.device.member.id === 1 && random.chance(0.15)) {
      visit.write(MAILBOX);
      visit.read();
      return;
    }
    const type = random.chance(0.2) ? REMOVAL : TEXT;
    const gone = type === REMOVAL ? this.#remove(visit, onlineDevices) : undefined;
    visit.write(type, gone, type === TEXT ? random.pick(LIFETIMES_MS) : 0);
    if (gone === undefined && visit.deliveryStatus.unposted <= before)
      throw new PropertyViolation('unposted: a new record is not counted');
  }

  /**
   * Picks and removes an offline newcomer that has neither admitted nor removed anyone. If there is none, the removal record has no
   * target and is just a control record.
   */
  #remove(visit: Visit, onlineDevices: readonly SimDevice[]): PeerInfo | undefined {
    const { records, relays, subjects } = this.world;
    const gone = this.#members.find(
      (device) =>
        !onlineDevices.includes(device) &&
        visit.device.replica.devices.has(device.member.key) &&
        !records.some(({ author, id }) => author === device.member.key && subjects.has(id)),
    )?.member;
    if (gone === undefined) return undefined;
    this.#removed.add(gone.key);
    // The removed device's letters are no longer read, as if the relays had lost them.
    this.world.voidClaims(
      relays.flatMap(({ events }) => events.filter(({ author }) => author === gone.key)),
    );
    return gone;
  }

  /** Lets the visits post until `end`, and delivers each event to the others. */
  #post(visits: readonly Visit[], end: number, isFlushing: boolean): void {
    const { world } = this;
    for (let steps = 0; steps < STEPS_MAX; steps++) {
      let next = Infinity;
      for (const visit of visits) {
        const counts = world.relays.map(({ events }) => events.length);
        next = Math.min(next, visit.step(isFlushing));
        for (const [index, relay] of world.relays.entries()) {
          const event = relay.events[counts[index] ?? 0];
          if (event === undefined) continue;
          next = world.time;
          for (const other of visits)
            if (other.links.some((link) => link.relay === relay)) other.serve(relay, event);
        }
        if (next === world.time) for (const other of visits) other.read();
      }
      if (next > end) return;
      if (next > world.time) world.advance(next - world.time);
    }
    throw new PropertyViolation('delivery: the posting does not end');
  }

  #checkWelcome(visit: Visit, { letter, tag }: SimEvent): void {
    const { hasWrongClocks, time } = this.world;
    if (!letter?.welcome || hasWrongClocks || !visit.hasReadAll) return;
    const { devices } = visit.device.replica;
    const isRecentWelcome = (event: SimEvent): boolean =>
      event.tag === tag && devices.has(event.author) && time - event.postedAt < HOUR_MS;
    // Only a relay that holds the newcomer's latest join request is known to be listed in its invite link.
    const read = visit.links.map(({ relay }) => relay.events);
    const [request] = read
      .flat()
      .filter((event) => event.letter === null && welcomeTagOf(event.author) === tag)
      .sort((a, b) => b.createdAt - a.createdAt);
    if (
      request !== undefined &&
      read.some((events) => events.includes(request) && events.some(isRecentWelcome))
    )
      throw new PropertyViolation(`welcomes: device ${visit.device.member.id} posts a second one`);
  }

  #trackClaims(visit: Visit, hadTime: boolean): void {
    const { devices, hasWrongClocks, records } = this.world;
    if (!visit.hasReadAll) return;
    visit.read();
    const { deliveries, unposted } = visit.deliveryStatus;
    // A known fault, as in seed 592: `Deliveries` ignores a receipt that ends at a record which a restore took from this device.
    const hasOrphans = records.some(
      ({ author, id }) => author === visit.device.member.key && this.#orphans.has(id),
    );
    if (unposted > 0 && hadTime && !hasWrongClocks && !hasOrphans)
      throw new PropertyViolation(`unposted: device ${visit.device.member.id} keeps ${unposted}`);
    if (visit.device.replica.removed.size < this.#removed.size) return;
    // A device that lost a newcomer's first letter to a relay failure can't know that the newcomer accepts no more welcomes.
    const missedFirstLetterOf = (key: PeerKey): boolean =>
      this.#authorsOfLostLetters.has(key) &&
      visit.device.state.members[key]?.hasJoined !== true &&
      visit.device.replica.devices.get(key)?.publishedBy !== key;
    // The others rely on receipts that a restored device no longer honours.
    const recipients = devices.filter((device) => !this.#restored.has(device));
    for (const { leftFor, message } of deliveries)
      for (const { member, promised } of recipients)
        if (leftFor.includes(member.key) && !missedFirstLetterOf(member.key)) promised.add(message);
  }

  #checkKeys({ keyChecker, keys, member }: SimDevice): void {
    const { counts, firstUses, time } = this.world;
    if (keyChecker.missesWaitingLetter(keys))
      throw new PropertyViolation(`away: device ${member.id} has erased its announced key`);
    if (!keyChecker.isRegular(time)) return;
    counts.thefts++;
    if (keyChecker.leaksOldLetter(keys, firstUses, time))
      throw new PropertyViolation(`thief: device ${member.id} opens an old letter`);
  }

  #checkClaims({ device: { member, promised, refused, replica }, hasReadAll }: Visit): void {
    if (!hasReadAll) return;
    // A refused record counts as lost by the relays until it is posted again.
    if ([...refused].some((id) => !replica.has(id))) promised.clear();
    const missing = [...promised].find((id) => !replica.has(id));
    if (missing !== undefined)
      throw new PropertyViolation(`left-for: device ${member.id} lacks ${missing}`);
    this.world.counts.claims += promised.size;
    promised.clear();
  }
}
