/** Lets a club server's page recognise the server's own group, without showing the group's id to strangers. */
import { crypto } from '#platform/crypto';
import { encodeUtf8 } from '../../../../shared/protocol/wire/utf8.ts';
import { concatBytes, hexOf } from '../../../util/bytes.ts';

/** `origin` is the group's id before any fork. */
export function servedGroupHashOf(origin: Uint8Array): string {
  return hexOf(crypto.sha256(concatBytes(encodeUtf8('lockstep served group\0'), origin)));
}
