/** Decides which mailbox relays this process may offer to its groups, from the command line and the environment. Pure. */
import { isRelayUrl } from '../../shared/record/mailbox.ts';
import type { AppCommandLine } from './command-line.ts';

export type RelaySource =
  /** The app stays out of every group's mailbox. */
  | { readonly kind: 'none' }
  | { readonly kind: 'defaults' }
  /** These replace the default list, and may be contacted wherever they are. */
  | { readonly kind: 'own'; readonly relays: readonly string[] };

/**
 * The command line overrides `LOCKSTEP_MAILBOX`, which is `off` or URLs separated by commas. A malformed value keeps
 * the app out: it must never fall back to the public relays.
 */
export function relaySourceOf(
  { mailbox, noMailbox }: Pick<AppCommandLine, 'mailbox' | 'noMailbox'>,
  env: Readonly<Record<string, string | undefined>>,
): RelaySource {
  if (noMailbox) return { kind: 'none' };
  const fromEnv = (env['LOCKSTEP_MAILBOX'] || undefined)?.split(',') ?? [];
  const relays = mailbox.length > 0 ? mailbox : fromEnv.map((url) => url.trim());
  if (relays.length === 0) return { kind: 'defaults' };
  return relays.every(isRelayUrl) ? { kind: 'own', relays } : { kind: 'none' };
}
