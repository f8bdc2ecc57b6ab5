/**
 * The public Blossom servers that the app probes along with the default relays, best first. A build may replace this file.
 * Each must take a stranger's ciphertext. Only the importers of the default relays import it, so that no test can reach them.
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
