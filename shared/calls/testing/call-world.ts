/** Devices with a `CallMachine` each, on virtual time. Notes may be lost, late or doubled, and a model stands in for WebRTC. */
import type { CallSummary } from '../call-summary.ts';
import { Random } from '../../util/random.ts';
import { type CallEnding, CallMachine } from '../call-machine.ts';
import type { CallNote } from '../call-note.ts';

const STEP_MS = 100;

export interface Device {
  readonly key: string;
  readonly person: string;
  /** Null after a crash. */
  machine: CallMachine | null;
  /** By link: its description, and whether the machine was told that it is up. */
  readonly links: Map<
    string,
    { readonly sdp: string; readonly describedAt: number; isUp: boolean }
  >;
  /** The links whose notes it has not erased. */
  readonly unerased: Set<string>;
  readonly endings: (CallEnding | null)[];
}

export class CallWorld {
  now = 1_800_000_000_000;
  loss = 0;
  delayMsMin = 0;
  delayMsMax = 0;
  /** Whether packets pass between two devices. */
  hasPath = (_a: string, _b: string): boolean => true;
  /** How long a device's browser takes to describe a link. */
  describeMs = (_key: string): number => 0;
  readonly random: Random;
  readonly devices: readonly Device[];
  readonly notes: { readonly from: string; readonly note: CallNote }[] = [];
  readonly summaries: CallSummary[] = [];
  readonly #isDirect: boolean;
  readonly #removed = new Set<string>();
  #underWay: { at: number; to: Device; from: string; note: CallNote; sentAt: number }[] = [];
  #descriptions = 0;

  /** A key's first letter is its person. */
  constructor(keys: readonly string[], { isDirect = false, seed = 1 } = {}) {
    this.random = new Random(seed);
    this.#isDirect = isDirect;
    this.devices = keys.map((key) => ({
      key,
      person: key.slice(0, 1),
      machine: null,
      links: new Map(),
      unerased: new Set(),
      endings: [],
    }));
    for (const key of keys) this.start(key);
  }

  device(key: string): Device {
    return this.devices.find((device) => device.key === key)!;
  }

  machine(key: string): CallMachine {
    return this.device(key).machine!;
  }

  join(...keys: readonly string[]): void {
    for (const key of keys) this.machine(key).join(this.now, false);
  }

  start(key: string): void {
    this.device(key).machine = new CallMachine(key, this.#isDirect);
    this.#permit();
  }

  crash(key: string): void {
    const device = this.device(key);
    device.machine = null;
    device.links.clear();
    device.unerased.clear();
  }

  /** The removed device does not learn of it. */
  remove(key: string): void {
    this.#removed.add(key);
    this.#permit();
  }

  /** For example `{ b: 'connected' }`. */
  statesAt(key: string): Record<string, string> {
    const partners = this.machine(key).partnersAt(this.now);
    return Object.fromEntries(partners.map(({ device, state }) => [device, state]));
  }

  run(ms: number, check?: () => void): void {
    for (const end = this.now + ms; this.now < end;) {
      for (const device of this.devices) this.#step(device);
      this.now += STEP_MS;
      const due = this.#underWay.filter(({ at }) => at <= this.now);
      this.#underWay = this.#underWay.filter(({ at }) => at > this.now);
      for (const { from, note, sentAt, to } of due)
        to.machine?.handleNote(from, note, sentAt, this.now);
      check?.();
    }
  }

  #permit(): void {
    for (const { key: self, machine } of this.devices) {
      const known = this.devices.filter(
        ({ key }) => this.#removed.has(self) || !this.#removed.has(key),
      );
      machine?.setPermitted(
        new Map(known.map(({ key, person }) => [key, person as never])),
        this.now,
      );
    }
  }

  #step(device: Device): void {
    const { key, machine } = device;
    if (machine === null) return;
    if (!machine.isIdle) machine.tick(this.now);
    this.#runMedia(device, machine);
    for (const effect of machine.takeEffects()) {
      if (effect.kind === 'summarise') this.summaries.push(effect.summary);
      else if (effect.kind === 'ended') device.endings.push(effect.ending);
      else if (effect.kind === 'erase') device.unerased.delete(effect.link);
      else {
        this.notes.push({ from: key, note: effect.note });
        if (effect.kind === 'send') device.unerased.add(effect.link);
        for (const to of effect.kind === 'send' ? [this.device(effect.to)] : this.devices)
          this.#post(key, to, effect.note);
      }
    }
  }

  #post(from: string, to: Device, note: CallNote): void {
    // A note is reported while it is pending, and again when it is final.
    for (let copies = this.random.chance(this.loss) ? 0 : 2; copies > 0; copies--) {
      const at = this.now + this.random.between(this.delayMsMin, this.delayMsMax);
      this.#underWay.push({ at, to, from, note, sentAt: this.now });
    }
  }

  /** A link is up while each end has the other's description. */
  #runMedia({ key, links }: Device, machine: CallMachine): void {
    const wanted = machine
      .partnersAt(this.now)
      .flatMap((partner) => partner.links.map((link) => ({ ...link, to: partner.device })));
    for (const id of links.keys()) if (!wanted.some((link) => link.id === id)) links.delete(id);
    for (const { id, remote, to } of wanted) {
      let own = links.get(id);
      if (own === undefined) {
        const describedAt = this.now + this.describeMs(key);
        links.set(id, (own = { sdp: `sdp ${++this.#descriptions}`, describedAt, isUp: false }));
      }
      if (own.describedAt === this.now) machine.handleDescription(id, own.sdp, this.now);
      const other = this.device(to);
      const theirs = other.machine?.partnersAt(this.now).find(({ device }) => device === key);
      const isMatch = theirs?.links.some(
        (link) => link.remote === own.sdp && other.links.get(link.id)?.sdp === remote,
      );
      const isUp = isMatch === true && this.hasPath(key, to);
      if (isUp !== own.isUp) machine.handleLinkState(id, isUp ? 'up' : 'down', this.now);
      own.isUp = isUp;
    }
  }
}
