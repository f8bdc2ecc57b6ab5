/**
 * The largest values that a member may have. Each grows until the validator of user input refuses it, so none
 * takes its limit from a codec.
 */
import { PEER_ID_MAX, type PeerInfo, TIME_MAX } from '../../../shared/model.ts';
import {
  BLOCKED_MAX,
  decodeSubscription,
  encodeSubscription,
  MUTED_MAX,
  type Subscription,
} from '../../../shared/push/subscription.ts';
import { isRelayUrl, RELAYS_MAX } from '../../../shared/record/mailbox.ts';
import {
  advertisedAddress,
  dhtAddress,
  formatAddress,
  joinAddresses,
  parseAddress,
} from '../../util/addresses.ts';
import { memberNameError, nameError } from '../peer-options.ts';

/** `start` with as many `unit`s as `isLegal` accepts. */
export function longest(unit: string, isLegal: (text: string) => boolean, start = ''): string {
  let count = 0;
  let step = 1;
  while (isLegal(start + unit.repeat(2 * step))) step *= 2;
  for (; step >= 1; step /= 2) if (isLegal(start + unit.repeat(count + step))) count += step;
  return start + unit.repeat(count);
}

/** The first takes the most bytes per UTF-16 unit. The last are escaped in links or JSON. */
export const LETTERS = ['ศ', 'a', 'ü', '李', '𠮷', 'क्षि', '👩‍🚀', 'א', '…', '%', '&', '"', ','];

export function memberNameOf(letter: string): string {
  return longest(letter, (name) => memberNameError(name) === null);
}

export function groupNameOf(letter: string): string {
  return longest(letter, (name) => nameError(name) === null);
}

const port = 65_535;
const hostName = longest('h', (host) => parseAddress(`${host}:${port}`).ok);
const interfaces = Array.from({ length: 40 }, (_, i) => `2001:db8:1111:2222:3333:4444:5555:${i}`);
const dht = formatAddress(dhtAddress('d'.repeat(64)));

/** What a peer advertises: on all interfaces or under a host name, with and without the DHT; nothing in a browser. */
export const ADDRESSES = [
  ...['::', hostName]
    .map((host) => advertisedAddress({ host, port }, interfaces))
    .flatMap((list) => [list, joinAddresses(list, dht)]),
  '',
].toSorted((a, b) => b.length - a.length);

/** Members by ascending id, up to the highest. */
export function membersLike(first: PeerInfo, length: number): readonly PeerInfo[] {
  return Array.from({ length }, (_, i) => ({
    ...first,
    id: PEER_ID_MAX - length + 1 + i,
    key: first.key.slice(0, 60) + i.toString(16).padStart(4, '0'),
  }));
}

export const RELAY_LISTS = ['/', 'r'].map((unit) =>
  Array.from({ length: RELAYS_MAX }, (_, i) => longest(unit, isRelayUrl, `wss://r${i}.example/`)),
);

/** With every text in this letter, and the most muted topics. */
export function longestSubscription(letter: string): Subscription {
  const owner = '0'.repeat(64);
  const url = 'https://push.example/';
  const target = {
    endpoint: url,
    p256dh: 'p'.repeat(87),
    auth: 'a'.repeat(22),
    vapidKey: 'v'.repeat(43),
  };
  const muted = Array.from({ length: MUTED_MAX }, (_, i) => i.toString(16).padStart(16, '0'));
  const least = { target, navigate: url, tag: '', level: 'calls', previews: true, notice: '' };
  const base = { ...least, muted, mutedUntil: TIME_MAX } as Subscription;
  const isLegal = (change: Partial<Subscription>): boolean =>
    decodeSubscription(encodeSubscription({ ...base, ...change }, owner), owner) !== null;
  const text = longest(letter, (notice) => isLegal({ notice }));
  const endpoint = longest('e', (one) => isLegal({ target: { ...target, endpoint: one } }), url);
  return {
    ...base,
    target: { ...target, endpoint },
    navigate: longest('n', (navigate) => isLegal({ navigate }), url),
    tag: text,
    notice: text,
    several: text,
    admitted: text,
    waiting: text,
    direct: { invited: text, accepted: text },
    reminder: { leadHours: 24, zone: text, locale: 'l'.repeat(35), notice: text },
    blocked: Array.from({ length: BLOCKED_MAX }, () => 2 ** 32 - 1),
    personal: { appointment: text, 'seat-notice': text },
  };
}
