/** Checks our own mDNS codec against an independent implementation, multicast-dns. */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import openOther, { type MulticastDns, type Told } from 'multicast-dns';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { has } from '../testing/needs.ts';
import { hexOf } from '../../util/bytes.ts';
import { secureRandomBytes } from '../../peer/keys/identity.ts';
import { createLogger } from '../logger.ts';
import { MdnsDiscovery } from './discovery.ts';
import { decodeDiscoveryMessages, encodeDiscoveryMessage } from './service-records.ts';

const broadcast = '127.255.255.255';
const testOnLoopback = test.runIf(has('broadcast on loopback'));
const domain = '_lockstep._tcp.local';
let app: MdnsDiscovery;
let other: MulticastDns;

beforeEach(async () => {
  const logger = createLogger({ level: 'silent' });
  app = new MdnsDiscovery({ logger, broadcast, changed: () => undefined });
  const socket = createSocket({ type: 'udp4', reuseAddr: true });
  other = openOther({ ip: broadcast, multicast: false, socket });
  await once(socket, 'listening');
  socket.setBroadcast(true);
});

afterEach(() => {
  app.close();
  other.destroy();
});

testOnLoopback('multicast-dns finds a visible group, and receives its goodbye', async () => {
  const title = `Käse & Wein ${hexOf(secureRandomBytes(4))}`;
  const hide = await app.show(title, () => Promise.resolve(null));
  const told: Told[] = [];
  other.on('response', ({ answers }) => told.push(...answers));
  other.query(domain, 'PTR');
  const text = await vi.waitFor(() => {
    const isOurs = ({ data }: Told): boolean => String(data) === `name=${title}`;
    const found = told.find(isOurs);
    expect(found).toBeDefined();
    return found;
  });
  const name = text?.name ?? '';
  expect(told).toContainEqual(expect.objectContaining({ name: domain, type: 'PTR', data: name }));
  const target = name.replace(domain, 'local');
  expect(told.find((each) => each.name === name && each.type === 'SRV')?.data).toMatchObject({
    target,
  });
  hide();
  const goodbye = expect.objectContaining({ name: domain, type: 'PTR', ttl: 0, data: name });
  await vi.waitFor(() => expect(told).toContainEqual(goodbye));
});

testOnLoopback('groups that multicast-dns announces are listed until their goodbye', async () => {
  const id = hexOf(secureRandomBytes(8));
  const name = `${id}.${domain}`;
  const records = (ttl: number): Told[] => [
    { name: domain, type: 'PTR', ttl, data: name },
    { name, type: 'SRV', ttl, data: { port: 6001, target: `${id}.local` } },
    { name, type: 'TXT', ttl, data: [Buffer.from('name=Lake weekend')] },
    { name: '_services._dns-sd._udp.local', type: 'PTR', ttl, data: domain },
    { name: `${id}.local`, type: 'A', ttl, data: '10.0.0.1' },
  ];
  const seen = () => app.groups().filter((group) => group.id === id);
  other.respond(records(120));
  const place = { host: '127.0.0.1', port: 6001 };
  await vi.waitFor(() => expect(seen()).toEqual([{ id, name: 'Lake weekend', place }]));
  other.respond(records(0));
  await vi.waitFor(() => expect(seen()).toEqual([]));
});

test('a message with a compressed name is rejected, since pointers can amplify parsing work', () => {
  const question = Buffer.from(encodeDiscoveryMessage({ kind: 'question', number: null }));
  expect(decodeDiscoveryMessages(question)).toEqual([{ kind: 'question', number: null }]);
  // Replaces the name after the header with a pointer to itself.
  question.writeUInt16BE(0xc00c, 12);
  expect(decodeDiscoveryMessages(question)).toEqual([]);
});
