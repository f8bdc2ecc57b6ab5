/**
 * A device has a key in each group, and one more that spans them, whose public half is its *device id*. A proof binds the two.
 *
 *     device proof   device id 32 · its signature of the author's key and the group's origin 64 · colour 1
 */
import type { PeerKey } from '../model.ts';
import type { Message } from '../protocol/types.ts';
import { decodeWhole } from '../protocol/wire/byte-reader.ts';
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import { encodeUtf8 } from '../protocol/wire/utf8.ts';
import { MEMBER_COLOURS } from './group-info-limits.ts';
import type { Verify } from './membership.ts';
import type { SignatureCheck } from './payload.ts';
import { DEVICE_PROOF } from './record-types.ts';
import { decodeRecord, recordTypeOf, SIGNATURE_BYTES } from './record.ts';

export interface DeviceProofRecord {
  readonly id: string;
  readonly signature: Uint8Array;
  /** The colour that the author's person has in their other groups. */
  readonly colour: number;
}

export function deviceProofSignedBytes(origin: Uint8Array, key: PeerKey): Uint8Array {
  const w = new ByteWriter();
  w.bytes(encodeUtf8('lockstep device key\0'));
  w.key(key);
  w.bytes(origin);
  return w.take();
}

export function encodeDeviceProof({ colour, id, signature }: DeviceProofRecord): Uint8Array {
  const w = new ByteWriter();
  w.key(id);
  w.bytes(signature);
  w.u8(colour);
  return w.take();
}

/** Null if malformed. */
export function decodeDeviceProof(content: Uint8Array): DeviceProofRecord | null {
  const proof = decodeWhole(content, (r) => ({
    id: r.key(),
    signature: r.bytes(SIGNATURE_BYTES),
    colour: r.u8(),
  }));
  return proof !== null && proof.colour < MEMBER_COLOURS ? proof : null;
}

export interface DeviceProofChecks {
  readonly hasValidSignature: SignatureCheck;
  readonly verify: Verify;
  readonly origin: () => Uint8Array | undefined;
}

type ProvenDevice = Omit<DeviceProofRecord, 'signature'>;

/** Each device's first valid proof. A pending one counts until one is final. */
export class DeviceProofDirectory {
  readonly #checks: DeviceProofChecks;
  readonly #final = new Map<PeerKey, ProvenDevice>();
  readonly #pending = new Map<PeerKey, ProvenDevice>();

  constructor(checks: DeviceProofChecks) {
    this.#checks = checks;
  }

  of(key: PeerKey): ProvenDevice | undefined {
    return this.#final.get(key) ?? this.#pending.get(key);
  }

  applyFinal(entry: Message): boolean {
    return this.#addFirst(this.#final, entry);
  }

  applyPending(message: Message): boolean {
    return this.#addFirst(this.#pending, message);
  }

  #addFirst(proofs: Map<PeerKey, ProvenDevice>, message: Message): boolean {
    const { author, body } = message;
    if (recordTypeOf(body) !== DEVICE_PROOF || proofs.has(author)) return false;
    const { hasValidSignature, verify } = this.#checks;
    const origin = this.#checks.origin();
    const content = decodeRecord(body)?.content;
    const proof = content === undefined ? null : decodeDeviceProof(content);
    if (proof === null || origin === undefined || !hasValidSignature(message)) return false;
    if (!verify(proof.id, deviceProofSignedBytes(origin, author), proof.signature)) return false;
    proofs.set(author, { id: proof.id, colour: proof.colour });
    return true;
  }
}
