/** Proves this group's fork to peers that have not followed it, and checks that a fork announced by another peer was made by a member. */
import type { PeerKey } from '../../../shared/model.ts';
import { bytesEqual } from '../../../shared/protocol/types.ts';
import { ByteReader } from '../../../shared/protocol/wire/byte-reader.ts';
import { compareBytes, concatBytes } from '../../util/bytes.ts';
import { encodeRoots, type GroupIdentity, readRoots } from '../keys/group-id.ts';
import { decodeCredentials, encodeCredentials } from '../network/connection/credentials.ts';
import type { Refusal } from '../network/connections.ts';
import { type AdmissionControl, EVIDENCE_BYTES_MAX } from './admission-control.ts';

export class ForkEvidence {
  readonly #group: GroupIdentity;
  readonly #admissions: AdmissionControl;
  /** The ids of the rival forks whose evidence has arrived. */
  #rivals: readonly Uint8Array[] = [];

  constructor(group: GroupIdentity, admissions: AdmissionControl) {
    this.#group = group;
    this.#admissions = admissions;
  }

  /**
   * The GONE_ON refusal, which offers this peer's fork to a peer with the group id `remoteGroupId` and the same history. Null if the
   * remote peer must offer its fork instead.
   */
  refusalIfForked(remoteGroupId: Uint8Array): Refusal | null {
    const { id, roots } = this.#group;
    const isFormer = roots.fork?.former.some((old) => bytesEqual(old.id, remoteGroupId)) === true;
    // If both sides have forked, the one with the lower group id speaks first. The other answers, since its fork may prevail.
    const hasLowerId = roots.fork !== null && compareBytes(id, remoteGroupId) < 0;
    const answers = this.#rivals.some((rival) => bytesEqual(rival, remoteGroupId));
    if (!isFormer && !hasLowerId && !answers) return null;
    const message = 'the group has forked without this peer, which may join the fork';
    return { code: 'GONE_ON', message, evidence: this.encode() };
  }

  setRivals(ids: readonly Uint8Array[]): void {
    this.#rivals = ids;
  }

  /** The fork's roots and its author's credentials: a member that was offline may lack the author's admission. */
  encode(): Uint8Array {
    const { roots } = this.#group;
    const credentials = roots.fork === null ? null : this.#admissions.credentialsOf(roots.fork.by);
    if (credentials === null) return encodeRoots(roots);
    const evidence = concatBytes(encodeRoots(roots), encodeCredentials(credentials));
    return evidence.length <= EVIDENCE_BYTES_MAX ? evidence : encodeRoots(roots);
  }

  /** Whether a fork's author is a member, or has an invite chain from one. */
  isByMember(by: PeerKey, evidence: Uint8Array): boolean {
    const r = new ByteReader(evidence);
    readRoots(r);
    // The roots may come alone, see `encode`.
    const credentials = r.error === null ? decodeCredentials(r.bytes(r.remaining)) : null;
    return this.#admissions.wouldAdmit(by, credentials?.ok ? credentials.value : null);
  }
}
