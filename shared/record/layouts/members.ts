/** The layouts of invites, admissions, mail keys and push subscriptions. Handshakes and join requests have some of them too. */
import { readInviteTerms, writeInviteTerms } from '../../invites/terms.ts';
import { TIME_MAX } from '../../model.ts';
import { readMember, writeMember } from '../../protocol/wire/entry-codec.ts';
import { KEY_BYTES, SIGNATURE_BYTES } from '../../protocol/wire/key.ts';
import {
  bytes,
  external,
  key,
  last,
  type Layout,
  list,
  map,
  merge,
  mergeIf,
  struct,
  u8,
  where,
} from './combinators.ts';
import type { MailKeys } from '../mailbox.ts';
import type { Admission, RecordedInvite } from '../membership.ts';
import { inviteKey, peerKey, signature } from './fields.ts';

export const INVITE_NONCE_BYTES = 8;

export const keyAndTerms = merge(
  struct({ key: inviteKey }),
  where(external('terms', readInviteTerms, writeInviteTerms), ({ until }) => until <= TIME_MAX),
);

export const recordedInvite: Layout<RecordedInvite> = mergeIf(
  merge(keyAndTerms, struct({ nonce: bytes(INVITE_NONCE_BYTES), signature })),
  ({ approvalBox }) => approvalBox !== undefined,
  struct({ approvalSecret: bytes(KEY_BYTES) }),
);

/** An admission repeats its invite, because the verifying peer may not have received the invite record yet. */
export const admissionLayout: Layout<Admission> = mergeIf(
  struct({
    invite: merge(merge(struct({ maker: peerKey }), keyAndTerms), struct({ signature })),
    joiner: peerKey,
    signature,
  }),
  ({ invite }) => invite.device !== undefined,
  struct({
    // A missing countersignature is written as zeros, which no peer accepts.
    countersignature: map(
      signature,
      (read): Uint8Array => read,
      (value: Uint8Array | undefined) => value ?? new Uint8Array(SIGNATURE_BYTES),
    ) as Layout<Uint8Array>,
  }),
);

const member = where(external('member', readMember, writeMember), ({ address }) => address === '');

/** Encoding drops the address. */
export const memberWithoutAddress = map(
  member,
  (read) => read,
  (value) => ({ ...value, address: '' }),
);

export const unsignedMailKeys = struct({ member, nostr: key, box: key });
/** Leaves out the weekly key, which stands at the end of whatever has the keys. */
export const mailKeysLayout: Layout<MailKeys> = merge(unsignedMailKeys, struct({ signature }));
export const weeklyBoxLayout = struct({ weeklyBox: last(key) });

export const sealedSubscription = struct({
  /** A keyed hash of subscription and recipients, hex. It tells the author whether the record is up to date. */
  fingerprint: key,
  /** The computers that can open the envelope. They decide among themselves which one sends the push messages. */
  recipients: list(u8, peerKey),
  envelope: where(bytes('rest'), ({ length }) => length > 0),
});
