/** Browser members without a browser, for tests with many of them. */
import type { Address } from '../../../util/addresses.ts';
import { startPeer, type TestPeer } from '../../../peer/testing/peers.ts';
import { pageTransport } from './page-transport.ts';

/** A learner in the test's own process that connects as a browser does. */
export function startBrowserPeer(
  id: number,
  inviteLink: string,
  server: Address,
): Promise<TestPeer> {
  return startPeer(id, { inviteLink, learner: true, createTransport: () => pageTransport(server) });
}
