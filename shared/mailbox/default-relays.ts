/**
 * The public relays that the app probes when a group switches its mailbox on, best first. A build may replace this file.
 * No two may share a host, and each must keep a stranger's events for 14 days.
 * Only the app's composition root imports it, so that no test can reach them.
 */
export const DEFAULT_RELAYS: readonly string[] = [
  'wss://nos.lol',
  'wss://relay.nostr.net',
  'wss://nostr.oxtr.dev',
  'wss://relay.primal.net',
  'wss://nostr.data.haus',
  // A spare, contacted only in place of a relay that fails its probe.
  'wss://nostr-01.yakihonne.com',
];
