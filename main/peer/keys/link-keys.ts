/** The DHT keys that links name. Only the device that is announced can derive them. */
import type { InviteKey } from '../../../shared/model.ts';
import { encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import { hmac, type Identity, identityFromPrivateKey } from './identity.ts';

/** The key of one invite's link. */
export function linkKeyOf({ privateKey }: Identity, invite: InviteKey): Identity {
  return identityFromPrivateKey(hmac(privateKey, encodeUtf8(`lockstep link\0${invite}`)));
}

/** The key that all links of earlier builds name. */
export function permanentKeyOf({ privateKey }: Identity): Identity {
  return identityFromPrivateKey(hmac(privateKey, encodeUtf8('lockstep place')));
}
