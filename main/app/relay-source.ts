/**
 * Decides, from the command line and the environment, which Nostr relays and file servers the app or the website may offer to its
 * groups. Pure.
 */
import { isFileServerUrl, normalizeFileServerUrl } from '../../shared/record/file-servers.ts';
import { isRelayUrl } from '../../shared/record/mailbox.ts';

export type ServerSource =
  /** Without relays, the app stays out of every group's mailbox. */
  | { readonly kind: 'none' }
  | { readonly kind: 'defaults' }
  /** The user's URLs. They replace the default list, and may be contacted even at addresses that are not public. */
  | { readonly kind: 'own'; readonly urls: readonly string[] };

/** The command-line options about servers. All are absent when a site is built, which reads only the environment. */
interface ServerOptions {
  readonly mailbox?: readonly string[];
  readonly fileServers?: readonly string[];
  readonly noMailbox?: boolean;
}

type Environment = Readonly<Record<string, string | undefined>>;

/** The command line overrides `LOCKSTEP_MAILBOX`, which is `off` or URLs separated by commas. */
export function relaySourceOf(
  { mailbox = [], noMailbox }: ServerOptions,
  env: Environment,
): ServerSource {
  if (noMailbox === true) return { kind: 'none' };
  return sourceOf(urlsFrom(mailbox, env['LOCKSTEP_MAILBOX']), isRelayUrl);
}

/** Like {@link relaySourceOf}, for `LOCKSTEP_FILE_SERVERS`. The default file servers are used only if the default relays are. */
export function fileServerSourceOf(options: ServerOptions, env: Environment): ServerSource {
  const relays = relaySourceOf(options, env);
  const urls = urlsFrom(options.fileServers ?? [], env['LOCKSTEP_FILE_SERVERS']);
  if (relays.kind === 'none' || (relays.kind === 'own' && urls.length === 0))
    return { kind: 'none' };
  return sourceOf(urls.map(normalizeFileServerUrl), isFileServerUrl);
}

/** `candidates`: the servers that may be chosen for a group. `allowed`: those that are exempt from the SSRF guard. */
export function serversOf(
  source: ServerSource,
  defaults: readonly string[],
): Record<'allowed' | 'candidates', readonly string[]> {
  const allowed = source.kind === 'own' ? source.urls : [];
  return { allowed, candidates: source.kind === 'defaults' ? defaults : allowed };
}

function urlsFrom(option: readonly string[], variable = ''): readonly string[] {
  return option.length > 0 || variable === ''
    ? option
    : variable.split(',').map((url) => url.trim());
}

/** A malformed value disables the servers: it must never fall back to the public defaults. */
function sourceOf(urls: readonly string[], isUrl: (url: string) => boolean): ServerSource {
  if (urls.length === 0) return { kind: 'defaults' };
  return urls.every(isUrl) ? { kind: 'own', urls } : { kind: 'none' };
}
