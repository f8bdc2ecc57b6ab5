/** What this browser can do on this site. */
import {
  BROWSER_CAPABILITIES,
  type Capabilities,
  type Retention,
} from '../../shared/ipc/capabilities.ts';
import type { PageInfo } from './messages.ts';

export function reachableRelaysOf({ clubServer, site }: PageInfo): Capabilities['relays'] {
  if (clubServer !== null) return 'club';
  return site === null ? 'none' : 'any';
}

/** `hasRelays`: there are relays that a new group could pick. */
export function capabilitiesOf(
  pageInfo: PageInfo,
  retention: Retention,
  hasRelays: boolean,
): Capabilities {
  return {
    ...BROWSER_CAPABILITIES,
    retention,
    records: pageInfo.canRecord,
    // Creating a group needs relays and a persistent log: others reach a browser founder only through the mailbox, and at
    // first the founder has the only copy of the log.
    startsGroups: hasRelays && retention === 'everything',
    notifies: pageInfo.canNotify,
    relays: reachableRelaysOf(pageInfo),
    hasFileServers: pageInfo.fileServers.length > 0,
  };
}
