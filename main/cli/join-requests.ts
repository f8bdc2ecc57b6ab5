/** Everybody who waits to be let in, as one list: people who ask with only an address, and applicants with an approval invite. */
import type { PeerError, PeerKey } from '../../shared/model.ts';
import type { Applicant } from '../../shared/status/applicants.ts';
import { ok, type Result } from '../../shared/util/result.ts';
import type { Peer } from '../peer/assembly/peer.ts';
import type { InviteRequest } from '../peer/network/invite-requests.ts';
import type { HeadlessActions } from './user-interface.ts';

/** `id` is the `request` of the JSON interface. */
export type JoinRequest =
  | ({ readonly by: 'address' } & InviteRequest<null>)
  | ({ readonly by: 'link'; readonly id: PeerKey } & Applicant);

export class JoinRequests {
  readonly #peer: Peer;
  readonly #byAddress: HeadlessActions['inviteRequests'] | undefined;

  /** Without `byAddress` the list has only the applicants. */
  constructor(peer: Peer, byAddress?: HeadlessActions['inviteRequests']) {
    this.#peer = peer;
    this.#byAddress = byAddress;
  }

  get waiting(): readonly JoinRequest[] {
    const { applicants = [] } = this.#peer.status();
    return [
      ...(this.#byAddress?.pending ?? []).map((one) => ({ ...one, by: 'address' as const })),
      ...applicants.map((one) => ({ ...one, by: 'link' as const, id: one.key })),
    ];
  }

  /** See `InviteRequests.hasJustLostOne`. */
  get hasJustLostOne(): boolean {
    return this.#byAddress?.hasJustLostOne === true;
  }

  /** Admits or declines. The peer judges the applicants' ids, since its status lacks them while it starts. */
  async answer(
    ids: readonly JoinRequest['id'][],
    isAccepted: boolean,
  ): Promise<Result<null, PeerError>> {
    const others = new Set(ids);
    for (const { id } of this.#byAddress?.pending ?? [])
      if (others.delete(id)) this.#byAddress?.settle(id, isAccepted ? 'admitted' : 'declined');
    if (others.size === 0) return ok(null);
    const applicants = Array.from(others, String);
    return this.#peer.approvals.answerApplicants({ applicants, isAccepted });
  }
}
