/** Decodes all of an invite link but its secret. It needs no cryptography, so a page can read a link before its worker has loaded. */
import type { InviteLinkFields } from '../../../shared/invites/link.ts';
import { isRelayUrl, RELAYS_MAX } from '../../../shared/record/mailbox.ts';
import { bytesOfBase64Url } from '../../../shared/util/base64.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { formatAddress, parseAddress, type SeedAddress } from '../../util/addresses.ts';

/** The most seeds in one invite link; more would make it unwieldy. */
export const INVITE_SEEDS_MAX = 16;

/** The group that a link leads to, and the ways to reach it. */
export interface InviteRoute {
  readonly groupId: Uint8Array;
  /** The group's name when the link was made, or empty. Not authenticated. */
  readonly groupName: string;
  /** Not authenticated. */
  readonly inviterName?: string;
  /** The group's id before any fork (`GroupIdentity.origin`), for signing the messages that accompany a join request. Not authenticated. */
  readonly origin?: Uint8Array;
  /** Tells a club server that is in use from a new one. Not authenticated. */
  readonly hasPeople?: true;
  /** `[ID:]HOST:PORT`, at least one. */
  readonly seeds: readonly string[];
  /** The Nostr relays on which a join request can be left; absent unless the group uses the mailbox. */
  readonly relays?: readonly string[];
}

export function routeOf(link: InviteLinkFields): Result<InviteRoute, string> {
  const seeds = seedsIn(link.seeds);
  if (!seeds.ok) return seeds;
  const groupId = bytesOfBase64Url(link.groupId);
  const { inviterName, groupName, hasPeople, origin } = link;
  const relays = relaysIn(link.relays);
  const optional = {
    ...(inviterName !== '' && { inviterName }),
    ...(origin !== null && { origin: bytesOfBase64Url(origin) }),
    ...(hasPeople && { hasPeople }),
    ...(relays.length > 0 && { relays }),
  };
  return ok({ groupId, groupName, ...optional, seeds: seeds.value });
}

/** A link with relays needs no seeds: a group of only browsers has no address to dial, and is reached through its mailbox. */
export function leadsNowhere({ relays, seeds }: InviteRoute): boolean {
  return seeds.length === 0 && relays === undefined;
}

/** Malformed relays are skipped, since the seeds may still work. */
function relaysIn(texts: readonly string[]): readonly string[] {
  const urls = texts.map((text) => (text.includes('://') ? text : `wss://${text}`));
  return urls.filter(isRelayUrl).slice(0, RELAYS_MAX);
}

function seedsIn(texts: readonly string[]): Result<string[], string> {
  if (texts.length > INVITE_SEEDS_MAX) return err('the invite link names too many peers');
  const seeds: string[] = [];
  for (const text of texts) {
    const parsed = parseAddress(text);
    if (!parsed.ok) return err(`the invite link has a bad address: ${parsed.error}`);
    seeds.push(formatSeed(parsed.value));
  }
  return ok(seeds);
}

/** `[ID:]HOST:PORT`. */
function formatSeed(seed: SeedAddress): string {
  return seed.id === null ? formatAddress(seed) : `${seed.id}:${formatAddress(seed)}`;
}
