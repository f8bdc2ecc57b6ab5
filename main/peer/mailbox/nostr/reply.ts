/** Parses a relay's messages (NIP-01, NIP-42). */
import type { RelayRefusal } from '../../../../shared/status/mailbox.ts';
import { parseJson } from '../../../../shared/util/parse-json.ts';
import { isMailEvent, type NostrEvent } from './event.ts';

const TEXT_CHARS_MAX = 512;

export type RelayReply =
  | { readonly kind: 'event'; readonly subscription: string; readonly event: NostrEvent }
  | { readonly kind: 'eose'; readonly subscription: string }
  | { readonly kind: 'closed'; readonly subscription: string; readonly reason: string }
  | {
      readonly kind: 'ok';
      readonly id: string;
      readonly isAccepted: boolean;
      readonly reason: string;
    }
  | { readonly kind: 'auth'; readonly challenge: string }
  | { readonly kind: 'notice'; readonly reason: string };

/** Null if malformed or unknown. An event's id and signature are not verified yet. */
export function parseReply(text: string): RelayReply | null {
  const parsed = parseJson(text);
  if (!Array.isArray(parsed)) return null;
  const [type, first, second, third] = parsed as unknown[];
  if (typeof first !== 'string' || first.length > TEXT_CHARS_MAX) return null;
  switch (type) {
    case 'EVENT':
      return isMailEvent(second) ? { kind: 'event', subscription: first, event: second } : null;
    case 'EOSE':
      return { kind: 'eose', subscription: first };
    case 'CLOSED':
      return { kind: 'closed', subscription: first, reason: reasonOf(second) };
    case 'OK':
      return typeof second === 'boolean'
        ? { kind: 'ok', id: first, isAccepted: second, reason: reasonOf(third) }
        : null;
    case 'AUTH':
      return { kind: 'auth', challenge: first };
    case 'NOTICE':
      return { kind: 'notice', reason: reasonOf(first) };
    default:
      return null;
  }
}

/** strfry puts `ERROR: ` before the standard prefix. */
function reasonOf(value: unknown): string {
  return typeof value === 'string' ? value.slice(0, TEXT_CHARS_MAX).replace(/^ERROR: /, '') : '';
}

/**
 * Patterns that classify a relay's rejection reason. Only the reason's prefix is standardised, and there is no prefix for a bad timestamp.
 * The first match wins.
 */
const REFUSALS: readonly (readonly [RegExp, RelayRefusal])[] = [
  [/^rate-limited|rate.?limit|too (?:fast|many|much)|slow down/i, 'rate-limit'],
  [
    /created.at|creation date|timestamp|too (?:old|late|early|far)|in the future|event (?:is |has )?expired/i,
    'clock',
  ],
  [/too (?:large|big|long)/i, 'too-large'],
  [/^(?:restricted|blocked|auth-required|pow)\b/i, 'restricted'],
];

export function relayRefusalOf(reason: string): RelayRefusal {
  return REFUSALS.find(([pattern]) => pattern.test(reason))?.[1] ?? 'other';
}

export function asksForAuth(reason: string): boolean {
  return reason.startsWith('auth-required');
}
