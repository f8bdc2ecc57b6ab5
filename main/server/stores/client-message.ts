/** Parses what a client sends to the relay (NIP-01, NIP-40). Clients classify a refusal by its words: see `relayRefusalOf`. */
import * as v from 'valibot';
import { CLOCK_ERROR_MS, count, LETTER_EXPIRY_MS } from '../../../shared/mailbox/state.ts';
import { parseJson } from '../../../shared/util/parse-json.ts';
import {
  isMailEvent,
  type NostrEvent,
  type NostrFilter,
  secondsOf,
  tagOf,
  tagValueOf,
} from '../../peer/mailbox/nostr/event.ts';
import { EVENT_JSON_BYTES_MAX, EVENT_KEPT_MS_MAX, FILTERS_MAX } from './limits.ts';

/** A well-formed event, whose id and signature are not verified yet. */
export interface Submission {
  readonly event: NostrEvent;
  /** Seconds since 1970. */
  readonly expiresAt: number;
}

export type ClientMessage =
  | ({ readonly kind: 'event' } & Submission)
  | { readonly kind: 'request'; readonly id: string; readonly filters: readonly NostrFilter[] }
  | { readonly kind: 'close'; readonly id: string }
  | { readonly kind: 'refused'; readonly reply: readonly unknown[] };

const idSchema = v.pipe(v.string(), v.nonEmpty(), v.maxLength(64));
const keysSchema = v.exactOptional(v.array(v.pipe(v.string(), v.length(64))));
const filterSchema = v.strictObject({
  ids: keysSchema,
  authors: keysSchema,
  '#t': keysSchema,
  kinds: v.exactOptional(v.pipe(v.array(count), v.maxLength(8))),
  since: v.exactOptional(count),
  until: v.exactOptional(count),
  limit: v.exactOptional(count),
});

/** `now` is in seconds since 1970. */
export function parseClientMessage(text: string, now: number): ClientMessage {
  const parsed = parseJson(text);
  const [type, first, ...rest] = Array.isArray(parsed) ? (parsed as unknown[]) : [];
  if (type === 'EVENT' && v.is(v.object({ id: idSchema }), first))
    return Buffer.byteLength(text) > EVENT_JSON_BYTES_MAX
      ? refused('OK', first.id, false, 'invalid: the event is too large')
      : parseEvent(first, now);
  if (type === 'REQ' && v.is(idSchema, first)) return parseRequest(first, rest);
  if (type === 'CLOSE' && v.is(idSchema, first)) return { kind: 'close', id: first };
  return refused('NOTICE', 'invalid: expected EVENT, REQ or CLOSE, with an id');
}

function parseEvent(value: { readonly id: string }, now: number): ClientMessage {
  const refuse = (reason: string): ClientMessage => refused('OK', value.id, false, reason);
  if (!isMailEvent(value) || value.tags.filter(([name]) => name === 't').length > 1)
    return refuse('blocked: this relay takes only the mail of Lockstep');
  // Other fields are not signed, and so not kept.
  const { content, created_at, id, kind, pubkey, sig, tags } = value;
  const expiresAt = Number(tagValueOf(value, 'expiration') ?? now + secondsOf(LETTER_EXPIRY_MS));
  if (created_at > now + secondsOf(CLOCK_ERROR_MS))
    return refuse('invalid: created_at is in the future');
  if (!Number.isInteger(expiresAt) || expiresAt > now + secondsOf(EVENT_KEPT_MS_MAX))
    return refuse('invalid: the expiration is malformed, or later than this relay keeps events');
  if (expiresAt <= now) return refuse('invalid: the event has expired');
  return { kind: 'event', event: { content, created_at, id, kind, pubkey, sig, tags }, expiresAt };
}

function parseRequest(id: string, filters: unknown[]): ClientMessage {
  if (filters.length === 0 || filters.length > FILTERS_MAX)
    return refused('CLOSED', id, `invalid: a REQ has 1 to ${FILTERS_MAX} filters`);
  if (!v.is(v.array(filterSchema), filters))
    return refused('CLOSED', id, 'unsupported: a filter is malformed, or has an unknown field');
  // Otherwise a holder of the pass could list the mail of all groups.
  if (filters.some((filter) => keyCountOf(filter) === 0))
    return refused('CLOSED', id, 'restricted: a filter must name ids, authors or #t');
  return { kind: 'request', id, filters };
}

function refused(...reply: readonly unknown[]): ClientMessage {
  return { kind: 'refused', reply };
}

export function keyCountOf({ '#t': tags = [], authors = [], ids = [] }: NostrFilter): number {
  return ids.length + authors.length + tags.length;
}

export function matchesFilter(filter: NostrFilter, event: NostrEvent): boolean {
  const { '#t': tags, authors, ids, kinds, since = 0, until = Infinity } = filter;
  return (
    event.created_at >= since &&
    event.created_at <= until &&
    (kinds?.includes(event.kind) ?? true) &&
    (ids?.includes(event.id) ?? true) &&
    (authors?.includes(event.pubkey) ?? true) &&
    (tags?.includes(tagOf(event) ?? '') ?? true)
  );
}
