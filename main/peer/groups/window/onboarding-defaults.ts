/**
 * What the first card proposes: a name and a free port. It decides nothing for the person; every value can
 * be changed in the form.
 */
import type { NewIdentity } from '../../../../shared/ipc/contract.ts';
import type { GroupRecord } from '../settings-store.ts';
import { FIRST_PORT, nextFreePort } from '../../../platform/network/free-port.ts';

/** Values that are known before anybody has typed. */
export interface Prefill extends Partial<NewIdentity> {
  /** The invite that the app was opened with, or that it has found. */
  readonly invite?: string;
  /** It was on the clipboard. */
  readonly isCopied?: boolean;
}

/** The app listens on all interfaces, because the others are on other computers. */
export const EVERYWHERE = '0.0.0.0';

/** The name and the address that the form proposes. */
export async function proposeIdentity(
  groups: readonly GroupRecord[],
  prefill: Prefill,
  accountName: () => string,
): Promise<NewIdentity> {
  const host = prefill.host ?? EVERYWHERE;
  const taken = new Set(groups.map((group) => group.port));
  return {
    id: prefill.id ?? null,
    name: prefill.name ?? groups[0]?.name ?? personalName(accountName()),
    host,
    port: prefill.port ?? (await nextFreePort(host, FIRST_PORT, taken)),
  };
}

/** Names that many accounts have, and that no friend would use. */
const GENERIC_NAMES =
  /^(?:root|admin|administrator|user|guest|owner|manager|office|pc|computer|laptop|desktop|test|student|pi|ubuntu|debian|fedora|defaultuser)\d*$/i;

/** The account's name, if that may be somebody's. */
function personalName(name: string): string {
  return GENERIC_NAMES.test(name) ? '' : name;
}
