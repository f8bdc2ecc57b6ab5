/** The fault `offline`. Relays and file servers can't tell their clients apart, so the other apps lose them meanwhile, too. */
import type { PushTransport } from '../../../shared/push/transport.ts';
import { resetOutages, setOutages } from '../../host/outages.ts';
import type { Device } from '../club.ts';
import { downOrigins, FILE_SERVERS, relayAt, SERVER_ORIGIN } from '../services.ts';
import { ALL_RELAYS } from './snapshot.ts';

export const UNREACHED_PUSHES: { readonly pushTransport: PushTransport } = {
  pushTransport: (pushes) =>
    Promise.resolve({ statuses: pushes.map(() => 'unreachable' as const), serverTime: null }),
};

/** Returns the function that ends the outage. Call it once the app is killed: what its connections held back is dropped. */
export function goOffline({ host }: Device): () => void {
  setOutages(new Map([[host, 1]]), []);
  for (const url of ALL_RELAYS) relayAt(url).disappear();
  for (const origin of [...FILE_SERVERS, SERVER_ORIGIN]) downOrigins.add(origin);
  return () => {
    resetOutages();
    for (const url of ALL_RELAYS) relayAt(url).reappear();
    downOrigins.clear();
  };
}
