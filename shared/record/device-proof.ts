/** A device has a key in each group, and one more that spans them, whose public half is its *device id*. A proof binds the two. */
import type { PeerKey } from '../model.ts';
import type { Message } from '../protocol/types.ts';
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import { encodeUtf8 } from '../protocol/wire/utf8.ts';
import type { ValueOf } from './declaration.ts';
import type { Verify } from './membership.ts';
import type { SignatureCheck } from './payload.ts';
import { DEVICE_PROOF } from './record-types.ts';
import { recordTypeOf, valueIn } from './record.ts';

export type DeviceProofRecord = ValueOf<typeof DEVICE_PROOF>;

export function deviceProofSignedBytes(origin: Uint8Array, key: PeerKey): Uint8Array {
  const w = new ByteWriter();
  w.bytes(encodeUtf8('lockstep device key\0'));
  w.key(key);
  w.bytes(origin);
  return w.take();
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
    const proof = valueIn(DEVICE_PROOF, body);
    if (proof === null || origin === undefined || !hasValidSignature(message)) return false;
    if (!verify(proof.id, deviceProofSignedBytes(origin, author), proof.signature)) return false;
    proofs.set(author, { id: proof.id, colour: proof.colour });
    return true;
  }
}
