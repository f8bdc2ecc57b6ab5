/**
 * The public relays that the app probes when a group switches its mailbox on, best first. A build may replace this file.
 * Only the app's composition root imports it, so that no test can reach them.
 */
export const DEFAULT_RELAYS: readonly string[] = [
  'wss://nos.lol',
  'wss://nostr.mom',
  'wss://relay.nostr.net',
  'wss://nostr.oxtr.dev',
  'wss://relay.primal.net',
  // Spares, contacted only in place of a relay that fails its probe.
  'wss://offchain.pub',
  'wss://relay.snort.social',
  'wss://relay.damus.io',
];
