/** The STUN servers of this build, as `host:port`. Only composition roots import it, so that no test can reach them. */
export const DEFAULT_STUN_SERVERS: readonly string[] = [
  'stun.cloudflare.com:3478',
  'stun.nextcloud.com:443',
];
