/** Real TLS on loopback. Only the system's store of authorities is a mock. */
import { generateKeyPairSync, sign, X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:https';
import tls from 'node:tls';
import { afterAll, afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { UpdaterRequests } from './updates/updater-requests.ts';
import { LINK_PREVIEW_NETWORK } from '../link-preview/network.ts';
import { httpRequest } from '../platform/http.ts';
import { der } from '../platform/network/certificate.ts';

const hex = (text: string) => Buffer.from(text, 'hex');
const sequence = (...parts: Uint8Array[]) => der(0x30, ...parts);
const nameOf = (name: string) =>
  sequence(der(0x31, sequence(hex('0603550403'), der(0x0c, Buffer.from(name)))));
const party = (name: string) => ({ name, ...generateKeyPairSync('ec', { namedCurve: 'P-256' }) });

/** Every certificate is an authority's, and valid for localhost. */
function certify(subject, issuer, untilYear = 9999): string {
  const algorithm = sequence(hex('06082a8648ce3d040302'));
  const isAuthority = sequence(hex('0603551d13'), der(0x04, hex('30030101ff')));
  const localhost = sequence(der(0x82, Buffer.from('localhost')));
  const content = sequence(
    hex('a003020102020101'),
    algorithm,
    nameOf(issuer.name),
    sequence(
      der(0x17, Buffer.from('700101000000Z')),
      untilYear < 2050
        ? der(0x17, Buffer.from(`${untilYear}0101000000Z`.slice(2)))
        : der(0x18, Buffer.from(`${untilYear}0101000000Z`)),
    ),
    nameOf(subject.name),
    subject.publicKey.export({ type: 'spki', format: 'der' }),
    der(0xa3, sequence(isAuthority, sequence(hex('0603551d11'), der(0x04, localhost)))),
  );
  const signature = der(0x03, Buffer.of(0), sign('sha256', content, issuer.privateKey));
  return new X509Certificate(sequence(content, algorithm, signature)).toString();
}

const [bundled, company, stranger] = ['Bundled', 'Company', 'Stranger'].map(party);
const [oldRoot, intermediate] = ['Old root', 'Intermediate'].map(party);
/** As on Windows: beside a company's root, an expired issue of an intermediate that servers still use. */
const STORE = [
  certify(company, company),
  certify(oldRoot, oldRoot, 2021),
  certify(intermediate, oldRoot, 2021),
];
const original = tls.getCACertificates('default');

beforeEach(() => {
  const defaults = [certify(bundled, bundled)];
  tls.setDefaultCACertificates(defaults);
  vi.spyOn(tls, 'getCACertificates').mockImplementation((type) =>
    type === 'system' ? STORE : defaults,
  );
});

// The product reads the system's store once a day, so this file can't share its modules with another.
afterAll(() => void vi.resetModules());

afterEach(() => {
  vi.restoreAllMocks();
  tls.setDefaultCACertificates(original);
});

async function serverUnder(root): Promise<number> {
  const own = party('Server');
  const key = own.privateKey.export({ type: 'pkcs8', format: 'pem' });
  const cert = certify(own, intermediate) + certify(intermediate, root);
  const server = createServer({ cert, key }, (_, response) =>
    response.setHeader('Connection', 'close').end('hello'),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    server.closeAllConnections();
    server.close();
  });
  return server.address().port;
}

const { signal } = new AbortController();
const { connect } = tls;

/** Each resolves with whether it has reached the server. */
const CLIENTS = {
  'a request to a file server': async (port: number) => {
    const url = `https://localhost:${port}`;
    const request = { url, method: 'GET', headers: {}, responseBytesMax: 9, signal, onData() {} };
    return (await httpRequest({ ...request, isPublicOnly: false })) !== 'certificate';
  },
  'an update check': async (port: number) => {
    const options = { protocol: 'https:', hostname: 'localhost', port, path: '/' };
    return (await new UpdaterRequests().request(options).catch(() => null)) === 'hello';
  },
  'a link preview': async (port: number) => {
    const spy = vi.spyOn(tls, 'connect').mockImplementation((to) => connect({ ...to, port }));
    const server = { address: '127.0.0.1', name: 'localhost' };
    const socket = await LINK_PREVIEW_NETWORK.connect(server, signal).catch(() => null);
    socket?.destroy();
    spy.mockRestore();
    return socket !== null;
  },
};

test.each(Object.entries(CLIENTS))(
  '%s trusts the bundled and the system’s authorities, also after a bad certificate',
  async (_, reaches) => {
    const outcomes = [];
    for (const root of [bundled, stranger, bundled, company])
      outcomes.push(await reaches(await serverUnder(root)));
    expect(outcomes).toEqual([true, false, true, true]);
  },
);

test('a server that the bundled authorities accept never depends on the system’s store', async () => {
  const reaches = CLIENTS['a request to a file server'];
  expect(await reaches(await serverUnder(company))).toBe(true);
  const port = await serverUnder(bundled);
  const connecting = vi.spyOn(tls, 'connect');
  expect(await reaches(port)).toBe(true);
  expect(connecting.mock.calls.map(([options]) => options.secureContext)).toEqual([undefined]);
});
