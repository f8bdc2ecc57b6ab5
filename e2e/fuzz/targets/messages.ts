/**
 * Fuzzes the protocol frame decoder. An accepted frame must be the canonical encoding of its message, with every number
 * in range.
 */
import * as fc from 'fast-check';
import {
  MEMBER_NAME_BYTES_MAX,
  PEER_ID_MAX,
  BODY_BYTES_MAX,
  TIME_MAX,
  VOTERS_MAX,
} from '../../../shared/model.ts';
import {
  ADDRESS_BYTES_MAX,
  decodeProtocolFrame,
  encodeProtocolFrame,
} from '../../../shared/protocol/wire/codec.ts';
import { arbitraryProtocolFrame } from '../../../shared/protocol/testing/arbitrary-messages.ts';
import { assertInvariant, type FuzzInput, type FuzzTarget } from '../fuzz-target.ts';
import { mutatedInputs } from '../mutate.ts';

/** Number of seed frames, and the size up to which they are quick to mutate. */
const FRAMES = 2_000;
const FRAME_BYTES = 1_000;

/** As `shared/protocol/wire/entry-codec.ts` has it. */
const EPOCH_NUMBER_MAX = 2 ** 48;

/** Valid frames of every kind, always the same ones. */
export function validFrames(): FuzzInput[] {
  const messages = fc.sample(arbitraryProtocolFrame, { seed: 1, numRuns: FRAMES });
  return messages
    .map((message) => [encodeProtocolFrame(message)])
    .filter(([frame]) => (frame?.length ?? 0) <= FRAME_BYTES);
}

export function messages(): FuzzTarget {
  return {
    draw: mutatedInputs({ valid: validFrames() }),
    check: checkFrame,
    shortRuns: 20_000,
    limitMs: 50,
  };
}

function checkFrame([frame = new Uint8Array(0)]: FuzzInput): void {
  const decoded = decodeProtocolFrame(frame);
  if (!decoded.ok) {
    assertInvariant(
      decoded.error !== '' && decoded.error.length < 200,
      'refused without a short reason',
    );
    return;
  }
  const again = encodeProtocolFrame(decoded.value);
  // A later version may append fields.
  const same = Buffer.compare(again, frame.subarray(0, again.length)) === 0;
  assertInvariant(same, `${decoded.value.kind} encodes to other bytes`);
  checkValue(decoded.value, '');
}

/** Upper bounds of fields that are not plain integers, by field name. */
const MAXIMA: Readonly<Record<string, number>> = {
  leader: PEER_ID_MAX,
  id: PEER_ID_MAX,
  hears: PEER_ID_MAX,
  nonce: 2 ** 32 - 1,
  sentAt: TIME_MAX,
  number: EPOCH_NUMBER_MAX,
  stamp: Number.MAX_VALUE,
  intervalMs: Number.MAX_VALUE,
  heldMs: Number.MAX_VALUE,
};

/** Maximum lengths of text and byte fields, by field name. */
const LENGTHS: Readonly<Record<string, number>> = {
  name: MEMBER_NAME_BYTES_MAX,
  address: ADDRESS_BYTES_MAX,
  body: BODY_BYTES_MAX,
  voterSet: VOTERS_MAX,
  voterSets: VOTERS_MAX,
};

function checkValue(value: unknown, field: string): void {
  if (typeof value === 'number') {
    const max = MAXIMA[field] ?? Number.MAX_SAFE_INTEGER;
    assertInvariant(value >= 0 && value <= max, `${field} is ${value}`);
    assertInvariant(max === Number.MAX_VALUE || Number.isInteger(value), `${field} is ${value}`);
  } else if (typeof value === 'string' || value instanceof Uint8Array) {
    const length = LENGTHS[field] ?? 64;
    assertInvariant(Buffer.byteLength(value) <= length, `${field} is longer than ${length}`);
  } else if (Array.isArray(value)) {
    assertInvariant(
      value.length <= (LENGTHS[field] ?? Infinity),
      `${field} has ${value.length} items`,
    );
    for (const item of value) checkValue(item, field);
  } else if (typeof value === 'object' && value !== null) {
    for (const [name, part] of Object.entries(value)) checkValue(part, name);
  }
}
