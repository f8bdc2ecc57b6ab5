/**
 * What a tab hands to an iPhone's Home Screen app, as text for an address's fragment: the settings, each membership with its key
 * and unsent messages, and the records that say how to reach each group. The other members have the conversation.
 */
import * as v from 'valibot';
import { base64UrlOf, bytesOfBase64Url } from '../../../main/peer/bytes.ts';
import type { Message } from '../../../shared/protocol/types.ts';

/** A parcel that unpacks to more than this is none of ours. */
const UNPACKED_BYTES_MAX = 4 * 1024 * 1024;

export interface Parcel {
  /** The values of the file tree's documents, by path. */
  readonly documents: Readonly<Record<string, unknown>>;
  /** Each group's directory records, by its folder. */
  readonly directories: Readonly<Record<string, readonly Message[]>>;
}

const PATH = v.pipe(v.string(), v.regex(/^\/data(\/[\w-][\w.-]*)+$/));
const MESSAGE = v.object({
  id: v.string(),
  author: v.string(),
  after: v.nullable(v.string()),
  sentAt: v.number(),
  body: v.instance(Uint8Array),
});
const PARCEL = v.object({
  documents: v.record(PATH, v.unknown()),
  directories: v.record(PATH, v.array(MESSAGE)),
});
const BYTES = v.strictObject({ bytes: v.string() });

/** gzip, whose checksum shows an address that was cut short. */
export async function packParcel(parcel: Parcel): Promise<string> {
  const json = JSON.stringify(parcel, (_, value: unknown) =>
    value instanceof Uint8Array ? { bytes: base64UrlOf(value) } : value,
  );
  const packed = new Blob([json]).stream().pipeThrough(new CompressionStream('gzip'));
  return base64UrlOf(new Uint8Array(await new Response(packed).arrayBuffer()));
}

/** Null if it is damaged. */
export async function unpackParcel(text: string): Promise<Parcel | null> {
  let size = 0;
  const limit = new TransformStream<Uint8Array, Uint8Array>({
    transform(chunk, next) {
      size += chunk.length;
      if (size > UNPACKED_BYTES_MAX) next.error(new RangeError('The parcel is too large'));
      else next.enqueue(chunk);
    },
  });
  try {
    const packed = new Blob([Uint8Array.from(bytesOfBase64Url(text))]).stream();
    const unpacked = packed.pipeThrough(new DecompressionStream('gzip')).pipeThrough(limit);
    const json: unknown = JSON.parse(await new Response(unpacked).text(), (_, value: unknown) =>
      v.is(BYTES, value) ? bytesOfBase64Url(value.bytes) : value,
    );
    return v.parse(PARCEL, json);
  } catch {
    return null;
  }
}
