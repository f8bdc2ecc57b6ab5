/**
 * Encodes the messages of local discovery as mDNS (RFC 6762). Visible groups are DNS-SD services of the type
 * `_lockstep._tcp` (RFC 6763), so that all versions of the app see each other's.
 */
import { ByteReader } from '../../../shared/protocol/wire/byte-reader.ts';
import { hexOf } from '../../util/bytes.ts';
import { asBuffer } from '../buffer.ts';
import {
  type DnsRecord,
  DNS_PTR,
  type DnsQuestion,
  decodeDnsMessage,
  readName,
  readTexts,
  DNS_SRV,
  DNS_TXT,
  encodeDnsMessage,
  writeName,
  written,
  writeText,
} from './dns.ts';

const DOMAIN = '_lockstep._tcp.local';
const TITLE = 'name=';
const ID_DIGITS = 16;
/** The TTL of a visible group's records, seconds. */
const GROUP_TTL = 120;

/** Length of the nonce in a query and in an answer, bytes. */
export const BEACON_NONCE_BYTES = 16;
/** Length of an entry in an answer, bytes. */
export const BEACON_ENTRY_BYTES = 18;

/** See member-beacons.ts. */
export interface BeaconAnswer {
  readonly kind: 'answer';
  /** The nonce that it answers. */
  readonly to: Uint8Array;
  /** The sender's own nonce, which the querying host then answers. */
  readonly number: Uint8Array;
  readonly entries: readonly Uint8Array[];
}

export interface GroupAnnouncement {
  readonly kind: 'group';
  /** 16 hexadecimal digits. */
  readonly id: string;
  readonly name: string;
  /** The port for invite requests. */
  readonly port: number;
}

export type DiscoveryMessage =
  /** Asks for visible groups and, with a nonce, for members too. */
  | { readonly kind: 'question'; readonly number: Uint8Array | null }
  | BeaconAnswer
  | GroupAnnouncement
  /** The group with this id is not visible any more. */
  | { readonly kind: 'goodbye'; readonly id: string };

export function encodeDiscoveryMessage(message: DiscoveryMessage): Uint8Array {
  if (message.kind !== 'question')
    return encodeDnsMessage({ questions: [], records: recordsOf(message) });
  const questions = [{ name: DOMAIN, type: DNS_PTR }];
  if (message.number !== null) questions.push({ name: nameOf(message.number), type: DNS_TXT });
  return encodeDnsMessage({ questions, records: [] });
}

function recordsOf(message: Exclude<DiscoveryMessage, { kind: 'question' }>): DnsRecord[] {
  if (message.kind === 'answer') {
    const texts = [message.number, ...message.entries];
    return [{ name: nameOf(message.to), type: DNS_TXT, ttl: 0, data: textsOf(texts) }];
  }
  const name = `${message.id}.${DOMAIN}`;
  const pointer = { name: DOMAIN, type: DNS_PTR, data: written((w) => writeName(w, name)) };
  if (message.kind === 'goodbye') return [{ ...pointer, ttl: 0 }];
  const srvData = written((writer) => {
    // The SRV priority and weight, which are unused.
    writer.u32(0);
    writer.u16(message.port);
    writeName(writer, `${message.id}.local`);
  });
  return [
    { ...pointer, ttl: GROUP_TTL },
    { name, type: DNS_SRV, ttl: GROUP_TTL, data: srvData },
    { name, type: DNS_TXT, ttl: GROUP_TTL, data: textsOf([Buffer.from(TITLE + message.name)]) },
  ];
}

function nameOf(number: Uint8Array): string {
  return `${hexOf(number)}.${DOMAIN}`;
}

function textsOf(texts: readonly Uint8Array[]): Uint8Array {
  return written((writer) => {
    for (const text of texts) writeText(writer, text);
  });
}

/** All messages for Lockstep in a datagram. */
export function decodeDiscoveryMessages(bytes: Uint8Array): DiscoveryMessage[] {
  const decoded = decodeDnsMessage(bytes);
  if (decoded === null) return [];
  const { questions, records } = decoded;
  // An answer must be the only record, so that one datagram never triggers many replies (amplification).
  const answers = records.length === 1 ? records.flatMap(readAnswer) : [];
  return [...readQuestion(questions), ...answers, ...readGroups(records)];
}

function readQuestion(questions: readonly DnsQuestion[]): DiscoveryMessage[] {
  const ownDomainQuestions = questions.filter(({ name }) => name.endsWith(DOMAIN));
  if (ownDomainQuestions.length === 0) return [];
  const numbers = ownDomainQuestions.map(({ name }) => digitsIn(name, 2 * BEACON_NONCE_BYTES));
  const number = numbers.find((digits) => digits !== null) ?? null;
  return [{ kind: 'question', number: number === null ? null : Buffer.from(number, 'hex') }];
}

function readAnswer({ data, name, type }: DnsRecord): DiscoveryMessage[] {
  const to = digitsIn(name, 2 * BEACON_NONCE_BYTES);
  if (type !== DNS_TXT || to === null) return [];
  const [number, ...entries] = readTexts(data);
  const hasValidEntries = entries.every(({ length }) => length === BEACON_ENTRY_BYTES);
  if (number?.length !== BEACON_NONCE_BYTES || !hasValidEntries) return [];
  return [{ kind: 'answer', to: Buffer.from(to, 'hex'), number, entries }];
}

function readGroups(records: readonly DnsRecord[]): DiscoveryMessage[] {
  const titles = new Map<string, string>();
  for (const { data, name, type } of records) {
    const texts = type === DNS_TXT ? readTexts(data).map((text) => asBuffer(text).toString()) : [];
    const title = texts.find((text) => text.startsWith(TITLE));
    if (title !== undefined) titles.set(name, title.slice(TITLE.length));
  }
  return records.flatMap(({ data, name, ttl, type }): DiscoveryMessage[] => {
    const reader = new ByteReader(data);
    if (type === DNS_PTR && ttl === 0) {
      const id = digitsIn(readName(reader), ID_DIGITS);
      return id === null ? [] : [{ kind: 'goodbye', id }];
    }
    const id = digitsIn(name, ID_DIGITS);
    const title = titles.get(name);
    if (type !== DNS_SRV || ttl === 0 || id === null || title === undefined) return [];
    // Priority and weight.
    reader.u32();
    const port = reader.u16();
    return port === 0 ? [] : [{ kind: 'group', id, name: title, port }];
  });
}

/** The hex label before the domain; null unless it has `count` digits. */
function digitsIn(name: string, count: number): string | null {
  const digits = name.slice(0, count);
  return /^[0-9a-f]+$/.test(digits) && name === `${digits}.${DOMAIN}` ? digits : null;
}
