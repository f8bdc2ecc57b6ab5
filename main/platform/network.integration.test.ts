/** The DHT transport runs the same suite in network/dht-transport.long.test.ts. */
import { describe } from 'vitest';
import { transportAcceptance, tunnelAcceptance } from '../peer/platform/network.acceptance.ts';
import { network } from './network.ts';

describe('the TLS transport', () => transportAcceptance(() => network.createTransport()));

describe('the TLS tunnel', () => tunnelAcceptance(network.createTunnelOpener()));
