/**
 * The public Blossom servers that the app probes along with the default relays, best first. A build may replace this file. Each must accept
 * encrypted uploads from unknown users. Only the modules that import the default relays import this list, so that no test can reach these
 * servers.
 */
export const DEFAULT_FILE_SERVERS: readonly string[] = [
  'https://nostr.download',
  'https://blossom.ditto.pub',
  'https://blossom.data.haus',
  // Spares, contacted only in place of a server that fails its probe.
  'https://blossom-01.uid.ovh',
  'https://blossom.yakihonne.com',
  'https://files.sovbit.host',
];
