/**
 * The subset of the DNS message format (RFC 1035) that local discovery needs. Name compression is rejected, since no
 * version of Lockstep uses it; so parsing takes linear time for any input.
 */
import { ByteReader } from '../../../shared/protocol/wire/byte-reader.ts';
import { ByteWriter } from '../../../shared/protocol/wire/byte-writer.ts';
import { asBuffer } from '../buffer.ts';

/** The record types PTR, TXT and SRV. */
export const DNS_PTR = 12;
export const DNS_TXT = 16;
export const DNS_SRV = 33;

/**
 * Maximum number of questions and records in one message. An app with thirty groups on a machine with two addresses sends 200 at once.
 */
const PARTS_MAX = 256;
/** The longest label, bytes. A higher length byte starts a compression pointer. */
const LABEL_BYTES_MAX = 63;
/** The minimum sizes of a question and a record. */
const QUESTION_BYTES_MIN = 5;
const RECORD_BYTES_MIN = 11;
/** The header flags of an authoritative response. */
const RESPONSE = 0x8400;
const CLASS_IN = 1;

export interface DnsQuestion {
  readonly name: string;
  readonly type: number;
}

export interface DnsRecord extends DnsQuestion {
  /** Seconds; 0 withdraws the record. */
  readonly ttl: number;
  readonly data: Uint8Array;
}

/** Either list may be empty. */
export interface DnsMessage {
  readonly questions: readonly DnsQuestion[];
  readonly records: readonly DnsRecord[];
}

/** Null for a malformed message. Records in a query are ignored. */
export function decodeDnsMessage(bytes: Uint8Array): DnsMessage | null {
  const reader = new ByteReader(bytes);
  reader.u16();
  const isResponse = reader.u16() >= 0x8000;
  const questionCount = reader.u16();
  const recordCount = reader.u16() + reader.u16() + reader.u16();
  if (questionCount + recordCount > PARTS_MAX) return null;
  const readAll = <Part>(count: number, bytesMin: number, read: (from: ByteReader) => Part) =>
    Array.from({ length: reader.count(count, bytesMin) }, () => read(reader));
  const questions = readAll(questionCount, QUESTION_BYTES_MIN, readQuestion);
  const records = isResponse ? readAll(recordCount, RECORD_BYTES_MIN, readRecord) : [];
  return reader.error === null ? { questions, records } : null;
}

function readQuestion(reader: ByteReader): DnsQuestion {
  const question = { name: readName(reader), type: reader.u16() };
  reader.u16();
  return question;
}

function readRecord(reader: ByteReader): DnsRecord {
  const question = readQuestion(reader);
  return { ...question, ttl: reader.u32(), data: reader.bytes(reader.u16()) };
}

/** Returns the name in dotted form. */
export function readName(reader: ByteReader): string {
  const labels: string[] = [];
  for (let length = reader.u8(); length > 0; length = reader.u8()) {
    if (length > LABEL_BYTES_MAX) reader.fail('abbreviated name');
    labels.push(asBuffer(reader.bytes(length)).toString('latin1'));
  }
  return labels.join('.');
}

/** The strings of a TXT record. */
export function readTexts(data: Uint8Array): Uint8Array[] {
  const reader = new ByteReader(data);
  const texts: Uint8Array[] = [];
  while (reader.remaining > 0) texts.push(reader.bytes(reader.u8()));
  return texts;
}

export function encodeDnsMessage({ questions, records }: DnsMessage): Uint8Array {
  return written((writer) => {
    writer.u16(0);
    writer.u16(records.length > 0 ? RESPONSE : 0);
    for (const count of [questions.length, records.length, 0, 0]) writer.u16(count);
    for (const question of questions) writeQuestion(writer, question);
    for (const record of records) {
      writeQuestion(writer, record);
      writer.u32(record.ttl);
      writer.u16(record.data.length);
      writer.bytes(record.data);
    }
  });
}

function writeQuestion(writer: ByteWriter, { name, type }: DnsQuestion): void {
  writeName(writer, name);
  writer.u16(type);
  writer.u16(CLASS_IN);
}

export function writeName(writer: ByteWriter, name: string): void {
  for (const label of name.split('.')) writeText(writer, Buffer.from(label, 'latin1'));
  writer.u8(0);
}

/** At most 255 bytes. */
export function writeText(writer: ByteWriter, text: Uint8Array): void {
  writer.u8(text.length);
  writer.bytes(text);
}

/** Returns the bytes that `write` produces. */
export function written(write: (writer: ByteWriter) => void): Uint8Array {
  const writer = new ByteWriter();
  write(writer);
  return writer.take();
}
