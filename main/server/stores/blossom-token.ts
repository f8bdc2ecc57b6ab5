/** Parses the `Authorization` header of a Blossom request (BUD-01). */
import * as v from 'valibot';
import { PREFIX_TAG } from '../../../shared/mailbox/club-server.ts';
import { count, hex } from '../../../shared/mailbox/state.ts';
import { parseJson } from '../../../shared/util/parse-json.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { BLOSSOM_TOKEN_KIND, type NostrEvent, tagValueOf } from '../../peer/mailbox/nostr/event.ts';

export interface BlossomToken {
  /** Its id and signature are not verified yet. */
  readonly event: NostrEvent;
  /** The blob's SHA-256, hex. */
  readonly hash: string;
  /** See {@link PREFIX_TAG}. */
  readonly prefix: string | null;
}

const hex32 = v.pipe(hex, v.length(64));
const eventSchema = v.object({
  id: hex32,
  pubkey: hex32,
  sig: v.pipe(hex, v.length(128)),
  kind: v.literal(BLOSSOM_TOKEN_KIND),
  created_at: count,
  tags: v.array(v.array(v.string())),
  content: v.string(),
});

/** `now` is in seconds since 1970. */
export function parseToken(
  header: string | undefined,
  verb: 'upload' | 'delete',
  now: number,
): Result<BlossomToken, string> {
  const encoded = /^Nostr (\S+)$/i.exec(header ?? '')?.[1] ?? '';
  const json = parseJson(Buffer.from(encoded, 'base64').toString());
  const parsed = v.safeParse(eventSchema, json, { abortEarly: true });
  if (!parsed.success) return err('The token is missing or malformed');
  const event = parsed.output;
  const hash = tagValueOf(event, 'x');
  if (tagValueOf(event, 't') !== verb || !v.is(hex32, hash))
    return err(`The token names no blob to ${verb}`);
  const prefix = tagValueOf(event, PREFIX_TAG) ?? null;
  if (!v.is(v.nullable(hex32), prefix)) return err('The prefix is no hash');
  const isCurrent = event.created_at <= now && Number(tagValueOf(event, 'expiration')) > now;
  return isCurrent
    ? ok({ event, hash, prefix })
    : err('The token has expired, or is from the future');
}
