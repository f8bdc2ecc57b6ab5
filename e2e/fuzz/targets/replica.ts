/**
 * Fuzzes one replica, in any role, with mutated frames from the other two voters. It must never throw. The simulator
 * (`--liars`) covers the effect on the group.
 */
import { sha256 } from '../../../main/peer/keys/identity.ts';
import {
  chainHashWith,
  decodeProtocolFrame,
  encodeProtocolFrame,
} from '../../../shared/protocol/wire/codec.ts';
import { defaultConfig } from '../../../shared/protocol/config.ts';
import type { ProtocolFrame } from '../../../shared/protocol/frames.ts';
import type { Input as Happening } from '../../../shared/protocol/ready.ts';
import { Replica } from '../../../shared/protocol/replica.ts';
import { idOf } from '../../../shared/protocol/testing/entries.ts';
import type { Entry, Epoch, PeerId } from '../../../shared/protocol/types.ts';
import type { Random } from '../../../shared/util/random.ts';
import type { Host } from '../../../shared/sim/host.ts';
import { ScriptedCluster } from '../../../shared/sim/scripted.ts';
import { type FuzzInput, type FuzzTarget, textOf } from '../fuzz-target.ts';
import { mutatedInputs, BOUNDARY_VALUES } from '../mutate.ts';

const IDS = [1, 2, 3];
/** Frames per input; creating a replica for each frame would be slow. */
const FRAMES_MAX = 32;
/** Seed frames per message kind. */
const ALIKE_MAX = 20;

const chainHash = chainHashWith(sha256);

/** Captures the frames of a real group, and its members' final storage. */
class Original extends ScriptedCluster {
  readonly messages = new Map<ProtocolFrame['kind'], ProtocolFrame[]>();

  constructor() {
    super();
    this.transcript.level = 'none';
    this.found(1);
    this.run(4_000);
    for (const id of IDS.slice(1)) {
      this.startPeer(id);
      this.run(4_000);
    }
    for (const id of IDS) {
      this.send(id, `from-${id}`, 20);
      this.run(100);
    }
    this.crash(this.host(3), { power: false, survivors: 0 });
    this.run(2_000);
    this.send(1, 'while-3-is-away', 20);
    this.run(100);
    this.startPeer(3);
    this.run(4_000);
  }

  override stepReplica(host: Host, input: Happening): void {
    if (input.kind === 'frame') {
      const { frame } = input;
      const alike = this.messages.get(frame.kind) ?? [];
      this.messages.set(frame.kind, [...alike, frame]);
    }
    super.stepReplica(host, input);
  }
}

/** The first part selects the honest peer and the timing; the others are the frames that it receives. */
export function replica(): FuzzTarget {
  const original = new Original();
  const kinds = [...original.messages.values()];
  const valid = kinds.flatMap((alike) =>
    alike.slice(0, ALIKE_MAX).map((one) => [encodeProtocolFrame(one)]),
  );
  const draw = mutatedInputs({ valid });
  const drawFrame = (random: Random): FuzzInput =>
    random.below(4) === 0 ? draw(random) : [strangeFrame(random, random.pick(random.pick(kinds)))];
  return {
    draw: (random) => [
      Buffer.from(drawScenario(random)),
      ...Array.from({ length: 1 + random.below(FRAMES_MAX) }, () => drawFrame(random)).flat(),
    ],
    check: (input) => playOut(original, input),
    shortRuns: 400,
    limitMs: 500,
  };
}

/** Replaces some numbers in the message with boundary values. */
function strangeFrame(random: Random, message: ProtocolFrame): Uint8Array {
  const changed = structuredClone(message);
  const places = numbersIn(changed);
  for (let change = random.below(3); change > 0 && places.length > 0; change--) {
    const [owner, name] = random.pick(places);
    const now = Number(Reflect.get(owner, name));
    Reflect.set(owner, name, random.pick([...BOUNDARY_VALUES, now + 1, Math.max(0, now - 1)]));
  }
  try {
    return encodeProtocolFrame(changed);
  } catch {
    // The message cannot be encoded.
    return encodeProtocolFrame(message);
  }
}

/** Paths of a message's numeric fields, excluding byte arrays. */
function numbersIn(value: object): [object, string][] {
  if (value instanceof Uint8Array) return [];
  return Object.entries(value).flatMap(([name, part]: [string, unknown]): [object, string][] => {
    if (typeof part === 'number') return [[value, name]];
    return typeof part === 'object' && part !== null ? numbersIn(part) : [];
  });
}

/**
 * Scenario settings: the honest peers, the pause between frames in milliseconds, and how {@link aimed} rewrites the
 * frames.
 */
const SCENARIO = /^([123]) (\d{1,4}) (as-is|now|next)$/;

function drawScenario(random: Random): string {
  const pause = random.pick([0, 1, 20, 300, 2_000]);
  return `${random.pick(IDS)} ${pause} ${random.pick(['as-is', 'now', 'next'])}`;
}

function playOut(original: Original, input: FuzzInput): void {
  const scenario = SCENARIO.exec(textOf(input));
  // Shrinking may produce arbitrary input.
  if (scenario === null) return;
  const [, honest, pause, aim = ''] = scenario;
  const peer = new Victim(original, Number(honest));
  const others = IDS.filter((id) => id !== Number(honest));
  for (const id of others) {
    const { self, promised } = original.host(id);
    peer.step({ kind: 'connected', peer: { ...self, promised, nonce: id } });
  }
  peer.step({ kind: 'submit', id: idOf(0xffff), sentAt: 1, body: new Uint8Array([65]) });
  for (const [i, frame] of input.slice(1).entries()) {
    const decoded = decodeProtocolFrame(frame);
    if (!decoded.ok) continue;
    const from = others[i % others.length] as PeerId;
    peer.step({ kind: 'frame', from, frame: peer.aimed(from, aim, decoded.value) });
    peer.pass(Number(pause));
  }
  peer.pass(10_000);
}

/** An honest peer restored from captured storage, whose writes complete immediately. */
class Victim {
  readonly #replica: Replica;
  #now = 0;

  constructor(original: Original, id: PeerId) {
    const { self, disk } = original.host(id);
    this.#replica = new Replica({
      self,
      nonce: 99,
      seed: 1,
      config: defaultConfig,
      chainHash,
      durable: disk.load(0),
    });
    this.#tick();
  }

  step(input: Happening): void {
    this.#replica.step(this.#now, input);
    const { write } = this.#replica.takeReady();
    if (write !== null) this.step({ kind: 'persisted', upTo: write.number });
  }

  /** Advances time and ticks the peer at its deadlines, with a bound on the number of ticks. */
  pass(ms: number): void {
    const end = this.#now + ms;
    for (let left = 20; this.#now < end && left > 0; left--) {
      this.#now += Math.max(1, (end - this.#now) / left);
      this.#tick();
    }
  }

  #tick(): void {
    this.step({ kind: 'tick', wall: 1_800_000_000_000 + this.#now });
  }

  /** Rewrites the message to this peer's current or next epoch, with valid hashes. */
  aimed(from: PeerId, aim: string, message: ProtocolFrame): ProtocolFrame {
    if (aim === 'as-is') return message;
    const { promised, entryAt } = this.#replica.inspect();
    const epoch: Epoch = aim === 'now' ? promised : { number: promised.number + 1, leader: from };
    if (message.kind === 'accept' || message.kind === 'entries') {
      const { epoch: before, seq } = entryAt(message.prev.seq) ?? message.prev;
      const prev = { epoch: before, seq };
      let hash = entryAt(seq)?.hash ?? new Uint8Array(32);
      const entries = message.entries.map((entry): Entry => {
        const changed = { ...entry, epoch };
        hash = chainHash(hash, changed);
        return { ...changed, hash };
      });
      return message.kind === 'accept'
        ? { ...message, epoch, prev, entries }
        : { ...message, prev, entries };
    }
    if (message.kind === 'coordinator') return { ...message, lead: { kind: 'established', epoch } };
    return 'epoch' in message && message.epoch !== null ? { ...message, epoch } : message;
  }
}
