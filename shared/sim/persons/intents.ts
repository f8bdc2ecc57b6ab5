/** The actions that the simulated devices intend, and the records that encode them. */
import { type DeviceInviteKind, type MessageId, type PeerKey, personKeyFrom } from '../../model.ts';
import { encodeUtf8 } from '../../protocol/wire/utf8.ts';
import { INVITE_NONCE_BYTES } from '../../record/layouts/members.ts';
import {
  admissionSignedBytes,
  admissionTypeOf,
  countersignedBytes,
  type Invite,
  inviteSignedBytes,
  type Verify,
} from '../../record/membership.ts';
import {
  APPOINTMENT,
  DELETION,
  DEPARTURE,
  EDIT,
  HEIR_CLAIM,
  INHERITANCE,
  INVITE,
  LIST,
  MEMBER_NAME,
  DEVICE_INVITE,
  LIST_PICK,
  REACTION,
  REMOVAL,
  RETIREMENT,
  REVOCATION,
  TEXT,
} from '../../record/record-types.ts';
import { SIGNATURE_BYTES } from '../../record/record.ts';
import { unsigned, unsignedWith } from '../../record/testing/unsigned.ts';

/** A forged device admission: without the device's countersignature, or with an ordinary invite passed off as a device invite. */
export type Forgery = 'no-consent' | 'upgraded';

export type Intent =
  | { readonly kind: 'invite' | 'revoke'; readonly invite: Invite }
  | {
      readonly kind: 'admit';
      readonly invite: Invite;
      readonly who: PeerKey;
      readonly forgery: Forgery | null;
    }
  | { readonly kind: 'remove' | 'retire'; readonly who: PeerKey }
  /** `claim`: the author says that they are `who`. `confirm`: `who` is the heir of the person whom the author's next record removes. */
  | { readonly kind: 'claim' | 'confirm'; readonly who: PeerKey }
  | { readonly kind: 'appoint'; readonly who: PeerKey; readonly isAdmin: boolean }
  | { readonly kind: 'depart' }
  | { readonly kind: 'name' | 'text'; readonly text: string }
  | { readonly kind: 'list'; readonly isSingle: boolean }
  | { readonly kind: 'edit'; readonly message: MessageId; readonly text: string }
  | { readonly kind: 'delete' | 'react'; readonly message: MessageId }
  | {
      readonly kind: 'pick';
      readonly message: MessageId;
      readonly option: number;
      readonly isOn: boolean;
    };

/** A stand-in for Ed25519: an FNV-1a hash of key and bytes. The simulated liars compute it only for keys that they hold. */
function sign(key: PeerKey, bytes: Uint8Array): Uint8Array {
  let hash = 0x811c9dc5;
  for (let i = 0; i < key.length; i++) hash = Math.imul(hash ^ key.charCodeAt(i), 0x01000193);
  for (const byte of bytes) hash = Math.imul(hash ^ byte, 0x01000193);
  const signature = new Uint8Array(SIGNATURE_BYTES);
  signature.set([hash, hash >>> 8, hash >>> 16, hash >>> 24]);
  return signature;
}

export const verify: Verify = (key, bytes, signature) =>
  sign(key, bytes).every((byte, i) => i > 3 || byte === signature[i]);

export function inviteBy(maker: PeerKey, key: string, device: DeviceInviteKind | null): Invite {
  const terms = { key, ...(device && { device }), until: 0, uses: device === 'recovery' ? 0 : 1 };
  return { maker, ...terms, signature: sign(maker, inviteSignedBytes(terms)) };
}

function admissionBody(
  author: PeerKey,
  { forgery, invite: made, who }: Extract<Intent, { kind: 'admit' }>,
): Uint8Array {
  const invite: Invite = forgery === 'upgraded' ? { ...made, device: 'link' } : made;
  const signature = sign(invite.key, admissionSignedBytes(who));
  const countersignature = sign(
    forgery === 'no-consent' ? `not ${author}` : who,
    countersignedBytes(invite),
  );
  const admission = { invite, joiner: who, signature, countersignature };
  return unsignedWith(admissionTypeOf(admission), admission);
}

const OPTIONS = [
  { label: 'car', seats: 1 },
  { label: 'train', seats: 0 },
];

export function bodyOf(author: PeerKey, intent: Intent): Uint8Array {
  switch (intent.kind) {
    case 'invite': {
      const made = { ...intent.invite, nonce: new Uint8Array(INVITE_NONCE_BYTES) };
      return unsignedWith(made.device === undefined ? INVITE : DEVICE_INVITE, made);
    }
    case 'revoke':
      return unsignedWith(REVOCATION, { inviteKey: intent.invite.key });
    case 'admit':
      return admissionBody(author, intent);
    case 'remove':
      return unsignedWith(REMOVAL, { who: personKeyFrom(intent.who) });
    case 'retire':
      return unsignedWith(RETIREMENT, { who: intent.who });
    case 'claim':
      return unsignedWith(HEIR_CLAIM, { who: personKeyFrom(intent.who) });
    case 'confirm':
      return unsignedWith(INHERITANCE, { who: personKeyFrom(intent.who) });
    case 'appoint':
      return unsignedWith(APPOINTMENT, { ...intent, who: personKeyFrom(intent.who) });
    case 'depart':
      return unsigned(DEPARTURE, new Uint8Array(0));
    case 'name':
      return unsigned(MEMBER_NAME, encodeUtf8(intent.text));
    case 'text':
      return unsigned(TEXT, encodeUtf8(intent.text));
    case 'list':
      return unsignedWith(LIST, {
        text: 'list',
        list: { style: 'list', isSingle: intent.isSingle, options: OPTIONS },
      });
    case 'edit':
      return unsignedWith(EDIT, intent);
    case 'delete':
      return unsignedWith(DELETION, { message: intent.message });
    case 'react':
      return unsignedWith(REACTION, { ...intent, emoji: '👍', isOn: true });
    case 'pick':
      return unsignedWith(LIST_PICK, intent);
  }
}
