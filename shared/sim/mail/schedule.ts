/**
 * One seeded run of a group that communicates only through the mailbox: short online sessions (visits), absences of weeks,
 * newcomers, removals, clock skew, and relays that fail or are replaced. A failure names the violated property:
 *
 * - `left-for`: a device did not receive a record reported as stored for it, although the relays had lost nothing since.
 * - `unposted`: the count of unposted records misses one that no relay has, or stays above 0 with all relays reachable.
 * - `welcomes`: a welcome was posted although the poster could see a recent one for the same newcomer.
 * - `delivery`: with working relays and regular visits, a device still lacks a record.
 */
import type { PeerInfo, PeerKey } from '../../model.ts';
import { MAILBOX, MAILBOX_KEY, REMOVAL, TEXT } from '../../record/record-types.ts';
import { DAY_MS, HOUR_MS } from '../../util/durations.ts';
import type { SimEvent, SimRelay } from './relays.ts';
import { Visit, welcomeTagOf } from './visit.ts';
import { MailWorld, type SimDevice } from './world.ts';

const DEVICES_MAX = 6;
const VISITS = 25;
/** The final, fault-free phase lasts at most this many days. Every device comes online once a day. */
const FAULT_FREE_DAYS = 12;
const STEPS_MAX = 2_000;

export interface MailOutcome {
  readonly failure: string | null;
  readonly records: number;
  /** The number of delivery claims (`leftFor`) that were checked when their recipient came online. */
  readonly claims: number;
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
  return { failure, records: schedule.world.records.length, claims: schedule.claims };
}

class Schedule {
  readonly world: MailWorld;
  claims = 0;
  #isFaultFree = false;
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
      const isNew = devices.length < DEVICES_MAX && random.chance(0.15);
      const first = isNew ? world.addDevice() : random.pick(this.#members);
      this.#visit([...new Set([first, ...this.#members.filter(() => random.chance(0.1))])]);
    }
    this.#runFaultFreePhase();
  }

  #empty(relay: SimRelay): void {
    for (const { author, letter } of relay.events)
      if (letter !== null) this.#authorsOfLostLetters.add(author);
    this.world.drop(relay, () => true);
  }

  #runFaultFreePhase(): void {
    const devices = this.#members;
    const records = this.world.records.filter(({ author }) => !this.#removed.has(author));
    this.#isFaultFree = true;
    // Strict relays would keep rejecting the events of a device whose clock is ahead.
    for (const device of devices) device.offsetMs = Math.min(0, device.offsetMs);
    const lacking = (): SimDevice | undefined =>
      devices.find(
        ({ member, replica }) =>
          !replica.devices.has(member.key) || records.some(({ id }) => !replica.has(id)),
      );
    for (let day = 0; day < FAULT_FREE_DAYS && lacking() !== undefined; day++) {
      this.world.advance(DAY_MS);
      for (const device of devices) this.#visit([device]);
    }
    const device = lacking();
    if (device !== undefined)
      throw new PropertyViolation(`delivery: device ${device.member.id} lacks records`);
  }

  #visit(devices: readonly SimDevice[]): void {
    const { world } = this;
    const visits = devices.map((device) => this.#start(device));
    for (const visit of visits) this.#checkClaims(visit);
    for (const visit of visits) this.#act(visit, devices);
    const lengthMs = this.#isFaultFree ? 120_000 : world.random.pick([0, 5_000, 120_000]);
    this.#post(visits, world.time + lengthMs, false);
    const quits = this.#isFaultFree || world.random.chance(0.85);
    if (quits) this.#post(visits, world.time, true);
    for (const visit of visits) this.#trackClaims(visit, quits && lengthMs > 5_000);
  }

  #start(device: SimDevice): Visit {
    const { hasWrongClocks, random, relays } = this.world;
    const fails = (chance: number): boolean => !this.#isFaultFree && random.chance(chance);
    if (hasWrongClocks && fails(0.25))
      device.offsetMs = Math.round(
        random.pick([0, 4 * HOUR_MS, 3 * DAY_MS]) * (2 * random.unit() - 1),
      );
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
    visit.write(type, gone);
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
    const { devices, hasWrongClocks } = this.world;
    if (!visit.hasReadAll) return;
    visit.read();
    const { deliveries, unposted } = visit.deliveryStatus;
    if (unposted > 0 && hadTime && !hasWrongClocks)
      throw new PropertyViolation(`unposted: device ${visit.device.member.id} keeps ${unposted}`);
    if (visit.device.replica.removed.size < this.#removed.size) return;
    // A device that lost a newcomer's first letter to a relay failure can't know that the newcomer accepts no more welcomes.
    const missedFirstLetterOf = (key: PeerKey): boolean =>
      this.#authorsOfLostLetters.has(key) &&
      visit.device.state.members[key]?.hasJoined !== true &&
      visit.device.replica.devices.get(key)?.publishedBy !== key;
    for (const { leftFor, message } of deliveries)
      for (const { member, promised } of devices)
        if (leftFor.includes(member.key) && !missedFirstLetterOf(member.key)) promised.add(message);
  }

  #checkClaims({ device: { member, promised, replica }, hasReadAll }: Visit): void {
    if (!hasReadAll) return;
    const missing = [...promised].find((id) => !replica.has(id));
    if (missing !== undefined)
      throw new PropertyViolation(`left-for: device ${member.id} lacks ${missing}`);
    this.claims += promised.size;
    promised.clear();
  }
}
