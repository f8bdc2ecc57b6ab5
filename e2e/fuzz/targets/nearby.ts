/**
 * Fuzzes mDNS datagrams. Parsing must take linear time, a datagram may trigger at most one reply, and a tampered answer
 * must not make a member dial another address.
 */
import { hmac } from '../../../main/peer/keys/identity.ts';
import { createLogger } from '../../../main/platform/logger.ts';
import { MemberBeacons } from '../../../main/platform/mdns/member-beacons.ts';
import { MdnsDiscovery } from '../../../main/platform/mdns/discovery.ts';
import type { MulticastListener } from '../../../main/platform/mdns/mdns-socket.ts';
import {
  decodeDiscoveryMessages,
  type DiscoveryMessage,
  encodeDiscoveryMessage,
} from '../../../main/platform/mdns/service-records.ts';
import { ByteReader } from '../../../shared/protocol/wire/byte-reader.ts';
import { assertInvariant, type FuzzInput, type FuzzTarget } from '../fuzz-target.ts';
import { mutatedInputs } from '../mutate.ts';

/** Maximum reads per byte of a datagram: once in the message, and again in its record's data. */
const READINGS = 5;
/** A longer group name would not fit once invalid characters become U+FFFD, UTF-8 bytes. */
const NAME_BYTES = 250;
/** Step allowance for the header, and for reads past the end. */
const STEPS_MORE = 4_000;

const group = chance(0).subarray(0, 16);
const [member, place] = ['10.0.0.1', '10.0.0.1:6001'];
const logger = createLogger({ level: 'silent' });
/** As long as an answer. */
const noBits = new Uint8Array(246);

/** An input is a mutated datagram, and the bits to flip in a member's answer. */
export function nearby(): FuzzTarget {
  const to = chance(1).subarray(0, 16);
  const visible = { kind: 'group', id: '00'.repeat(8), name: 'Käse & Wein', port: 6001 } as const;
  const datagrams = [
    encodeDiscoveryMessage({ kind: 'question', number: to }),
    encodeDiscoveryMessage({ kind: 'question', number: null }),
    encodeDiscoveryMessage({
      kind: 'answer',
      to,
      number: to,
      entries: [chance(2).subarray(0, 18)],
    }),
    encodeDiscoveryMessage(visible),
    encodeDiscoveryMessage({ kind: 'goodbye', id: visible.id }),
    ...[1, 250, 700].map(pointers),
  ];
  return {
    draw: mutatedInputs({ valid: datagrams.map((datagram) => [datagram, noBits]) }),
    check: checkDatagram,
    shortRuns: 2_000,
    limitMs: 50,
  };
}

/** Deterministic pseudo-random bytes. */
function chance(number: number): Uint8Array {
  return hmac(Uint8Array.of(number), new Uint8Array(0));
}

/** So many records, each of which points to the same long name. */
function pointers(count: number): Uint8Array {
  const head = Buffer.alloc(12);
  head.writeUInt16BE(0x8400, 2);
  head.writeUInt16BE(count, 6);
  const name = Buffer.from(`\x09_lockstep\x04_tcp\x05local\0`);
  const long = Buffer.from(`${`\x3c${'A'.repeat(60)}`.repeat(3)}\0`);
  const record = Buffer.from('c00c000c0001000000780002c02b', 'hex');
  const first = Buffer.from('000c00010000007800b8', 'hex');
  return Buffer.concat([head, name, first, long, ...Array<Buffer>(count - 1).fill(record)]);
}

function checkDatagram([datagram = noBits, bits = noBits]: FuzzInput): void {
  const { steps, words } = readCounting(datagram);
  assertInvariant(steps <= READINGS * datagram.length + STEPS_MORE, `${steps} steps`);
  for (const word of words) {
    if (word.kind === 'group' && Buffer.byteLength(word.name) > NAME_BYTES) continue;
    const again = decodeDiscoveryMessages(encodeDiscoveryMessage(word));
    const isSame = JSON.stringify(again) === JSON.stringify([word]);
    assertInvariant(isSame, `a ${word.kind} means something else when it is written again`);
  }
  assertInvariant(saidAfter(datagram) <= 1, 'one datagram makes a computer say many');
  const places = calledAfter(bits);
  assertInvariant(places.length === 1 || bits.some((bit) => bit !== 0), 'a member is not found');
  assertInvariant(
    places.every((each) => each === place),
    `a member calls ${places.join()}`,
  );
}

/** Parses a datagram and counts steps: one per read call, and one per byte. */
function readCounting(datagram: Uint8Array): { steps: number; words: readonly DiscoveryMessage[] } {
  const reader = ByteReader.prototype;
  const u8 = Reflect.get(reader, 'u8') as (this: ByteReader) => number;
  const bytes = Reflect.get(reader, 'bytes') as (this: ByteReader, length: number) => Uint8Array;
  let steps = 0;
  reader.u8 = function count() {
    steps += 1;
    return u8.call(this);
  };
  reader.bytes = function count(length) {
    const taken = bytes.call(this, length);
    steps += 1 + taken.length;
    return taken;
  };
  try {
    return { words: decodeDiscoveryMessages(datagram), steps };
  } finally {
    Object.assign(reader, { bytes, u8 });
  }
}

/** Number of datagrams that a member sends in response to this one. */
function saidAfter(datagram: Uint8Array): number {
  let said = 0;
  let hear: MulticastListener['received'] = () => undefined;
  const computer = new MdnsDiscovery(
    { logger, broadcast: null, changed: () => undefined },
    (listener) => {
      hear = listener.received;
      return { send: () => said++, close: () => undefined };
    },
  );
  computer.seek({ groupId: group, port: 6002, found: () => undefined });
  hear(datagram, '10.0.0.66');
  computer.close();
  return said;
}

/** The addresses that a member dials after receiving another member's answer with these bits flipped. */
function calledAfter(bits: Uint8Array): string[] {
  const places: string[] = [];
  const [ann, ben] = [new MemberBeacons(), new MemberBeacons()];
  ann.add({ groupId: group, port: 6001, found: () => undefined });
  ben.add({ groupId: group, port: 6002, found: (found) => places.push(found) });
  const answer = encodeDiscoveryMessage(ann.answer(ben.ask(), member));
  const turned = answer.map((byte, at) => byte ^ (bits[at] ?? 0));
  for (const word of decodeDiscoveryMessages(turned))
    if (word.kind === 'answer') ben.receive(word, member);
  return places;
}
