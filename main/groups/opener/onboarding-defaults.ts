/** Default values for the start screen: a name and a free port. The user can change each of them in the form. */
import { network } from '#platform/network';
import type { RequestedProfile } from '../../../shared/ipc/contract.ts';
import { ALL_INTERFACES, FIRST_PROPOSED_PORT } from '../../util/addresses.ts';
import type { GroupSettings } from '../settings/settings-schema.ts';

/** Form values that are known before the user types. */
export interface Prefill extends Partial<RequestedProfile> {
  /** The invite link that the app was launched with or found on the clipboard. */
  readonly inviteLink?: string;
  /** The invite link came from the clipboard. */
  readonly isFromClipboard?: boolean;
}

export async function proposeProfile(
  groups: readonly GroupSettings[],
  prefill: Prefill,
  accountName: () => string,
): Promise<RequestedProfile> {
  const host = prefill.host ?? ALL_INTERFACES;
  const taken = new Set(groups.map((group) => group.port));
  return {
    id: prefill.id ?? null,
    name: prefill.name ?? groups[0]?.name ?? personalName(accountName()),
    host,
    port: prefill.port ?? (await network.nextFreePort(host, FIRST_PROPOSED_PORT, taken)),
  };
}

/** Login names that are not a person's name. */
const GENERIC_NAMES =
  /^(?:root|admin|administrator|user|guest|owner|manager|office|pc|computer|laptop|desktop|test|student|pi|ubuntu|debian|fedora|defaultuser)\d*$/i;

/** The login name, or an empty string if it is generic. */
function personalName(name: string): string {
  return GENERIC_NAMES.test(name) ? '' : name;
}
