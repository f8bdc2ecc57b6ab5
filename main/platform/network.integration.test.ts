/** The DHT transport runs the same suite in network/dht-transport.long.test.ts. */
import { describe } from 'vitest';
import {
  describeTransportContract,
  describeTunnelContract,
} from '../peer/platform/network.acceptance.ts';
import { network } from './network.ts';

describe('the TLS transport', () => describeTransportContract(() => network.createTransport()));

describe('the TLS tunnel', () => describeTunnelContract(network.createTunnelOpener()));
