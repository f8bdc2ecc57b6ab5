/** The join codes that this peer has issued. They are kept only in memory, so they end with the process. */
import { INVITE_GRACE_MS } from '../../../shared/invites/grace.ts';
import type { InviteKey, JoinCode } from '../../../shared/model.ts';
import { bytesEqual } from '../../../shared/protocol/types.ts';
import { type Invite, inviteSignedBytes } from '../../../shared/record/membership.ts';
import { wallNow } from '../../util/clock.ts';
import { type Identity, identityFromPrivateKey } from '../keys/identity.ts';
import { createJoinCode, deriveJoinCodeKeys, parseJoinCode } from '../keys/join-code.ts';

/** The lifetime of a join code. */
const JOIN_CODE_MS = 10 * 60_000;

/** A join code made by this peer, and the invite derived from it. */
interface IssuedJoinCode {
  readonly knock: Uint8Array;
  readonly invite: Invite;
}

export class JoinCodeIssuer {
  /** Ordered by expiry. */
  #codes: readonly IssuedJoinCode[] = [];

  /** Makes a single-use join code that is valid at this peer for {@link JOIN_CODE_MS}. */
  async issue(maker: Identity): Promise<Omit<JoinCode, 'address'>> {
    const code = createJoinCode();
    const { knock, privateKey } = await deriveJoinCodeKeys(parseJoinCode(code) as string);
    const terms = {
      key: identityFromPrivateKey(privateKey).publicKey,
      until: wallNow() + JOIN_CODE_MS,
      uses: 1,
    };
    const signature = maker.sign(inviteSignedBytes(terms));
    const invite = { maker: maker.publicKey, ...terms, signature };
    this.#codes = [...this.#codes, { knock, invite }];
    return { key: terms.key, code, until: terms.until };
  }

  /** Forgets the expired codes, and returns the KNOCK keys of the others. A code with which a guest has asked stays for as long as that request. */
  knockKeys(isAskedWith: (key: InviteKey) => boolean): readonly Uint8Array[] {
    this.#codes = this.#codes.filter(
      ({ invite }) => invite.until + (isAskedWith(invite.key) ? INVITE_GRACE_MS : 0) > wallNow(),
    );
    return this.#codes.map(({ knock }) => knock);
  }

  /** The invite of the code with this KNOCK key. The caller checks its expiry. */
  inviteFor(knock: Uint8Array): Invite | null {
    return this.#codes.find((code) => bytesEqual(code.knock, knock))?.invite ?? null;
  }
}
